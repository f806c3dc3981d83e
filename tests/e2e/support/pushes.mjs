// What the tests of push decisions share.
import { eventually } from './eventually.mjs';
import { ask } from './shell.mjs';

export const peer = (uid) => ({ channel_id: uid, channel_type: 1 });
export const textPayload = (content, more) =>
  Buffer.from(JSON.stringify({ type: 1, content, ...more })).toString('base64');

/** Sends a text with redDot. `more` has further fields of the call. Returns the message's name. */
export async function say(node, from_uid, channel, content, more = {}) {
  const { data } = await node.must('/message/send',
    { ...channel, from_uid, header: { red_dot: 1 }, payload: textPayload(content), ...more });
  return { ...channel, message_id: data.message_idstr };
}

/** Returns the response of `why` for a receiver, as soon as `push_cause` is `cause`. */
export async function explained(node, message, uid, cause, from = message.channel_id) {
  const line = `why ${from}/${message.channel_type} ${message.message_id} ${uid}`;
  let last;
  return eventually(async () => {
    last = await ask(node, line, 'look');
    return last.push_cause === cause && last;
  }, `the cause ${cause}`, 30_000).catch((e) => {
    throw new Error(`${e.message}: ${JSON.stringify(last)}`);
  });
}
