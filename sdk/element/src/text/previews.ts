// One-line texts about messages and chats.
import { type ChatMessage, previewText } from '@jindou/client';

import { part } from '../lazy';
import type { Translate } from './language';
import { startOf } from './long_texts';
import { directed } from './mentions';
import { mentionWords, type Naming } from './names';
import { oneLine } from './plain';

/** Is true for text, for a stream, and for a payload that is plain text. */
export const isText = (x: ChatMessage) =>
  x.stream !== undefined || (x.text !== '' && (x.payload?.type ?? 1) === 1);

/** Returns the option `format` that a copy of the text needs. */
export function formatOf({ stream, payload }: Pick<ChatMessage, 'stream' | 'payload'>) {
  if (stream !== undefined) return 'markdown';
  if (payload?.format !== 'markdown') return 'plain';
  return payload.typed === true ? 'typed' : 'markdown';
}

const voiceType = 4;

/** A preview looks this far for the end of a pair of marks. */
const typedLengthMax = 2000;

/** A voice message is a sound with a length, or has the type of WuKongIM's voice messages. */
export function isVoice({ file, upload, payload }: ChatMessage): boolean {
  const isSound = file ? file.media === 'audio' : !!upload?.type.startsWith('audio/');
  return isSound && (payload?.type === voiceType || typeof payload?.duration === 'number');
}

export function fileTitle(t: Translate, x: ChatMessage): string {
  if (isVoice(x)) return t('voiceMessage');
  return (x.file ?? x.upload)?.name || t(x.file?.media === 'video' ? 'video' : 'file');
}

/**
 * Returns the words before and after the name in the link that saves a file. A host page that has
 * replaced only `save` keeps its word.
 */
export function wordsToSave(t: Translate, name: string): string[] {
  if (!name) return [t('save')];
  const isOwn = t.isReplaced('save') && !t.isReplaced('saveFile');
  return isOwn ? [`${t('save')} `] : t('saveFile', '{0}').split('{0}');
}

/** Is true if `shown`, the start of the text of `x`, lacks the end that its writer has meant. */
export const isCut = (x: ChatMessage, shown = x.text): boolean =>
  shown !== x.text || (x.stream ?? 'closed') !== 'closed';

/** Returns the start of a text without its marks. */
function wordsOf(x: ChatMessage): string {
  const [source, format] = [previewText(x), formatOf(x)];
  if (format === 'typed')
    return part('typed')?.withoutMarks(startOf(source, typedLengthMax)) ?? source;
  const markdown = format === 'markdown' && part('markdown');
  const start = startOf(source, 200);
  return markdown ? markdown.withoutMarkdown(start, isCut(x, start)) : source;
}

const pressLabels = { ended: 'pressEnded', rejected: 'pressRejected' } as const;

/** Returns the words before a press that is not the first answer to its card, or else nothing. */
export function verdictText(t: Translate, { pressState: state, pressLate }: ChatMessage): string {
  const label = state === 'accepted' ? pressLate && 'pressLate' : state && pressLabels[state];
  return label ? t(label) + t('colon') : '';
}

export function previewOf(t: Translate, x: ChatMessage): string {
  if (x.recalled) return t('recalled');
  if (x.blocked) return t('folded');
  const text = oneLine(wordsOf(x));
  const verdict = verdictText(t, x);
  if (verdict) return verdict + text;
  if (!x.file && !x.upload) return text || (formatOf(x) === 'plain' ? t('unsupported') : '…');
  const isPicture = x.file ? x.file.picture : x.upload?.type.startsWith('image/');
  return (isPicture ? t('photo') : oneLine(fileTitle(t, x))) + (text && t('colon') + text);
}

/** Returns the preview for an element that takes its direction from its text. */
export const previewLine = (naming: Naming, x: ChatMessage): string =>
  directed(naming.hostTextOf(x) ?? previewOf(naming.t, x), () => mentionWords(naming, x)).line;

const sizeLabels = ['sizeBytes', 'sizeKilobytes', 'sizeMegabytes', 'sizeGigabytes'] as const;

export function sizeText(t: Translate, bytes: number): string {
  const power = Math.min(3, Math.floor(Math.log10(bytes || 1) / 3));
  const value = bytes / 1000 ** power;
  return t(sizeLabels[power] ?? 'sizeBytes', t.number(value, power > 0 && value < 10 ? 1 : 0));
}

export const streamLabels = {
  open: 'streamOpen',
  error: 'streamError',
  cancelled: 'streamCancelled',
  closed: undefined,
} as const;

export const membersText = (t: Translate, count: number) => t('memberCount', count);
