// Turns the choices of the host page into the settings of a session.
import {
  type ChatId,
  type ChatMessage,
  type ChatSummary,
  checkedLabels,
  group,
} from '@jindou/client';

import { onlyObserves } from '../conversation/source';
import type { Translate } from '../text/language';
import { namesOfMembers } from '../text/names';
import { oneLine } from '../text/plain';
import type { Attributes, Feature, Hooks } from './host';
import { inviteLinkOf } from './invite_address';
import { wordsIn } from './mistakes';
import type { Session, State } from './session';
import { tabsOf } from './tabs';

type LabelChoices = Pick<Attributes, 'labels' | 'person' | 'group' | 'live'>;

type InviteChoices = Pick<Attributes, 'invite' | 'inviteLink'> & { connector?: unknown };

type Choices = Hooks &
  LabelChoices &
  InviteChoices &
  Pick<Attributes, 'without' | 'formatting' | 'tabs'>;

type Asked = 'chatTitle' | 'chatFilter' | 'messageText';

/** Returns the chat of an element that has no list. */
export function onlyChatOf({ live, person, group: id }: LabelChoices): ChatId | undefined {
  if (person && !live) return { id: person, type: 1 };
  return live || id ? group(live || id) : undefined;
}

/** An element for one chat has no list to limit. */
export const labelsOf = (host: LabelChoices): string[] =>
  onlyChatOf(host) ? [] : host.labels.split(/\s+/).filter((x) => x);

/** Says why no node would take these labels. */
export function labelMistake(labels: readonly string[]): string | undefined {
  try {
    checkedLabels(labels);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** A function of the host page that throws gets the default, and `print` names it. */
export function trimming(host: Choices, state: State, t: Translate, print: (x: string) => void) {
  const { chat, foundNames } = state;
  const labels = labelsOf(host);
  // A chat that the user starts has no labels, so the list would never show it.
  const off = [...wordsIn(host.without), labels.length > 0 && 'new-chat'];
  const has = (feature: Feature) => !off.includes(feature);
  function ask<T extends Asked>(hook: T, subject: Parameters<Required<Hooks>[T]>[0]) {
    try {
      return host[hook]?.(subject as never, chat);
    } catch (error) {
      print(`${hook} has thrown ${String(error)}`);
      return true;
    }
  }
  return {
    has,
    labels,
    live: host.live,
    invite: host.invite.trim(),
    // A page of the node is no place to send others to.
    inviteLink: () => inviteLinkOf(host.inviteLink, host.connector ? undefined : location),
    tabs: tabsOf(host.tabs, labels).tabs,
    hasOwnTitles: !!host.chatTitle,
    hasOwnFilter: !!host.chatFilter,
    formats: host.formatting && has('formatting'),
    linkPreview: has('link-previews') ? host.linkPreview : undefined,
    messageActions: has('actions') ? host.messageActions : undefined,
    chatActions: has('actions') ? host.chatActions : undefined,
    titleOf: (summary: ChatSummary): string => {
      const title = ask('chatTitle', summary);
      if (title && typeof title === 'string') return oneLine(title);
      const { id, type } = summary.chat;
      if (summary.name === id && summary.labels.includes('named-by-members'))
        return namesOfMembers({ t, chat, has, foundNames }, summary.chat) || t('unnamedChat');
      const name = type === 1 ? foundNames.of({ uid: id, name: summary.name }) : summary.name;
      // A chat without a name has its id as the name.
      return has('uids') || name !== id ? name : t('unnamedChat');
    },
    hostTextOf: (message: ChatMessage) => {
      const text = !message.recalled && !message.blocked && ask('messageText', message);
      return text && typeof text === 'string' ? oneLine(text) : undefined;
    },
    isListed: (summary: ChatSummary) =>
      labels.every((x) => summary.labels.includes(x)) &&
      (!host.chatFilter || !!ask('chatFilter', summary)),
  };
}

/** Returns the count that the element reports. `only` is its chat, if it has no list. */
export function unreadOf(session: Session, only?: ChatId): number {
  const { chat, labels, hasOwnFilter, isListed } = session;
  const one = only && chat.summary(only);
  if (one && onlyObserves(one)) return one.notes?.unread ?? 0;
  if (one) return Math.max(one.unread, Number(one.markedUnread));
  if (!hasOwnFilter) return chat.unread({ labels });
  return chat.chats({ labels }).reduce((sum, x) => sum + (isListed(x) ? x.badge : 0), 0);
}
