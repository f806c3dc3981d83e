import type { ChatSelection } from '@jindou/client';
import { useEffect, useRef, useState } from 'preact/hooks';

import { useSession } from '../frame/session';

const retryMs = 3000;

/** Stands at the end of the list, and loads the next page of chats while it is in view. */
export function MoreChats({ filter, labels = [] }: ChatSelection) {
  const { chat, t } = useSession();
  const mark = useRef<HTMLDivElement>(null);
  const [round, setRound] = useState(0);
  const online = chat.status === 'online';
  const labelKey = labels.join(' ');
  useEffect(() => {
    const observer = new IntersectionObserver((changes) => {
      if (!online || !changes.some((x) => x.isIntersecting)) return;
      observer.disconnect();
      void chat
        .loadMoreChats({ filter, labels })
        .catch(() => new Promise((done) => setTimeout(done, retryMs)))
        .then(() => setRound((x) => x + 1));
    });
    observer.observe(mark.current as HTMLElement);
    return () => observer.disconnect();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `labels` is a new list at each render.
  }, [chat, filter, labelKey, round, online]);
  return (
    <div class="loading" ref={mark}>
      <span class="spinner" role="img" aria-label={t('loading')} />
    </div>
  );
}
