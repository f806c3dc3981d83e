// Chooses the rows of a long list that have elements in the page. All rows have one height.

/** A list of up to this length is rendered whole. */
const rowsMin = 60;

/** At least this many rows are rendered beyond each edge of the screen. */
const marginRows = 15;

/** The slice moves in steps, so that most scroll events render nothing. */
const stepRows = 10;

export interface Slice {
  /** It can lie beyond either end of the list. */
  first: number;
  size: number;
}

export const firstSlice: Slice = { first: 0, size: rowsMin };

/** `above` rows are scrolled out of the screen, which has room for `shown` rows. */
export function sliceFor(above: number, shown: number): Slice {
  const size = Math.max(rowsMin, Math.ceil(shown) + 2 * marginRows + stepRows);
  return { first: Math.round((above - (size - shown) / 2) / stepRows) * stepRows, size };
}

/** Returns the indexes of the rows to render, in order. `kept` rows are rendered anywhere. */
export function indexesIn({ first, size }: Slice, count: number, kept: number[]): number[] {
  const from = Math.max(0, Math.min(first, count - size));
  const all = new Set([...kept, ...Array.from({ length: size }, (_, i) => from + i)]);
  return [...all].filter((i) => i >= 0 && i < count).sort((a, b) => a - b);
}
