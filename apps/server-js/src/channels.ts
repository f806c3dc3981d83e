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
  const uid = sender === undefined && to === undefined ? systemUid : checked('sender', sender);
  return { ...(to === undefined ? groupChannel(group) : userChannel(to)), from_uid: uid };
}
