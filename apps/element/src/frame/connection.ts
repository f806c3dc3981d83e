// Connects an element to the client API.
import { type Chat, type ChatId, connectChat, type Options } from '@jindou/client';

import { Store } from '../store';

export type GetToken = Parameters<typeof connectChat>[1];

export interface Connection {
  chat: Chat;
  /**
   * What the node offers to this login. `profiles` stands for all that needs the client API:
   * members, settings, receipts, reactions, mentions, presence and files.
   */
  can: Readonly<{ profiles: boolean; groups: boolean; search: boolean; edit: boolean }>;
  /** If the login gets no notices, this must be called regularly for the open chat. */
  poll?: (chat: ChatId) => Promise<void>;
  /** Is true while `token-url` says that nobody is logged in. */
  isGuest?: Store<boolean>;
}

/** The list of chats shows only the start of a message, and large ones would delay it. */
const previewBytes = 1024;

/** The client gives up on a token after the same time. */
const tokenWaitMs = 10_000;

export function connect(urls: string[], getToken: GetToken, options?: Options): Connection {
  const chat = connectChat(urls, getToken, { previewBytes, ...options });
  const can = {
    profiles: true,
    get groups() { return chat.features().groups; },
    get search() { return chat.features().search; },
    get edit() { return chat.features().edits; },
  };
  return { chat, can };
}

/** Is true if the user is gone, so that the screen must no longer show the chats. */
export const hasEnded = ({ status }: Chat) => status === 'closed' || status === 'other_user';

async function fetchToken(url: string, isGuest: Store<boolean>): Promise<string> {
  const response = await fetch(url, { cache: 'no-store', headers: { Accept: 'application/json' },
    signal: AbortSignal.timeout(tokenWaitMs) });
  isGuest.set(response.status === 401);
  if (!response.ok)
    throw new Error(`token-url has status ${response.status}`);
  const { token } = await response.json().catch(() => null) as { token?: unknown } | null ?? {};
  if (typeof token !== 'string' || !token)
    throw new Error('token-url must respond with {"token":"..."}');
  return token;
}

/** Gets each token from the function that `current` returns, or else from `tokenUrl`. */
export function connectHost(server: string, tokenUrl: string,
  current: () => GetToken | undefined): Connection {
  const urls = server.split(/[\s,]+/).map((x) => new URL(x, document.baseURI).href);
  const isGuest = new Store(false);
  const getToken: GetToken = (why) => (current() ?? (() => fetchToken(tokenUrl, isGuest)))(why);
  return { ...connect(urls, getToken), isGuest };
}
