// Compares an answer of `why` with what a test has seen itself.
//
// A message has `from`, `origin` (the node of its sender), `rejected`, `deleted`, `unstored`, the
// sets `members`, `removed` and `read`, the `clients` that were connected, those that had
// `justClosed`, and the nodes that have `restarted` since.

function factsOf(m, uid, { banned, frozen }) {
  const remembers = (id) => id !== frozen && !m.restarted.has(id);
  const clients = m.clients.filter((x) => x.uid === uid);
  const got = clients.filter((x) => x.recvs.some((r) => r.id === m.id));
  const member = m.members.has(uid);
  return {
    remembers, clients, got, member,
    banned: banned.has(uid),
    read: m.read.has(uid) && !m.removed.has(uid),
    removed: m.removed.has(uid),
    // A node can close a connection before its client notices.
    away: member && got.length === 0 && clients.every((x) => x.dropped && x.node !== m.frozen),
    proof: got.filter((x) => (x.acknowledges || m.unstored) && m.confirmed.has(x)),
  };
}

function isTrue(said, m, uid, f) {
  if (m.rejected) {
    return said.answer === 'refused' && said.from === m.from && said.about === 'sender'
      && said.reason === 'not_subscribed';
  }
  if (m.deleted)
    return said.answer === 'deleted';
  const waits = f.away && !m.unstored && !f.read;
  const lost = [...f.clients, ...m.justClosed].some((x) => x.uid === uid && x.closed);
  return {
    'acknowledged': f.got.some((x) => x.acknowledges),
    'written': m.unstored && f.got.length > 0,
    'sent by this connection itself': uid === m.from,
    'marked as read': f.read,
    'not a member then': !f.member,
    'off line': waits && !f.banned && !f.removed,
    'banned': waits && f.banned,
    'removed since': waits && f.removed,
    'noPersist while off line': f.away && m.unstored,
    'written and not acknowledged': f.got.length > 0 && f.proof.length === 0,
    'connection lost': f.member && lost && f.proof.length === 0,
  }[said.answer];
}

function mustKnow(m, f, byNumber) {
  if ((m.rejected || m.unstored || (m.deleted && byNumber)) && !f.remembers(m.origin))
    return false;
  const nodes = [1, 2, 3].filter(f.remembers).length;
  return m.rejected || m.deleted || f.read || nodes === 3 || (!f.member && nodes > 0)
    || f.proof.some((x) => f.remembers(x.node));
}

/** Returns 'right', 'false', or 'forgotten' if the nodes deny knowledge that they must have. */
export function judge(said, m, uid, { byNumber, ...world }) {
  const f = factsOf(m, uid, world);
  if (said.answer === 'not remembered')
    return mustKnow(m, f, byNumber) ? 'forgotten' : 'right';
  return isTrue(said, m, uid, f) ? 'right' : 'false';
}
