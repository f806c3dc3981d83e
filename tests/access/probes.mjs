// The calls that read or change messages for a user. Each returns what the node
// has responded, and what the model expects.
import { description } from '../../scripts/docs/api-reference.mjs';
import { completeSearch } from '../e2e/support/search.mjs';
import { compareThreads, press, stop } from './threads.mjs';

export const textOf = (x) => JSON.parse(Buffer.from(x.payload, 'base64')).content;
export const textsOf = (all) => all.map(textOf).sort();
export const sorted = (all) => [...all].sort();
export const recentsOf = (chats) => textsOf(chats.flatMap((x) => x.recents));
export const search = { payload: { content: 'text' }, limit: 50 };

/** The number of messages that since-join hides from a reader. */
export const hiddenBy = (w, x, uid) => w.sinceJoin ? x.joinOf(uid).messages : 0;

/** The messages that a user's own token shows: after the deletion and the join. */
export const shown = (w, x, uid) =>
  x.messages.slice(Math.max(x.chats.get(uid) ?? 0, hiddenBy(w, x, uid)));

/** A search of the demo page has at most 50 rows, so `total` says the rest. */
export function compareSearch({ total, messages, msg }, visible) {
  return [messages ? [total, textsOf(messages).filter((x) => !visible.includes(x))] : msg,
    [visible.length, []]];
}

/** The model does not know which members may send. tests/e2e/api/files.test.mjs checks that. */
export async function compareReader(x, uid, call) {
  const { status, body } = await call;
  return [status === 200 || body.code === 'not_allowed' ? 'reader' : body.code,
    x.mayRead(uid) ? 'reader' : 'channel_not_accessible'];
}

export const compareUpload = async (x, uid, call) =>
  x.observers.has(uid) ? [(await call).status, 403] : compareReader(x, uid, call);

export const mayRecall = (x, uid) => x.mayRead(uid) && !x.observers.has(uid);

/** Returns the fields that forward the file of `x`, which `chat` names, to the user's own chat. */
export const forwarding = (x, uid, chat) => ({ channel_id: uid, channel_type: 1, key: x.fileKey,
  from_channel_id: chat.channel_id, from_channel_type: chat.channel_type });

/** Asks for one file of each channel. Only that of `x` may get an address. */
export async function compareLink(w, x, uid, ask) {
  const { status, body } = await ask(w.model.channels.map((one) => one.fileKey));
  return [body.files?.map((one) => one.key) ?? status, x.mayRead(uid) ? [x.fileKey] : 403];
}

/** Catches up from the user's last cursor, and returns all chats of that device. */
async function followCursor(w, uid, ask) {
  const device = w.devices[uid] ??= { cursor: '', chats: new Map() };
  for (let more = 1; more;) {
    const res = await ask({ cursor: device.cursor, page_size: 2 });
    if (res.reset)
      device.chats.clear();
    res.removed.forEach((x) => device.chats.delete(`${x.channel_type}/${x.channel_id}`));
    res.conversations.forEach((x) => device.chats.set(`${x.channel_type}/${x.channel_id}`, x));
    ({ more, cursor: device.cursor } = res);
  }
  return [...device.chats.values()];
}

/** The pages have the newest of the messages that `visibleIn` returns for each chat. */
export async function comparePages(w, uid, ask, visibleIn = (x) => x.undeleted(uid)) {
  const rows = [];
  for (let page = { more: 1 }; page.more; rows.push(...page.conversations))
    page = await ask({ after: page.next, limit: 3 });
  const named = await ask({ channels: w.model.channels.map((x) => x.key) });
  const expected = sorted(w.model.listed(uid).flatMap((x) => visibleIn(x).slice(-1)));
  return [[recentsOf(rows), recentsOf(named.conversations)], [expected, expected]];
}

/** Searches for each channel by the id that the user sees. A deleted chat is found only if it is a group. */
export async function compareFoundChats(w, uid, ask) {
  const idOf = (x) => x.type === 1 ? x.ends.find((end) => end !== uid) : x.id;
  const found = new Set();
  for (const x of w.model.channels)
    for (const row of (await ask({ keyword: idOf(x) })).conversations)
      found.add(`${row.channel_type}/${row.channel_id}`);
  const listed = w.model.listed(uid).filter((x) => x.type === 2 || !x.chats.get(uid) || x.undeleted(uid).length > 0);
  return [sorted(found), sorted(listed.map((x) => `${x.type}/${idOf(x)}`))];
}

/** The counts are those of the list of chats, which has its own probe, without the observed groups. */
export async function compareUnread(w, uid, ask) {
  const isObserved = (row) => w.model.channels.some((x) => x.id === row.channel_id && x.observers.has(uid));
  const listed = await ask('/conversation/sync', { msg_count: 1 });
  const countsOf = (rows) => sorted(rows.filter((x) => x.unread > 0)
    .map((x) => `${x.channel_type}/${x.channel_id}: ${x.unread}`));
  const { conversations } = await ask('/conversation/unread', { per_chat: 1 });
  return [[countsOf(conversations), listed.map((x) => x.observer === 1)],
    [countsOf(listed.filter((x) => !isObserved(x))), listed.map(isObserved)]];
}

/** The counts are those of the inbox, which has its own probe. */
export async function compareCounts(ask) {
  const rows = [];
  for (let page = { more: 1 }; page.more; rows.push(...page.conversations))
    page = await ask('/conversation/page', { after: page.next, filter: 'inbox' });
  const unread = new Set(rows.filter((x) => x.unread > 0 || x.marked_unread)
    .map((x) => `${x.channel_type}/${x.notes_of ?? x.channel_id}`));
  const chats = rows.filter((x) => !x.notes_of).map((x) => `${x.channel_type}/${x.channel_id}`);
  return [(await ask('/conversation/counts', { sets: [[]] })).counts,
    [{ chats: chats.length, unread: chats.filter((x) => unread.has(x)).length }]];
}

/** The calls that choose the channels themselves. */
export const listProbes = {
  async '/conversation/sync'(w, path, uid) {
    const ask = (more) => w.must(path, { uid, msg_count: 1_000, ...more });
    const pages = [];
    for (let page = 1; pages.length === 2 * (page - 1); ++page)
      pages.push(...await ask({ page, page_size: 2 }));
    const expected = sorted(w.model.visible(uid));
    return [[recentsOf(await ask()), recentsOf(pages), recentsOf(await followCursor(w, uid, ask))],
      [expected, expected, expected]];
  },
  '/conversation/page': (w, path, uid) => comparePages(w, uid, (x) => w.must(path, { uid, ...x })),
  async '/conversation/list'(w, path, uid) {
    const rows = [];
    for (let page = {}; !page.done; rows.push(...page.conversations))
      page = await w.must(path, { uid, cursor: page.next_cursor, limit: 2 });
    return [textsOf(rows.map((x) => x.last_message)),
      sorted(w.model.listed(uid).filter((x) => !x.disbanded).flatMap((x) => x.undeleted(uid).slice(-1)))];
  },
  '/conversation/search': (w, path, uid) =>
    compareFoundChats(w, uid, (x) => w.must(path, { uid, ...x })),
  '/conversation/unread': (w, path, uid) =>
    compareUnread(w, uid, (name, x) => w.must(name, { uid, ...x })),
  '/conversation/counts': (w, path, uid) => compareCounts((name, x) => w.must(name, { uid, ...x })),
  '/conversation/channels': async (w, path, uid) => [
    (await w.must(path, { uid })).map((x) => x.channel_id).sort(),
    w.model.listed(uid).map((x) => x.id).sort()],
  '/message/sync': async (w, path, uid) => [
    textsOf(await w.must(path, { uid, limit: 10_000 })),
    sorted(w.model.missedCommands(uid))],
  '/plugins/wk.plugin.search/usersearch': async (w, path, uid) =>
    compareSearch(await completeSearch(() => w.must(path, { uid, ...search })), w.model.visible(uid)),
  '/demo/search': async (w, path, uid) => compareSearch(
    (await completeSearch(() => w.demo(path, uid, { uid: 'ann', ...search }))).body,
    w.model.listed(uid).flatMap((x) => shown(w, x, uid))),
  '/demo/chats': async (w, path, uid) => [
    recentsOf((await w.demo(path, uid)).body.chats),
    sorted(w.model.listed(uid).flatMap((x) => shown(w, x, uid).slice(-50)))],
};

const named = (channel, uid) => ({ ...channel.key, login_uid: uid });
const found = (channel, uid, texts) => channel.isFoundFor(uid) ? texts : [];
const oneText = (x) => x.status === 404 ? [] : [textOf(x)];
const query = (path, fields) => `${path}?${new URLSearchParams(fields)}`;

/** Edits, deletions and retention check both kinds of chat. */
const mayChange = (channel, uid) => !channel.ends || channel.mayRead(uid);

/** The update feed and the history of the demo page end with the channel. */
export const mayFollow = (channel, uid) => channel.mayRead(uid) && !channel.disbanded;

/**
 * A forbidden edit names a real message, so later probes would see its effect.
 * An allowed one names none.
 */
export const edit = (channel, allowed) => ({ expected_version: '0', request_id: 'r',
  expected_content_epoch: '0', payload: btoa('{"type":1}'),
  message_id: allowed ? '1' : channel.editableId });
export const reaction = (channel, allowed) =>
  ({ emoji: '👍', message_id: allowed ? '1' : channel.editableId });
export const pinnedTexts = ({ status, body }) => body.pins?.map((x) => textOf(x.message)).reverse() ?? status;
export const deletion = (allowed) => ({ message_seqs: [allowed ? 1e6 : 2] });

const policyProbe = async (w, path, uid, channel) => [
  (await w.post(path, { ...named(channel, uid),
    max_count: mayChange(channel, uid) ? 0 : 1 })).status,
  mayChange(channel, uid) ? 200 : 400];

/** These calls reject the users who may not read. */
export const readRuleProbes = Object.fromEntries(Object.entries({
  '/channel/messagesync': () => ({ limit: 9 }),
  '/messages': () => ({ message_seqs: [1] }),
  '/message': (x) => ({ message_id: x.editableId }),
  '/message/byclientmsgno': (x) => ({ client_msg_no: x.id }),
  '/channel/last_message': () => ({}),
  '/channel/max_message_seq': () => ({}),
  '/channel/receipts': () => ({}),
  '/message/update': (x) => edit(x, false),
  '/message/delete': () => deletion(false),
  '/message/pin': (x) => ({ message_id: x.lastId }),
  '/message/stop': (x) => stop(x, false),
  '/message/choice': press,
  '/reaction/list': (x) => ({ message_id: x.editableId }),
  '/poll/voters': (x) => ({ message_id: x.editableId }),
  '/poll/close': (x) => ({ message_id: x.editableId }),
  '/retention/set': () => ({ max_count: 1 }),
  '/retention/clear': () => ({}),
  '/retention/get': () => ({}),
  '/channel/purge': () => ({}),
}).map(([call, more]) => [call, async (w, path, uid, x) => {
  const outcomeOf = async (fields) => {
    const { status, body } = await (description.paths[path].get
      ? w.post(query(path, fields)) : w.post(path, fields));
    return `${status} ${body.code}`;
  };
  const fields = { ...named(x, uid), ...more(x) };
  // Another error for a message that does not exist would show which ones do.
  const all = 'message_id' in fields ? [fields, { ...fields, message_id: '1' }] : [fields];
  return [await Promise.all(all.map(outcomeOf)), all.map(() => '403 channel_not_accessible')];
}]));

/** The calls that name a channel. The demo calls claim to be from an end. */
export const channelProbes = {
  '/channel/messagesync': async (w, path, uid, x) => [
    (await w.must(path, { ...named(x, uid), limit: 1_000 })).messages.map(textOf),
    found(x, uid, x.messages)],
  async '/channel/messagesyncbatch'(w, path, uid, x) {
    const { status, body } = await w.post(path, { login_uid: uid, items: [{ ...x.key, limit: 1_000 }] });
    return [body.items?.[0].messages.map(textOf) ?? status, w.isStranger(x, uid) || !x.isFoundFor(uid) ? 400 : x.messages];
  },
  '/messages': async (w, path, uid, x) => [
    (await w.must(path, { ...named(x, uid), message_seqs: [1],
      message_ids: [x.editableId] })).messages.map(textOf),
    found(x, uid, x.messages.slice(0, 2))],
  '/message': async (w, path, uid, x) => [
    oneText(await w.must(path, { ...named(x, uid), message_id: x.editableId })),
    found(x, uid, [x.messages[1]])],
  '/message/byclientmsgno': async (w, path, uid, x) => [
    oneText(await w.must(query(path, { ...named(x, uid), client_msg_no: x.id }))),
    found(x, uid, [x.messages[0]])],
  '/channel/last_message': async (w, path, uid, x) => [
    oneText(await w.must(query(path, named(x, uid)))),
    found(x, uid, x.messages.slice(-1))],
  '/channel/max_message_seq': async (w, path, uid, x) => [
    (await w.must(query(path, named(x, uid)))).message_seq,
    found(x, uid, x.messages).length],
  '/message/eventsync': async (w, path, uid, x) => [
    JSON.stringify(await w.must(path, { ...x.key, from_uid: uid, client_msg_no: x.id }))
      .includes('streamed'),
    x.isFoundFor(uid)],
  '/conversation/syncByChannels': async (w, path, uid, x) => [
    recentsOf(await w.must(path, { uid, channels: [x.key], msg_count: 1_000 })),
    w.isStranger(x, uid) ? [] : sorted(found(x, uid, x.undeleted(uid)))],
  '/channel/messageupdates': async (w, path, uid, x) => [
    (await w.post(path, named(x, uid))).status, mayFollow(x, uid) ? 200 : 403],
  '/message/extra/sync': async (w, path, uid, x) => [
    (await w.post(path, named(x, uid))).status, x.mayRead(uid) ? 200 : 403],
  '/message/pins': async (w, path, uid, x) => [
    pinnedTexts(await w.post(path, named(x, uid))), x.mayRead(uid) ? x.pinned(x.messages) : 403],
  '/message/pin': async (w, path, uid, x) => [
    (await w.post(path, { ...named(x, uid), message_id: mayChange(x, uid) ? '1' : x.editableId })).status,
    mayChange(x, uid) ? 404 : 403],
  '/message/thread': (w, path, uid, x) =>
    compareThreads(x, x.mayRead(uid) ? 0 : undefined, (more) => w.post(path, { ...named(x, uid), ...more })),
  '/message/stop': async (w, path, uid, x) => [
    (await w.post(path, { ...named(x, uid), ...stop(x, mayChange(x, uid)) })).status, mayChange(x, uid) ? 404 : 403],
  async '/message/choice'(w, path, uid, x) {
    const { status, body } = await w.post(path, { ...named(x, uid), ...press(x) });
    return [body.card ? textOf(body.card) : status, mayChange(x, uid) ? x.messages[1] : 403];
  },
  '/reaction/sync': async (w, path, uid, x) => [
    (await w.post(path, named(x, uid))).status, x.mayRead(uid) ? 200 : 403],
  ...Object.fromEntries(['/reaction/list', '/poll/voters', '/poll/close'].map((call) => [call, async (w, path, uid, x) => [
    (await w.post(path, { ...named(x, uid), message_id: mayChange(x, uid) ? '1' : x.editableId })).status,
    mayChange(x, uid) ? 404 : 403]])),
  '/poll/vote': async (w, path, uid, x) => [
    (await w.post(path, { ...named(x, uid), message_id: x.editableId, options: [0] })).status, x.mayRead(uid) ? 404 : 403],
  '/reaction/set': async (w, path, uid, x) => [
    (await w.post(path, { ...named(x, uid), ...reaction(x, x.mayRead(uid)) })).status,
    x.mayRead(uid) ? 404 : 403],
  '/message/update': async (w, path, uid, x) => [
    (await w.post(path, { ...named(x, uid), ...edit(x, mayChange(x, uid)) })).status,
    mayChange(x, uid) ? 404 : 403],
  '/message/delete': async (w, path, uid, x) => [
    (await w.post(path, { ...named(x, uid), ...deletion(mayChange(x, uid)) })).status,
    mayChange(x, uid) ? 200 : 400],
  async '/conversation/settings'(w, path, uid, x) {
    const { status } = await w.post(path, { ...x.key, uid, draft: `of ${uid}` });
    return [status, x.isFoundFor(uid) ? 200 : 400];
  },
  // The stored id of a one-to-one chat names no profile.
  '/channel/get': async (w, path, uid, x) => [
    (await w.must(path, { login_uid: uid, channels: [x.key] })).channels.map((one) => one.draft),
    x.type !== 1 && !w.isStranger(x, uid) && mayChange(x, uid) ? [`of ${uid}`] : []],
  '/file/upload': (w, path, uid, x) =>
    compareUpload(x, uid, w.post(path, { ...named(x, uid), size: 1 })),
  '/file/forward': (w, path, uid, x) =>
    compareReader(x, uid, w.post(path, { ...forwarding(x, uid, x.key), login_uid: uid })),
  '/file/link': (w, path, uid, x) =>
    compareLink(w, x, uid, (keys) => w.post(path, { ...named(x, uid), keys })),
  // The stored id of a one-to-one chat is rejected.
  '/message/readed': async (w, path, uid, x) => [
    (await w.post(path, { ...x.key, uid, delivered_seq: 1 })).status,
    x.type !== 1 && x.mayRead(uid) ? 200 : 403],
  '/channel/receipts': async (w, path, uid, x) => x.ends
    ? [(await w.must(path, named(x, uid))).member_count, mayChange(x, uid) ? 2 : 0] : [],
  '/retention/set': policyProbe,
  '/retention/clear': policyProbe,
  async '/retention/get'(w, path, uid, x) {
    await w.must('/retention/set', { ...x.key, max_count: 1e6 });
    return [(await w.must(path, named(x, uid))).max_count, mayChange(x, uid) ? 1e6 : 0];
  },
  // The test purges with an allowed user only at its end.
  '/channel/purge': async (w, path, uid, x) => mayChange(x, uid) ? []
    : [(await w.post(path, named(x, uid))).status, 400],

  async '/demo/history'(w, path, uid, x) {
    const { status, body } = await w.demo(path, uid, named(x, 'ann'));
    return [body.messages?.map(textOf) ?? status,
      mayFollow(x, uid) ? shown(w, x, uid).slice(-50) : 403];
  },
  '/demo/updates': async (w, path, uid, x) => [
    (await w.demo(path, uid, named(x, 'ann'))).status, mayFollow(x, uid) ? 200 : 403],
  '/demo/edit': async (w, path, uid, x) => [
    (await w.demo(path, uid, { ...named(x, 'ann'), ...edit(x, mayFollow(x, uid)) })).status,
    mayFollow(x, uid) ? 404 : 403],
  '/demo/recall': async (w, path, uid, x) => [
    (await w.demo(path, uid, { ...named(x, 'ann'), ...deletion(mayRecall(x, uid)) })).status,
    mayRecall(x, uid) ? 200 : 403],
};
