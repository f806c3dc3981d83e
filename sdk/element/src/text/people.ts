// Finds people by what the user has typed.
import type { Face } from '../parts/avatar';
import { ranked } from './keywords';
import { isUid } from './mentions';
import { folded } from './names';
import { oneLine } from './plain';

export interface Person extends Face {
  uid: string;
  /** The title of the chat with this user, if it is not the name. */
  title?: string;
}

/** Of the results of the host page's search, only these are shown. */
const foundMax = 20;

/** Keeps the first entry of each user. */
export function distinct(people: readonly Person[]): Person[] {
  const seen = new Set<string>();
  return people.filter((x) => !seen.has(x.uid) && seen.add(x.uid));
}

/** The title of a chat also serves as the name of a peer who has none. */
export function withTitle(peer: Person, title: string): Person {
  return [peer.uid, title].includes(peer.name) ? { ...peer, name: title } : { ...peer, title };
}

/** The element shows a uid as `@uid`, so a user can type that. */
export const typedUid = (text: string): string => text.trim().replace(/^[@＠]/, '');

export const matching = (people: readonly Person[], text: string): Person[] =>
  ranked(people, typedUid(text), (x) => [x.name, x.uid, x.title]);

/** Puts the user with exactly this uid before those with a similar uid or name. */
export const uidFirst = (people: readonly Person[], text: string): Person[] =>
  distinct([...people.filter((x) => x.uid === typedUid(text)), ...people]);

/**
 * A user can have several entries with different names, and each of them counts. A uid that stands
 * for a missing name does not count, because `Bob` and `bob` are two users.
 */
export const namedExactly = (people: readonly Person[], text: string): Person[] =>
  distinct(
    people.filter((x) =>
      [x.name, x.title].some((y) => y && y !== x.uid && folded(y) === folded(text)),
    ),
  );

/** Takes what the host page's search has returned, which can be anything. */
export function peopleIn(found: unknown): Person[] {
  const rows = (Array.isArray(found) ? found : []) as ({ uid?: unknown; name?: unknown } | null)[];
  return rows.slice(0, foundMax).flatMap((row) => {
    // Many products number their users.
    const uid = typeof row?.uid === 'number' ? String(row.uid) : row?.uid;
    if (typeof uid !== 'string' || !uid || !isUid(uid)) return [];
    return { uid, name: (typeof row?.name === 'string' && oneLine(row.name)) || uid, logo: '' };
  });
}
