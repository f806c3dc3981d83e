// What the session needs from a connection. The adapter provides it with the SDK.
import type { ChatId, ChatMessage, Member } from '../types.js';
import type { Connection } from './connection.js';
import type { Ack } from './outgoing.js';
import type { Sender } from './sender.js';

/** Sends a command to the node itself. */
export type Command = (cmd: string, param: object) => Promise<Ack>;

export interface Link {
  readonly connection: Connection;
  readonly sender: Sender;
  readonly mirror?: Mirror;
  readonly watching?: Watching;
  close?(): void;
}

/** Each of these lasts as long as the connection. */
export interface Watching {
  /** Asks for the events that take the place of notices in a crowd. */
  enableEvents(): void;
  subscribe(group: ChatId): Promise<Ack>;
  unsubscribe(group: ChatId): Promise<Ack>;
}

/** Keeps a second view of the chats current. The adapter fills the SDK with it. */
export interface Mirror {
  announce(message: ChatMessage): void;
  announceOwn(message: ChatMessage, clientSeq: number): void;
  showProfile(chat: ChatId): void;
  showMembers(group: ChatId, members: readonly Member[]): void;
  showConversations(): void;
}
