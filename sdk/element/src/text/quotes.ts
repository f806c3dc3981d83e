// Decides what a reply shows of the message that it answers.
import type { ChatMessage } from '@jindou/client';

import { authorOf, nameOf, type Naming } from './names';
import { previewLine } from './previews';

export interface ShownQuote {
  text: string;
  /** The sequence number. Only a message that the reader can open has it. */
  seq?: number;
  /** The quoted message, if it has a picture that the reader may see. */
  picture?: ChatMessage;
  /** A message of a blocked or erased user has no author. */
  author?: { uid: string; name: string };
}

/** Some clients write no id, and some write it as a number, which loses its last digits. */
function hasId(message: ChatMessage, id: unknown): boolean {
  return typeof id === 'number' ? id === Number(message.id) : !id || id === message.id;
}

/** The sender of `reply` can claim any author and text, so both come from the real message. */
export function quoteOf(naming: Naming, reply: ChatMessage): ShownQuote {
  const { t, chat } = naming;
  const seq = reply.reply?.seq ?? 0;
  const isEarlier = Number.isSafeInteger(seq) && seq > 0 && (reply.seq === 0 || seq < reply.seq);
  const real = isEarlier ? chat.message(reply.chat, seq) : null;
  if (real === undefined) return { text: `${t('loading')}…` };
  const claimed = reply.payload?.reply as { message_id?: unknown } | undefined;
  if (!real || !hasId(real, claimed?.message_id)) return { text: t('quoteMissing') };
  // An erasure leaves no sender, and that must not read as the system account.
  const hasAuthor = !real.blocked && (real.from !== '' || !real.recalled);
  const uid = authorOf(naming, real);
  return {
    seq,
    text: previewLine(naming, real),
    ...(real.file?.picture && !real.blocked && { picture: real }),
    author: hasAuthor ? { uid, name: nameOf(naming, uid, reply.chat) } : undefined,
  };
}
