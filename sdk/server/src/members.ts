// Adds and removes the members of a group.
import type { Channel } from './channels.js';
import type { Call } from './transport.js';

/** The node writes this many members well within its deadline. */
const batchSize = 1000;

/** The node's limit for a request with `unread`. */
const unreadBatchSize = 500;

/** The part of a response that names the barred users. */
export interface Skipped {
  skipped_uids?: string[];
}

/** Returns the users whom the node has skipped. */
export async function changeMembers(
  call: Call,
  verb: 'add' | 'remove',
  channel: Channel,
  uids: string[],
  unread = false,
): Promise<string[]> {
  const fields = unread ? { ...channel, unread: 1 } : channel;
  const size = unread ? unreadBatchSize : batchSize;
  const skipped: string[] = [];
  for (let at = 0; at < uids.length; at += size) {
    const subscribers = uids.slice(at, at + size);
    const body = { ...fields, subscribers };
    const response = await call.write<Skipped>(`/channel/subscriber_${verb}`, body);
    skipped.push(...(response.skipped_uids ?? []));
  }
  return skipped;
}
