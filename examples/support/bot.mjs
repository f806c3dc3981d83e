// Answers in the chats of which the bot is a member, and hands them over to the team.
//
// A webhook only wakes the bot, which then reads the chat and does what is missing. So a repeated
// webhook, a failed call and a restart cause no second answer.
import { setTimeout as sleep } from 'node:timers/promises';
import { JindouError } from '@jindou/server';

import { closeGreeting, wantsPerson } from './greeting.mjs';
import {
  answerKey,
  botUid,
  coveredBy,
  isAnswerStopped,
  isOpenAnswer,
  nextQuestion,
  turnsUpTo,
} from './history.mjs';
import { jindou } from './jindou.mjs';
import { HourlyLimit } from './limit.mjs';
import { ask, BusyError, hasModel, LastingError } from './model.mjs';

/** @typedef {import('./history.mjs').Message} Message */

export const teamUid = 'team';

const modelCalls = new HourlyLimit(20, 600);
const answerLengthMax = 4000;
const retryMs = 2000;
const stopCheckMs = 1000;

/** The pauses before the further attempts at one answer. A visitor waits no longer than this. */
const pausesMs = [1000, 3000, 9000];
const patienceMs = 120_000;

/** prompt.txt tells the model to reply with this word if it cannot help. */
const handoverWord = 'HANDOVER';
/** Stands in for a text that is taken back. */
const placeholder = '…';
const apology = 'Sorry, I cannot answer this.';
const handoverNote = 'I have passed this chat to our team. A person will answer here.';

/** Returns the newest messages, oldest first. @param {string} group */
async function historyOf(group, limit = 100) {
  const messages = [];
  for await (const x of jindou.history({ group, newestFirst: true, limit })) messages.unshift(x);
  return messages;
}

/**
 * Streams the model's answer into a message, whose text begins as `sent`. Returns false if a person
 * must answer instead.
 * @param {import('@jindou/server').Stream} message @param {string} sent
 * @param {import('./history.mjs').Turn[]} turns @param {AbortSignal} interrupt
 */
async function stream(message, sent, turns, interrupt) {
  let [text, isReading] = ['', true];
  if (sent) await message.replace(sent);
  // The visitor sees this step while the model thinks. Each call of a tool could be a further one.
  await message.step('read', { title: 'Reading your question' });
  for await (text of ask(turns, [message.signal, interrupt])) {
    if (!text.startsWith(sent)) await message.replace((sent = placeholder));
    if (text.length > answerLengthMax) throw new LastingError('the answer is too long');
    // Wait for the rest of the handover word.
    const waits = handoverWord.startsWith(text.trim());
    // The word counts only at the end, because `</think>` can still follow it.
    if (waits || text === sent || text.includes(handoverWord)) continue;
    if (isReading) await message.step('read', { state: 'done' });
    await message.replace(text);
    [sent, isReading] = [text, false];
  }
  if (text.includes(handoverWord)) return false;
  if (!text.trim()) throw new LastingError('the answer is empty');
  await message.close(text);
  return true;
}

/**
 * Only a write finds a stop, and a model that thinks causes none. An empty one changes nothing.
 * @param {import('@jindou/server').Stream} message @param {AbortSignal} signal Ends the checks.
 */
async function watchForStop(message, signal) {
  for (;;) {
    await sleep(stopCheckMs, undefined, { signal });
    await message.write('');
  }
}

/**
 * Answers the questions up to `seq`. Returns false if a person must do that, and the error if
 * the answer has failed.
 * @param {string} chat @param {Message[]} history @param {number} seq
 * @param {AbortSignal} interrupt
 * @returns {Promise<boolean | Error>}
 */
async function answer(chat, history, seq, interrupt) {
  const turns = turnsUpTo(history, seq);
  if (!hasModel || turns.at(-1)?.role !== 'user') return false;
  if (!modelCalls.take(chat)) {
    console.error(`${chat}: the limit of model calls is reached`);
    return false;
  }
  // An interrupted answer begins again, in the same message.
  const open = history.find(isOpenAnswer);
  const message = open
    ? jindou.resumeStream(open)
    : await jindou.stream({
        group: chat,
        sender: botUid,
        idempotencyKey: answerKey(chat, seq),
        stoppableBy: [chat.replace('help-', 'visitor-')],
      });
  const done = new AbortController();
  watchForStop(message, done.signal).catch(() => undefined);
  return stream(message, open ? placeholder : '', turns, interrupt)
    .catch(async (error) => {
      if (message.stopped || interrupt.aborted) return true;
      // An outage of the node is no reason for a handover.
      if (error instanceof JindouError && error.outcome !== 'final') throw error;
      console.error(`${chat}: the answer has failed: ${error.cause?.code ?? error.message}`);
      // The next attempt reads the text from the history, so no piece may still be on its way.
      await message.write('').catch(() => undefined);
      return error;
    })
    .finally(() => done.abort());
}

/**
 * The team joins first and the bot leaves last, so a restart in between completes the steps.
 * @param {string} chat @param {boolean} isRequested Keeps the text of an unfinished answer.
 */
async function handOver(chat, isRequested = false) {
  await jindou.groups.add(chat, [teamUid]);
  for (const x of (await historyOf(chat)).filter(isOpenAnswer))
    await jindou.resumeStream(x).close(isRequested ? x.text || placeholder : apology);
  await closeGreeting(chat);
  // Earlier messages count as read for a new member. This one makes the chat unread in the inbox.
  const note = { sender: botUid, text: handoverNote, idempotencyKey: 'handover' };
  await jindou.send({ group: chat, ...note });
  await jindou.groups.remove(chat, [botUid]);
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

/** @param {string} chat @param {AbortSignal} interrupt Aborts if the visitor wants a person. */
async function serve(chat, interrupt) {
  const members = (await jindou.groups.get(chat))?.members ?? [];
  let [lastSeq, failures, startMs] = [0, 0, 0];
  while (members.includes(botUid)) {
    const history = await historyOf(chat);
    const isRequested = interrupt.aborted || (await wantsPerson(history));
    if (isRequested || members.includes(teamUid)) return handOver(chat, isRequested);
    const seq = nextQuestion(history);
    if (seq === 0) return;
    if (seq !== lastSeq) [lastSeq, failures, startMs] = [seq, 0, Date.now()];
    const result = await answer(chat, history, seq, interrupt);
    // The visitor can have stopped the answer after its last write.
    if (result === true || isAnswerStopped(await historyOf(chat), seq)) continue;
    const pauseMs = result && pauseAfter(result, failures++, Date.now() - startMs);
    if (!pauseMs) return handOver(chat);
    await sleep(pauseMs, undefined, { signal: interrupt }).catch(() => undefined);
  }
}

/** The chats in work. @type {Map<string, { isDue: boolean, interrupt: AbortController }>} */
const busy = new Map();

/** Serves a chat, but never twice at the same time. It does not throw. @param {string} chat */
export async function wake(chat) {
  const running = busy.get(chat);
  if (running) {
    running.isDue = true;
    // If this check fails, `serve` finds the press after its answer.
    const isRequested = historyOf(chat).then(wantsPerson);
    if (await isRequested.catch(() => false)) running.interrupt.abort();
    return;
  }
  const work = { isDue: true, interrupt: new AbortController() };
  busy.set(chat, work);
  while (work.isDue) {
    work.isDue = false;
    await serve(chat, work.interrupt.signal).catch(async (error) => {
      console.error(`${chat}: ${error.message}. The bot tries again.`);
      work.isDue = true;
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
  await jindou.users.set(botUid, { name: 'AI assistant' });
  /** @type {{ channel_id: string }[]} */
  const chats = await jindou.call(
    '/conversation/sync',
    { uid: botUid, msg_count: 1 },
    { repeatable: true },
  );
  for (const { channel_id: chat } of chats) {
    const [last] = await historyOf(chat, 1);
    // The greeting is the first message, so it also counts as done.
    const isDone = last?.sender === botUid && !last.streaming && coveredBy(last) === last.seq - 1;
    if (!isDone) void wake(chat);
  }
}
