// Turns the rights that the node has named into what the page shows.
import type { Chat, ChatId, ChatMessage, Role, Verdict } from '@jindou/client';
import { useEffect, useReducer } from 'preact/hooks';

import type { Label, Translate } from '../text/language';

/** A timer with a longer delay would fire at once. */
const delayMaxMs = 2 ** 31 - 1;

const barriers: Partial<Record<Verdict, Label>> = {
  user_banned: 'youAreMuted',
  channel_banned: 'chatClosed',
  disbanded: 'disbanded',
  frozen: 'frozen',
  observer: 'observing',
  silenced: 'youAreSilenced',
  read_only: 'readOnlyNote',
  not_member: 'notMember',
  turned_off: 'typeRefused',
};

/** The details show this many members at once. */
export const memberPageRows = 100;

export const ranks = { owner: 0, admin: 1, member: 2 };

type Right = keyof ReturnType<Chat['rights']>;

export const may = (chat: Chat, id: ChatId, right: Right) => chat.rights(id)[right] === 'allowed';

/** Returns why the user cannot write in a chat, if that is known. */
export function writingBarrier(chat: Chat, id: ChatId): Label | undefined {
  if (id.type === 1 && chat.isBlocked(id.id)) return 'youBlocked';
  const { send } = chat.rights(id);
  return send === 'allowed' ? undefined : (barriers[send] ?? 'blocked');
}

/** In a one-to-one chat, no user can unpin or change a message that the back end has pinned. */
export const isHeldByBackEnd = (chat: Chat, x: ChatMessage) =>
  x.chat.type === 1 && chat.pins(x.chat).some((pin) => pin.message.seq === x.seq && !pin.by);

/** A group of the back end often has no owner. A host page that replaced one text keeps it. */
export function barrierText(chat: Chat, t: Translate, id: ChatId, reason: Label): string {
  const isGeneral = t.isReplaced('readOnlyNote') && !t.isReplaced('readOnlyGroup');
  const lacksOwner = reason === 'readOnlyNote' && !isGeneral && !chat.ownerOf(id);
  return t(lacksOwner ? 'readOnlyGroup' : reason, id.type);
}

/** Returns true if the user can still edit or recall a message as its sender. */
export const mayChange = (chat: Chat, x: ChatMessage, right: 'edit' | 'recall') =>
  x.mine &&
  !chat.isLine(x) &&
  may(chat, x.chat, right) &&
  Date.now() < chat.changeableUntil(x) &&
  !isHeldByBackEnd(chat, x);

/** Returns true if the user can keep the sender out of an open or public group, member or not. */
export const mayBar = (chat: Chat, { chat: id, from, mine }: ChatMessage) =>
  !!from &&
  !mine &&
  (chat.summary(id).publicRead
    ? may(chat, id, 'silence')
    : chat.summary(id).open && may(chat, id, 'removeMembers')) &&
  chat.roleOf(id, from) === 'member';

/** Returns true if the user can silence a member, which needs a higher role. */
export const maySilence = (chat: Chat, id: ChatId, role: Role) =>
  may(chat, id, 'silence') && ranks[chat.roleOf(id, chat.uid)] < ranks[role];

/** Only a message leads to a sender who is a watcher, or one of many or hidden members. */
export const maySilenceSender = (chat: Chat, { chat: id, from }: ChatMessage) =>
  !!from &&
  (!chat.features().memberLists ||
    chat.summary(id).publicRead ||
    chat.summary(id).memberCount > memberPageRows) &&
  maySilence(chat, id, chat.roleOf(id, from));

/** Renders the component again when one of these messages becomes too old for a change. */
export function useTimeLimits(chat: Chat, messages: readonly ChatMessage[]) {
  const [renders, render] = useReducer((x: number) => x + 1, 0);
  const ends = messages.filter((x) => x.mine).map((x) => chat.changeableUntil(x));
  const next = Math.min(...ends.filter((x) => x > Date.now()));
  useEffect(() => {
    if (next === Infinity) return undefined;
    const timer = setTimeout(render, Math.min(next - Date.now(), delayMaxMs));
    return () => clearTimeout(timer);
  }, [next, renders]);
}
