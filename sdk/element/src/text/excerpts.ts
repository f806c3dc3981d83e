// The part of a message that a search result shows.
import { patternOf } from './keywords';
import { oneLine, readable } from './plain';

const leadLength = 24;

/** A result has two lines. */
const restLength = 300;

/** Returns the text around the first of `words`. Each piece at an odd position is such a word. */
export function excerptOf(text: string, words: string): string[] {
  const pattern = patternOf(words);
  const at = pattern ? text.search(pattern) : -1;
  if (!pattern || at < 0) return [oneLine(text, restLength)];
  const lead = text.slice(Math.max(0, at - leadLength), at).replace(/^[\udc00-\udfff]/, '');
  const shown = oneLine(lead) + oneLine(text.slice(at, at + restLength + 1), restLength);
  return readable(at > leadLength ? `…${shown}` : shown).split(pattern);
}
