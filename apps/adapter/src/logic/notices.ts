import type { ChatId, ChatMessage } from '../types.js';
import { commandType, isObject, textOr } from './payloads.js';

export const typingCommand = 'typing';

/** The commands that only the node may send. */
const noticeNames = new Set(['syncMessageExtra', 'channelUpdate', 'memberUpdate', 'unreadClear',
  'syncConversationExtra', 'conversationUpdate', 'syncReceipts', 'syncMessageReaction',
  'onlineStatus']);

export type Command =
  | { kind: 'notice'; name: string; chat?: ChatId }
  | { kind: 'typing' | 'forged' | 'other' };

/** Says what a command means. The node shows its own sender as empty, which no client can do. */
export function commandOf({ payload, from }: Pick<ChatMessage, 'payload' | 'from'>): Command {
  const name = payload?.type === commandType ? textOr(payload.cmd) : '';
  if (name === typingCommand)
    return { kind: 'typing' };
  if (!noticeNames.has(name))
    return { kind: 'other' };
  if (from !== '')
    return { kind: 'forged' };
  const { channel_id: id, channel_type: type } = isObject(payload?.param) ? payload.param : {} as
    Record<string, unknown>;
  const chat = typeof id === 'string' && typeof type === 'number' ? { id, type } : undefined;
  return { kind: 'notice', name, chat };
}
