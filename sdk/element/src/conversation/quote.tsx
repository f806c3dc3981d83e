// The quote at the top of a reply.
import type { ChatMessage } from '@jindou/client';

import { useSession } from '../frame/session';
import { partChanges } from '../lazy';
import { toneOf } from '../parts/avatar';
import { useChanges } from '../store';
import { quoteOf } from '../text/quotes';

export function Quote({ of }: { of: ChatMessage }) {
  const session = useSession();
  const { chat, has, openChat } = session;
  useChanges(chat);
  useChanges(partChanges);
  const { seq, text, author } = quoteOf(session, of);
  return (
    <button
      class={`quote ${author ? toneOf(author.uid) : 'no-author'}`}
      disabled={!seq}
      onClick={() => openChat(of.chat, seq)}>
      {author && <bdi title={has('uids') ? author.uid : undefined}>{author.name}</bdi>}
      <span dir="auto">{text}</span>
    </button>
  );
}
