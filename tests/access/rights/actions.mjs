// The rows of the table. The name of a call's row begins with its path.
//
// `body` returns the fields of a request besides the chat, and `whole` all of them. `frame` returns an acknowledgement.
// `counts` says whether a stored press is a choice.
// `shows` says whether a success has revealed the chat. `right` names the entry of `rights` that predicts the result.
// After a success of a row that `spoils`, the next cell gets a new chat. A row with `fill` has a chat of its own,
// in which each user changes only what is the user's own.
import { say, textPayload } from '../../e2e/support/pushes.mjs';

/** These calls take no existing chat. Neither do CONNECT, PING, RECVACK and the only EVENT of a client, its opt-in. */
export const callsWithoutChat = ['/route', '/features', '/file/limits', '/push/info', '/push/register',
  '/push/unregister', '/message/sync', '/message/syncack', '/user/block', '/user/blocks', '/user/blocked_groups',
  '/user/privacy', '/conversation/drafts', '/channel/create', '/user/revoke_jwts'];

const none = () => ({});
const message = ({ message_id }) => ({ message_id });
const filled = (chat, uid) => chat.filled[uid] ?? chat.message_id;
const ownMessage = async (node, { of }, uid) => (await say(node, uid, of, 'Mine')).message_id;
const pollOf = async (node, of, uid) =>
  (await say(node, uid, of, '', { payload: textPayload('When?', { poll: { options: ['Monday', 'Friday'] } }) })).message_id;
const otherPoll = (node, { author, ofAuthor }) => pollOf(node, ofAuthor, author);
const poll = (chat, uid) => ({ message_id: filled(chat, uid) });
const names = (rows, { of }) => rows.some((x) => x.channel_id === of.channel_id);
const origin = ({ of, key }) => ({ from_channel_id: of.channel_id, from_channel_type: of.channel_type, key });

/** These run first, while the chat is new. */
export const reads = {
  '/channel/get': { whole: ({ of }) => ({ channels: [of] }), shows: (x, chat) => names(x.channels, chat) },
  '/channel/members': { body: none },
  '/channel/observers': { body: none },
  '/channel/receipts': { body: none },
  '/channel/messagesync': { body: none, shows: (x) => x.messages.length > 0 },
  '/channel/messageupdates': { body: none },
  '/messages': { body: (x) => ({ message_ids: [x.message_id] }), shows: (x) => x.messages.length > 0 },
  '/message/thread': { body: () => ({ message_seq: 1 }) },
  '/message/extra/sync': { body: none },
  '/message/pins': { body: none },
  '/reaction/sync': { body: none },
  '/reaction/list': { body: message },
  '/message/search': { body: () => ({ payload: { content: 'Hello' } }), shows: (x) => x.messages.length > 0 },
  '/message/search all chats': { whole: () => ({ payload: { content: 'Hello' } }), shows: (x) => x.messages.length > 0 },
  '/conversation/sync': { whole: () => ({ msg_count: 1 }), shows: names },
  '/conversation/page': { whole: ({ of }) => ({ channels: [of] }), shows: (x, chat) => names(x.conversations, chat) },
  '/conversation/search': { whole: ({ of }) => ({ keyword: of.channel_id }),
    shows: (x, { of }) => JSON.stringify(x).includes(of.channel_id) },
  '/conversation/unread': { whole: none, shows: (x) => x.unread > 0 },
  '/conversation/counts': { whole: () => ({ sets: [[]] }), shows: (x) => x.counts[0].unread > 0 },
  '/file/link': { body: ({ key }) => ({ keys: [key] }) },
  '/file/forward out': { whole: (chat) => ({ ...chat.lobby.of, ...origin(chat) }) },
};

const noPersist = { flags: 1 };
const send = (payload, options, number) => (client, { of }) =>
  client.send(JSON.stringify(payload), of.channel_id, of.channel_type,
    { ...options, clientMsgNo: number && `${client.uid}-${number}` });
const command = (cmd, entry) => (client, chat) => client.send(
  JSON.stringify({ type: 99, cmd, param: { channels: [{ ...chat.of, ...entry(chat) }] } }), '____system', 1, noPersist);

/** A press on a card for the users that `pressersFor` returns. The card is the second message of a chat of its own. */
const press = (pressersFor) => ({
  async fill(node, chat) {
    chat.card ??= say(node, chat.author, chat.ofAuthor, '', { payload: textPayload('Accept?',
      { type: 1200, buttons: [{ id: 'yes', label: 'Yes' }], pressable_by: pressersFor(chat) }) });
    return (await chat.card).message_id;
  },
  frame: (client, chat) => send({ type: 1, content: 'Yes', choice: 'yes',
    reply: { message_id: filled(chat, client.uid), message_seq: 2 } })(client, chat),
  counts: async (node, chat, uid) => 'card' in await node.must('/message/choice',
    { ...chat.of, login_uid: uid, uid, message_id: filled(chat, uid), choice: 'yes' }),
});

/** The number of the message of the row SEND, for the shell's `why`. */
export const sendNumber = 'plain';

export const changes = {
  SEND: { frame: send({ type: 1, content: 'Text' }, {}, sendNumber), right: 'send' },
  'SEND mention of all': { frame: send({ type: 1, content: 'All', mention: { all: 1 } }), right: 'mention_all' },
  'SEND press, named': { ...press((x) => Object.values(x.uids)), right: 'send' },
  'SEND press, not named': press((x) => [x.author]),
  'SEND typing': { frame: send({ type: 99, cmd: 'typing', param: {} }, noPersist), right: 'send' },
  'SEND markRead': { frame: command('markRead', () => ({ read_seq: 1 })) },
  'SEND watchPresence': { frame: command('watchPresence', ({ author }) => ({ uid: author })) },
  SUB: { frame: (client, { of }) => client.subscribe(of.channel_id, of.channel_type) },

  '/message/readed': { body: () => ({ read_seq: 1 }) },
  '/conversations/clearUnread': { body: none },
  '/conversations/setUnread': { body: () => ({ unread: 1 }) },
  '/conversation/settings': { body: () => ({ mute: 1 }) },
  '/conversation/settings archive': { body: () => ({ archived: 1 }) },
  '/report/create chat': { body: () => ({ reason: 'spam' }) },
  '/report/create message': { body: (chat) => ({ ...message(chat), reason: 'spam' }) },
  '/file/upload': { body: () => ({ size: 1 }), right: 'send' },
  '/file/forward in': { body: ({ lobby }) => origin(lobby), right: 'send' },
  '/reaction/set': { body: (chat) => ({ ...message(chat), emoji: '👍' }), right: 'react' },
  '/reaction/set remove own': { body: (chat) => ({ ...message(chat), emoji: '' }), right: 'react',
    // A user who could never react has no reaction.
    fill: (node, chat, login_uid) => node.post('/reaction/set', { ...chat.of, ...message(chat), login_uid, emoji: '👍' }) },
  '/reaction/set remove other': { body: (chat) => ({ ...message(chat), emoji: '', member_uid: chat.author }),
    right: 'recall_any' },
  '/poll/vote': { fill: otherPoll, body: (chat, uid) => ({ ...poll(chat, uid), options: [0] }), right: 'react' },
  '/poll/voters': { fill: otherPoll, body: poll },
  '/poll/close own': { fill: (node, { of }, uid) => pollOf(node, of, uid), body: poll, right: 'react' },
  '/poll/close other': { fill: otherPoll, body: poll, right: 'recall_any' },
  '/message/update own': { fill: ownMessage, right: 'edit',
    body: (chat, uid) => ({ message_id: filled(chat, uid), request_id: uid, expected_version: '0',
      expected_content_epoch: '0', payload: textPayload('New') }) },
  '/message/update other': { spoils: true, body: (chat, uid) => ({ ...message(chat), request_id: uid,
    expected_version: '0', expected_content_epoch: '0', payload: textPayload('New') }) },
  '/message/delete own': { fill: ownMessage, body: (x, uid) => ({ message_ids: [filled(x, uid)] }), right: 'recall' },
  '/message/delete other': { spoils: true, body: (x) => ({ message_ids: [x.message_id] }), right: 'recall_any' },
  '/message/stop': { body: (chat, uid) => ({ message_id: filled(chat, uid) }),
    fill: async (node, { author, ofAuthor }, uid) => (await say(node, author, ofAuthor, '',
      { client_msg_no: uid, is_stream: 1, payload: textPayload('', { stoppable_by: [uid] }) })).message_id },
  '/message/pin': { spoils: true, body: message, right: 'pin' },
  '/channel/profile': { spoils: true, body: () => ({ name: 'New' }), right: 'change_profile' },
  '/channel/settings read_only': { spoils: true, body: () => ({ read_only: 1 }), right: 'set_read_only' },
  '/channel/settings open': { spoils: true, body: () => ({ open: 1 }), right: 'set_open' },
  '/channel/silence': { spoils: true, body: (x) => ({ member_uid: x.target, silenced: 1 }), right: 'silence' },
  '/channel/silence admin': { spoils: true, body: (x) => ({ member_uid: x.uids.admin ?? x.target, silenced: 1 }) },
  '/channel/silence lift': { spoils: true, body: (x) => ({ member_uid: x.uids.denied ?? x.target, silenced: 0 }) },
  '/channel/bar lift': { body: (x) => ({ member_uid: x.target, barred: 0 }) },
  '/channel/bars': { body: none },
  '/channel/role': { spoils: true, body: (x) => ({ member_uid: x.target, role: 2 }), right: 'set_roles' },
  '/channel/subscriber_add': { spoils: true, body: (x) => ({ subscribers: [x.newcomer] }), right: 'add_members' },
  '/channel/subscriber_remove': { spoils: true, body: (x) => ({ subscribers: [x.target] }), right: 'remove_members' },
  '/channel/subscriber_remove owner': { spoils: true, body: (x) => ({ subscribers: [x.uids.owner ?? x.author] }) },
  '/channel/subscriber_remove self': { fill: none, body: (_, uid) => ({ subscribers: [uid] }), right: 'leave' },
  '/channel/join': { fill: none, body: none },
  '/channel/delete': { spoils: true, body: none, right: 'disband' },
  '/conversations/delete': { fill: none, body: none },
  '/user/block_group': { fill: none, body: () => ({ blocked: 1 }) },
};

const fromAuthor = ({ of, ofAuthor = of, author }) => ({ ...ofAuthor, from_uid: author });

/** What a user receives. The back end makes the call `cause`, which a state can reject. */
export const deliveries = {
  RECV: { cause: (chat) => ['/message/send', { ...fromAuthor(chat), payload: textPayload('Later') }],
    arrived: ({ recvs }) => recvs.some((x) => x.text.includes('Later')) },
  'EVENT stream.delta': { arrived: ({ events }) => events.some((x) => x.type === 'stream.delta'),
    cause: (chat) => ['/message/event', { ...fromAuthor(chat), client_msg_no: 'stream', event_id: 'delta',
      event_type: 'stream.delta', payload: { kind: 'text', delta: 'More' } }] },
  'RECV onlineStatus': { arrived: ({ recvs }) => recvs.some((x) => x.text.includes('onlineStatus')) },
};
