// Connects an element to the client API.
import {
  type Chat,
  ChatError,
  type ChatId,
  connectChat,
  type Options,
  type TokenSource,
} from '@jindou/client';

import { Store } from '../store';
import type { Attributes, Properties } from './host';
import { mistakePrinter } from './mistakes';
import { fetchToken, type TokenFailure } from './token_url';

export interface Connection {
  chat: Chat;
  /**
   * What the node offers to this login. `profiles` stands for all that needs the client API:
   * members, settings, receipts, reactions, mentions, presence and files.
   */
  can: Readonly<{ profiles: boolean; groups: boolean; search: boolean; edit: boolean }>;
  /** If the login gets no notices, this must be called regularly for the open chat. */
  poll?: (chat: ChatId) => Promise<void>;
  /** Is true while the source of the tokens says that nobody is logged in. */
  isGuest?: Store<boolean>;
  /** See `leavesTo` of `WebPush`. */
  leavesPushTo?: (uid: string) => boolean;
}

/** The list of chats shows only the start of a message, and large ones would delay it. */
const previewBytes = 1024;

/** The user is asked before a message goes out that has waited longer. */
export const confirmAfterMs = 86_400_000;

/** A message that is sent hours later does not belong into a live chat, so nothing is stored. */
export const liveOptions: Options = { watchOnly: true, storage: false };

export function connect(urls: string[], getToken: TokenSource, options?: Options): Connection {
  const chat = connectChat(urls, getToken, { previewBytes, confirmAfterMs, ...options });
  const can = {
    profiles: true,
    get groups() {
      return chat.features().groups;
    },
    get search() {
      return chat.features().search;
    },
    edit: true,
  };
  return { chat, can };
}

/** Is true if this client can never log in again. */
export const isFinal = ({ status }: Chat) => status === 'closed' || status === 'other_user';

/** Is true while the user may be gone, so that the screen must not show the chats. */
export const hasEnded = (chat: Chat) => isFinal(chat) || !!chat.sessionEnd;

/** `getToken` returns null for a visitor, which is no mistake. */
const nobody = 'nobody is logged in';

/** Gets each token from the current `getToken` of the element, or else from its `tokenUrl`. */
export function connectHost(urls: string[], host: Attributes & Properties): Connection {
  const { tokenUrl } = host;
  const isGuest = new Store(false);
  const print = mistakePrinter();
  let failure = '';

  async function fromUrl(): Promise<string> {
    try {
      return await fetchToken(tokenUrl);
    } catch (error) {
      const { kind, message } = error as TokenFailure;
      failure = message;
      isGuest.set(!!kind.visitor);
      if (kind.mistake && !isFinal(connection.chat)) print(message);
      throw error;
    }
  }

  const getToken: TokenSource = async (why) => {
    const token = await (host.getToken ?? fromUrl)(why);
    isGuest.set(!token);
    if (token === null) throw new Error(nobody);
    return token;
  };

  const connection = connect(urls, getToken, host.live ? liveOptions : {});
  connection.chat.on('error', (error) => {
    if (!(error instanceof ChatError) || !error.setup || error.message.endsWith(nobody)) return;
    // `fromUrl` has named its own failures.
    if (!failure || !error.message.endsWith(failure)) print(error.message);
  });
  return { ...connection, isGuest };
}
