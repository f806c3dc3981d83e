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
import { ask, BusyError, hasModel, LastingError } from './model.mjs';

/** @typedef {import('./history.mjs').Message} Message */

export const teamUid = 'team';

const modelCalls = new HourlyLimit(20, 600);
const answerLengthMax = 4000;
const retryMs = 2000;

/** The pauses before the further attempts at one answer. A visitor waits no longer than this. */
const pausesMs = [1000, 3000, 9000];
const patienceMs = 120_000;

/** prompt.txt tells the model to reply with this word if it cannot help. */
const handoverWord = 'HANDOVER';
/** Stands in for a text that is taken back. The history shows an empty snapshot as its JSON. */
const placeholder = '…';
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

/** @param {object} message @param {string} text */
const replace = (message, text) => event(message, 'snapshot', { kind: 'text', text });

/**
 * Streams the model's answer into a message, which has the text `sent`. Returns false if a person
 * must answer instead.
 * @param {object} message @param {string} sent @param {import('./history.mjs').Turn[]} turns
 */
async function stream(message, sent, turns) {
  let [text, sentMs] = ['', 0];
  for await (text of ask(turns)) {
    if (!text.startsWith(sent) && sent !== placeholder)
      await replace(message, (sent = placeholder));
    if (text.length > answerLengthMax) throw new LastingError('the answer is too long');
    // The node writes each event to disk, so collect the pieces of a tenth of a second. Wait also
    // for the rest of the handover word, and for the second half of an emoji.
    const waits =
      Date.now() - sentMs < 100 || handoverWord.startsWith(text.trim()) || /\p{Cs}$/u.test(text);
    // The word counts only at the end, because `</think>` can still follow it.
    if (waits || text === sent || text.includes(handoverWord)) continue;
    const delta = text.slice(sent.length);
    if (!text.startsWith(sent)) await replace(message, text);
    else await event(message, 'delta', { kind: 'text', delta }, Buffer.byteLength(sent));
    [sent, sentMs] = [text, Date.now()];
  }
  if (text.includes(handoverWord)) return false;
  if (!text.trim()) throw new LastingError('the answer is empty');
  await event(message, 'close', { snapshot: { kind: 'text', text } });
  return true;
}

/**
 * Answers the questions up to `seq`. Returns false if a person must do that, and the error if
 * the answer has failed.
 * @param {string} chat @param {Message[]} history @param {number} seq
 * @returns {Promise<boolean | Error>}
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
  const isRepeat = history.some(isOpenAnswer);
  if (isRepeat) await replace(message, placeholder);
  else await send({ ...message, is_stream: 1 }, '');
  return stream(message, isRepeat ? placeholder : '', turns).catch((error) => {
    console.error(`${chat}: the answer has failed: ${error.cause?.code ?? error.message}`);
    return error;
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

/**
 * Returns the pause before the next attempt, or 0 if there is none.
 * @param {Error} error @param {number} failures @param {number} waitedMs
 */
function pauseAfter(error, failures, waitedMs) {
  const usualMs = pausesMs[failures];
  if (!usualMs || error instanceof LastingError) return 0;
  const pauseMs = Math.max(usualMs, error instanceof BusyError ? error.waitMs : 0);
  return waitedMs + pauseMs <= patienceMs ? pauseMs : 0;
}

/** @param {string} chat */
async function serve(chat) {
  const members = await membersOf(chat);
  let [failures, startMs] = [0, Date.now()];
  while (members.includes(botUid)) {
    const history = await historyOf(chat);
    if (members.includes(teamUid) || history.some(wantsPerson)) return handOver(chat);
    const seq = nextQuestion(history);
    if (seq === 0) return;
    const result = await answer(chat, history, seq);
    if (result === true) {
      [failures, startMs] = [0, Date.now()];
      continue;
    }
    const pauseMs = result && pauseAfter(result, failures++, Date.now() - startMs);
    if (!pauseMs) return handOver(chat);
    await sleep(pauseMs);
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
