// The public types that do not depend on React.
import type { Feature, TextName } from './element_names';

export type { Feature, TextName };

/** `type` is the channel type: 1 for a person, and 2 for a group. */
export interface ChatId {
  readonly id: string;
  readonly type: number;
}

export type Status =
  'connecting' | 'online' | 'offline' | 'rejected' | 'banned' | 'kicked' | 'other_user' | 'closed';

export type Colour =
  | 'accent'
  | 'on-accent'
  | 'link'
  | 'background'
  | 'bubble'
  | 'surface'
  | 'text'
  | 'muted'
  | 'border';

export type PluralForms = { other: string } & Partial<
  Record<'zero' | 'one' | 'two' | 'few' | 'many', string>
>;

/** The body of `/push/register`. */
export interface PushRegistration {
  provider: 'apns' | 'fcm' | 'webhook' | 'webpush';
  token: string;
  /** For an app with expo-notifications. */
  format?: 'expo';
  /** 1 for a development build on iOS. */
  sandbox?: 0 | 1;
  data_only?: 0 | 1;
  updates?: 0 | 1;
  /** The text of a notification without a preview. */
  fallback?: string;
  topic?: string;
  p256dh?: string;
  auth?: string;
}

/** `AsyncStorage` has this form. */
export interface AppStorage {
  getItem(key: string): string | null | Promise<string | null>;
  setItem(key: string, value: string): unknown;
}

export interface Login {
  /** The URL of the client API, such as `https://chat.example.com`. */
  server: string;
  /** A change logs the previous user out. */
  uid: string;
  /** Returns a token within 10 seconds. With `rejected`, bypass your cache. */
  getToken: (request: { uid: string; rejected: boolean }) => string | null | Promise<string | null>;
  /** The default is 0 (app). */
  deviceFlag?: number;
  /** The chat registers this device, and a logout unregisters it. */
  push?: PushRegistration;
  /** Keeps an unfinished logout when the app ends. It gets no message and no login token. */
  storage?: AppStorage;
}

export interface LogoutResult {
  /** Is true if the node has confirmed that this device gets no further push. */
  unregistered: boolean;
  /** Is true if the stored chats are removed. Otherwise the next load removes them. */
  cleared: boolean;
}

export interface ChatProblem {
  /** `load_failed`, `link_failed`, `invalid_message`, or a code of the client. */
  code: string;
  message: string;
}

export interface ChatOptions extends Login {
  /** Shows only the chat with this user. */
  person?: string;
  /** Shows only this group. */
  group?: string;
  /** Watches this public group, in the layout of a live chat. */
  live?: string;
  /** Shows only the chats with these labels. */
  labels?: readonly string[];
  /** Up to eight tabs above the list. Each shows the chats that also have its labels. */
  tabs?: readonly { title: string; labels?: readonly string[] }[];
  /** The default is the language of the WebView. */
  lang?: string;
  /** The default follows the system. */
  theme?: 'light' | 'dark';
  colours?: Partial<Record<Colour, string>>;
  texts?: Partial<Record<TextName, string | PluralForms>>;
  without?: readonly Feature[];
  formatting?: boolean;
  /** Pass false while another screen covers the chat, so that it marks nothing as read. */
  active?: boolean;
  /** The data of the notification that the user has tapped last. Its chat opens once. */
  notification?: unknown;
  onUnread?: (count: number) => void;
  onStatus?: (status: Status) => void;
  /** `chat` is undefined while the list is shown. */
  onOpen?: (chat: ChatId | undefined, view: { canGoBack: boolean }) => void;
  /** The default opens the link or the file outside the app. */
  onLink?: (url: string) => unknown;
  /** The default is `console.warn`. */
  onError?: (problem: ChatProblem) => void;
}

export interface JindouChatRef {
  /** Opens a chat, or else the list. It waits until the page has loaded. */
  open(chat?: ChatId): void;
  /** Closes the topmost view. Returns false if none is open. */
  back(): boolean;
  /** The component then stays empty until `uid` changes or it is mounted again. */
  logOut(): Promise<LogoutResult>;
}
