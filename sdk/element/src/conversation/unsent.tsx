// The line below an own message that the node has not stored.
import type { ChatMessage } from '@jindou/client';

import { type Session, useSession } from '../frame/session';
import { copying } from '../parts/clipboard';
import { Icon } from '../parts/icon';
import { useChanges } from '../store';
import { fileErrorText, reasonText } from '../text/failures';
import { isText } from '../text/previews';
import { may, writingBarrier } from './rights';
import type { Target } from './target';

/** Tells the user if the message can arrive in spite of this. */
export async function discard({ chat, toast }: Session, message: ChatMessage): Promise<void> {
  const result = await chat.discard(message);
  if (result !== 'discarded')
    toast.set({ icon: 'alert', text: (t) => t(result === 'too_late' ? 'tooLate' : 'perhapsSent') });
}

/** Says why a message is not sent. */
export function noteOf({ chat, t }: Session, x: ChatMessage): string {
  if (x.held) return t('heldQuestion');
  if (x.state === 'sending') return t(x.upload?.memoryOnly ? 'keepOpen' : 'waiting');
  if (x.cause) return `${t('notSent')} ${t(x.cause === 'frozen' ? 'frozen' : 'tooFast')}`;
  if (x.fileError) return `${t('notSent')} ${fileErrorText(t, x.fileError)}`;
  // Reason 11 has many causes, and its usual text would blame a word.
  if (x.reason === 11 && chat.features().channelTypes?.includes(x.chat.type) === false)
    return `${t('notSent')} ${t('typeRefused', x.chat.type)}`;
  return x.reason ? `${t('notSent')} ${reasonText(t, x.reason)}` : t('perhapsNotSent');
}

interface Props {
  message: ChatMessage;
  onTarget: (x: Target) => void;
}

export function Unsent({ message: x, onTarget }: Props) {
  const session = useSession();
  const { chat, t } = session;
  useChanges(chat);
  const waits = x.state === 'sending';
  const isGone =
    x.fileError === 'file_not_found' ||
    x.fileError === 'file_unreadable' ||
    (x.fileError === 'file_lost' && !x.upload?.data);
  const hasText = !waits && x.text !== '' && !x.choice && (isText(x) || !!(x.file ?? x.upload));
  const copy = hasText && copying(session, () => x.text);
  // With a connection, the line would flash below every text.
  if (waits && chat.status === 'online' && !x.upload) return null;
  return (
    <p
      class={waits ? 'waiting' : x.held ? 'failure held' : 'failure'}
      role={waits ? undefined : 'alert'}>
      <span>
        {!waits && (
          <>
            <Icon name={x.held ? 'clock' : 'alert'} />{' '}
          </>
        )}
        {noteOf(session, x)}
      </span>
      <span class="choices">
        {!waits && !isGone && may(chat, x.chat, 'send') && (
          <button class="link" onClick={() => chat.resend(x)}>
            {t(x.held ? 'sendNow' : 'retry')}
          </button>
        )}
        {hasText && !writingBarrier(chat, x.chat) && (
          <button class="link" onClick={() => onTarget({ kind: 'resume', message: x })}>
            {t('edit')}
          </button>
        )}
        {copy && (
          <button class="link" onClick={copy}>
            {t('copy')}
          </button>
        )}
        <button class="link" onClick={() => void discard(session, x)}>
          {t('discard')}
        </button>
      </span>
    </p>
  );
}
