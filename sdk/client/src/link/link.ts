// What the session needs from a connection. The adapter provides it with the SDK.
import type { ChatId, ChatMessage, Member } from '../types.js';
import type { Connection } from './connection.js';
import type { Sender } from './sender.js';

/** A message on its way to the node. */
export interface Outgoing {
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
export interface Ack {
  readonly reason: number;
  readonly id: string;
  readonly seq: number;
  /** The client has not sent the message, because it is too old. */
  readonly held?: boolean;
  /** The client has not sent the message because of its file. This is the code of the error. */
  readonly fileError?: string;
  readonly cause?: 'frozen';
}

/** Sends a command to the node itself. */
export type Command = (cmd: string, param: object) => Promise<Ack>;

export interface Link {
  readonly connection: Connection;
  readonly sender: Sender;
  readonly mirror?: Mirror;
  close?(): void;
}

/** Keeps a second view of the chats current. The adapter fills the SDK with it. */
export interface Mirror {
  announce(message: ChatMessage): void;
  announceOwn(message: ChatMessage, clientSeq: number): void;
  showProfile(chat: ChatId): void;
  showMembers(group: ChatId, members: readonly Member[]): void;
  showConversations(): void;
}
