// What an open client and a fresh load of `@jindou/client` must both show.
import { patienceMs } from './eventually.mjs';

/**
 * @typedef {import('@jindou/client').Chat} Chat
 * @typedef {import('@jindou/client').ChatId} ChatId
 */

/**
 * Returns the loaded messages of a chat, with what users have added to them. It leaves out the own vote,
 * which a client learns only when it reads the message again.
 * @param {Chat} chat
 * @param {ChatId} id
 */
export const messagesOf = (chat, id) => chat.timeline(id).messages.map((x) => {
  const poll = chat.poll(x);
  return { seq: x.seq, from: x.from, text: x.text, recalled: x.recalled, quote: x.reply?.text, replies: x.replyCount ?? 0,
    isLine: x.payload?.type === 1100 && x.payload.action !== 'status',
    reactions: Object.fromEntries(chat.reactions(x).map((y) => [y.emoji, y.count ?? y.uids.length])),
    poll: poll && { voters: poll.voters, closed: poll.closed, counts: poll.options.map((y) => y.votes) } };
});

/**
 * Runs `check` after each change of the clients, until it no longer throws. The time ends before the
 * periodic sync, which would repair what a client has missed.
 * @param {Chat[]} chats
 * @param {() => void} check
 * @returns {Promise<void>}
 */
export function untilShown(chats, check) {
  const { promise, resolve, reject } = Promise.withResolvers();
  let failure;
  const attempt = () => {
    try {
      check();
      resolve();
    } catch (e) {
      failure = e;
    }
  };
  const timer = setTimeout(() => reject(failure), patienceMs / 2);
  const ends = [() => clearTimeout(timer), ...chats.map((x) => x.subscribe(attempt))];
  attempt();
  return promise.finally(() => ends.forEach((x) => x()));
}
