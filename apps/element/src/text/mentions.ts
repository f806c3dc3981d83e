// Finds mentions in a text. They are read from the text alone, so they survive drafts and edits.
import type { Mention } from '@jindou/client';

import en from './languages/en';
import zh from './languages/zh';

export interface Person {
  uid: string;
  name: string;
}

/** The words that mention all members, in both languages. */
export const wordsForAll: readonly string[] = [en.allWord, zh.allWord];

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
    const endsWord = (at: number) => !/^[\w\p{sc=Latin}]/u.test(text.slice(at, at + 2));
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

export function mentionIn(text: string, people: readonly Person[]): Mention {
  const words = [...wordsForAll, ...people.flatMap((x) => [x.name, x.uid])].filter((x) =>
    text.includes(`@${x}`),
  );
  const found = mentionFinder(words)(text).filter((_, i) => i % 2);
  const uids = new Set<string>();
  let all = false;
  for (const word of found.map((x) => x.slice(1))) {
    // Users choose their own names, so a uid comes first.
    if (people.some((x) => x.uid === word)) uids.add(word);
    else if (wordsForAll.includes(word)) all = true;
    else people.filter((x) => x.name === word).forEach((x) => uids.add(x.uid));
  }
  return { uids: [...uids], all };
}

/** Returns the name of `person`, or the uid if the name could mean somebody else. */
export function wordFor({ uid, name }: Person, people: readonly Person[]): string {
  const isTaken =
    wordsForAll.includes(name) ||
    /\n|^\s|\s$/.test(name) ||
    people.some((x) => x.uid !== uid && (x.name === name || x.uid === name));
  return isTaken ? uid : name;
}

/** Returns what the user has typed after an `@` just before the caret. */
export const queryBefore = (text: string, caret: number): string | undefined =>
  /(?<![\w.])@([^\s@]{0,64})$/.exec(text.slice(0, caret))?.[1];
