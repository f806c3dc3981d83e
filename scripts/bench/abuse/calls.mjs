// The data of the heavy user of the abuse benchmark, and an expensive request for each call of
// the client API.
export const heavyUid = 'heavy';

const range = (count, first = 0) => Array.from({ length: count }, (_, i) => first + i);
const person = (channel_id) => ({ channel_id, channel_type: 1 });
const group = (channel_id) => ({ channel_id, channel_type: 2 });

/** Each word nearly matches at every position of `largePayload`. */
const slowWords = range(31).map((i) => `${'1'.repeat(20)}x${i}`).join(' ');
export const largePayload = JSON.stringify({ type: 1, content: `${'1'.repeat(64_000)} ${slowWords}` });
const smallPayload = '{"type":1,"content":"hello"}';
const profile = (n) => ({ name: `${n}`.padEnd(256, 'n'), extra: { text: 'x'.repeat(1_000) } });
const pushDevice = (n) => ({ provider: 'webhook', token: `${n}`.padEnd(2_048, 't') });

/** With these, the user stays below `rates.new-contacts-per-day`. */
const invented = range(190).map((i) => `${i}`.padEnd(100, 'i'));
export const members = range(500).map((i) => `member${i}`);
export const large = group('large');

/** Stores what the user could have sent earlier. Returns the ids that the calls need. */
export async function storeHistory(node) {
  const send = async (to, text, from_uid = heavyUid) => (await node.must('/message/send',
    { ...to, from_uid, payload: btoa(text) })).data;
  const newest = async (to) => (await node.history(heavyUid, to.channel_id, 2, 1))[0].message_idstr;
  const own = group((await node.must('/channel/create',
    { login_uid: heavyUid, request_id: 'own', subscribers: members.slice(0, 2) })).channel_id);
  await node.must('/channel/settings', { login_uid: heavyUid, ...own, open: 1 });
  await send(own, smallPayload);
  await node.must('/channel', { ...large, subscribers: [heavyUid, ...members] });
  const root = await send(large, largePayload);
  const reply = JSON.stringify({ ...JSON.parse(largePayload),
    reply: { message_id: root.message_idstr, message_seq: 1 } });
  await Promise.all(range(99).map(() => send(large, reply)));
  const stream = await node.must('/message/send', { ...person(heavyUid), from_uid: members[0],
    is_stream: 1, payload: { type: 1, stoppable_by: [...members, heavyUid] } });
  for (const { message_idstr: message_id } of await node.history(heavyUid, large.channel_id, 2, 20))
    await node.must('/message/pin', { ...large, message_id });
  const [edited, popular] = [await newest(own), await newest(large)];
  const { message_idstr: poll } = await send(large, JSON.stringify({ type: 1, content: '?', poll: { options: ['a', 'b'] } }));
  const { message_idstr: closed } = await send(large, JSON.stringify({ type: 1, content: '?', poll: { options: ['a', 'b'] } }));
  for (const first of range(5))
    await Promise.all(members.slice(100 * first, 100 * (first + 1)).map(async (uid) => {
      await node.must('/reaction/set', { login_uid: uid, ...large, message_id: popular, emoji: '👍' });
      await node.must('/poll/vote', { login_uid: uid, ...large, message_id: poll, options: [0] });
      await send(person(heavyUid), first === 0 ? largePayload : smallPayload, uid);
    }));
  return { own, edited, popular, poll, closed, streamed: stream.data.message_idstr };
}

const readsOf = (x) => ({
  '/route': () => ({}),
  '/features': () => ({}),
  '/conversation/sync': (n) => ({ msg_count: 100, page_size: 100,
    ...n % 2 === 0 ? {} : { cursor: '', preview_bytes: 1_024, reactions_max: 0 } }),
  '/conversation/page': (n) => ({ limit: 100, ...n % 2 === 0 ? {} : { filter: 'unread' } }),
  '/conversation/search': () => ({ keyword: 'nobody' }),
  '/conversation/unread': () => ({ per_chat: 1 }),
  '/conversation/counts': () => ({ sets: Array(8).fill([]) }),
  '/channel/messagesync': () => ({ ...large, start_message_seq: 1, pull_mode: 1, limit: 100 }),
  '/messages': () => ({ ...large, message_seqs: range(100, 1) }),
  '/message/search': (n) => ({ limit: 100, highlights: ['payload.content'],
    payload: { content: n % 2 === 0 ? `${slowWords} ${'1'.repeat(20)}y` : 'x1' } }),
  '/message/sync': () => ({ limit: 100 }),
  '/channel/messageupdates': () => ({ ...x.own, limit: 100 }),
  '/message/extra/sync': () => ({ ...x.own, extra_version: 0, limit: 100 }),
  '/message/pins': () => large,
  '/message/thread': () => ({ ...large, message_seq: 1, limit: 100 }),
  '/reaction/sync': () => ({ ...large, seq: 0, limit: 100 }),
  '/reaction/list': () => ({ ...large, message_id: x.popular }),
  '/poll/voters': () => ({ ...large, message_id: x.poll }),
  '/channel/receipts': () => large,
  '/channel/get': () => ({ channels: members.slice(0, 100).map(person) }),
  '/channel/observers': () => x.own,
  '/channel/members': () => ({ ...large, limit: 100 }),
  '/conversation/drafts': () => ({ limit: 100 }),
  '/user/blocks': () => ({ limit: 100 }),
  '/user/blocked_groups': () => ({ limit: 100 }),
  '/file/limits': () => ({}),
  '/push/info': () => ({}),
});

const chatWritesOf = (x) => ({
  '/conversations/setUnread': (n) => ({ ...large, unread: 1 + n % 50 }),
  '/conversations/clearUnread': () => large,
  '/conversations/delete': (n) => person(members[400 + n % 100]),
  '/conversation/settings': (n) => ({ ...person(members[n % 500]), draft: `${n}`.padEnd(4_096) }),
  '/message/readed': () => ({
    channels: members.slice(0, 100).map((uid) => ({ ...person(uid), read_seq: 1 })) }),
  '/message/syncack': (n) => ({ last_message_seq: n + 1 }),
  '/message/update': (n) => ({ ...x.own, message_id: x.edited, request_id: `edit${n}`,
    expected_version: `${x.answers['/message/update']?.data.version ?? 0}`,
    expected_content_epoch: '0', payload: btoa(largePayload) }),
  '/message/delete': (n) => ({ ...x.own, message_seqs: range(10, 2 + 10 * n) }),
  '/message/pin': (n) => ({ ...x.own, message_id: x.edited, pinned: 1 - n % 2 }),
  '/message/stop': () => ({ ...person(members[0]), message_id: x.streamed }),
  '/reaction/set': (n) => ({ ...large, message_id: x.popular, emoji: n % 2 === 0 ? '🎉' : '👍' }),
  '/poll/vote': (n) => ({ ...large, message_id: x.poll, options: [n % 2] }),
  '/poll/close': () => ({ ...large, message_id: x.closed }),
  '/report/create': () => ({ ...person(members[0]), reason: 'spam', note: 'x'.repeat(1_024) }),
  '/user/block': (n) => ({ target_uid: members[499], blocked: 1 - n % 2 }),
  '/user/block_group': (n) => ({ ...large, blocked: 1 - n % 2 }),
  '/user/revoke_jwts': () => ({}),
  '/user/privacy': (n) => ({ hide_read_marks: n % 2 }),
  '/push/register': (n) => pushDevice(n),
  '/push/unregister': (n) => pushDevice(n),
  '/file/upload': () => ({ ...large, size: 1_000, content_type: 'image/png' }),
  '/file/forward': () => ({ ...person(members[0]), from_channel_id: large.channel_id,
    from_channel_type: large.channel_type, key: x.answers['/file/upload'].key }),
  '/file/link': () => ({ ...large, keys: range(100).map(() => x.answers['/file/upload'].key) }),
});

const groupWritesOf = (x) => ({
  '/channel/profile': (n) => ({ ...person(heavyUid), ...profile(n) }),
  '/channel/subscriber_add': () => ({ ...x.own, subscribers: invented }),
  '/channel/subscriber_remove': () => ({ ...x.own, subscribers: invented }),
  '/channel/role': (n) => ({ ...x.own, member_uid: members[0], role: 2 * (n % 2) }),
  '/channel/silence': (n) => ({ ...x.own, member_uid: members[1], silenced: 1 - n % 2 }),
  '/channel/settings': (n) => ({ ...x.own, read_only: 1 - n % 2 }),
  '/channel/join': () => x.own,
  '/channel/bar': (n) => ({ ...x.own, member_uid: invented[0], barred: 1 - n % 2 }),
  '/channel/bars': () => x.own,
  '/channel/invite_add': () => x.own,
  '/channel/invites': () => x.own,
  '/invite/preview': () => ({ token: x.answers['/channel/invite_add'].token }),
  '/invite/join': () => ({ token: x.answers['/channel/invite_add'].token }),
  '/channel/request_answer': () => ({ ...x.own, member_uid: members[0], approved: 1 }),
  '/channel/invite_remove': () => ({ ...x.own, token: x.answers['/channel/invite_add'].token }),
  '/channel/create': (n) => ({ request_id: `group${n}`, subscribers: invented, ...profile(n) }),
  '/channel/delete': () => group(x.answers['/channel/create'].channel_id),
});

/**
 * Returns a function for each path, which makes the body of its call number `n`. `x` has the
 * result of `storeHistory`, and in `answers` the latest response of each path.
 */
export const callsOf = (x) => ({ ...readsOf(x), ...chatWritesOf(x), ...groupWritesOf(x) });
