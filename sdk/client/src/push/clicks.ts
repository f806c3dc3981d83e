// The address that a notification opens, and how a page learns of the click.
import type { Chat, ChatId } from '../types.js';

/** For an internal note, it is the ticket, with `notes`. */
export type NotifiedChat = ChatId & { readonly notes?: boolean };

type WorkerMessage = MessageEvent<{ jindouOpen?: { uid: string; chat: NotifiedChat } } | null>;

/** Has no query and no fragment, because both can hold a secret such as a login token. */
export const ownPage = (): string => location.origin + location.pathname;

export function withoutFragment(page: string): string {
  const { origin, pathname, search } = new URL(page, location.href);
  return origin + pathname + search;
}

export function chatIn(id?: string | null, type?: string | null): ChatId | undefined {
  return id && Number(type) ? { id, type: Number(type) } : undefined;
}

/** Returns the chat that a notification has put into the address of the page. */
export function notifiedChat(): NotifiedChat | undefined {
  const fields = new URLSearchParams(location.hash.slice(1));
  const chat = chatIn(fields.get('channel_id'), fields.get('channel_type'));
  return chat && fields.has('notes') ? { ...chat, notes: true } : chat;
}

/** Calls `open` for the click that has opened this page, and for later ones until the chat ends. */
export function followClicks(
  chat: Pick<Chat, 'on' | 'status' | 'uid'>,
  open: (chat: NotifiedChat) => void,
  isInbox: boolean,
): void {
  const ended = new AbortController();
  const { signal } = ended;
  let needsLock = isInbox;
  function followStatus() {
    if (chat.status === 'closed' || chat.status === 'other_user') ended.abort();
    if (chat.status !== 'online') return;
    // Otherwise a second click for the same chat would not change the address. It stays until now,
    // because a login can load the page again.
    if (notifiedChat()) history.replaceState(history.state, '', withoutFragment(location.href));
    if (!needsLock) return;
    needsLock = false;
    // jindou-push.js finds this tab by the lock. Without one, it compares addresses.
    const held = new Promise((resolve) => signal.addEventListener('abort', resolve));
    navigator.locks
      ?.request(`jindou-inbox ${chat.uid}`, { mode: 'shared' }, () => held)
      .catch(() => undefined);
  }
  function followFragment() {
    const notified = notifiedChat();
    followStatus();
    if (notified) open(notified);
  }
  // Safari runs no worker for a click, and can change just the fragment of an open page.
  addEventListener('hashchange', followFragment, { signal });
  // Pages without TLS have no service workers.
  navigator.serviceWorker?.addEventListener(
    'message',
    ({ data }: WorkerMessage) => {
      if (data?.jindouOpen?.uid === chat.uid) open(data.jindouOpen.chat);
    },
    { signal },
  );
  chat.on('status', followStatus);
  followFragment();
}
