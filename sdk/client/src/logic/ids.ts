import type { ChatId } from '../types.js';

export const personType = 1;
export const groupType = 2;

/** The one-to-one chat with a user. */
export const person = (uid: string): ChatId => ({ id: uid, type: personType });

export const group = (id: string): ChatId => ({ id, type: groupType });

/** Returns a string that is equal for equal chats. */
export const chatKey = (chat: ChatId): string => `${chat.type}:${chat.id}`;

/** The fields that name a chat in the client API. */
export interface Named {
  channel_id: string;
  channel_type: number;
}

export const named = (chat: ChatId): Named => ({ channel_id: chat.id, channel_type: chat.type });

export const chatOf = (row: Named): ChatId => ({ id: row.channel_id, type: row.channel_type });

/** Returns a random id. `crypto.randomUUID` is missing on pages without HTTPS. */
export const randomId = (): string =>
  Array.from({ length: 4 }, () => Math.random().toString(36).slice(2, 10)).join('');
