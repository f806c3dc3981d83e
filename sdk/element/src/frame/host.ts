// What a host page sees of the element. The npm package publishes these types.
import type { Chat, ChatId, ChatMessage, ChatSummary, TokenSource } from '@jindou/client';
import type { WebPush } from '@jindou/client/push';

import type { Texts } from '../text/language';

/** Returns `null` if nobody is logged in. */
export type GetToken = (why: Parameters<TokenSource>[0]) => string | null | Promise<string | null>;

/** What the attribute `without` can name. */
export const features = [
  'account',
  'actions',
  'admin-badges',
  'archive',
  'blocks',
  'cards',
  'covers',
  'delete-chat',
  'details',
  'edits',
  'emojis',
  'files',
  'formatting',
  'forward',
  'invites',
  'lines',
  'link-previews',
  'mark-unread',
  'new-chat',
  'pins',
  'polls',
  'reactions',
  'replies',
  'reports',
  'search',
  'stay-open',
  'stop',
  'threads',
  'uids',
  'unread-filter',
  'voice',
  'voice-player',
] as const;

export type Feature = (typeof features)[number];

/** A result of the product's own search. */
export interface FoundPerson {
  uid: string;
  name?: string;
}

/** A tab above the list. It shows the groups that have all of its labels, or else all chats. */
export interface Tab {
  title: string;
  labels?: readonly string[];
}

/** An item that the product adds to a menu. If `run` fails, the user sees an error. */
export interface HostAction {
  label: string;
  run: () => unknown;
}

export interface LinkPreview {
  title: string;
  description?: string;
  /** The address of a picture. Its server sees the IP address of each reader. */
  image?: string;
}

export interface RenderOptions {
  /** Aborts when the result has left the page, also if a newer one replaces it. */
  signal: AbortSignal;
}

export interface RenderedMessage {
  node: Node;
  /** With `false`, the node has no background and no padding around it. */
  bubble?: boolean;
}

export interface Hooks {
  /** Adds items to the menu of a stored message. */
  messageActions?: (message: ChatMessage, chat: Chat) => readonly HostAction[] | null | undefined;
  /** Adds items to the menu of a chat. */
  chatActions?: (summary: ChatSummary, chat: Chat) => readonly HostAction[] | null | undefined;
  /** Describes the first link of a message to its reader. `signal` aborts after 10 seconds. */
  linkPreview?: (
    url: string,
    options: { signal: AbortSignal },
  ) => LinkPreview | null | undefined | Promise<LinkPreview | null | undefined>;
  /** Draws a message. Without a result, the message gets the default. */
  renderMessage?: (
    message: ChatMessage,
    chat: Chat,
    options: RenderOptions,
  ) => Node | RenderedMessage | null | undefined;
  /** Gives the text of a message in rows, pins and quotes. Without a result, that is `content`. */
  messageText?: (message: ChatMessage, chat: Chat) => string | null | undefined;
  /** Adds a text or a node of one line to the row of a chat. The row is a button. */
  chatStatus?: (
    summary: ChatSummary,
    chat: Chat,
    options: RenderOptions,
  ) => Node | string | null | undefined;
  /** Names a chat. Without a result, the chat keeps its name. */
  chatTitle?: (summary: ChatSummary, chat: Chat) => string | null | undefined;
  /** Says whether the list shows a chat. */
  chatFilter?: (summary: ChatSummary, chat: Chat) => boolean;
  /** Searches the users of the product. `signal` aborts when the text has changed. */
  findPeople?: (
    text: string,
    options: { signal: AbortSignal },
  ) => readonly FoundPerson[] | Promise<readonly FoundPerson[]>;
}

/** The properties that have no attribute. */
export interface Properties extends Hooks {
  /** Takes the place of `token-url`. */
  getToken?: GetToken;
  /** Replaces texts of the element. */
  texts?: Texts;
  /** While it is false, nothing is marked as read. By default, the window's focus decides. */
  active?: boolean;
}

/** The properties that mirror an attribute. */
export interface Attributes {
  /** The URL of the client API. Separate several nodes by spaces. */
  server: string;
  /** Responds with a token of the user who is logged in. */
  tokenUrl: string;
  /** Shows only the chat with this uid. */
  person: string;
  /** Shows only this group. */
  group: string;
  /** Watches this public group in a compact layout. It takes the place of `person` and `group`. */
  live: string;
  /** Lists, searches and counts only the groups that have all these labels, separated by spaces. */
  labels: string;
  /** Up to eight tabs, with their numbers of chats. The attribute has them as JSON. */
  tabs: string | readonly Tab[];
  /** The token of an invitation link. The element shows its group, and lets the user join. */
  invite: string;
  /** The address of new links, with `{token}` in it. A page with a query must set it. */
  inviteLink: string;
  theme: 'light' | 'dark' | '';
  /** The service worker for Web Push. */
  pushWorker: string;
  /** The page that a click on a notification opens. */
  pushPage: string;
  /** The features to turn off, separated by spaces. */
  without: string;
  /** Shows a launcher in the corner of the window, which opens the chat. */
  popup: boolean;
  /** Is true while the pop-up is open. */
  expanded: boolean;
  /** Formats what users type: bold, italics, code and lists. */
  formatting: boolean;
  /** Plays a sound for new messages. */
  sound: boolean;
  /** Lets the Back button of the browser call `back()`. */
  backButton: boolean;
}

/** The `detail` of each event, by its name after `jindou-`. */
export interface Details {
  unread: { count: number };
  status: { status: Chat['status'] };
  open: { chat: ChatId | undefined };
  error: { error: unknown };
  toggle: { expanded: boolean };
  navigate: { canGoBack: boolean };
}

export type JindouChatEvents = { [T in keyof Details as `jindou-${T}`]: CustomEvent<Details[T]> };

export interface JindouChatElement extends HTMLElement, Attributes, Properties {
  /** The client. It is undefined while the element is not in a page, or lacks an attribute. */
  readonly chat: Chat | undefined;
  /** The Web Push of the client. It is undefined without the attribute `push-worker`. */
  readonly push: WebPush | undefined;
  /** The count that `jindou-unread` reports. */
  readonly unread: number;
  /** Is true if `back()` has something to close. */
  readonly canGoBack: boolean;
  /**
   * Opens a chat of the inbox, and the pop-up. Without `chat`, it returns to the list.
   * `notes`, or the id of notes, opens a ticket with its notes.
   */
  open(chat?: ChatId & { notes?: boolean }): void;
  /** Closes the topmost view. Returns false if none is open. */
  back(): boolean;
  /**
   * Disconnects the user in all tabs, and removes what the browser has stored for that user. An
   * element that has never known its user does that for all users of its server.
   */
  logOut(): Promise<void>;
  /** Starts again with a new token, which can belong to another user. */
  reconnect(): void;
}
