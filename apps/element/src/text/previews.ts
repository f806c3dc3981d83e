// One-line texts about messages and chats.
import type { Chat, ChatId, ChatMessage } from '@jindou/client';

import type { Translate } from './language';
import { startOf } from './long_texts';
import { withoutMarkdown } from './markdown';
import { oneLine } from './plain';

/** Is true for text, for a stream, and for a payload that is plain text. */
export const isText = (x: ChatMessage) =>
  x.stream !== undefined || (x.text !== '' && (x.payload?.type ?? 1) === 1);

export const isMarkdown = (x: Pick<ChatMessage, 'stream' | 'payload'>) =>
  x.stream !== undefined || x.payload?.format === 'markdown';

export function previewOf(t: Translate, x: ChatMessage): string {
  if (x.recalled) return t('recalled');
  if (x.blocked) return t('folded');
  if (isMarkdown(x)) return oneLine(withoutMarkdown(startOf(x.text, 200))) || '…';
  const text = oneLine(x.text);
  const file = x.file ?? (x.upload && { ...x.upload, picture: x.upload.type.startsWith('image/') });
  if (!file) return text || t('unsupported');
  return (file.picture ? t('photo') : oneLine(file.name) || t('file')) + (text && `: ${text}`);
}

export const nameOf = (t: Translate, chat: Chat, uid: string, via?: ChatId) =>
  uid ? oneLine(chat.profile(uid, via).name) : t('system');

/** Returns an empty text if nobody is typing. */
export function typingText(t: Translate, chat: Chat, id: ChatId): string {
  const [first, ...others] = chat.typing(id);
  if (first === undefined) return '';
  if (id.type === 1) return t('typing');
  return others.length
    ? t('manyTyping', others.length + 1)
    : t('oneTyping', nameOf(t, chat, first, id));
}

export function sizeText(bytes: number): string {
  const power = Math.min(3, Math.floor(Math.log10(bytes || 1) / 3));
  const value = bytes / 1000 ** power;
  return `${value.toFixed(power > 0 && value < 10 ? 1 : 0)} ${['B', 'kB', 'MB', 'GB'][power]}`;
}

export const membersText = (t: Translate, count: number) =>
  t(count === 1 ? 'oneMember' : 'memberCount', count);
