// The calls of the client API. Each returns what the node has responded, and
// what the model expects.
import { completeSearch } from '../e2e/support/search.mjs';
import { guessedToken } from './all_requests.mjs';
import {
  compareCounts, compareFoundChats, compareLink, comparePages, compareReader, compareSearch, compareUnread, compareUpload,
  deletion, edit, forwarding, hiddenBy, mayFollow, mayRecall, pinnedTexts, reaction, recentsOf, search, shown,
  sorted, textOf, textsOf,
} from './probes.mjs';
import { compareThreadFields, compareThreads, stop } from './threads.mjs';

const rowsMax = 100;

/** A client names a one-to-one chat by its peer. Others try the stored id. */
const keyFor = (x, uid) => x.type === 1 && x.mayRead(uid)
  ? { ...x.key, channel_id: x.ends.find((end) => end !== uid) } : x.key;

/** The calls that choose the channels themselves, or need none. */
export const clientListProbes = {
  '/route': async (w, path, uid) =>
    [(await w.client(uid, path)).body.tcp_addr.startsWith('127.0.0.1:'), true],
  async '/conversation/sync'(w, path, uid) {
    const ask = async (more) => (await w.client(uid, path, { msg_count: rowsMax, ...more })).body;
    const expected = sorted(w.model.listed(uid).flatMap((x) => shown(w, x, uid).slice(-rowsMax)));
    return [[await ask(), (await ask({ cursor: '' })).conversations].map(recentsOf),
      [expected, expected]];
  },
  '/conversation/page': (w, path, uid) => comparePages(w, uid,
    async (x) => (await w.client(uid, path, x)).body, (x) => shown(w, x, uid)),
  '/conversation/search': (w, path, uid) =>
    compareFoundChats(w, uid, async (x) => (await w.client(uid, path, x)).body),
  '/conversation/unread': (w, path, uid) =>
    compareUnread(w, uid, async (name, x) => (await w.client(uid, name, x)).body),
  '/conversation/counts': (w, path, uid) => compareCounts(async (name, x) => (await w.client(uid, name, x)).body),
  '/message/search': async (w, path, uid) => compareSearch(
    (await completeSearch(() => w.client(uid, path, search))).body,
    w.model.listed(uid).flatMap((x) => shown(w, x, uid))),
  '/features': async (w, path, uid) => {
    const { files, groups, history } = (await w.client(uid, path)).body;
    return [[files, groups, history], [1, 0, w.sinceJoin ? 'since-join' : 'all']];
  },
  '/file/limits': async (w, path, uid) => [(await w.client(uid, path)).body.enabled, 1],
  // `client-api.groups-on` is off. `user_groups.mjs` has the calls with it.
  '/channel/create': async (w, path, uid) =>
    [(await w.client(uid, path, { request_id: 'r' })).status, 403],
  // A command from the millisecond of a join may be shown, so the model has two bounds.
  async '/message/sync'(w, path, uid) {
    const got = textsOf((await w.client(uid, path)).body);
    const [most, least] = [false, w.sinceJoin].map((x) => w.model.missedCommands(uid, x));
    return [[got.filter((x) => !most.includes(x)),
      most.length > rowsMax ? [] : least.filter((x) => !got.includes(x))], [[], []]];
  },
};

/** A change that the model follows. Only a reader can make it. */
const chatChange = (apply, more) => async (w, path, uid, x) => {
  // An allowed call changes later results, so most of them are left out.
  if (x.mayRead(uid) && w.diceFor(`${path} ${uid} ${x.id}`).pick([1, 2, 3, 4]) > 1)
    return [];
  const { status } = await w.client(uid, path, { ...keyFor(x, uid), ...more });
  if (status === 200)
    apply(x, uid);
  return [status, x.mayRead(uid) ? 200 : 403];
};

const texts = ({ status, body }) => body.messages?.map(textOf) ?? status;

/** No channel of the model is a user group, so not even a member can change it. */
const groupChange = (fields) => async (w, path, uid, x) => [
  (await w.client(uid, path, { ...keyFor(x, uid), ...fields(uid) })).status, 403];

/** The number of messages that a reader does not see. It is undefined for other users. */
const hiddenFrom = (w, x, uid) => x.mayRead(uid) ? x.messages.length - shown(w, x, uid).length : undefined;

/** The fields of a message that tell of other messages. */
export const clientFieldProbes = {
  'threads and choices': async (w, _, uid, x) => x.mayRead(uid) ? compareThreadFields(x, uid, hiddenFrom(w, x, uid),
    (await w.client(uid, '/channel/messagesync', keyFor(x, uid))).body.messages) : [],
};

/** The calls that name a channel. */
export const clientChannelProbes = {
  '/channel/messagesync': async (w, path, uid, x) => [
    await Promise.all([{}, { pull_mode: 1, start_message_seq: 1 }, { start_message_seq: 2 }]
      .map(async (range) => texts(await w.client(uid, path, { ...keyFor(x, uid), ...range })))),
    x.mayRead(uid) ? [shown(w, x, uid).slice(-rowsMax), shown(w, x, uid).slice(0, rowsMax),
      x.messages.slice(0, 2).filter((text) => shown(w, x, uid).includes(text))] : [403, 403, 403]],
  '/messages': async (w, path, uid, x) => [
    texts(await w.client(uid, path,
      { ...keyFor(x, uid), message_seqs: [1], message_ids: [x.editableId] })),
    x.mayRead(uid) ? x.messages.slice(0, 2).filter((text) => shown(w, x, uid).includes(text))
      : 403],
  '/message/search': async (w, path, uid, x) => {
    const { status, body } = await completeSearch(() => w.client(uid, path, { ...keyFor(x, uid), ...search }));
    return x.mayRead(uid) ? compareSearch(body, x.chats.has(uid) ? shown(w, x, uid) : [])
      : [status, 403];
  },
  '/channel/messageupdates': async (w, path, uid, x) => [
    (await w.client(uid, path, keyFor(x, uid))).status, mayFollow(x, uid) ? 200 : 403],
  '/message/extra/sync': async (w, path, uid, x) => [
    (await w.client(uid, path, keyFor(x, uid))).status, x.mayRead(uid) ? 200 : 403],
  '/message/pins': async (w, path, uid, x) => [
    pinnedTexts(await w.client(uid, path, keyFor(x, uid))), x.mayRead(uid) ? x.pinned(shown(w, x, uid)) : 403],
  // Nobody in the model is an administrator. In the chat of two, `blocks.mjs` pins.
  async '/message/pin'(w, path, uid, x) {
    if (x.type === 1 && x.mayRead(uid))
      return [];
    const { status } = await w.client(uid, path, { ...keyFor(x, uid), message_id: x.editableId });
    return [status, x.mayRead(uid) && !shown(w, x, uid).includes(x.messages[1]) ? 404 : 403];
  },
  '/message/thread': (w, path, uid, x) =>
    compareThreads(x, hiddenFrom(w, x, uid), (more) => w.client(uid, path, { ...keyFor(x, uid), ...more })),
  async '/message/stop'(w, path, uid, x) {
    const [sees, observes] = [hiddenFrom(w, x, uid) === 0, x.observers.has(uid)];
    const { body } = await w.client(uid, path, { ...keyFor(x, uid), ...stop(x, sees && !observes) });
    const forReader = sees && observes ? 'observer_only' : 'message_not_found';
    return [body.code, x.mayRead(uid) ? forReader : 'channel_not_accessible'];
  },
  '/reaction/sync': async (w, path, uid, x) => [
    (await w.client(uid, path, keyFor(x, uid))).status, x.mayRead(uid) ? 200 : 403],
  ...Object.fromEntries([['/reaction/list'], ['/poll/voters'], ['/poll/close'], ['/poll/vote', { options: [0] }]]
    .map(([call, more]) => [call, async (w, path, uid, x) => [
      (await w.client(uid, path, { ...keyFor(x, uid), message_id: x.mayRead(uid) ? '1' : x.editableId, ...more })).status,
      x.mayRead(uid) ? 404 : 403]])),
  '/reaction/set': async (w, path, uid, x) => [
    (await w.client(uid, path, { ...keyFor(x, uid), ...reaction(x, x.mayRead(uid)) })).status,
    x.mayRead(uid) ? 404 : 403],
  '/message/update': async (w, path, uid, x) => [
    (await w.client(uid, path, { ...keyFor(x, uid), ...edit(x, x.mayRead(uid)) })).status,
    x.mayRead(uid) ? 404 : 403],
  '/message/delete': async (w, path, uid, x) => [
    (await w.client(uid, path, { ...keyFor(x, uid), ...deletion(mayRecall(x, uid)) })).status,
    mayRecall(x, uid) ? 200 : 403],
  // A reader's marks would change the counts of other probes.
  '/conversation/settings': async (w, path, uid, x) => [
    await Promise.all([{ draft: `by ${uid}` }, { archived: +!x.mayRead(uid) }, { marked_unread: +!x.mayRead(uid) }]
      .map(async (change) => (await w.client(uid, path, { ...keyFor(x, uid), ...change })).status)),
    Array(3).fill(x.mayRead(uid) ? 200 : 403)],
  '/channel/get': async (w, path, uid, x) => [
    (await w.client(uid, path, { channels: [
      // `via` opens no channel, whichever it names.
      { ...keyFor(x, uid), via: { channel_id: uid, channel_type: 1 } }] })).body.channels
      .map((one) => one.draft),
    x.mayRead(uid) ? [`by ${uid}`] : []],
  async '/channel/members'(w, path, uid, x) {
    const { status, body } = await w.client(uid, path, keyFor(x, uid));
    const members = x.ends ? 400 : sorted(x.members);
    return [body.members?.map((one) => one.uid).filter((one) => one !== 'host') ?? status,
      x.mayRead(uid) ? members : 403];
  },
  // No user of the model has a role in these channels.
  async '/channel/observers'(w, path, uid, x) {
    const { status, body } = await w.client(uid, path, keyFor(x, uid));
    const rejection = x.mayRead(uid) && x.type !== 2 ? 400 : 403;
    return [body.observers ?? status, x.observers.has(uid) ? sorted(x.observers) : rejection];
  },
  '/file/upload': (w, path, uid, x) =>
    compareUpload(x, uid, w.client(uid, path, { ...keyFor(x, uid), size: 1 })),
  '/file/forward': (w, path, uid, x) =>
    compareReader(x, uid, w.client(uid, path, forwarding(x, uid, keyFor(x, uid)))),
  '/file/link': (w, path, uid, x) =>
    compareLink(w, x, uid, (keys) => w.client(uid, path, { ...keyFor(x, uid), keys })),
  '/channel/profile': groupChange(() => ({ name: 'mine' })),
  '/channel/role': groupChange((uid) => ({ member_uid: uid, role: 1 })),
  '/channel/silence': groupChange((uid) => ({ member_uid: uid, silenced: 0 })),
  ...Object.fromEntries([['/channel/bar', (uid) => ({ member_uid: uid, barred: 1 })], ['/channel/bars', () => ({})]]
    .map(([call, fields]) => [call, async (w, path, uid, x) => [
      (await w.client(uid, path, { ...keyFor(x, uid), ...fields(uid) })).status,
      x.mayRead(uid) && x.type !== 2 ? 400 : 403]])),
  '/channel/settings': groupChange(() => ({ open: 1 })),
  '/channel/join': groupChange(() => ({})),
  '/channel/invite_add': groupChange(() => ({})),
  '/channel/invites': groupChange(() => ({})),
  '/channel/invite_remove': (w, path, uid, x) => groupChange(() => ({ token: guessedToken(keyFor(x, uid)) }))(w, path, uid, x),
  '/channel/request_answer': groupChange((uid) => ({ member_uid: uid, approved: 1 })),
  // Any token leads a member to the group, so a used link shows no error.
  ...Object.fromEntries(['/invite/preview', '/invite/join'].map((name) => [name,
    async (w, path, uid, x) => [(await w.client(uid, path, { token: guessedToken(x.key) })).status,
      x.type === 2 && x.members.includes(uid) ? 200 : 404]])),
  '/channel/delete': groupChange(() => ({})),
  '/channel/subscriber_add': groupChange((uid) => ({ subscribers: [uid] })),
  '/channel/subscriber_remove': groupChange((uid) => ({ subscribers: [uid] })),
  // A delivery mark opens no conversation, so the model needs no change.
  '/message/readed': async (w, path, uid, x) => [
    (await w.client(uid, path, { ...keyFor(x, uid), delivered_seq: 1 })).status,
    x.mayRead(uid) ? 200 : 403],
  async '/channel/receipts'(w, path, uid, x) {
    const { status, body } = await w.client(uid, path, keyFor(x, uid));
    const own = body.receipts?.find((one) => one.uid === uid);
    if (x.observers.has(uid))
      return [[status, own], [200, undefined]];
    const promotion = w.sinceJoin ? x.promotions.get(uid) ?? 0 : 0;
    return [own ? own.joined_after_seq ?? 0 : status, x.mayRead(uid) ? Math.max(hiddenBy(w, x, uid), promotion) : 403];
  },
  '/conversations/clearUnread': chatChange((x, uid) => x.openChat(uid)),
  '/conversations/setUnread': chatChange((x, uid) => x.openChat(uid), { unread: 1 }),
  '/conversations/delete': chatChange((x, uid) => x.deleteChat(uid)),
};

/** The calls that change what the manager API returns. */
export const clientChanges = {
  async '/message/syncack'(w, path) {
    const uid = w.user();
    // With since-join, the manager API still lists the hidden commands.
    if (w.sinceJoin)
      return;
    while ((await w.client(uid, '/message/sync')).body.length > 0)
      await w.client(uid, path, { last_message_seq: 1 });
    w.model.acknowledgeCommands(uid);
  },
};
