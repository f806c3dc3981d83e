// Reads and changes the members, the observers and the staff of the notes of a group.
import type { Channel } from './channels.js';
import { JindouError } from './errors.js';
import type { ProfileRow } from './profiles.js';
import type { Call } from './transport.js';

/** The node writes this many members well within its deadline. */
const batchSize = 1000;

/** The node's limit for a request with `unread`. */
const unreadBatchSize = 500;

/** A proxy can decode and normalize a path. It changes no id of this form. */
const plainId = /^[\p{L}\p{N}_-][\p{L}\p{N}_.:-]*$/u;

async function readPages(call: Call, channel: Channel): Promise<string[]> {
  const uids: string[] = [];
  for (;;) {
    const page = await call.read<{ members: { uid: string }[]; more: number }>('/channel/members', {
      ...channel,
      after: uids.at(-1),
    });
    uids.push(...page.members.map((x) => x.uid));
    if (!page.more || page.members.length === 0) return uids;
  }
}

export async function readMembers(call: Call, channel: Channel): Promise<string[]> {
  try {
    return await call.read<string[]>('/channel/subscribers', channel);
  } catch (error) {
    if (!(error instanceof JindouError && error.status === 404)) throw error;
  }
  // A node before release 0.8.0 returns all members at once only with the id in the path.
  const { channel_id: id, channel_type: type } = channel;
  if (!plainId.test(id)) return readPages(call, channel);
  return call.read(`/cluster/channels/${encodeURIComponent(id)}/${type}/subscribers`);
}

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

/** Returns nothing from a node before release 0.8.0. */
export async function readObservers(call: Call, channel: Channel): Promise<string[] | undefined> {
  try {
    return (await call.read<{ observers: string[] }>('/channel/observers', channel)).observers;
  } catch (error) {
    if (error instanceof JindouError && error.status === 404) return undefined;
    throw error;
  }
}

/** One request can name as many observers as a group can have. */
export async function changeObservers(
  call: Call,
  verb: 'add' | 'remove',
  channel: Channel,
  observers: string[],
): Promise<void> {
  if (observers.length > 0)
    await call.write(`/channel/observer_${verb}`, { ...channel, observers });
}

/** Returns the staff of the notes. A group without notes needs no request. */
export async function readStaff(call: Call, channel: Channel, row: ProfileRow): Promise<string[]> {
  if (!row.notes_group) return [];
  return (await call.read<{ uids: string[] }>('/channel/notes', channel)).uids;
}

export async function writeStaff(call: Call, channel: Channel, old: string[], uids: string[]) {
  if (old.length !== uids.length || uids.some((x) => !old.includes(x)))
    await call.write('/channel/notes_set', { ...channel, uids });
}
