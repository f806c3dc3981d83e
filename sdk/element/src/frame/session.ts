// All state of one element. A page can have many elements, so none of it is in a module.
import type { ChatFilter, ChatId, ChatMessage, ChatSummary } from '@jindou/client';
import type { WebPush } from '@jindou/client/push';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';

import type { Target } from '../conversation/target';
import type { Dialogs, Toasts } from '../parts/overlays';
import type { Store } from '../store';
import type { FoundNames } from '../text/found_names';
import type { Translate } from '../text/language';
import type { Connection } from './connection';
import type { FieldGuard } from './field_guard';
import type { Feature, Hooks, Tab } from './host';

/** The place in the element. */
export interface Route {
  chat?: ChatId;
  /** The sequence number of a message to show. */
  at?: number;
  /** Opens the notes of the chat, at this place. */
  notes?: Route;
}

/** What the host page has chosen. It can change while the connection stays. */
export interface Settings extends Omit<Hooks, 'chatTitle' | 'chatFilter' | 'messageText'> {
  t: Translate;
  /** Is true if what the user types can be formatted. */
  formats: boolean;
  /** Is true if the element shows one chat and no list. */
  single: boolean;
  /** The id of the group that the element watches, or empty. */
  live: string;
  /** While it is false, nothing is marked as read. If it is undefined, the focus decides. */
  active: boolean | undefined;
  /** Is false if the host page has turned the feature off. */
  has: (feature: Feature) => boolean;
  /** Returns the name of a chat, or the one that the host page gives it. */
  titleOf: (summary: ChatSummary) => string;
  /** Returns the line that the host page shows for a message, if any. */
  hostTextOf: (message: ChatMessage) => string | undefined;
  /** Is true if the host page can name chats, so that the node does not know all titles. */
  hasOwnTitles: boolean;
  /** The list, the search and the count have only the groups with all of these. */
  labels: readonly string[];
  /** The token of the link that the user has followed, or ''. */
  invite: string;
  /** Returns the address of new links, with `{token}` in it, or '' if it is unknown. */
  inviteLink: () => string;
  /** Each has the `labels` too, and limits only the list. */
  tabs: readonly Required<Tab>[];
  /** Is true if the host page filters the chats. It may need their profiles for that. */
  hasOwnFilter: boolean;
  /** Is false for a chat that the host page keeps out of the list. */
  isListed: (summary: ChatSummary) => boolean;
}

/** What lasts as long as the element. */
export interface Place {
  root: ShadowRoot;
  route: Store<Route>;
  /** The functions that close what is open, from bottom to top. See `useLayer`. */
  layers: Store<readonly (() => void)[]>;
  /** Opens a chat, or the list. */
  openChat: (chat?: ChatId, at?: number) => void;
  /** Is false while the user works elsewhere in the host page. */
  mayFocus: () => boolean;
  fieldGuard: FieldGuard;
  /** Makes a new connection, for the user whom the token names now. */
  restart: () => void;
}

/** What lasts as long as the connection. */
export interface State extends Connection, Dialogs, Toasts {
  isGuest: Store<boolean>;
  /** `within` limits the search to one chat. */
  search: Store<{ text: string; within?: ChatId }>;
  /** Which chats the list shows. */
  filter: Store<ChatFilter>;
  /** The index of the chosen tab. */
  tab: Store<number>;
  /** The group whose members are on the screen. */
  shownGroup: Store<ChatId | undefined>;
  /** Names each `UndoneNotice` that the user has closed. */
  closedNotices: Store<readonly string[]>;
  /** The edits that are not saved, by their text field. See `useTarget`. */
  edits: Map<string, Target>;
  foundNames: FoundNames;
  push?: WebPush;
}

export type Session = Settings & Place & State;

export const SessionContext = createContext<Session | undefined>(undefined);

export const useSession = () => useContext(SessionContext) as Session;

/** In a closed service, only the product knows whom the user can meet. */
export const offersNewChat = ({ chat, has, findPeople }: Session): boolean =>
  has('new-chat') && (!chat.features().closed || !!findPeople);
