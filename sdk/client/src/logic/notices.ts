import type { ChatId, ChatMessage, Payload } from '../types.js';
import { commandType, isObject, textOr } from './payloads.js';

export const typingCommand = 'typing';

/** The commands that only the node may send. */
const noticeNames = new Set([
  'syncMessageExtra',
  'channelUpdate',
  'memberUpdate',
  'unreadClear',
  'syncConversationExtra',
  'conversationUpdate',
  'syncReceipts',
  'syncMessageReaction',
  'syncPinnedMessage',
  'onlineStatus',
  'blocksUpdate',
]);

export interface Notice {
  kind: 'notice';
  name: string;
  chat?: ChatId;
  param: Payload;
  /** The changes that a notice of reactions can carry. */
  feed?: unknown;
}

export type Command = Notice | { kind: 'typing' | 'forged' | 'other' };

/** Says what a command means. The node shows its own sender as empty, which no client can do. */
export function commandOf({ payload, from }: Pick<ChatMessage, 'payload' | 'from'>): Command {
  const name = payload?.type === commandType ? textOr(payload.cmd) : '';
  if (name === typingCommand) return { kind: 'typing' };
  if (!noticeNames.has(name)) return { kind: 'other' };
  if (from !== '') return { kind: 'forged' };
  const param: Payload = isObject(payload?.param) ? payload.param : {};
  const { channel_id: id, channel_type: type } = param;
  const chat = typeof id === 'string' && typeof type === 'number' ? { id, type } : undefined;
  return { kind: 'notice', name, chat, param, feed: payload?.feed };
}
