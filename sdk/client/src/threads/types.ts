import type { ChatError } from '../chat_error.js';
import type { ChatMessage, DraftDetails, SendOptions } from '../types.js';

export interface ThreadView {
  readonly rootSeq: number;
  /** Is undefined while it loads, and null if it is gone or the user may not read it. */
  readonly root: ChatMessage | null | undefined;
  /** Up to 2,000 loaded replies, oldest first, without recalled ones. Unsent ones come last. */
  readonly replies: readonly ChatMessage[];
  /** The number of all stored replies that the user may read. */
  readonly count: number;
  /** Is false until the first page has arrived, unless the client already has all replies. */
  readonly loaded: boolean;
  /** Is true if there can be replies between the root and `replies`. */
  readonly hasOlder: boolean;
  /** Is true if `loadNewer` can add replies. */
  readonly hasMore: boolean;
  /** The user has come this far in the thread. The read position of the chat can be earlier. */
  readonly readTo: number;
  /** The number of loaded replies of other users after `readTo`. */
  readonly unread: number;
  /** What `send` answers: the root, or the newest reply if `root` is null. */
  readonly replyTo?: ChatMessage;
  readonly draft: string;
  readonly draftDetails?: DraftDetails;
  /** The node has rejected the last call. Each function that loads tries again. */
  readonly error?: ChatError;
}

export interface Thread {
  /** Works like the getters of `Chat`, also without `this`. `chat.subscribe` reports changes. */
  view(): ThreadView;
  /** Loads the replies around a message or the first unread one, or else skips to the newest. */
  open(around?: number | 'unread'): Promise<void>;
  loadOlder(): Promise<void>;
  loadNewer(): Promise<void>;
  /** Runs `loadNewer` in the background. It is cheap to call often. */
  loadMore(): void;
  /**
   * Takes the messages that the user has seen. The read position of the chat follows, up to the
   * first unread message that the user has not seen.
   */
  markRead(seqs: readonly number[]): void;
  /** Call this at each key press. The draft stays on this device. */
  setDraft(text: string, details?: DraftDetails): void;
  /** Sends with `keepUnread` and the view's `replyTo`. Throws a `TypeError` if there is none. */
  send(content: string | object, options?: SendOptions): ChatMessage;
  close(): void;
}
