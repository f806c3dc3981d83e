// What an open client and a fresh load of `@jindou/client` must both show.
import { patienceMs } from './eventually.mjs';

/**
 * @typedef {import('@jindou/client').Chat} Chat
 * @typedef {import('@jindou/client').ChatId} ChatId
 */

/**
 * Returns the loaded messages of a chat, with what users have added to them. It leaves out the own vote,
 * which a client learns only when it reads the message again. It also leaves out the sender of a tombstone,
 * because an open client cannot tell an erasure from a recall.
 * @param {Chat} chat
 * @param {ChatId} id
 */
export const messagesOf = (chat, id) => chat.timeline(id).messages.map((x) => {
  const poll = chat.poll(x);
  return { seq: x.seq, from: x.recalled ? '' : x.from, text: x.text, recalled: x.recalled, quote: x.reply?.text, replies: x.replyCount ?? 0,
    isLine: x.payload?.type === 1100 && x.payload.action !== 'status',
    reactions: Object.fromEntries(chat.reactions(x).map((y) => [y.emoji, y.count ?? y.uids.length])),
    poll: poll && { voters: poll.voters, closed: poll.closed, counts: poll.options.map((y) => y.votes) } };
});

/**
 * Runs `check` after the changes of the clients, until it no longer throws. The time ends before the
 * periodic sync, which would repair what a client has missed.
 * @param {Chat[]} chats
 * @param {() => void} check
 * @returns {Promise<void>}
 */
export function untilShown(chats, check) {
  const { promise, resolve, reject } = Promise.withResolvers();
  let failure, next;
  const attempt = () => {
    next = undefined;
    try {
      check();
      resolve();
    } catch (e) {
      failure = e;
    }
  };
  const timer = setTimeout(() => reject(failure), patienceMs / 2);
  // The text of a failure is expensive, so one attempt covers several changes.
  const soon = () => { next ??= setTimeout(attempt, 50); };
  const ends = [() => [timer, next].forEach(clearTimeout), ...chats.map((x) => x.subscribe(soon))];
  attempt();
  return promise.finally(() => ends.forEach((x) => x()));
}
