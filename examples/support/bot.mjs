// Answers in the chats of which the bot is a member, and hands them over to the team.
//
// A webhook only wakes the bot, which then reads the chat and does what is missing. So a repeated
// webhook, a failed call and a restart cause no second answer.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

import {
  answerNo,
  botUid,
  coveredBy,
  isOpenAnswer,
  nextQuestion,
  turnsUpTo,
  wantsPerson,
} from './history.mjs';
import { call, group, membersOf } from './jindou.mjs';
import { HourlyLimit } from './limit.mjs';
import { ask, hasModel } from './model.mjs';

/** @typedef {import('./history.mjs').Message} Message */

export const teamUid = 'team';

const modelCalls = new HourlyLimit(20, 600);
const answerLengthMax = 4000;
const retryMs = 2000;

/** prompt.txt tells the model to reply with this word if it cannot help. */
const handoverWord = 'HANDOVER';
const apology = 'Sorry, I cannot answer this.';
const handoverNote = 'I have passed this chat to our team. A person will answer here.';

/** @param {string} chat @returns {Promise<Message[]>} */
const historyOf = async (chat) =>
  (await call('/channel/messagesync', { ...group(chat), login_uid: botUid, limit: 100 })).messages;

/** @param {string} chat @param {string} number */
const named = (chat, number) => ({ ...group(chat), from_uid: botUid, client_msg_no: number });

/** @param {object} message @param {string} content */
const send = (message, content) =>
  call('/message/send', {
    ...message,
    header: { red_dot: 1 },
    payload: Buffer.from(JSON.stringify({ type: 1, content })).toString('base64'),
  });

/** @param {object} message @param {string} type @param {object} payload @param {number=} offset */
const event = (message, type, payload, offset) =>
  call('/message/event', {
    ...message,
    event_id: randomUUID(),
    event_type: `stream.${type}`,
    payload,
    offset,
  });

/**
 * Streams the model's answer into a message. Returns false if a person must answer instead.
 * @param {object} message @param {import('./history.mjs').Turn[]} turns
 */
async function stream(message, turns) {
  let [text, sent, sentMs] = ['', '', 0];
  for await (const piece of ask(turns)) {
    text += piece;
    if (text.includes(handoverWord)) return false;
    if (text.length > answerLengthMax) throw new Error('the answer is too long');
    // The node writes each event to disk, so collect the pieces of a tenth of a second. Wait also
    // for the rest of the handover word, and for the second half of an emoji.
    const waits =
      Date.now() - sentMs < 100 || handoverWord.startsWith(text.trim()) || /\p{Cs}$/u.test(text);
    if (waits || text === sent) continue;
    const delta = text.slice(sent.length);
    await event(message, 'delta', { kind: 'text', delta }, Buffer.byteLength(sent));
    [sent, sentMs] = [text, Date.now()];
  }
  if (!text.trim()) throw new Error('the answer is empty');
  await event(message, 'close', { snapshot: { kind: 'text', text } });
  return true;
}

/**
 * Answers the questions up to `seq`. Returns false if a person must do that.
 * @param {string} chat @param {Message[]} history @param {number} seq
 */
async function answer(chat, history, seq) {
  const turns = turnsUpTo(history, seq);
  if (!hasModel || turns.at(-1)?.role !== 'user') return false;
  if (!modelCalls.take(chat)) {
    console.error(`${chat}: the limit of model calls is reached`);
    return false;
  }
  const message = named(chat, answerNo(chat, seq));
  // An interrupted answer begins again, in the same message.
  if (history.some(isOpenAnswer)) await event(message, 'snapshot', { kind: 'text', text: '' });
  else await send({ ...message, is_stream: 1 }, '');
  return stream(message, turns).catch((error) => {
    console.error(`${chat}: the answer has failed: ${error.cause?.code ?? error.message}`);
    return false;
  });
}

/**
 * The team joins first and the bot leaves last, so a restart in between completes the steps.
 * @param {string} chat
 */
async function handOver(chat) {
  await call('/channel/subscriber_add', { ...group(chat), subscribers: [teamUid] });
  const own = (await historyOf(chat)).filter((x) => x.from_uid === botUid);
  for (const x of own.filter(isOpenAnswer))
    await event(named(chat, x.client_msg_no), 'close', {
      snapshot: { kind: 'text', text: apology },
    });
  // Earlier messages count as read for a new member. This one makes the chat unread in the inbox.
  if (!own.some((x) => x.client_msg_no === 'handover'))
    await send(named(chat, 'handover'), handoverNote);
  await call('/channel/subscriber_remove', { ...group(chat), subscribers: [botUid] });
}

/** @param {string} chat */
async function serve(chat) {
  const members = await membersOf(chat);
  while (members.includes(botUid)) {
    const history = await historyOf(chat);
    if (members.includes(teamUid) || history.some(wantsPerson)) return handOver(chat);
    const seq = nextQuestion(history);
    if (seq === 0) return;
    if (!(await answer(chat, history, seq))) return handOver(chat);
  }
}

/** The chats in work, and whether each was woken again. @type {Map<string, boolean>} */
const busy = new Map();

/** Serves a chat, but never twice at the same time. It does not throw. @param {string} chat */
export async function wake(chat) {
  const wasBusy = busy.has(chat);
  busy.set(chat, true);
  if (wasBusy) return;
  while (busy.get(chat)) {
    busy.set(chat, false);
    await serve(chat).catch(async (error) => {
      console.error(`${chat}: ${error.message}. The bot tries again.`);
      busy.set(chat, true);
      await sleep(retryMs);
    });
  }
  busy.delete(chat);
}

/**
 * Continues the work of the previous process. The node does not repeat the webhooks which that
 * process has accepted, so look at the last message of the bot's 1,000 newest chats.
 */
export async function resume() {
  await call('/channel/profile', { channel_id: botUid, channel_type: 1, name: 'AI assistant' });
  /** @type {{ channel_id: string, recents: Message[] }[]} */
  const chats = await call('/conversation/sync', { uid: botUid, msg_count: 1 });
  for (const { channel_id: chat, recents } of chats) {
    const [last] = recents;
    const isDone = last?.end && coveredBy(last) === last.message_seq - 1;
    if (!isDone) void wake(chat);
  }
}
