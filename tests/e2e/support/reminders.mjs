// What the tests of the webhook msg.unread share.
import { eventually } from './eventually.mjs';
import { ask } from './shell.mjs';

export const remindersOn = (back, delay) =>
  [...back.options, '--webhook.focus-events=msg.unread', `--webhook.unread-delay=${delay}`];

/** Returns the bodies of all attempts for a user. */
export const attemptsFor = (back, uid) => back.of('msg.unread').map((x) => x.body).filter((x) => x.uid === uid);

/** Waits for the accepted reminder number `n` of a user. A repeat does not count. */
export const reminderFor = (back, uid, n = 0) => eventually(() => [...new Map(back.taken('msg.unread')
  .filter((x) => x.uid === uid).map((x) => [x.id, x])).values()][n], `reminder ${n} of ${uid}`, 60_000);

export const textsIn = (reminder) => reminder.chats.flatMap((x) => x.messages.map((one) => one.text));

/** Returns the response of `why` for a receiver, as soon as `reminder_cause` is `cause`. */
export async function explained(node, message, uid, cause, from = message.channel_id) {
  let last;
  return eventually(async () => {
    last = await ask(node, `why ${from}/${message.channel_type} ${message.message_id} ${uid}`, 'look');
    return last.reminder_cause === cause && last;
  }, `the cause ${cause}`, 30_000).catch((e) => {
    throw new Error(`${e.message}: ${JSON.stringify(last)}`);
  });
}
