// Turns the names of this library into those of the manager API, and checks them.

export const personType = 1;
export const groupType = 2;
export const systemUid = '____system';

/** A group, or the one-to-one chat of `sender` with `to`. In a group, the system can send. */
export type Target =
  | { group: string; to?: undefined; sender?: string }
  | { group?: undefined; to: string; sender: string };

export interface Channel {
  channel_id: string;
  channel_type: number;
}

/** The node takes a missing name for its default, such as the system, so none may be missing. */
export function checked(name: string, value: unknown): string {
  if (typeof value !== 'string' || !value.trim())
    throw new TypeError(`${name} must be a string that is not empty`);
  return value;
}

/** If a misspelled option were ignored, a group could stay writable, or a send be stored twice. */
export function checkKeys(options: object, known: readonly string[]): void {
  const unknown = Object.keys(options).find((x) => !known.includes(x));
  if (unknown) throw new TypeError(`unknown option ${unknown}. It can be: ${known.join(', ')}`);
}

export const targetKeys = ['group', 'to', 'sender'];

export function uidsIn(name: string, values: Iterable<string>): string[] {
  if (typeof values === 'string') throw new TypeError(`${name} must be a list of uids`);
  return [...new Set(values)].map((x) => checked(`each uid in ${name}`, x));
}

export const groupChannel = (id: string): Channel => ({
  channel_id: checked('group', id),
  channel_type: groupType,
});

export const userChannel = (uid: string): Channel => ({
  channel_id: checked('uid', uid),
  channel_type: personType,
});

export function addressOf({ group, to, sender }: Target): Channel & { from_uid: string } {
  if ((group === undefined) === (to === undefined)) throw new TypeError('give either group or to');
  // No chat list would show a one-to-one message of the system.
  if (sender === undefined && to !== undefined)
    throw new TypeError('a message to one user needs a sender, such as an account for notices');
  const uid = sender === undefined ? systemUid : checked('sender', sender);
  return { ...(to === undefined ? groupChannel(group) : userChannel(to)), from_uid: uid };
}
