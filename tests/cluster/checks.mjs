// Checks the guarantees to users. README.md explains the labels V1 to V11. Each
// check yields one sentence per violation. `rows` is always the final list of a
// channel's messages, ordered by sequence number.

const same = (row, x) =>
  row?.seq === x.seq && row.id === x.id && row.text === x.text;

const acksOf = (message) => message.attempts.filter((x) => x.reason === 1);

function* kept(channel, rows, node) {
  const texts = new Set(rows.map((x) => x.text));
  for (const x of channel.messages)
    if (acksOf(x).length > 0 && !texts.has(x.text))
      yield `V1 node ${node} lacks the acknowledged ${x.text}`;
}

function* numbered(rows, first, node) {
  if (rows.length !== first.length)
    yield `V2 node ${node} has ${rows.length} rows, node 1 ${first.length}`;
  for (const [i, x] of rows.entries()) {
    if (x.seq !== i + 1 || !same(first[i], x) || first[i].time !== x.time)
      yield `V2 row ${i + 1} of node ${node} is ${x.text} with seq ${x.seq}`;
    if (x.id <= rows[i - 1]?.id)
      yield `V2 the id of ${x.text} does not rise`;
  }
}

/**
 * Checks that each session's messages keep their order (V3). Only messages
 * whose first attempt succeeded count.
 */
function* inOrderOfSessions(channel) {
  const last = new Map();
  const firsts = channel.messages.map((x) => ({ ...x.attempts[0], text: x.text }))
    .filter((x) => x.reason === 1).sort((a, b) => a.start - b.start);
  for (const x of firsts) {
    if (x.seq <= last.get(x.session)?.seq)
      yield `V3 ${x.text} has passed ${last.get(x.session).text}`;
    last.set(x.session, x);
  }
}

function* once(channel, rows) {
  const found = new Map();
  for (const x of rows) {
    if (found.has(x.text))
      yield `V4 ${x.text} is stored twice`;
    found.set(x.text, x);
  }
  for (const { text, attempts } of channel.messages)
    for (const x of attempts)
      if (x.reason === 1 && found.has(text) && !same(found.get(text), { ...x, text }))
        yield `V4 ${text} was acknowledged with another seq or id`;
}

function* inOrderOfTime(channel) {
  const events = channel.messages.flatMap((x) => acksOf(x).slice(0, 1)
    .flatMap(({ seq, end }) =>
      [{ at: x.attempts[0].start, seq, begins: x.text }, { at: end, seq }]));
  let acknowledged = 0;
  for (const x of events.sort((a, b) => a.at - b.at))
    if (!x.begins)
      acknowledged = Math.max(acknowledged, x.seq);
    else if (x.seq <= acknowledged)
      yield `V5 ${x.begins} has seq ${x.seq}, sent behind the ack of ${acknowledged}`;
}

function* onlyWhatMayBe(channel, rows) {
  const may = new Set(channel.messages.filter((x) => x.attempts.some((y) =>
    [1, 15, undefined].includes(y.reason))).map((x) => x.text));
  for (const x of rows)
    if (!may.has(x.text))
      yield `V6 ${x.text} is stored, but was refused or never sent`;
}

/**
 * Checks the pushes to one session (V7). It must receive, in order, every
 * message that another user started to send after the session's CONNACK.
 */
function* heard(channel, rows, session, sent) {
  const who = `${session.uid} at node ${session.node}`;
  const recvs = session.recvs.filter((x) => x.channelType === channel.type
    && x.channelId === channel.idFor(session.uid));
  for (const [i, x] of recvs.entries())
    if (!same(rows[x.seq - 1], x) || x.seq <= recvs[i - 1]?.seq)
      yield `V7 ${who} has heard ${x.text} as ${x.seq}, behind ${recvs[i - 1]?.seq}`;
  const seqs = new Set(recvs.map((x) => x.seq));
  for (const x of session.closed ? rows.slice(0, recvs.at(-1)?.seq ?? 0) : rows) {
    const { from, attempts } = sent.get(x.text) ?? {};
    if (from !== session.uid && attempts?.[0].start > session.since && !seqs.has(x.seq))
      yield `V7 ${who} has missed ${x.text}`;
  }
}

/** Checks V1 to V7 for one channel. `ofNodes` has the rows of each node. */
export function* checkChannel(channel, ofNodes, sessions) {
  const [rows] = ofNodes;
  for (const [i, x] of ofNodes.entries()) {
    yield* kept(channel, x, i + 1);
    yield* numbered(x, rows, i + 1);
  }
  yield* inOrderOfSessions(channel);
  yield* once(channel, rows);
  yield* inOrderOfTime(channel);
  yield* onlyWhatMayBe(channel, rows);
  for (const x of channel.read)
    if (!same(rows[x.seq - 1], x))
      yield `V7 ${x.text} was read as ${x.seq}`;
  const sent = new Map(channel.messages.map((x) => [x.text, x]));
  for (const x of sessions)
    if (channel.members.includes(x.uid))
      yield* heard(channel, rows, x, sent);
}

/** Returns the sorted replica ids of the voters in a stored membership. */
function votersOf(hex) {
  const res = [];
  const bytes = Buffer.from(hex, 'hex');
  // See messages/raft/membership.cpp for the format.
  for (let at = 11; at < bytes.length; at += 13)
    if (bytes[at + 12] === 0)
      res.push(bytes.readBigUInt64LE(at));
  return res.sort();
}

/**
 * Checks V8 and V10 on the result of `Rig.replicas`. Call it only when no node
 * reports a member as missing.
 */
export function* checkReplicas(ofNodes) {
  for (const [group, first] of ofNodes[0].entries()) {
    const all = ofNodes.map((x) => x[group]);
    const ids = all.map((x) => BigInt(`0x${x.id}`)).sort();
    if (all.some((x) => x.applied !== first.applied))
      yield `L3 group ${group} stands at ${all.map((x) => x.applied)}`;
    else if (all.some((x) => x.digest !== first.digest))
      yield `V8 group ${group} has the digests ${all.map((x) => x.digest)}`;
    if (all.some((x) => `${votersOf(x.members)}` !== `${ids}`))
      yield `V10 the voters of group ${group} are not the members`;
  }
}

/** Checks V9. `ofNodes` has the uids that each node reports as online. */
export function* checkPresence(ofNodes, sessions) {
  const living = sessions.filter((x) => !x.closed).map((x) => x.uid).sort();
  if (living.filter((x) => x === 'twin').length > 1)
    yield 'V9 two master devices of one user stay';
  for (const [i, x] of ofNodes.entries())
    if (`${x.sort()}` !== `${living}`)
      yield `V9 node ${i + 1} knows ${x}; connected are ${living}`;
}
