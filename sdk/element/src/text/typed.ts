// Formats a text that a user has typed. Unlike in Markdown, only paired marks around words
// disappear, and every other character stays. The node has the same rules for pushes, and
// tests/golden/typed-text.json has the examples for both.
import { address, unspaced } from './addresses';
import type { TextPiece } from './links';
import { readable } from './plain';
import { textOf, type Tree, treeOf } from './trees';

/** A formatted stretch. Its marks lie from `start` to `from`, and from `to` to `end`. */
interface Span {
  tag: string;
  start: number;
  from: number;
  to: number;
  end: number;
  inner: Span[];
  /** The number of a list item. */
  value?: number;
}

/** A longer text is shown as it was written. */
const lengthMax = 32_000;

/** Unicode counts the last character of an emoji such as ⚠️ as an accent. */
const word = '(?![\\ufe0f\\u20e3])[\\p{L}\\p{N}\\p{M}]';

/** `**` and a backtick are no marks if this is on their outer side. */
const joined = `\\\\|(?!${unspaced})${word}`;

/** A single `*` or `_` is also a sign in sums, names and patterns, so it needs a word's edge. */
const edge = `\\s|(?!${word})[^\\0-\\x7f]`;

const code = `(?<!${joined}|\`)(\`{1,3})[^\\s\`)][^\`]*\\1(?!${joined}|\`)`;
const token = new RegExp(`${code}|${address}|(\\*+|_+)`, 'giu');

// `*(3` is a part of a sum.
const singleOpener = new RegExp(`(?<=(?:^|${edge})[([{"'*_]{0,4})(?!\\*\\(\\d)`, 'uy');
const singleCloser = new RegExp(`[)\\]}"'.,;:!?*_]{0,4}(?:$|${edge})`, 'uy');
const doubleOpener = new RegExp(`(?<!${joined}|/)`, 'uy');
const doubleCloser = new RegExp(`(?!${joined})`, 'uy');

const item = /^[ \t]*(?:[-*]|(\d{1,3})[.)]) +\S/;

function matchesAt(pattern: RegExp, line: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(line);
}

const canOpen = (line: string, at: number, size: number) =>
  /[^\s.,;:/\\)-]/.test(line.charAt(at + size)) &&
  matchesAt(size === 1 ? singleOpener : doubleOpener, line, at);

const canClose = (line: string, at: number, size: number) =>
  /[^\s([{]/.test(line.charAt(at - 1)) &&
  matchesAt(size === 1 ? singleCloser : doubleCloser, line, at + size);

function span(tag: string, start: number, end: number, marks = 0, inner: Span[] = []): Span {
  return { tag, start, from: start + marks, to: end - marks, end, inner };
}

function emphasis(start: number, end: number, marks: number, inner: Span[]): Span {
  return marks === 3
    ? span('strong', start, end, 2, [span('em', start + 2, end - 2, 1, inner)])
    : span(marks === 2 ? 'strong' : 'em', start, end, marks, inner);
}

/** Returns the bold, italics and code of a line that begins at `offset`. */
function spansOfLine(line: string, offset: number): Span[] {
  const spans: Span[] = [];
  let open: { run: string; at: number; count: number }[] = [];
  for (const { 0: found, 1: ticks, 2: run = '', index: at } of line.matchAll(token)) {
    const end = offset + at + found.length;
    if (ticks) spans.push(span('code', offset + at, end, ticks.length));
    if (!/^(\*{1,3}|_)$/.test(run)) continue;
    const first = open.find((x) => x.run === run);
    if (first && canClose(line, at, run.length)) {
      open = open.slice(0, open.indexOf(first));
      if (/[\p{L}\p{N}]/u.test(line.slice(first.at, at)))
        spans.push(emphasis(offset + first.at, end, run.length, spans.splice(first.count)));
    } else if (canOpen(line, at, run.length)) {
      open = [...open.filter((x) => x !== first), { run, at, count: spans.length }];
    }
  }
  return spans;
}

/** Returns the block of code that `line` begins. A single word in that line is its label. */
function codeBlock(text: string, line: string, start: number, last: number): Span[] {
  const lineEnd = start + line.length + 1;
  const end = last + 3 + Number(text[last - 1] === '\n' && last + 3 < text.length);
  const block = {
    ...span('pre', start, end),
    from: line === '```' ? lineEnd : start + 3,
    to: last,
  };
  if (!/^```\S{1,20}$/.test(line)) return [block];
  return [
    { ...span('small', start, lineEnd), from: start + 3 },
    { ...block, start: lineEnd, from: lineEnd },
  ];
}

/** Adds an item to the list before it, or begins a list. Its dash or number stays in the text. */
function addItem(spans: Span[], next: Span) {
  const [tag, list] = [next.value === undefined ? 'ul' : 'ol', spans.at(-1)];
  if (list?.tag === tag && list.end === next.start) {
    list.inner.push(next);
    list.to = list.end = next.end;
  } else {
    spans.push(span(tag, next.start, next.end, 0, [next]));
  }
}

function spansOf(text: string): Span[] {
  const spans: Span[] = [];
  const fence = /```(?=\n|$)/g;
  let mayHaveFence = true;
  let next = 0;
  for (const line of text.length > lengthMax ? [] : text.split('\n')) {
    const start = next;
    next += line.length + 1;
    if (start < (spans.at(-1)?.end ?? 0)) continue;
    if (mayHaveFence && /^```[^`]*$/.test(line)) {
      fence.lastIndex = next;
      const last = fence.exec(text)?.index;
      mayHaveFence = last !== undefined;
      if (last !== undefined && text.slice(next, last).trim()) {
        spans.push(...codeBlock(text, line, start, last));
        continue;
      }
    }
    const inner = spansOfLine(line, start);
    const [isItem, number] = item.exec(line) ?? [];
    const value = number === undefined ? undefined : Number(number);
    if (isItem) addItem(spans, { ...span('li', start, next, 0, inner), value });
    else spans.push(...inner);
  }
  return spans;
}

type Leaves = (text: string, isCode: boolean) => Tree[];

function treesOf(text: string, { tag, from, to, inner }: Span, leaves: Leaves): Tree[] {
  const isCode = /^(code|pre|small)$/.test(tag);
  const trees: Tree[] = [];
  let at = from;
  for (const x of inner.filter((y) => y.end > from && y.start < to)) {
    const shown = { ...x, from: Math.max(from, x.from), to: Math.min(to, x.to) };
    trees.push(...leaves(text.slice(at, x.start), isCode));
    if (shown.from < shown.to)
      trees.push({ tag: x.tag, value: x.value, children: treesOf(text, shown, leaves) });
    at = x.end;
  }
  return [...trees, ...leaves(text.slice(at, to), isCode)].filter((x) => x !== '');
}

/** `parts` are the first pieces of `text`. A pair of marks can reach from one into the next. */
export function typedParts(
  text: string,
  parts: readonly string[],
  findLinks: (text: string) => TextPiece[],
): Tree[][] {
  const spans = spansOf(text);
  const leaves: Leaves = (piece, isCode) =>
    (isCode ? [readable(piece)] : findLinks(readable(piece))).map(treeOf);
  let end = 0;
  return parts.map((x) => treesOf(text, span('', end, (end += x.length), 0, spans), leaves));
}

/** Returns a typed text without its marks, for a preview. */
export const withoutMarks = (text: string): string =>
  treesOf(text, span('', 0, text.length, 0, spansOf(text)), (x) => [x])
    .map(textOf)
    .join('');

/**
 * Is true if a typed text has marks or a list. One line with a dash is usually a sentence. Numbers
 * that do not count up are no list, and a Markdown renderer in another app would change them.
 */
export function hasFormatting(text: string): boolean {
  const continues = ({ value }: Span, i: number, all: Span[]) =>
    i === 0 || value === undefined || value - 1 === all[i - 1]?.value;
  return spansOf(text).some(
    ({ tag, inner }) =>
      !/^[ou]l$/.test(tag) ||
      inner.some((x) => x.inner.length > 0) ||
      (inner.length > 1 && inner.every(continues)),
  );
}
