// Adds and removes the members of a group.
import type { Channel } from './channels.js';
import type { Call } from './transport.js';

/** The node writes this many members well within its deadline. */
const batchSize = 1000;

/** The node's limit for a request with `unread`. */
const unreadBatchSize = 500;

export async function changeMembers(
  call: Call,
  verb: 'add' | 'remove',
  channel: Channel,
  uids: string[],
  unread = false,
): Promise<void> {
  const fields = unread ? { ...channel, unread: 1 } : channel;
  const size = unread ? unreadBatchSize : batchSize;
  for (let at = 0; at < uids.length; at += size) {
    const subscribers = uids.slice(at, at + size);
    await call.write(`/channel/subscriber_${verb}`, { ...fields, subscribers });
  }
}
