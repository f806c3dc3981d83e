// A request for each call of the client API, and each kind of frame, about one chat and one user.
// A chat has the fields `of`, which name it, and a `message_id`, its `message_seq`, a `streamId` and a file `key`.
import { textPayload } from '../e2e/support/pushes.mjs';
import { completeSearch } from '../e2e/support/search.mjs';

const each = (paths, bodies) => Object.fromEntries(paths.map((x) => [x, bodies]));
const mentioning = (uid) => ({ mention: { uids: [uid] } });

/** Returns a well-formed token of a link that nobody has made. */
export const guessedToken = ({ channel_id }) => '0'.repeat(32) + Buffer.from(channel_id).toString('base64url');

/** The calls that only read. Each entry returns the bodies of its requests. */
export const reads = {
  ...each(['/route', '/features', '/file/limits', '/push/info', '/message/sync', '/user/blocks',
    '/user/blocked_groups', '/conversation/drafts'], () => [{}]),
  ...each(['/channel/members', '/channel/observers', '/channel/invites', '/channel/receipts', '/channel/messagesync',
    '/channel/messageupdates', '/message/extra/sync', '/message/pins', '/reaction/sync'], ({ of }) => [of]),
  '/channel/get': ({ of }, uid) => [{ channels: [of, { channel_id: uid, channel_type: 1, via: of }] }],
  '/invite/preview': ({ of }) => [{ token: guessedToken(of) }],
  '/conversation/sync': () => [{ msg_count: 9 }, { msg_count: 9, cursor: '' }],
  '/conversation/page': ({ of }) => [{}, { channels: [of] }, { labels: ['open'], filter: 'unread' }],
  '/conversation/unread': () => [{ per_chat: 1, per_label: 1 }],
  '/conversation/counts': () => [{ sets: [[], ['open']] }],
  '/conversation/search': ({ of }) => [{ keyword: of.channel_id }, { keyword: 'name' }],
  '/message/search': ({ of }, uid) => [{ ...of, payload: { content: 'text' } },
    { from_uid: uid, payload: { content: 'text' } }],
  '/messages': ({ of, message_id }) => [{ ...of, message_ids: [message_id] }],
  ...each(['/reaction/list', '/poll/voters'], ({ of, message_id, pollId = message_id }) => [{ ...of, message_id: pollId }]),
  '/message/thread': ({ of, message_seq }) => [{ ...of, message_seq }],
  '/file/link': ({ of, key }) => [{ ...of, keys: [key] }],
};

/** The calls that change only the caller's own data. A block is lifted, because a SEND would reveal it. */
export const ownChanges = {
  '/message/readed': ({ of }) => [{ ...of, read_seq: 99 }],
  '/message/syncack': () => [{ last_message_seq: 1 }],
  '/conversations/clearUnread': ({ of }) => [of],
  '/conversations/setUnread': ({ of }) => [{ ...of, unread: 1 }],
  '/conversation/settings': ({ of }) => [{ ...of, mute: 1, draft: 'Draft' }, { ...of, archived: 1 }],
  '/report/create': ({ of, message_id }) => [{ ...of, reason: 'spam' }, { ...of, message_id, reason: 'spam' }],
  '/user/block': (_, target_uid) => [1, 0].map((blocked) => ({ target_uid, blocked })),
  '/user/block_group': ({ of }) => [1, 0].map((blocked) => ({ ...of, blocked })),
  '/user/privacy': () => [{}],
  ...each(['/push/register', '/push/unregister'], () => [{ provider: 'webhook', token: 'token' }]),
};

/** The calls that change the chat. In this order, each of them succeeds for the owner of a group. */
export const chatChanges = {
  '/file/upload': ({ of }) => [{ ...of, size: 1 }],
  '/file/forward': ({ of, key }) =>
    [{ ...of, key, from_channel_id: of.channel_id, from_channel_type: of.channel_type }],
  '/reaction/set': ({ of, message_id }, member_uid) =>
    [{ ...of, message_id, emoji: '👍' }, { ...of, message_id, emoji: '', member_uid }],
  '/poll/vote': ({ of, message_id, pollId = message_id }) => [{ ...of, message_id: pollId, options: [0] }],
  '/poll/close': ({ of, message_id, pollId = message_id }) => [{ ...of, message_id: pollId }],
  '/message/stop': ({ of, streamId }) => [{ ...of, message_id: streamId }],
  '/message/pin': ({ of, message_id }) => [{ ...of, message_id }],
  '/message/update': ({ of, message_id }, uid) => [{ ...of, message_id, request_id: uid, expected_version: '0',
    expected_content_epoch: '0', payload: textPayload('new text', mentioning(uid)) }],
  '/message/delete': ({ of, message_id }) => [{ ...of, message_ids: [message_id] }],
  '/channel/profile': ({ of }) => [{ ...of, name: 'New name' }],
  '/channel/settings': ({ of }) => [{ ...of, read_only: 0 }],
  '/channel/join': ({ of }) => [of],
  '/channel/subscriber_add': ({ of }, uid) => [{ ...of, subscribers: [uid] }],
  '/channel/silence': ({ of }, member_uid) => [1, 0].map((silenced) => ({ ...of, member_uid, silenced })),
  '/channel/bar': ({ of }, member_uid) => [{ ...of, member_uid, barred: 0 }],
  '/channel/bars': ({ of }) => [of],
  '/channel/role': ({ of }, member_uid) => [2, 0].map((role) => ({ ...of, member_uid, role })),
  '/channel/subscriber_remove': ({ of }, uid) => [{ ...of, subscribers: [uid] }],
  '/channel/delete': ({ of }) => [of],
};

export const lastChanges = {
  '/channel/invite_add': ({ of }) => [of],
  '/channel/invite_remove': ({ of }) => [{ ...of, token: guessedToken(of) }],
  '/channel/request_answer': ({ of }, member_uid) => [{ ...of, member_uid, approved: 1 }],
  '/invite/join': ({ of }) => [{ token: guessedToken(of) }],
  '/channel/create': (_, uid) => [{ request_id: `with ${uid}`, subscribers: [uid] }],
  '/conversations/delete': ({ of }) => [of],
  '/user/revoke_jwts': () => [{}],
};

/** Makes each request for each chat and user once. Returns { path, request, status, body } for each. */
export async function makeCalls(api, calls, chats, uids) {
  const res = [];
  for (const [path, bodiesOf] of Object.entries(calls)) {
    const all = chats.flatMap((chat) => uids.flatMap((uid) => bodiesOf(chat, uid)));
    for (const request of new Map(all.map((x) => [JSON.stringify(x), x])).values()) {
      const { status, body } = await completeSearch(() => api.call(path, request));
      res.push({ path, request, status, body });
    }
  }
  return res;
}

const [noPersist, syncOnce] = [1, 4];
const command = (client, cmd, channels) =>
  client.send(JSON.stringify({ type: 99, cmd, param: { channels } }), '____system', 1, { flags: noPersist });

export const watch = (client, chats, uids) =>
  command(client, 'watchPresence', chats.flatMap(({ of }) => uids.map((uid) => ({ ...of, uid }))));

/** The ids of the other types of channels that lead to a user. */
const otherWaysTo = (uid, from) => [[`${from}@${uid}`, 11], [`${uid}|shop`, 3], [uid, 10], [uid, 7]]
  .map(([channel_id, channel_type]) => ({ channel_id, channel_type }));

/** Sends each kind of frame to each chat and user. Maps a description of each to its result. */
export async function sendFrames(client, chats, uids) {
  const res = {};
  const [{ message_id, message_seq }] = chats;
  const text = JSON.stringify({ type: 1, content: 'frame text', mention: { uids }, reply: { message_id, message_seq } });
  await client.followUpdates(true);
  for (const of of [...chats.map((x) => x.of), ...uids.flatMap((uid) => otherWaysTo(uid, client.uid))]) {
    const { channel_id: id, channel_type: type } = of;
    const acks = { SUB: client.subscribe(id, type), markRead: command(client, 'markRead', [{ ...of, read_seq: 1 }]) };
    for (const [name, flags] of Object.entries({ SEND: 0, noPersist, syncOnce }))
      acks[name] = client.send(text, id, type, { flags, clientMsgNo: `${name} ${id}` });
    for (const [name, ack] of Object.entries(acks)) {
      const { reason, seq = 0 } = await ack;
      res[`${name} ${id}/${type}`] = { reason, seq };
    }
  }
  return res;
}
