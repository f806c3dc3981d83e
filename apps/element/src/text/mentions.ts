// Finds mentions in a text. They are read from the text alone, so they survive drafts and edits.
import type { Mention } from '@jindou/client';

import { labels } from './labels';

export interface Person {
  uid: string;
  name: string;
}

/** The words that mention all members, in both languages. */
export const wordsForAll: readonly string[] = labels.allWord;

const escaped = (text: string) => text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');

/**
 * Matches `@` with one of `words`, as its only group. An e-mail address and the start of a longer
 * word do not match. Chinese has no spaces, so its characters end a word too.
 */
export function mentionPattern(words: readonly string[]): RegExp {
  const longestFirst = words.filter((x) => x).sort((a, b) => b.length - a.length).map(escaped);
  return new RegExp(`(?<![\\w.])(@(?:${longestFirst.join('|')}))(?![\\w\\p{sc=Latin}])`, 'gu');
}

export function mentionIn(text: string, people: readonly Person[]): Mention {
  const words = [...wordsForAll, ...people.flatMap((x) => [x.name, x.uid])]
    .filter((x) => text.includes(`@${x}`));
  const found = words.length > 0 ? text.match(mentionPattern(words)) ?? [] : [];
  const uids = new Set<string>();
  let all = false;
  for (const word of found.map((x) => x.slice(1))) {
    // Users choose their own names, so a uid comes first.
    if (people.some((x) => x.uid === word))
      uids.add(word);
    else if (wordsForAll.includes(word))
      all = true;
    else
      people.filter((x) => x.name === word).forEach((x) => uids.add(x.uid));
  }
  return { uids: [...uids], all };
}

/** Returns the name of `person`, or the uid if the name could mean somebody else. */
export function wordFor({ uid, name }: Person, people: readonly Person[]): string {
  const isTaken = wordsForAll.includes(name) || /\n|^\s|\s$/.test(name)
    || people.some((x) => x.uid !== uid && (x.name === name || x.uid === name));
  return isTaken ? uid : name;
}

/** Returns what the user has typed after an `@` just before the caret. */
export const queryBefore = (text: string, caret: number): string | undefined =>
  /(?<![\w.])@([^\s@]{0,64})$/.exec(text.slice(0, caret))?.[1];
