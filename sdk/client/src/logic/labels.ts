// Checks the labels that an application asks for, and selects chats by them.
import { ChatError } from '../chat_error.js';
import type { ChatFilter, ChatSelection } from '../inbox_types.js';
import { utf8 } from './payloads.js';

const labelsMax = 4;
const labelBytesMax = 64;

/** A `ChatSelection` whose labels are checked and sorted. */
export interface Selection {
  readonly filter?: ChatFilter;
  readonly labels: readonly string[];
}

/** The range leaves out the control characters. */
const isLabel = (x: unknown) =>
  typeof x === 'string' &&
  /^[!-~\xa1-\uffff]+$/.test(x) &&
  !/\s/.test(x) &&
  utf8(x).length <= labelBytesMax;

/** Returns the labels sorted, each once. It throws `invalid_labels` if no node would take them. */
export function checkedLabels(given: readonly string[] = []): readonly string[] {
  const labels = Array.isArray(given) && [...new Set<string>(given)].sort();
  if (labels && labels.length <= labelsMax && labels.every(isLabel)) return labels;
  throw new ChatError(
    400,
    'invalid_labels',
    `"labels" must list up to ${labelsMax} labels of 1 to ${labelBytesMax} bytes, without white ` +
      `space. It is ${JSON.stringify(given)}`,
    0,
    true,
  );
}

/** A function that is passed as a listener gets an event in place of its filter. */
const filterIn = (x: unknown) =>
  (['inbox', 'unread', 'alerting', 'archived'] as const).find((name) => name === x);

/** A bare list counts as labels, because ignoring it would select all chats. */
export function selectionOf(x?: ChatFilter | ChatSelection): Selection {
  const { filter = x, labels } = (Array.isArray(x) ? { labels: x } : Object(x)) as ChatSelection;
  return { filter: filterIn(filter), labels: checkedLabels(labels) };
}

/** Is empty for the list of all chats. */
export const selectionKey = ({ filter, labels }: Selection): string =>
  [filter, ...labels].join(' ');

export const hasLabels = (own: readonly string[], wanted: readonly string[]): boolean =>
  wanted.every((x) => own.includes(x));

export const labelsField = (labels: readonly string[]) => labels.length > 0 && { labels };

/** What a chat adds to the unread total, and its labels. */
export type Badge = readonly [count: number, labels: readonly string[]];

export const totalOf = (badges: readonly Badge[], wanted: readonly string[]): number =>
  badges.reduce((sum, [count, labels]) => sum + (hasLabels(labels, wanted) ? count : 0), 0);

/** Returns each label that has unread messages, with their number, in a stable order. */
export function totalsByLabel(badges: readonly Badge[]): [string, number][] {
  const totals = new Map<string, number>();
  for (const [count, labels] of badges)
    for (const x of count > 0 ? labels : []) totals.set(x, (totals.get(x) ?? 0) + count);
  return [...totals].sort();
}
