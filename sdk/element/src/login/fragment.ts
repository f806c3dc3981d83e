// The user and the open chat are in the fragment of the URL, so links and reloads work.
import { person } from '@jindou/client';
import { type NotifiedChat, pushUser } from '@jindou/client/push';

import { notifiedChat } from '../frame/notifications';
import type { LoginRequest } from './plan';
import { urlOf } from './setup';

export interface Fragment {
  /** Chooses among the logins of this browser, or fills in the login form. */
  user?: string;
  chat?: NotifiedChat;
}

export function readFragment(): Fragment {
  const fields = new URLSearchParams(location.hash.slice(1));
  const [to, group] = [fields.get('to'), fields.get('group')];
  const type = Number(fields.get('type')) || 2;
  const notes = fields.has('notes') && { notes: true };
  return {
    user: fields.get('user') ?? undefined,
    chat: group ? { id: group, type, ...notes } : to ? person(to) : notifiedChat(),
  };
}

function textOf({ user, chat }: Fragment): string {
  return `#${new URLSearchParams({
    ...(user !== undefined && { user }),
    ...(chat && { [chat.type === 1 ? 'to' : 'group']: chat.id }),
    ...(chat && chat.type > 2 && { type: String(chat.type) }),
    ...(chat?.notes && { notes: '1' }),
  })}`;
}

/** The element adds the entries of the history. */
export function writeFragment(x: Fragment) {
  history.replaceState({ ...(history.state as object), isWritten: true }, '', textOf(x));
}

/** Is true if the user has come to this entry by a link, and not by Back or Forward. */
export const isNewEntry = (): boolean => !history.state;

export type Link = Fragment & LoginRequest;

/**
 * Reads the address, and removes a token from it and from the history of the tab. A notification
 * has its receiver in the query, because the node writes the fragment. The query is missing if the
 * address was too long for the node, which then opens `push.web-url`.
 */
export function takeLink(): Link {
  const url = new URL(location.href);
  const token = new URLSearchParams(url.hash.slice(1)).get('token') || undefined;
  const receiver =
    url.searchParams.get('user') || (notifiedChat() && pushUser(urlOf('jindou-push.js')));
  const { user = receiver, chat } = readFragment();
  if (token || receiver) {
    url.searchParams.delete('user');
    url.hash = textOf({ user, chat });
    history.replaceState(null, '', url);
  }
  return { user, chat, token, notified: !!receiver };
}
