// Handles the marks whose partners are missing, because a Markdown text was stopped or shortened.

/** An unfinished link is found this far from the end. */
const endLength = 1000;

const codeSpans = /\\[^]|(?<!`)(`+)(?!`)(?:[^]*?(?<!`)\1(?!`)|([^]*))/g;

/** Closes a code span at the end of a block, and leaves only the label of an unfinished link. */
export function withWholeEnd(block: string): string {
  const span = [...block.matchAll(codeSpans)].at(-1);
  const [, ticks = '', rest] = span ?? [];
  if (rest !== undefined) {
    const code = rest.replace(/`{1,9}$/, '');
    return block.slice(0, span?.index) + (code.trim() && ticks + code + ticks);
  }
  const end = block
    .slice(-endLength)
    .replace(/!?(?<!\\)\[([^[\]`]*)\]\([^)`]*$/, '$1')
    .replace(/(?<![^\s*_~(])!?\[([^[\]`]*)$/, '$1')
    .replace(/(~~[^~]+|\s)~$/, '$1');
  return block.slice(0, -endLength) + end;
}

const lastMarks = /[*_~]{1,6}$/y;
const strongStart =
  /(?<![^\s\p{Ps}\p{Pi}\p{Pd}\p{Lo}"'*_~：，。])(\*{2,3}(?![\s*])|_{2,3}(?![\s_])|~~\S)/uy;
const lightStart = /(?<![^\s\p{Ps}\p{Pi}\p{Pd}"'*_~：，。])[*_]\p{L}/uy;

/** Is true if an unpaired mark at this place was meant as one, unlike those of `2*3` or `*.txt`. */
export const isCutMark = (block: string, at: number): boolean =>
  [lastMarks, strongStart, lightStart].some((x) => {
    x.lastIndex = at;
    return x.test(block);
  });
