// The public interface of the client.
import type { CallPath, CallRequest, CallResponse } from './calls.js';
import type {
  ChatId,
  ChatMessage,
  ChatSummary,
  DiscardResult,
  DraftDetails,
  InboxMarks,
  Member,
  Presence,
  Profile,
  ProfileChanges,
  Reaction,
  Receipt,
  Role,
  SendOptions,
  SessionEnd,
  Settings,
  Status,
  Timeline,
  Watch,
} from './data_types.js';
import type { RequestEnd } from './invite_types.js';
import type { FileBytes, FileGetters, FileOptions, UploadOptions } from './file_types.js';
import type { ChatLists, PinnedMessages } from './inbox_types.js';
import type { Moderation } from './moderation_types.js';
import type { PollsAndReactions } from './poll_types.js';
import type { RightGetters } from './rights_types.js';
import type { Searches } from './search_types.js';
import type { LiveChats } from './watch_types.js';

export type * from './data_types.js';
export type * from './file_types.js';
export type * from './option_types.js';
export type * from './poll_types.js';

/**
 * `no_news` is for an own message, one of a blocked user, and a quiet press. `observed` and `muted`
 * are for its chat. `line` is for a line of the node or the back end.
 */
export type Silence = 'no_news' | 'observed' | 'muted' | 'line';

export interface Events {
  /** A message was stored. Those of a chat come once and in order, also after a reconnect. */
  message: ChatMessage;
  /** A stored message was edited or recalled, or its stream has changed. */
  update: ChatMessage;
  /** The reactions or the votes of the message `seq` have changed. Call `reactions` or `poll`. */
  reaction: { readonly chat: ChatId; readonly seq: number };
  /** The user has left a chat, was removed from it or has deleted it, or the group was erased. */
  removed: ChatId;
  /**
   * Follows `removed` if the user is no longer a member, and this client has not called `leave`.
   * The user was removed, or has left on another device. Notes cause no such event.
   * `name` is the last known one. `observer` is true if the user only observed the group.
   */
  excluded: { readonly chat: ChatId; readonly name: string; readonly observer: boolean };
  /**
   * A group with unread messages was assigned to the user, or waits for its observers again. No
   * `message` event follows for those messages, so play a sound. A muted chat causes no event.
   */
  assigned: ChatId;
  /** It covers the requests that `acceptInvite` or `previewInvite` of this client has returned. */
  requestEnded: RequestEnd;
  status: Status;
  /**
   * `logout` was called, also in another tab. It waits for each promise that a listener passes to
   * this function.
   */
  logout: (work: Promise<unknown>) => void;
  /** Work in the background has failed. The client retries it by itself. */
  error: unknown;
}

/**
 * The chats of one user. The getters return at once with what is known, load what is missing
 * in the background, and then call the subscribers. A returned promise fails with `ChatError`.
 */
export interface Chat
  extends
    ChatLists,
    Moderation,
    RightGetters,
    Searches,
    FileGetters,
    PinnedMessages,
    LiveChats,
    PollsAndReactions {
  /** Is empty until the first token has arrived, and can change once when the node names it. */
  readonly uid: string;
  readonly status: Status;
  /**
   * Is set when the node has ended the session, until a login succeeds. Meanwhile, hide the chats
   * and disable the text field. An outage and an expired token do not set it.
   */
  readonly sessionEnd?: SessionEnd;
  /** Is true while HTTP works but the WebSocket does not. It is always false with `socketUrl`. */
  readonly socketRefused: boolean;

  /**
   * Calls `listener` after any change of what the getters return. The result ends that.
   * A result of a getter, and each object in it, stays the same object until it changes.
   * `subscribe`, `chats`, `hasMoreChats`, `unread` and `unreadByLabel` also work without `this`.
   */
  subscribe(listener: () => void): () => void;
  on<Name extends keyof Events>(name: Name, listener: (value: Events[Name]) => void): () => void;

  /**
   * Returns the time on the node's clock, now or at a time of `Date.now()`. The times of messages,
   * chats and presence are on that clock. Before the first login, it is the clock of this device.
   */
  nodeTime(deviceTime?: number): number;
  /** Also works for a chat that is not in the list. */
  summary(chat: ChatId): ChatSummary;
  timeline(chat: ChatId): Timeline;
  /** Is undefined while it loads, and null if it does not exist or the user may not read it. */
  message(chat: ChatId, seq: number): ChatMessage | null | undefined;
  /**
   * A closed service needs a common chat as `via`, except for a loaded sender or member. A user who
   * is barred or silenced in that chat has no name or picture there.
   */
  profile(uid: string, via?: ChatId): Profile;
  /** Is true until the first profile of a chat has arrived. Its summary has no name before that. */
  isProfileLoading(chat: ChatId): boolean;
  members(group: ChatId): readonly Member[];
  /** The uids of the other users who are typing. */
  typing(chat: ChatId): readonly string[];
  reactions(message: Pick<ChatMessage, 'chat' | 'seq'>): readonly Reaction[];
  /** Only own stored messages have one, and only in chats of up to `receipts.members-max`. */
  receipt(message: ChatMessage): Receipt | undefined;
  /** Is undefined if the user is not watched, the watch is forbidden, or this device is offline. */
  presence(uid: string): Presence | undefined;
  /** Is true for a card of the back end. `@jindou/client/cards` has its buttons. */
  isCard(message: ChatMessage): boolean;
  /** Is true for a line of the node or the back end. Its named sender cannot change it. */
  isLine(message: ChatMessage): boolean;
  /** Says why a message should make no sound. It is undefined if it should make one. */
  silenceOf(message: ChatMessage): Silence | undefined;
  /** Is true while the message has an open stream that the back end lets this user stop. */
  canStop(message: ChatMessage): boolean;

  /** Loads the newest messages, or those around a sequence number or the first unread one. */
  open(chat: ChatId, around?: number | 'unread'): Promise<void>;
  loadOlder(chat: ChatId): Promise<void>;
  loadNewer(chat: ChatId): Promise<void>;
  /** Marks the messages that this device has, or those up to `seq`. It is cheap to call often. */
  markRead(chat: ChatId, seq?: number): void;
  /** Replaces the list of users whose presence is wanted. Only the first 200 count. */
  watch(users: readonly Watch[]): void;

  /** Sends a text or another payload. While offline, the message waits in state `sending`. */
  send(chat: ChatId, content: string | object, options?: SendOptions): ChatMessage;
  /** The same for a picture or a file. It is uploaded when the earlier messages are sent. */
  queueFile(
    chat: ChatId,
    file: Blob | FileBytes,
    options?: Omit<FileOptions, 'signal'>,
  ): ChatMessage;
  /**
   * Calls `queueFile`, and waits for the upload. If that fails, it discards the message and throws.
   * The result has no `file` if the message is held, or stays in the storage after `close`.
   */
  sendFile(chat: ChatId, file: Blob | FileBytes, options?: FileOptions): Promise<ChatMessage>;
  /**
   * Sends a copy of a message to `chat`, without its quote and mentions. It uploads nothing, and
   * marks nothing as read.
   */
  forward(
    message: ChatMessage,
    chat: ChatId,
    options?: Pick<UploadOptions, 'tracked'>,
  ): Promise<ChatMessage>;
  /** Only uploads, for a payload of your own. Returns the key. */
  upload(chat: ChatId, file: Blob | FileBytes, options?: UploadOptions): Promise<string>;
  /** Returns an address for a key, which lasts an hour. A browser saves the file as `name`. */
  link(chat: ChatId, key: string, name?: string): Promise<string>;
  /** The user's waiting and failed messages, of all chats. `logout` discards them. */
  unsent(): readonly ChatMessage[];
  /** Sends a failed message again. The node stores it at most once. */
  resend(message: ChatMessage): void;
  /** Removes a waiting or failed message, also from the storage and from other tabs. */
  discard(message: ChatMessage): Promise<DiscardResult>;
  /**
   * A text replaces only the field `content`. An object replaces the payload, which keeps its
   * `type`, its quote and its mentions unless the object or `mention` has others.
   */
  edit(
    message: ChatMessage,
    content: string | object,
    options?: Pick<SendOptions, 'mention' | 'format'>,
  ): Promise<void>;
  /** Replaces the user's reaction to a message. An empty `emoji` removes it. */
  react(message: ChatMessage, emoji: string): Promise<void>;
  recall(message: ChatMessage): Promise<void>;
  /** Ends a stream as `cancelled`, and keeps its text. A stream that has ended stays as it is. */
  stop(message: ChatMessage): Promise<void>;
  /** Call this at each key press. The client limits the rate. */
  sendTyping(chat: ChatId): void;
  /** Call this at each key press. `summary` has the draft at once, the node a second later. */
  setDraft(chat: ChatId, text: string, details?: DraftDetails): void;

  /** `mute` and `archived` also apply to the notes of a ticket, and so does `deleteChat`. */
  changeSettings(chat: ChatId, changes: Partial<Settings & InboxMarks>): Promise<void>;
  /** Changes the profile of a group, or the user's own with `person(uid)`. */
  changeProfile(chat: ChatId, changes: ProfileChanges): Promise<void>;
  /** Uploads a picture, and makes it the `logo` of that profile. */
  changeLogo(chat: ChatId, picture: Blob | FileBytes, options?: UploadOptions): Promise<void>;
  /** Hides a chat's messages from this user for good. A new message lists the chat again. */
  deleteChat(chat: ChatId): Promise<void>;
  /** Until a call has succeeded, another one with the same arguments means the same group. */
  createGroup(name: string, uids: readonly string[]): Promise<ChatId>;
  /** Returns those of `uids` whom the node has skipped, because they are barred. */
  addMembers(group: ChatId, uids: readonly string[]): Promise<readonly string[]>;
  removeMembers(group: ChatId, uids: readonly string[]): Promise<void>;
  changeRole(group: ChatId, uid: string, role: Role): Promise<void>;
  /** With `forbidAdding`, no other user can add this one again. See `blockGroup`. */
  leave(group: ChatId, options?: { forbidAdding?: boolean }): Promise<void>;

  /** Makes any call of the client API, and returns its JSON. */
  call<Path extends CallPath>(path: Path, body: CallRequest<Path>): Promise<CallResponse<Path>>;
  /** Asks the node for all changes now. The client does that by itself about once a minute. */
  refresh(): void;
  /** Connects now. While `online`, it does that only if the node does not answer a PING. */
  reconnect(): void;
  /**
   * Sends the waiting messages for at most 10 seconds, and disconnects for good. Returns the
   * unsent ones. `connectChat` can be called again at once, also for another user.
   */
  close(): Promise<readonly ChatMessage[]>;
  /** Closes and empties this user's chats in all tabs, and removes the user's stored data. */
  logout(): Promise<readonly ChatMessage[]>;
}
