// Finds mentions in a text. They are read from the text alone, so they survive drafts and edits.
import type { Mention } from '@jindou/client';

import type { Translate } from './language';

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

/**
 * Returns a function that splits the texts of one message. Each piece at an odd position is `@`
 * with one of `words`. It looks at the first `countMax` such signs. An e-mail address and the start
 * of a longer word do not match. Chinese has no spaces, so its characters end a word too.
 */
export function mentionFinder(
  words: readonly string[],
  countMax = Infinity,
): (text: string) => string[] {
  // Users choose the words, and a browser rejects a regular expression that is too large.
  const longestFirst = words.filter((x) => x).sort((a, b) => b.length - a.length);
  let left = countMax;
  return (text) => {
    const endsWord = (at: number) => !wordLetter.test(text.slice(at, at + 2));
    const pieces: string[] = [];
    const search = /(?<![\w.])@/g;
    let done = 0;
    for (let found; left > 0 && (found = search.exec(text)); left -= 1) {
      const start = found.index + 1;
      const word = longestFirst.find(
        (x) => text.startsWith(x, start) && endsWord(start + x.length),
      );
      if (word) {
        pieces.push(text.slice(done, found.index), `@${word}`);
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
  const words = [...forAll, ...people.flatMap((x) => [x.name, x.uid])].filter((x) =>
    text.includes(`@${x}`),
  );
  const found = mentionFinder(words)(text).filter((_, i) => i % 2);
  const uids = new Set<string>();
  let all = false;
  for (const word of found.map((x) => x.slice(1))) {
    const named = people.filter((x) => x.name === word).map((x) => x.uid);
    const meant = named.filter((x) => chosen.includes(x));
    if (meant.length > 0) meant.forEach((x) => uids.add(x));
    // Users choose their own names, so a uid comes before other names.
    else if (people.some((x) => x.uid === word)) uids.add(word);
    else if (forAll.includes(word)) all = true;
    else named.forEach((x) => uids.add(x));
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

/** Returns what the user has typed after an `@` just before the caret. Japanese input gives `＠`. */
export const queryBefore = (text: string, caret: number): string | undefined =>
  /(?<![\w.])[@＠]([^\s@＠]{0,64})$/.exec(text.slice(0, caret))?.[1];
