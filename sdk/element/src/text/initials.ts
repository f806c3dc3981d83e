// The letters that stand for a name which has no picture.
import { oneLine } from './plain';

/** Some letters are invisible or only signs, and some emojis are a letter or begin with a digit. */
const letter = /(?![\p{DI}\p{Lm}\p{ExtPict}])[\p{L}\p{Nd}](?!\ufe0f?\u20e3)/u;

const firstLetters = (name: string) =>
  name.split(/\s/).flatMap((x) => letter.exec(x.replace(/^ال(?=..)/, '')) ?? []);

/** Returns up to two letters or digits. Remarks in brackets and the Arabic article do not count. */
export function initialsOf(name: string): string {
  const line = oneLine(name).normalize();
  const own = firstLetters(line.replace(/[([（【][^)\]）】]*.?/g, ' '));
  const letters = own.length > 0 ? own : firstLetters(line);
  // Two Arabic letters would join to a word.
  return letters
    .slice(0, /\p{sc=Arabic}/u.test(letters[0] ?? '') ? 1 : 2)
    .map((x) => [...x.toUpperCase()][0])
    .join('');
}
