// The quote at the top of a reply.
import type { ChatMessage } from '@jindou/client';
import { useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { partChanges } from '../lazy';
import { toneOf } from '../parts/avatar';
import { useChanges } from '../store';
import { quoteOf } from '../text/quotes';

export function Quote({ of }: { of: ChatMessage }) {
  const session = useSession();
  const { chat, can, has, openChat } = session;
  useChanges(chat);
  useChanges(partChanges);
  const [brokenUrl, setBrokenUrl] = useState('');
  const { seq, text, author, picture } = quoteOf(session, of);
  const url = picture && can.profiles && chat.previewUrl(picture);
  return (
    <button
      class={`quote ${author ? toneOf(author.uid) : 'no-author'}`}
      disabled={!seq}
      onClick={() => openChat(of.chat, seq)}>
      {url && url !== brokenUrl && (
        <img src={url} alt="" loading="lazy" onError={() => setBrokenUrl(url)} />
      )}
      {author && <bdi title={has('uids') ? author.uid : undefined}>{author.name}</bdi>}
      <span dir="auto">{text}</span>
    </button>
  );
}
