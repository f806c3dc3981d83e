// Divides a text into parts that a browser can lay out quickly.

// The time for one block grows with the square of its length, and much faster if its direction
// changes often. Chromium needs seconds for 12,000 alternating Latin and Arabic letters.
const partLengthMax = 3000;
const partLinesMax = 60;
const partRunsMax = 200;

const lineBreak = /\r\n|[\n\v\f\r\x85\u2028\u2029]/g;

export const rightToLeftBlocks =
  '[\\u0590-\\u08ff\\ufb1d-\\ufdff\\ufe70-\\ufefe\\u{10800}-\\u{10fff}' + '\\u{1e800}-\\u{1efff}]';
const between = '[ \\n!-/:-@[-`{-~،؛؟]';

/** Matches a stretch from right to left, or a character that sets the direction. */
const run = new RegExp(
  `${rightToLeftBlocks}(?:(?=[\\p{L}\\p{M}])${rightToLeftBlocks}|${between})*|\\p{Bidi_C}`,
  'gu',
);

/** Counts the stretches from right to left. Each is two changes of direction. */
export const runsIn = (text: string): number => text.match(run)?.length ?? 0;

/** Returns where the match number `count` of `pattern` ends, or else the length of `text`. */
function endOfMatch(text: string, pattern: RegExp, count: number): number {
  let left = count;
  for (const x of text.matchAll(pattern)) {
    left -= 1;
    if (left === 0) return x.index + x[0].length;
  }
  return text.length;
}

/** Returns at most `length` code units of `text`, without half of a surrogate pair. */
export const startOf = (text: string, length: number): string =>
  text.length > length ? text.slice(0, length).replace(/[\ud800-\udbff]$/, '') : text;

/** Returns the part of `text` that begins at `start`. If possible, it ends with a line or word. */
export function partAt(text: string, start = 0): string {
  let part = startOf(text.slice(start, start + partLengthMax + 1), partLengthMax);
  part = part.slice(0, endOfMatch(part, lineBreak, partLinesMax));
  part = part.slice(0, endOfMatch(part, run, partRunsMax));
  if (start + part.length === text.length) return part;
  const end = ['\n', ' '].map((x) => part.lastIndexOf(x) + 1).find((x) => x > part.length / 2);
  return part.slice(0, end);
}

/** Returns the first parts of `text`, until they have `length` characters. */
export function partsOf(text: string, length: number): string[] {
  const parts = [partAt(text)];
  for (let end = parts[0]?.length ?? 0; end < Math.min(length, text.length);) {
    const part = partAt(text, end);
    parts.push(part);
    end += part.length;
  }
  return parts;
}
