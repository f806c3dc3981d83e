// The notice below a sound or a video that the browser cannot play, with a link that saves it.
import type { ChatMessage } from '@jindou/client';
import { useRef, useState } from 'preact/hooks';

import { useSession } from '../../frame/session';
import type { Label } from '../../text/language';
import { wordsToSave } from '../../text/previews';

/** A browser needs the address of a `Blob` until its download has begun. */
const addressLifeMs = 60_000;

/**
 * A browser ignores `download` for another origin, and would open the file in a player that fails
 * too. So the page loads the file, and saves its own copy.
 */
async function save(url: string, name: string) {
  // The response to a player is cached without CORS headers.
  const response = await fetch(url, { cache: 'no-store' });
  if (!response.ok) throw new Error(`status ${response.status}`);
  const href = URL.createObjectURL(await response.blob());
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), addressLifeMs);
}

export function Unplayable({ message, why }: { message: ChatMessage; why: Label }) {
  const { chat, t, toast } = useSession();
  const [isBusy, setBusy] = useState(false);
  const hasFailed = useRef(false);
  const url = chat.fileUrl(message);
  const { name = '', key = '' } = message.file ?? {};
  const [before, after] = wordsToSave(t, name);

  async function onClick(event: Event) {
    // The page for WebViews passes a link to its app. After a failure, the browser can still open
    // the link, for example if the store has no CORS rule.
    if (!url || event.defaultPrevented || hasFailed.current) return;
    event.preventDefault();
    if (isBusy) return;
    setBusy(true);
    await save(url, name || key.replace(/.*\//, '')).catch(async () => {
      hasFailed.current = true;
      if (!(await chat.isFileGone(url))) toast.set({ icon: 'alert', text: (x) => x('saveFailed') });
    });
    setBusy(false);
  }

  return (
    <p class="unplayable" role="alert">
      {t(why)}{' '}
      <a
        href={url}
        download={name}
        target="_blank"
        rel="noopener noreferrer"
        aria-busy={isBusy}
        onClick={(e) => void onClick(e)}>
        {before}
        <bdi>{name}</bdi>
        {after}
      </a>
    </p>
  );
}
