// Finds mentions in a text. They are read from the text alone, so they survive drafts and edits.
import type { Mention } from '@jindou/client';

import { looseForm } from './keywords';
import type { Translate } from './language';
import { isolated, rightToLeft } from './plain';

export interface Person {
  uid: string;
  name: string;
}

/** These mention all members in every language. */
const commonWords = ['all', '所有人'];

/** The `allWord` of each further language. A reader sees it without loading that language. */
const translatedWords = ['alle', 'tous', 'todos', 'все', '全員', '모두', 'الجميع'];

/**
 * Returns the words that mention all members. In a new text, the word of another language can be
 * a name. A message that is known to mention all can be from a user of any language.
 */
export const wordsForAll = (t: Translate, mentionsAll = false): string[] => [
  t('allWord'),
  ...commonWords,
  ...(mentionsAll ? translatedWords : []),
];

/** The letters of scripts that put spaces between words. */
const wordLetter = /^[\w\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\p{sc=Arabic}\p{sc=Hebrew}]/u;

/** Further mentions stay plain text. */
export const mentionsMax = 100;

/** The node takes no longer uid. */
const uidBytesMax = 1024;

/**
 * Is false for a text that the node rejects as a uid. A payload can name any text, and one such
 * text makes the request for all names fail.
 */
export const isUid = (text: string): boolean =>
  text.length <= uidBytesMax &&
  text.trim() !== '' &&
  !/[@#&\p{Cc}\p{Cs}]|____cmd$/u.test(text) &&
  new TextEncoder().encode(text).length <= uidBytesMax;

/** Japanese input gives `＠`. */
export const hasAtSign = (text: string): boolean => /[@＠]/.test(text);

/** Comparing without accents is slow, so a longer word must be exact. */
const looseLengthMax = 64;

/** Unlike the loose form, this keeps the words of a name apart. */
const spellingOf = (word: string) => looseForm(word.replace(/\s+/g, '\0'));

/** One ligature can stand for 18 letters. */
const isShort = (word: string) =>
  word.length <= looseLengthMax && word.normalize('NFKD').length <= 2 * looseLengthMax;

/** Is true if `typed` is `word`, also in another case or without its accents. */
export const isSpelling = (typed: string, word: string): boolean =>
  typed === word || (isShort(typed) && isShort(word) && spellingOf(typed) === spellingOf(word));

/** Leaves out the words that `text` cannot mention. A large group has thousands. */
function wordsIn(text: string, words: readonly string[]): string[] {
  const loose = looseForm(text);
  return [...new Set(words)].filter(
    (x) => text.includes(x) || (isShort(x) && loose.includes(`@${looseForm(x)}`)),
  );
}

/**
 * Returns a function that splits the texts of one message. Each piece at an odd position is `@`
 * with a spelling of one of `words`. It looks at the first `countMax` such signs. An e-mail address
 * and the start of a longer word do not match. Chinese has no spaces, so its characters end a word.
 */
export function mentionFinder(
  words: readonly string[],
  countMax = Infinity,
): (text: string) => string[] {
  // Users choose the words, and a browser rejects a regular expression that is too large.
  const longestFirst = words.filter((x) => x).sort((a, b) => b.length - a.length);
  let spellings: string[] | undefined;
  let left = countMax;
  return (text) => {
    const endsWord = (at: number) => !wordLetter.test(text.slice(at, at + 2));
    // A spelling can have another length than its word, as "strauss" and "Strauß" do.
    function spellingAt(start: number) {
      let typed = text.slice(start, start + looseLengthMax);
      const ahead = spellingOf(typed);
      spellings ??= longestFirst.filter(isShort).map(spellingOf);
      const possible = spellings.filter((x) => x && ahead.startsWith(x));
      for (; typed && possible.length > 0; typed = typed.slice(0, -1))
        if (
          endsWord(start + typed.length) &&
          isShort(typed) &&
          possible.includes(spellingOf(typed))
        )
          return typed;
      return undefined;
    }
    const pieces: string[] = [];
    const search = /(?<![\w.])[@＠]/g;
    let done = 0;
    for (let found; left > 0 && (found = search.exec(text)); left -= 1) {
      const start = found.index + 1;
      const word =
        longestFirst.find((x) => text.startsWith(x, start) && endsWord(start + x.length)) ??
        spellingAt(start);
      if (word) {
        pieces.push(text.slice(done, found.index), text.slice(found.index, start + word.length));
        search.lastIndex = done = start + word.length;
      }
    }
    return [...pieces, text.slice(done)];
  };
}

/** A name of one of the uids in `chosen` means only those users, and none of their namesakes. */
export function mentionIn(
  text: string,
  people: readonly Person[],
  forAll = commonWords,
  chosen: readonly string[] = [],
): Mention {
  const words = wordsIn(text, [...forAll, ...people.flatMap((x) => [x.name, x.uid])]);
  const found = mentionFinder(words)(text).filter((_, i) => i % 2);
  const present = people.filter((x) => words.includes(x.name));
  const uids = new Set<string>();
  let all = false;
  for (const word of found.map((x) => x.slice(1))) {
    const named = present.filter((x) => x.name.normalize() === word.normalize()).map((x) => x.uid);
    const meant = named.filter((x) => chosen.includes(x));
    if (meant.length > 0) meant.forEach((x) => uids.add(x));
    // Users choose their own names, so a uid comes before other names.
    else if (people.some((x) => x.uid === word)) uids.add(word);
    else if (forAll.includes(word)) all = true;
    else if (named.length > 0) named.forEach((x) => uids.add(x));
    else {
      // An inexact spelling is a guess, so it must fit only one user.
      const [first, second] = present.filter((x) => isSpelling(word, x.name));
      if (first && !second) uids.add(first.uid);
    }
  }
  return { uids: [...uids], all };
}

/** Returns the name of `person`, or the uid if the name could mean somebody else. */
export function wordFor(
  { uid, name }: Person,
  people: readonly Person[],
  forAll = commonWords,
): string {
  const isTaken =
    forAll.includes(name) ||
    /\n|^\s|\s$/.test(name) ||
    people.some((x) => x.uid !== uid && (x.name === name || x.uid === name));
  return isTaken ? uid : name;
}

/** Returns what the user has typed after an `@` just before the caret. It can have spaces. */
export const queryBefore = (text: string, caret?: number): string | undefined =>
  /(?<![\w.])[@＠]((?!\s)[^\n@＠]{0,64}(?<!\s))$/.exec(text.slice(0, caret))?.[1];

/**
 * Is false if the words of `query` are more likely a sentence that goes on after a mention. In a
 * name, each of them begins a further word.
 */
export function mayBeName(query: string, name: string): boolean {
  const typed = query.split(/\s+/).map(looseForm);
  if (typed.length === 1) return true;
  for (const word of name.split(/\s+/).map(looseForm))
    if (typed[0] !== undefined && word.startsWith(typed[0])) typed.shift();
  return typed.length === 0;
}

/**
 * A browser takes the direction of a text from its first letter, which can belong to a mention.
 * This returns the direction of the other words, and the line with invisible characters that keep
 * it. `wordsOf` can load names, so it runs only if they matter.
 */
export function directed(
  line: string,
  wordsOf: () => string[],
): { line: string; dir?: 'ltr' | 'rtl' } {
  if (!hasAtSign(line) || !rightToLeft.test(line)) return { line };
  const pieces = mentionFinder(wordsIn(line, wordsOf()), mentionsMax)(line);
  const [letter] = /\p{L}/u.exec(pieces.filter((_, i) => i % 2 === 0).join('')) ?? [];
  if (pieces.length === 1 || !letter) return { line };
  const dir = rightToLeft.test(letter) ? 'rtl' : 'ltr';
  const marked = pieces.map((x, i) => (i % 2 ? isolated(x, dir) : x));
  return { dir, line: (dir === 'rtl' ? '\u200f' : '\u200e') + marked.join('') };
}
