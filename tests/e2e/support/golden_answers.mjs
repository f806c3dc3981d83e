// Writes the streamed answers of feature level 11, and reads them back, for the golden data. All ids begin
// with a tenant.
import { group, words } from './api.mjs';
import { payloadOf } from './golden_desk.mjs';
import { pick } from './golden_social.mjs';
import { text } from './raw_chat.mjs';

/** Each node that writes or reads the answers needs this option, so that the open ones stay open. */
export const answerTimeoutOff = '--channel.stream-timeout=0s';

/** Only with this option does a node store the ids of events, and ignore a repeated event. */
export const eventIdsOn = '--node.v3-rules=true';

const chatsOf = (tenant) => ['help', 'retry'].map((x) => group(`${tenant}:${x}`));
const step = (state) => ({ kind: 'step', title: 'Searching', state });

/** Returns a function that adds an event to the answer `name`. */
export const eventsOf = (node, chat, name) => (event_id, type, payload, event_key) => node.must('/message/event',
  { ...chat, client_msg_no: `${chat.channel_id}-${name}`, event_id, event_type: `stream.${type}`, payload, event_key });

/** Sends a streamed message, and returns the function of `eventsOf`. */
export async function beginAnswer(node, chat, name) {
  const from_uid = `${chat.channel_id}-bot`;
  await node.must('/channel/subscriber_add', { ...chat, subscribers: [from_uid] });
  await node.must('/message/send',
    { ...chat, from_uid, is_stream: 1, client_msg_no: `${chat.channel_id}-${name}`, payload: payloadOf(text('')) });
  return eventsOf(node, chat, name);
}

/** The first answer ends, and the second stays open. Their steps do not begin in the order of their keys. */
export async function useAnswers(node, tenant) {
  const [help] = chatsOf(tenant);
  for (const name of ['ended', 'open']) {
    const event = await beginAnswer(node, help, name);
    await event('1', 'delta', words('Grüß '));
    await event('2', 'snapshot', step('running'), 'step:z');
    await event('3', 'close', { snapshot: step('done') }, 'step:z');
    await event('4', 'delta', words('dich'));
    await event('5', 'snapshot', step('running'), 'step:a');
  }
  await eventsOf(node, help, 'ended')('6', 'finish');
}

/** Sends the only event of an answer of `useEventIds`. With `eventIdsOn`, a repeat changes nothing. */
export const sendKnownEvent = (node, tenant) => eventsOf(node, chatsOf(tenant)[1], 'open')('1', 'delta', words('once'));

/** It needs `eventIdsOn`. Only the second answer keeps its ids, because a finish deletes them. */
export async function useEventIds(node, tenant) {
  const [, retry] = chatsOf(tenant);
  const event = await beginAnswer(node, retry, 'ended');
  await event('1', 'delta', words('done'));
  await event('2', 'snapshot', step('running'), 'step:a');
  await event('3', 'finish');
  await beginAnswer(node, retry, 'open');
  await sendKnownEvent(node, tenant);
  await sendKnownEvent(node, tenant);
}

async function readChat(node, chat) {
  return (await node.history('', chat.channel_id, chat.channel_type)).map((x) => ({
    text: Buffer.from(x.stream_data, 'base64').toString(),
    end: pick([x], 'end', 'error')[0],
    streams: pick(x.event_meta.events, 'event_key', 'status', 'text_offset'),
  }));
}

export const readAnswers = (node, tenant) => readChat(node, chatsOf(tenant)[0]);

/** Reads the answers of `useEventIds`. The node must not have `eventIdsOn`, which changes the form of the history. */
export const readRepeatedAnswers = (node, tenant) => readChat(node, chatsOf(tenant)[1]);
