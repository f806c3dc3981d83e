// Cleans and shortens what a user has written, before it is shown.
import { rightToLeftBlocks, startOf } from './long_texts';

/** No line of the element has room for more. */
const lineLengthMax = 200;

/** An invisible character does not end a stack of accents. */
const tallStack = /([\p{M}\p{DI}]{8})[\p{M}\p{DI}]+/gu;

/** Finding clusters is slow, so this skips short words, Latin letters, Han and Hangul syllables. */
const mayBeLongCluster = /[^\0-\xa8\xaf-\u02ff\u3400-\u9fff\uac00-\ud7a3]{13,500}/gu;

/** The longest emoji has 10 code points. */
const fullCluster = /[^]{12}(?=[^])/gu;

/** Firefox has it from version 125. */
const graphemes = 'Segmenter' in Intl ? new Intl.Segmenter() : undefined;

/**
 * A browser never wraps a line within a grapheme cluster, and a chain of joined emojis or letters
 * is one cluster of any width. A zero-width space ends the cluster.
 */
function withShortClusters(text: string): string {
  if (!graphemes) return text;
  return [...graphemes.segment(text)]
    .map((x) => x.segment.replace(fullCluster, '$&\u200b'))
    .join('');
}

/**
 * Removes the two characters that make letters run backwards, and tall stacks of accents. Both
 * could disguise an address. The result can be wrapped to the width of a bubble.
 */
export const readable = (text: string): string =>
  text
    .replace(/[\u202d\u202e]/g, '')
    .replace(tallStack, '$1')
    .replace(mayBeLongCluster, withShortClusters);

/** Is true if accents can reach into the rows above and below the text. */
export const hasStacks = (text: string): boolean => /\p{M}(?:\p{DI}*\p{M}){3}/u.test(text);

/** Returns the start of `text` as one line, which cannot turn the words around it. */
export const oneLine = (text: string, length = lineLengthMax): string =>
  readable(startOf(text, length).replace(/[\u202a-\u202e\u2066-\u2069]/g, '')).replace(
    /[\p{Cc}\u2028\u2029]+/gu,
    ' ',
  );

/** Matches the characters that run from right to left, and the invisible one that says so. */
export const rightToLeft = new RegExp(`${rightToLeftBlocks}|\\u200f`, 'u');

/** Does for a line in a text of the direction `dir` what `<bdi>` does in markup. */
export const isolated = (line: string, dir: 'ltr' | 'rtl'): string =>
  line && (dir === 'rtl' || rightToLeft.test(line)) ? `\u2068${line}\u2069` : line;

/** Trims what the user sends. The first of several lines keeps its indentation, as in code. */
export function trimmed(text: string): string {
  const bare = text.trim();
  if (!bare.includes('\n') || bare.startsWith('```')) return bare;
  const start = text.length - text.trimStart().length;
  return text.slice(text.lastIndexOf('\n', start) + 1, start) + bare;
}
