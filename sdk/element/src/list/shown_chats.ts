// Decides which chats the list shows.
import { type ChatFilter, chatKey, type ChatSummary } from '@jindou/client';

import type { Session } from '../frame/session';

export function offeredFilters({ can, has }: Session): ChatFilter[] {
  return [
    'inbox' as const,
    ...(can.profiles && has('unread-filter') ? ['alerting' as const] : []),
    ...(has('archive') ? ['archived' as const] : []),
  ];
}

/** Without an archive, the list has all chats, also those that another app has archived. */
export function filterOf(session: Session): ChatFilter | undefined {
  const { filter, has } = session;
  const chosen = offeredFilters(session).includes(filter.value) ? filter.value : 'inbox';
  return chosen === 'inbox' && !has('archive') ? undefined : chosen;
}

export const tabOf = ({ tabs, tab }: Session): number => (tabs[tab.value] ? tab.value : 0);

/** The labels of the list. The search and the unread count go beyond the chosen tab. */
export const listLabels = (session: Session): readonly string[] =>
  session.tabs[tabOf(session)]?.labels ?? session.labels;

/** The open chat stays among the unread ones while the user reads it. */
export function shownChats(session: Session): readonly ChatSummary[] {
  const { chat, route, isListed } = session;
  const labels = listLabels(session);
  const filter = filterOf(session);
  const shown = chat.chats({ filter, labels });
  if (filter !== 'alerting' || !route.value.chat) return shown.filter(isListed);
  const keys = new Set([chatKey(route.value.chat), ...shown.map((x) => x.key)]);
  return chat.chats({ labels }).filter((x) => keys.has(x.key) && isListed(x));
}
