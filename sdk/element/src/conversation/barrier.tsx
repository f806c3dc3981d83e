// Takes the place of the text field while the user cannot write.
import type { ChatId } from '@jindou/client';
import type { Thread } from '@jindou/client/threads';

import { useSession } from '../frame/session';
import { copying } from '../parts/clipboard';
import { IconButton } from '../parts/icon';
import type { Label } from '../text/language';
import { barrierText } from './rights';
import { useWriting } from './writing';

/** The draft returns to the text field when the user can write again. */
function KeptDraft({ id, thread }: { id: ChatId; thread?: Thread }) {
  const session = useSession();
  const { t, root } = session;
  const { text, dir, clear } = useWriting(id, undefined, thread);
  const copy = copying(session, () => text);
  function discard() {
    root.querySelector<HTMLElement>('.frame')?.focus(); // The button is about to disappear.
    clear();
  }
  return text ? (
    <div class="kept-draft" role="group" aria-label={t('draft')}>
      <b>{t('draft')}</b>
      <p dir={dir ?? 'auto'} tabIndex={0}>
        {text}
      </p>
      {copy && <IconButton icon="copy" label={t('copy')} onClick={copy} />}
      <IconButton icon="trash" label={t('discard')} onClick={discard} />
    </div>
  ) : null;
}

export function Barrier({ id, thread, reason }: { id: ChatId; thread?: Thread; reason: Label }) {
  const { chat, t, attempt } = useSession();
  return (
    <>
      <KeptDraft id={id} thread={thread} />
      <p class="barrier" role="status">
        {barrierText(chat, t, id, reason)}
        {reason === 'youBlocked' && (
          <button class="link" onClick={() => attempt(chat.unblock(id.id))}>
            {t('unblock')}
          </button>
        )}
      </p>
    </>
  );
}
