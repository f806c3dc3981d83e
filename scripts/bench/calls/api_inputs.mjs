// The inputs of both APIs. A function gets a Scene, prepares its call, and returns the body or the query.
// The client API gets those fields that it has, as the user in `login_uid` or `uid`, or else as `ann`.
import { big, group, live, person, poll, root, text, user } from './content.mjs';

/** Marks a call whose job grows with the store. */
export const grows = (why, make) => ({ grows: why, make });

const none = () => ({});
const [ann, asAnn, page] = [{ uid: 'ann' }, { login_uid: 'ann' }, { limit: 20 }];
const inBig = (more) => () => ({ ...big, ...more });
const wholeList = (make) => grows('returns the whole list', make);
const allChats = (more) => grows('covers all chats of the user', () => ({ ...ann, ...more }));
const newUid = async (x) => ({ uid: await x.newUser() });
const newGroup = (x) => x.newGroup();
const listed = (x) => ({ ...x.group(), uids: [x.newId()] });
const newListed = async (x) => ({ ...await x.newGroup(), uids: [x.newId()] });
const oldMessage = (x) => ({ ...big, ...asAnn, message_id: String(x.seq()) });
const phone = async (x) => ({ ...await newUid(x), provider: 'webhook', token: x.newId() });
const ticket = async (x) => ({ ...await x.newGroup(), uids: ['ann'] });

async function stream(x) {
  const number = { client_msg_no: x.newId() };
  const sent = await x.send(x.group(), 'ann', text('', { stoppable_by: ['ann'] }), { ...number, is_stream: 1 });
  return { ...sent, ...number, event_id: 'e1', event_type: 'stream.delta', payload: { kind: 'text', delta: 'Hello' } };
}

const users = {
  '/user/token': (x) => ({ uid: x.newId(), token: 'secret', device_flag: 1 }),
  '/user/device_quit': async (x) => ({ ...await newUid(x), device_flag: -1 }),
  '/user/revoke_jwts': newUid,
  '/user/erase': { last: true, make: async (x) => ({ uid: await x.newAuthor() }) },
  '/user/erase_status': { last: true, make: async (x) => ({ uid: await x.newErasedUser() }) },
  '/user/list': () => ({ prefix: 'u', ...page }),
  '/user/export': () => ({ ...ann, ...page }),
  '/user/export, a new user': async (x) => ({ uid: await x.newAuthor() }),
  '/user/onlinestatus': (x) => [x.member()],
  '/user/presence': (x) => ({ uids: [x.member()] }),
  '/user/systemuids_add': (x) => ({ uids: [x.newId()] }),
  '/user/systemuids_remove': (x) => x.after('/user/systemuids_add', { uids: [x.newId()] }),
  '/user/systemuids': none,
  '/user/send_ban': (x) => ({ uid: x.newId(), send_ban: 1 }),
  '/user/block': (x) => ({ ...ann, target_uid: x.newId(), blocked: 1 }),
  '/user/blocks': () => ({ ...ann, limit: 4 }),
  '/user/block_group': async (x) => ({ ...ann, ...await x.newGroup(), blocked: 1 }),
  '/user/blocked_groups': () => ({ ...ann, limit: 4 }),
  '/user/privacy': (x) => ({ ...ann, hide_read_marks: x.round % 2 }),
  '/push/info': none,
  '/push/register': phone,
  '/push/unregister': async (x) => x.after('/push/register', await phone(x)),
};

const channels = {
  '/channel': (x) => ({ channel_id: x.newId(), channel_type: 2, subscribers: ['ann', x.member()] }),
  '/channel/create': (x) => ({ ...asAnn, request_id: x.newId(), name: 'Trip', subscribers: [x.member()] }),
  '/channel/set': grows('returns up to 1,000 members', (x) => ({ ...big, name: x.newId() })),
  '/channel/describe': grows('returns up to 1,000 members', inBig()),
  '/channel/info': async (x) => ({ ...await x.newGroup(), send_ban: 1 }),
  '/channel/send_ban': async (x) => ({ ...await x.newGroup(), send_ban: 1 }),
  '/channel/flags': (x) => ({ ...big, allow_stranger: x.round % 2 === 0 }),
  '/channel/settings': (x) => ({ ...big, open: 1 - x.round % 2 }),
  '/channel/profile': (x) => ({ ...big, name: x.newId() }),
  '/channel/profile, a user': (x) => ({ ...person('ann'), name: x.newId() }),
  '/channel/get': () => ({ ...asAnn, channels: [big] }),
  '/channel/list': () => ({ prefix: 'g', ...page }),
  '/channel/delete': newGroup,
  '/channel/erase': { last: true, make: newGroup },
  '/channel/erase_status': { last: true, make: async (x) => x.after('/channel/erase', await x.newGroup()) },
  '/channel/purge': newGroup,
  '/retention/set': (x) => ({ ...big, max_count: 1_000_000 + x.round }),
  '/retention/get': inBig(),
  '/retention/clear': (x) => x.after('/retention/set', { ...big, max_count: 1_000_000 }),
};

const members = {
  '/channel/subscriber_add': async (x) => ({ ...big, subscribers: [await x.newUser()] }),
  '/channel/subscriber_remove': async (x) => ({ ...big, subscribers: [await x.newMember()] }),
  '/channel/subscriber_remove_all': newGroup,
  '/channel/subscribers': wholeList(inBig()),
  '/channel/members': inBig(page),
  '/channel/role': async (x) => ({ ...big, member_uid: await x.newMember(), role: 2 }),
  '/channel/silence': async (x) => ({ ...big, member_uid: await x.newMember(), silenced: 1 }),
  '/channel/bar': (x) => ({ ...live, member_uid: x.newId(), barred: 1 }),
  '/channel/bars': wholeList(() => live),
  '/channel/join': async (x) => ({ ...await x.after('/channel/settings', { ...big, open: 1 }), login_uid: await x.newUser() }),
  '/channel/observer_add': (x) => ({ ...big, observers: [x.newId()] }),
  '/channel/observer_remove': (x) => x.after('/channel/observer_add', { ...big, observers: [x.newId()] }),
  '/channel/observers': wholeList(inBig()),
  '/channel/notes_set': ticket,
  '/channel/notes': async (x) => x.after('/channel/notes_set', await ticket(x)),
  '/channel/invite_add': (x) => x.removeInvites().then(inBig()),
  '/channel/invites': inBig(),
  '/channel/invite_remove': async (x) => ({ ...big, token: await x.newInvite() }),
  '/invite/preview': async (x) => ({ token: await x.newInvite(), login_uid: await x.newUser() }),
  '/invite/join': async (x) => ({ token: await x.newInvite(), login_uid: await x.newUser() }),
  '/channel/request_answer': async (x) => ({ ...big, approved: 1,
    member_uid: (await x.after('/invite/join', { token: await x.newInvite(1), login_uid: await x.newUser() })).login_uid }),
  '/channel/blacklist_set': newListed,
  '/channel/blacklist_add': (x) => ({ ...listed(x), ...big }),
  '/channel/blacklist_remove': (x) => x.after('/channel/blacklist_add', { ...listed(x), ...big }),
  '/channel/blacklist_remove_all': async (x) => x.after('/channel/blacklist_add', await newListed(x)),
  '/channel/whitelist_set': newListed,
  '/channel/whitelist_add': newListed,
  '/channel/whitelist_remove': async (x) => x.after('/channel/whitelist_add', await newListed(x)),
  '/channel/whitelist_remove_all': async (x) => x.after('/channel/whitelist_add', await newListed(x)),
  '/channel/whitelist': inBig(),
  '/cluster/channels/{channel_id}/{channel_type}/subscribers': wholeList(inBig()),
  '/cluster/channels/{channel_id}/{channel_type}/denylist': wholeList(inBig()),
  '/cluster/channels/{channel_id}/{channel_type}/allowlist': inBig(),
  '/tmpchannel/subscriber_set': (x) => ({ channel_id: x.newId(), uids: [x.member()] }),
};

const search = (content, more) => () => ({ ...ann, payload: { content }, ...page, ...more });
const searchAll = (content) => grows('counts the matches in all chats of the user', search(content));
const messages = {
  '/message/send': (x) => ({ ...x.group(), from_uid: 'ann', payload: text('Hello') }),
  '/message/send, to big': inBig({ from_uid: 'ann', payload: text('Hello') }),
  '/message/sendbatch': (x) => ({ from_uid: 'ann', subscribers: [x.member()], payload: text('Hello') }),
  '/channel/messagesync': (x) => ({ ...big, ...asAnn, ...page, start_message_seq: x.seq() }),
  '/channel/messagesyncbatch': (x) => ({ ...asAnn, items: [{ ...big, ...page, start_message_seq: x.seq() }] }),
  '/channel/max_message_seq': inBig(asAnn),
  '/channel/last_message': inBig(asAnn),
  '/messages': (x) => ({ ...big, ...asAnn, message_ids: [String(x.seq())] }),
  '/messages, with many reactions': inBig({ ...asAnn, message_seqs: [1] }),
  '/message': oldMessage,
  '/message/byclientmsgno': (x) => ({ ...big, client_msg_no: `n${x.seq()}` }),
  '/message/sync': () => ({ ...ann, ...page }),
  '/message/cmd/bind': (x) => x.after('/message/cmd/unbind', { uid: x.newId(), ...big }),
  '/message/cmd/unbind': (x) => ({ uid: x.newId(), ...big }),
  '/message/syncack': (x) => x.after('/message/sync', { ...ann, limit: 1, last_message_seq: 1 }),
  '/plugins/wk.plugin.search/usersearch': searchAll('lunch'),
  '/plugins/wk.plugin.search/usersearch, in one chat': search('lunch', person(user(0))),
  '/message/search': searchAll('lunch'),
  '/message/search, in one chat': search('lunch', group(0)),
  '/message/event': stream,
  '/message/eventsync': async (x) => x.after('/message/event', await stream(x)),
  '/message/stop': async (x) => ({ ...await stream(x), ...asAnn }),
  '/message/update': async (x) => ({ ...await x.send(big, 'ann'), request_id: x.newId(),
    expected_version: '0', expected_content_epoch: '0', payload: text('edited') }),
  '/message/delete': async (x) => ({ ...big, message_ids: [(await x.send(big, 'ann')).message_id] }),
  '/message/extra/sync': inBig({ ...asAnn, ...page, extra_version: 0 }),
  '/channel/messageupdates': inBig({ ...asAnn, ...page }),
  '/message/delete, by its number': async (x) => {
    const number = x.newId();
    await x.send(big, 'ann', text('Hello'), { client_msg_no: number });
    return { ...big, ...asAnn, client_msg_nos: [number], from_uid: 'ann', message_seqs: [x.seq()] };
  },
  '/message/pin': (x) => ({ ...oldMessage(x), pinned: 1 }),
  '/message/pins': inBig(asAnn),
  '/message/thread': inBig({ ...asAnn, ...page, message_seq: 1 }),
  '/message/choice': async (x) => ({ ...await x.send(big, 'ann', text('', { type: 1200, buttons: [{ id: 'yes', label: 'Yes' }] })),
    choice: 'yes', uid: x.member(), press_seq: 2 }),
  '/message/readed': async (x) => {
    await x.send(big, x.member());
    return { ...big, ...ann, read_seq: 2 * x.n.messages };
  },
  '/channel/receipts': inBig(asAnn),
  '/reaction/set': async (x) => ({ ...root, login_uid: await x.newMember(), emoji: '👍' }),
  '/reaction/sync': inBig({ ...asAnn, ...page, seq: 0 }),
  '/reaction/list': () => ({ ...root, ...asAnn, ...page }),
  '/poll/vote': async (x) => ({ ...big, message_id: x.ids.pollId, login_uid: await x.newMember(), options: [1] }),
  '/poll/voters': (x) => ({ ...big, ...page, message_id: x.ids.pollId }),
  '/poll/close': (x) => x.send(big, 'ann', poll),
};

async function unreadChat(x) {
  const peer = await x.newUser();
  await x.send(person('ann'), peer);
  return { ...ann, ...person(peer) };
}

const conversations = {
  '/conversation/sync': allChats({ msg_count: 1 }),
  '/conversation/sync, a page': () => ({ ...ann, msg_count: 1, page: 1, page_size: 20 }),
  '/conversation/page': () => ({ ...ann, ...page }),
  '/conversation/page, by label': () => ({ ...ann, ...page, labels: ['waiting'] }),
  '/conversation/page, archived': () => ({ ...ann, ...page, filter: 'archived' }),
  '/conversation/search': allChats({ ...page, keyword: 'big' }),
  '/conversation/unread': allChats(),
  '/conversation/counts': allChats({ sets: [['waiting'], []] }),
  '/conversation/channels': allChats(),
  '/conversation/syncByChannels': (x) => ({ ...ann, channels: [big, x.group()], msg_count: 1 }),
  '/conversation/settings': (x) => ({ ...ann, ...x.group(), draft: x.newId() }),
  '/conversation/settings, a pin': (x) => ({ ...ann, ...x.group(), stick: 1 }),
  '/conversation/drafts': () => ({ ...ann, limit: 4 }),
  '/conversation/list': () => ({ ...ann, ...page }),
  '/conversations/activate': () => ({ ...ann, ...big }),
  '/conversations/setUnread': (x) => ({ ...ann, ...big, unread: 1 + x.round }),
  '/conversations/clearUnread': unreadChat,
  '/conversations/delete': unreadChat,
};

const filesAndReports = {
  '/file/limits': none,
  '/file/upload': inBig({ ...asAnn, size: 5_120, content_type: 'image/png' }),
  '/file/forward': (x) => ({ ...x.group(), ...asAnn, from_channel_id: group(0).channel_id, from_channel_type: 2, key: x.ids.fileKey }),
  '/file/link': (x) => ({ ...group(0), ...asAnn, keys: [x.ids.fileKey] }),
  '/file/delete': async (x) => ({ key: await x.newFile() }),
  '/report/create': async (x) => ({ ...oldMessage(x), login_uid: await x.newMember(), reason: 'spam' }),
  '/report/list': () => ({ state: 'open', ...page }),
  '/report/list, the worst first': () => ({ state: 'open', order: 'serious', ...page }),
  '/report/list, by reporter': () => ({ state: 'open', reporter_uid: user(0), ...page }),
  '/report/list, by target': () => ({ state: 'open', target_id: user(2), ...page }),
  '/report/get': (x) => ({ report_id: x.ids.reportId }),
  '/report/resolve': async (x) => ({ report_ids: [(await x.newReport()).id], actions: ['mute'] }),
  '/report/dismiss': async (x) => ({ reporter_uid: (await x.newReport()).uid }),
};

const conversation = (x) => ({ from_v2: 1, conversations: [{ ...big, uid: x.newId() }] });
const operation = {
  '/import/messages': (x) => ({ from_v2: 1, channels: [{ channel_id: x.newId(), channel_type: 2, messages: [
    { message_seq: 1, message_idstr: String(1e9 + x.below(1e12)), from_uid: 'ann', timestamp: 1_700_000_000, payload: text('Hello') }] }] }),
  '/import/conversations': conversation,
  '/import/conversations_remove': (x) => x.after('/import/conversations', conversation(x)),
  '/import/devices': (x) => ({ devices: [{ uid: x.newId(), device_flag: 1, token: 'secret' }] }),
  '/import/state': (x) => ({ users: [{ uid: user(x.n.users - 1) }], histories: [big] }),
  '/import/events': (x) => ({ from_v2: 1, events: [{ ...big, client_msg_no: `n${x.seq()}`, event_key: 'main', status: 'closed',
    msg_event_seq: 1, snapshot: '{"kind":"text","text":"Hi"}' }] }),
  '/import/complete': none,
  '/tokens/set': () => ({ name: 'shop' }),
  '/tokens/remove': (x) => x.after('/tokens/set', { name: x.newId() }),
  '/tokens': none,
  '/connz': () => ({ limit: 5 }),
  '/connz, of one user': (x) => ({ uid: user(x.n.users - 1) }),
  '/conn/kick': (x) => x.newConnection(),
  '/conn/remove': (x) => x.newConnection(),
  '/route': () => ann,
  '/route/batch': () => ['ann'],
  '/features': none,
  '/varz': none,
  '/varz/setting': none,
  '/settle': none,
  '/health': none,
  '/healthz': none,
  '/readyz': none,
  '/metrics': none,
  '/docs/openapi.json': none,
  '/docs/client-openapi.json': none,
};

export const apiInputs = { ...users, ...channels, ...members, ...messages, ...conversations, ...filesAndReports, ...operation };
