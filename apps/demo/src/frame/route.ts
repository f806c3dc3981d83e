// The place in the application. It is in the fragment of the URL, so the Back button works.
import { type ChatId, person } from 'jindou-adapter';

import { Store } from '../store';

export interface Route {
  /** Fills in the login form. */
  user?: string;
  chat?: ChatId;
  /** The sequence number of a message to show. */
  at?: number;
}

function parse(): Route {
  const fields = new URLSearchParams(location.hash.slice(1));
  const [to, group] = [fields.get('to'), fields.get('group')];
  const type = Number(fields.get('type')) || 2;
  return { user: fields.get('user') || undefined,
    chat: group ? { id: group, type } : to ? person(to) : undefined };
}

function fragmentOf({ user, chat }: Route): string {
  const fields = new URLSearchParams({ ...user && { user },
    ...chat && { [chat.type === 1 ? 'to' : 'group']: chat.id },
    ...chat && chat.type > 2 && { type: String(chat.type) } });
  return `#${fields}`;
}

export const route = new Store(parse());

addEventListener('popstate', () => route.set(parse()));

/** Opens a chat, or the list. Only the step from the list to a chat enters the history. */
export function openChat(chat?: ChatId, at?: number) {
  const next = { ...route.value, chat, at };
  history[chat && !route.value.chat ? 'pushState' : 'replaceState'](null, '', fragmentOf(next));
  route.set(next);
}

export function showUser(user?: string) {
  const next = { user, chat: user ? route.value.chat : undefined };
  history.replaceState(null, '', fragmentOf(next));
  route.set(next);
}
