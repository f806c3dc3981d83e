// Chooses the part of a long history that has elements in the page.
import type { ChatMessage } from '@jindou/client';

import { formatOf } from '../text/previews';

type Row = Pick<ChatMessage, 'key' | 'text' | 'stream' | 'payload'>;

/** The keys of the first and the last message on the screen. */
export interface Range {
  first?: string;
  last?: string;
}

/** This much is rendered on each side of the screen. Long texts leave room for fewer rows. */
const marginRows = 40;
const marginCharacters = 30_000;

/** Markdown can have an element for every few characters, so it counts four times. */
const sizeOf = (x?: Row) => (x ? x.text.length * (formatOf(x) === 'plain' ? 1 : 4) : 0);

/** Returns the index of the last row of the margin that begins at `from`. */
function reach(rows: readonly Row[], from: number, step: number): number {
  let at = from;
  for (
    let characters = 0;
    rows[at + step] && Math.abs(at - from) < marginRows && characters < marginCharacters;
    at += step
  )
    characters += sizeOf(rows[at + step]);
  return at;
}

/** Returns the arguments for `rows.slice`. A range that `rows` lacks stands for the end. */
export function sliceAround(rows: readonly Row[], range: Range): [number, number] {
  const found = [range.first, range.last]
    .map((key) => rows.findIndex((x) => x.key === key))
    .filter((x) => x >= 0);
  const [first = rows.length - 1, last = first] = found.sort((a, b) => a - b);
  return [Math.max(0, reach(rows, first, -1)), reach(rows, last, 1) + 1];
}
