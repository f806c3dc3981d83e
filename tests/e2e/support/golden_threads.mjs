// Writes the threads, cards, status lines and stopped streams of feature level 7, and reads them back,
// for the golden data. All ids begin with a tenant.
import assert from 'node:assert/strict';

import { base64, group, words } from './api.mjs';
import { ClientApi } from './client_api.mjs';
import { pick } from './golden_social.mjs';
import { peer } from './pushes.mjs';
import { cardWith, pressOf, replyTo, statusLine, text } from './raw_chat.mjs';

const usersOf = (tenant) => ['ann', 'ben'].map((x) => `${tenant}:${x}`);

/** Returns a group and a one-to-one chat, each as Ann names it and as Ben does. */
function chatsOf(tenant) {
  const [ann, ben] = usersOf(tenant);
  const team = group(`${tenant}:team`);
  return { group: [team, team], pair: [peer(ben), peer(ann)] };
}

/** Logs a user in. `send` uses that connection. With `post`, the back end sends in the user's name. */
async function enter(node, uid, chat) {
  const client = await node.login(uid);
  const call = (path, body) => new ClientApi(node, uid).ok(path, { ...chat, ...body });
  const backEnd = (path, body) => node.must(path, { ...chat, from_uid: uid, ...body });
  const send = async (payload) => {
    const { reason, id, seq } = await client.send(JSON.stringify(payload), chat.channel_id, chat.channel_type);
    assert.equal(reason, 1);
    return { id: String(id), seq };
  };
  const post = async (payload, more) => {
    const { data } = await backEnd('/message/send',
      { header: { red_dot: 1 }, payload: base64(JSON.stringify(payload)), ...more });
    const { messages } = await call('/messages', { message_ids: [data.message_idstr] });
    return { id: data.message_idstr, seq: messages[0].message_seq };
  };
  return { uid, chat, client, call, backEnd, send, post };
}

/** The recall and the reaction use the client API, so that their commands have `by_user`. */
async function writeThread(ann, ben) {
  const root = await ann.send(text('lunch?'));
  const reply = await ben.send(replyTo(root, 'at noon'));
  const recalled = await ben.send(replyTo(root, 'or never'));
  await ben.call('/message/delete', { message_ids: [recalled.id] });
  // The record has the mentions before the reply link.
  await ann.send({ ...replyTo(recalled, 'why?'), mention: { uids: [ben.uid] } });
  await ann.call('/reaction/set', { message_id: reply.id, emoji: '👍' });
  // This sets `can_expire`. The reply stays for more than a hundred years.
  await ann.post(replyTo(reply, 'see you'), { expire: 4_000_000_000 });
}

async function pressCard(ann, ben) {
  const card = await ann.post(cardWith('yes', 'no'));
  await ben.send(pressOf(card, 'yes'));
  await ann.send(pressOf(card, 'no'));
  await ben.send(pressOf(card, 'yes'));
}

async function stopStream(ann, ben) {
  const client_msg_no = `answer-${ann.chat.channel_type}`;
  const { id } = await ann.post({ ...text(''), stoppable_by: [ben.uid] }, { is_stream: 1, client_msg_no });
  await ann.backEnd('/message/event',
    { client_msg_no, event_id: 'first', event_type: 'stream.delta', payload: words('once upon') });
  await ben.call('/message/stop', { message_id: id });
}

async function postLines(ann) {
  const sender = ann.chat.channel_type === 1 ? { keep_unread: 1 } : { from_uid: '' };
  await ann.post(statusLine('this line is unread'), sender);
  await ann.post(statusLine('this line is quiet'), { ...sender, header: { red_dot: 0 } });
}

/** In a closed service, only their tenant lets the two users write to each other. */
export async function useThreads(node, tenant) {
  const uids = usersOf(tenant);
  const chats = chatsOf(tenant);
  await node.addUsers(...uids);
  await node.must('/channel/subscriber_add', { ...chats.group[0], subscribers: uids });
  for (const sides of Object.values(chats)) {
    const [ann, ben] = await Promise.all(uids.map((uid, i) => enter(node, uid, sides[i])));
    await writeThread(ann, ben);
    await pressCard(ann, ben);
    await stopStream(ann, ben);
    await postLines(ann);
    ann.client.close();
    ben.client.close();
  }
}

async function readChat(node, [ann, ben], chat) {
  const read = (path, body) => node.must(path, { ...chat, login_uid: ben, ...body });
  const { messages } = await new ClientApi(node, ben).ok('/channel/messagesync', { ...chat, limit: 100 });
  const card = messages.find((x) => atob(x.payload).includes('"buttons"'));
  const threads = await Promise.all([1, 3, card.message_seq].map((message_seq) =>
    read('/message/thread', { message_seq })));
  const presses = await Promise.all([[ben, 'yes'], [ann, 'no'], [ann, 'yes']].map(([uid, choice]) =>
    read('/message/choice', { message_id: card.message_idstr, uid, choice })));
  const chats = await node.must('/conversation/sync', { uid: ben, msg_count: 1 });
  return {
    messages: messages.map((x) => [x.message_seq, x.from_uid, atob(x.payload)]),
    replies: pick(messages, 'thread_root_seq', 'reply_count', 'last_reply_seq', 'is_deleted'),
    reactions: messages.flatMap((x) => pick(x.reactions ?? [], 'uid', 'emoji')),
    threads: threads.map((x) => [x.root_seq, x.reply_count, x.messages.map((reply) => reply.message_seq)]),
    presses: pick(presses, 'first_seq', 'user_first_seq'),
    streams: messages.filter((x) => x.event_meta).map((x) => [x.event_meta.events[0].status, atob(x.stream_data)]),
    unread: chats.find((x) => x.channel_id === chat.channel_id).unread,
  };
}

/** Reads the data of `useThreads`, as Ben sees it. */
export async function readThreads(node, tenant) {
  const out = {};
  for (const [kind, [, chat]] of Object.entries(chatsOf(tenant)))
    out[kind] = await readChat(node, usersOf(tenant), chat);
  return out;
}
