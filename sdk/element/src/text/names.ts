// Names users. Each user chooses a name, so none may read as the system or as the reader.
import type { ChatId, ChatMessage, Member } from '@jindou/client';

import type { Session } from '../frame/session';
import { Explained } from './failures';
import { isUid, wordsForAll } from './mentions';
import { isolated, oneLine } from './plain';

export type Naming = Pick<Session, 't' | 'chat' | 'has' | 'foundNames' | 'hostTextOf'>;

/** Returns a text without the differences that a reader or a search should ignore. */
export const folded = (text: string): string =>
  text
    .normalize('NFKD')
    .replace(/[\p{M}\p{DI}\s]/gu, '')
    .toLowerCase();

/** Returns a name that the user has typed. It throws if a reader would see nothing of it. */
export function checkedName(text: string): string {
  if (!folded(text)) throw new Explained('noName');
  return text.trim();
}

/** A user without a profile has the uid as the name. */
export function shownName(
  { t, chat, has, foundNames }: Omit<Naming, 'hostTextOf'>,
  user: Pick<Member, 'uid' | 'name'>,
): string {
  const { uid } = user;
  const name = foundNames.of(user);
  if (name === uid && !has('uids')) return t(uid === chat.uid ? 'you' : 'unnamed');
  const shown = oneLine(name);
  const isReserved = [t('system'), t('you')].map(folded).includes(folded(shown));
  return isReserved ? t('userNamed', shown) : shown;
}

/** Returns the names of up to five other members, or an empty text while they load. */
export function namesOfMembers(naming: Omit<Naming, 'hostTextOf'>, id: ChatId): string {
  const others = naming.chat.members(id).filter((x) => x.uid !== naming.chat.uid);
  return others
    .slice(0, 6)
    .map((x, i) => (i < 5 ? shownName(naming, x) : '…'))
    .join(', ');
}

/** A line in a one-to-one chat is stored in the name of a user, who has not written it. */
export const authorOf = ({ chat }: Naming, x: ChatMessage) => (chat.isLine(x) ? '' : x.from);

/** An empty `uid` is the system account. A user whose profile still loads can have a name. */
export function nameOf(naming: Naming, uid: string, via?: ChatId): string {
  const { chat, t } = naming;
  if (!uid) return t('system');
  const name = shownName(naming, { uid, name: chat.profile(uid, via).name });
  return name === t('unnamed') && chat.isProfileLoading({ id: uid, type: 1 }) ? '…' : name;
}

/** The word "You", which stands for a reader without a name, does not fit into the sentence. */
export function replyText(naming: Naming, uid: string): string {
  const { t } = naming;
  const name = nameOf(naming, uid);
  const isGeneral = t.isReplaced('replyTo') && !t.isReplaced('replyToSelf');
  return name === t('you') && !isGeneral ? t('replyToSelf') : t('replyTo', name);
}

/** Returns the members with the names by which a text mentions them. */
export const mentionable = (naming: Naming, members: readonly Member[]): readonly Member[] =>
  naming.has('uids') ? members : members.map((x) => ({ ...x, name: shownName(naming, x).trim() }));

/** Returns the words for the mentions of a message. With `only`, those that mean this user. */
export function mentionWords(
  naming: Naming,
  { mention, chat: via }: ChatMessage,
  only?: string,
): string[] {
  const uids = mention?.uids.filter((x) => isUid(x) && x === (only ?? x)) ?? [];
  return [
    ...uids.flatMap((x) => [x, naming.chat.profile(x, via).name, nameOf(naming, x)]),
    ...(mention?.all ? wordsForAll(naming.t, true) : []),
  ];
}

/** Returns `@uid`, or an empty text if the host page hides uids. */
export const handleOf = ({ t, has }: Naming, uid: string) =>
  has('uids') ? isolated(`@${uid}`, t.dir) : '';

/** Returns the words by which a draft can mention somebody. */
export const draftWords = (naming: Naming, id: ChatId): string[] => [
  ...mentionable(naming, id.type === 1 ? [] : naming.chat.members(id)).flatMap((x) => [
    x.name,
    x.uid,
  ]),
  ...wordsForAll(naming.t),
];

/** Joins the facts of a subtitle. */
export const dotted = (...facts: (string | false | undefined)[]) =>
  facts.filter((x) => x).join(' · ');

/** Returns an empty text if nobody is typing. */
export function typingText(naming: Naming, id: ChatId): string {
  const { t, chat } = naming;
  const [first, ...others] = chat.typing(id);
  if (first === undefined) return '';
  if (id.type === 1) return t('typing');
  return others.length
    ? t('manyTyping', others.length + 1)
    : t('oneTyping', nameOf(naming, first, id));
}
