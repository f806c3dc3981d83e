// Builds the payload of a poll, and reads its totals.
import { checked, checkedObject, checkKeys, optionalFlag } from './arguments.js';
import type { Json } from './encoding.js';

export interface NewPoll {
  /** 2 to 10 texts of at most 80 characters. */
  options: readonly string[];
  /** A user can choose several options. */
  multiple?: boolean;
  /** Nobody learns who has chosen what, not even the back end. */
  anonymous?: boolean;
  closesAt?: Date;
}

export interface PollTotals {
  /** The votes of each option. It is empty while an anonymous poll is open. */
  counts: number[];
  voters: number;
  closed: boolean;
}

/** A poll has closed. */
export interface PollResult extends PollTotals {
  /** The id of its message. */
  id: string;
  /** It is missing in other channel types. */
  group?: string;
}

export interface PollRow {
  counts: number[];
  voters: number;
  closed?: number;
}

const labelLengthMax = 80;

export function checkedLabel(name: string, value: unknown): string {
  const label = checked(name, value);
  if ([...label].length <= labelLengthMax) return label;
  throw new TypeError(`${name} has more than ${labelLengthMax} characters`);
}

/** With `node.v2-rules`, the node would store an invalid poll as a plain text. */
export function checkedPoll(value: unknown): Json {
  const fields = checkedObject('poll', value);
  checkKeys(fields, ['options', 'multiple', 'anonymous', 'closesAt']);
  const { options, closesAt } = fields;
  if (!Array.isArray(options) || options.length < 2 || options.length > 10)
    throw new TypeError('a poll needs a list of 2 to 10 options');
  const end = Math.ceil(Number((closesAt as Partial<Date> | undefined)?.getTime?.()) / 1000);
  if (closesAt !== undefined && !(end > 0 && end < 2 ** 32))
    throw new TypeError('closesAt must be a Date between 1970 and 2106');
  return {
    options: Array.from(options, (x, i) => checkedLabel(`options[${i}]`, x)),
    multiple: optionalFlag('multiple', fields.multiple) === 1,
    anonymous: optionalFlag('anonymous', fields.anonymous) === 1,
    ...(closesAt !== undefined && { closes_at: end }),
  };
}

export const totalsOf = ({ counts, voters, closed }: PollRow): PollTotals => ({
  counts,
  voters,
  closed: closed !== 0,
});
