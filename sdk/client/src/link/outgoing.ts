import type { Judged } from '../logic/messages.js';
import type { ChatId, ChatMessage } from '../types.js';

/** How much of its chat a message marks as read. */
export interface Answering {
  /** The last message that the user had seen when writing this one. */
  readonly seenTo?: number;
  keepUnread?: boolean;
}

/** A message on its way to the node. */
export interface Outgoing extends Answering {
  readonly chat: ChatId;
  readonly clientMsgNo: string;
  /** Numbers the messages of one session. */
  readonly clientSeq: number;
  readonly bytes: Uint8Array;
  /** Is false for a command with the flag noPersist. */
  readonly stored: boolean;
  readonly setting: number;
}

/** The node's answer to a message. `id` and `seq` count only if `reason` is `success`. */
export interface Ack extends Judged {
  readonly reason: number;
  readonly id: string;
  readonly seq: number;
  /** The client has not sent the message, because it is too old. */
  readonly held?: boolean;
  /** The client has not sent the message because of its file. This is the code of the error. */
  readonly fileError?: string;
  readonly cause?: ChatMessage['cause'];
  /** The wait that slow mode has named. */
  readonly retryAfterMs?: number;
}
