// Finds users. The node has no directory, so they come from the user's chats and the host page.
import { ChatError } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { type Session, useSession } from '../frame/session';
import { typingPauseMs, useChatSearch } from '../list/found_chats';
import { Explained } from '../text/failures';
import { isUid } from '../text/mentions';
import {
  distinct,
  matching,
  namedExactly,
  peopleIn,
  type Person,
  typedUid,
  uidFirst,
  withTitle,
} from '../text/people';

/** The members of each group cost a call, so only the newest groups of a usual size count. */
const groupsMax = 20;
const groupSizeMax = 200;

/** Each name costs a scan of the user's chats, so a long list of names gets none. */
const scannedNamesMax = 5;

/** `/channel/get` takes this many channels. */
const profilesMax = 100;

const searchWaitMs = 10_000;

export function checkedId(text: string): string {
  if (!text.trim() || /[@#&]/.test(text)) throw new ChatError(400, 'invalid_uid', 'invalid id');
  return text.trim();
}

/** The people with whom the user shares a chat. One-to-one chats come first. */
function knownPeople({ chat, can, t, isListed, titleOf, foundNames }: Session): Person[] {
  const chats = chat.chats().filter(isListed);
  const peers = chats
    .filter((x) => x.chat.type === 1)
    .map((x) => {
      const [peer, title] = [{ ...x, uid: x.chat.id }, titleOf(x)];
      return title === t('unnamedChat') ? peer : withTitle(peer, title);
    });
  // In a closed service, a common group does not allow a one-to-one chat.
  if (chat.features().closed) return peers;
  const members = chats
    .filter((x) => can.profiles && x.memberCount > 0 && x.memberCount <= groupSizeMax)
    .slice(0, groupsMax)
    .flatMap((x) => chat.members(x.chat))
    .map((x) => ({ ...x, name: foundNames.of(x) }));
  return distinct([...peers, ...members]);
}

const isChoosable = ({ chat }: Session, { uid }: Person) =>
  uid !== chat.uid && !chat.isBlocked(uid);

/** Asks the host page. Its function can throw, and can ignore the signal. */
function search(
  { findPeople, foundNames }: Session,
  text: string,
  control = new AbortController(),
) {
  const { signal } = control;
  const timer = setTimeout(() => control.abort(), searchWaitMs);
  return new Promise((resolve, reject) => {
    signal.addEventListener('abort', reject);
    Promise.resolve(findPeople?.(text, { signal })).then(resolve, reject);
  })
    .then((found) => {
      const people = peopleIn(found);
      foundNames.note(people);
      return people;
    })
    .finally(() => clearTimeout(timer));
}

/** Returns the people that fit `text`, without the user and those whom the user has blocked. */
export function usePeopleSearch(text: string) {
  const session = useSession();
  const { findPeople } = session;
  const wanted = findPeople ? text.trim() : '';
  const [found, setFound] = useState<{ text: string; people?: Person[] }>({ text: '', people: [] });
  useEffect(() => {
    if (!wanted) return undefined;
    const control = new AbortController();
    let current = true;
    const show = (people?: Person[]) => current && setFound({ text: wanted, people });
    const timer = setTimeout(
      () => void search(session, wanted, control).then(show, () => show()),
      typingPauseMs,
    );
    return () => {
      current = false;
      clearTimeout(timer);
      control.abort();
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- React gives `findPeople` a new value at each render.
  }, [wanted]);
  const chats = useChatSearch(typedUid(text));
  const isCurrent = found.text === wanted;
  const known = knownPeople(session);
  const results = wanted ? (found.people ?? []) : [];
  // The host page can also find a person by something else than the name.
  const people = [
    ...matching(distinct([...known, ...results]), text),
    ...(isCurrent ? results : []),
  ];
  return {
    people: uidFirst(people, text).filter((x) => isChoosable(session, x)),
    /** Is false if no text can find anybody. */
    isOffered: known.length > 0 || !!findPeople || session.chat.hasMoreChats(),
    isSearching: (!!wanted && !isCurrent) || chats.isSearching,
    failed: (isCurrent && !found.people) || !!chats.failure,
  };
}

/** In a closed service, only a profile or the right to write shows that a user exists. */
async function existingUsers({ chat }: Session, uids: string[]): Promise<string[]> {
  const asked = uids.filter(isUid).map((uid) => ({ channel_id: uid, channel_type: 1 }));
  const { closed } = chat.features();
  const found: string[] = [];
  while (asked.length > 0 && chat.status === 'online') {
    const page = await chat.call('/channel/get', { channels: asked.splice(0, profilesMax) });
    for (const x of page.channels)
      if (x.exists || x.name || x.logo || (closed && x.rights?.send === 'allowed'))
        found.push(x.channel_id);
  }
  return found;
}

async function userNamed(session: Session, known: Person[], text: string) {
  const found = await search(session, text).catch(() => []);
  if (found.some((x) => x.uid === typedUid(text))) return typedUid(text);
  const offered = [...known, ...found].filter((x) => isChoosable(session, x));
  const [first, second] = namedExactly(offered, text);
  if (second) throw new Explained('severalPeople');
  return first?.uid;
}

/** The user whom a text means, or a namesake, can be in a chat that is not loaded. */
async function loadChatsNamed({ chat }: Session, texts: string[]): Promise<void> {
  if (chat.hasMoreChats() && chat.status === 'online' && texts.length <= scannedNamesMax)
    await Promise.allSettled(texts.map((x) => chat.findChats(x)));
}

/** Returns the user whom each text means, if any. A uid wins, because a name can imitate it. */
async function usersMeant(session: Session, texts: string[]): Promise<(string | undefined)[]> {
  await loadChatsNamed(session, texts.map(typedUid));
  const known = knownPeople(session);
  const strangers = texts.map(typedUid).filter((uid) => !known.some((x) => x.uid === uid));
  const existing = await existingUsers(session, strangers);
  const meant = [];
  for (const text of texts) {
    const uid = typedUid(text);
    const exists = !strangers.includes(uid) || existing.includes(uid);
    meant.push(exists ? uid : await userNamed(session, known, text));
  }
  return meant;
}

/**
 * `uidsOf` returns the uids for typed names or uids. If some are unknown, it sets `unknown` and
 * returns nothing. A second call with the same texts takes those as uids.
 */
export function useTypedPeople(typed: readonly string[]) {
  const session = useSession();
  const { can } = session;
  const texts = typed.map((x) => x.trim()).filter((x) => x);
  const [warning, warn] = useState<{ of: string; unknown: string[] }>();
  const isWarned = warning?.of === texts.join();

  async function uidsOf(): Promise<string[] | undefined> {
    const meant = await usersMeant(session, texts);
    const uids = texts.map((x, i) => meant[i] ?? checkedId(typedUid(x)));
    const unknown = texts.filter((_, i) => !meant[i]);
    // Such a login shows no profile of a stranger.
    if (unknown.length === 0 || isWarned || !can.profiles) return uids;
    warn({ of: texts.join(), unknown });
    return undefined;
  }

  return { uidsOf, unknown: isWarned ? warning.unknown : [] };
}
