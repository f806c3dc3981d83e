// The title and the buttons of a card, around its text. Without its part, a card is only that text.
import type { ChatMessage } from '@jindou/client';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';

import { type Session, useSession } from '../frame/session';
import { usePart } from '../lazy';
import { Icon } from '../parts/icon';
import { useChanges } from '../store';
import { nameOf, shownName } from '../text/names';
import { isolated, oneLine } from '../text/plain';
import { Anchor } from './rich_text';
import { barrierText, writingBarrier } from './rights';

/** A person needs about this long to notice a change, and to stop a tap that has begun. */
const reactionMs = 400;

/** Returns the copy of a card that a tap means. It follows an edit only after `reactionMs`. */
function useSeen(message: ChatMessage, isOpen?: boolean): ChatMessage {
  const [settled, settle] = useState(message);
  const opened = useRef<ChatMessage>(undefined);
  // Nobody is about to tap a disabled button, so the version that enables it counts at once.
  opened.current = isOpen ? (opened.current ?? message) : undefined;
  useEffect(() => {
    // The next edit does not cancel this, or a busy tally would never settle.
    setTimeout(settle, reactionMs, message);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Only an edit changes the offer.
  }, [message.version]);
  const first = opened.current ?? message;
  const seen = first.version > settled.version ? first : settled;
  return seen.version < message.version ? seen : message;
}

function LinkButton({ url, label }: { url: string; label: string }) {
  const link = usePart('links').code?.linkTo(url, label);
  return link ? (
    <Anchor {...link} part="card-button">
      <bdi>{oneLine(label)}</bdi>
    </Anchor>
  ) : null;
}

const namesMax = 3;

/** Says who may answer. It names only members, because the list can have observers and others. */
function waitingText(session: Session, { chat: id }: ChatMessage, uids: readonly string[]): string {
  const { chat, t } = session;
  const names =
    id.type === 1
      ? uids.filter((x) => x === id.id).map((x) => nameOf(session, x))
      : chat.members(id).flatMap((x) => (uids.includes(x.uid) ? shownName(session, x) : []));
  const list = names.slice(0, namesMax).map((x) => isolated(x, t.dir));
  return list.length
    ? t('cardIsFor', list.join(t('comma')) + (names.length > namesMax ? '…' : ''))
    : t('cardIsForOthers');
}

interface Props {
  message: ChatMessage;
  /** What the user has answered, if the card is closed. */
  answer?: string;
  children: ComponentChildren;
}

export function Card({ message, answer, children }: Props) {
  const session = useSession();
  const { chat, t } = session;
  useChanges(chat);
  const { code } = usePart('cards');
  const { title, buttons, chosen, changed, canPress, pressableBy } =
    code?.cardOf(chat, message) ?? {};
  const barrier = writingBarrier(chat, message.chat);
  const isOpen = canPress && !barrier;
  const asks = buttons?.some((x) => x.id);
  const hint =
    asks &&
    !chosen &&
    (pressableBy?.includes(chat.uid) === false
      ? waitingText(session, message, pressableBy)
      : barrier && barrierText(chat, t, message.chat, barrier));
  const seen = useSeen(message, isOpen);
  const isSettling = seen !== message;
  // A finger or a key can stay down while the card changes.
  const held = useRef<ChatMessage>(undefined);
  const hold = () => (held.current = seen);
  function press(id: string, clicks: number) {
    // A press moves the list, so a double click can end on another card.
    if (isOpen && clicks < 2) code?.press(chat, held.current ?? seen, id);
    held.current = undefined;
  }
  return (
    <>
      {title && (
        <bdi class="card-title" part="card-title">
          {oneLine(title)}
        </bdi>
      )}
      {children}
      {hint && (
        <p class="card-hint" part="card-notice">
          {hint}
        </p>
      )}
      {changed && !hint && (
        <p class="card-notice" part="card-notice" role="alert">
          {t('cardChanged')}
        </p>
      )}
      {asks === false && message.version > 0 && (!buttons?.length || answer) && (
        <p class="card-result" part="card-result">
          <Icon name="lock" />
          {t('cardClosed')}
          {answer && (
            <b>
              {t('you') + t('colon')}
              <bdi>{oneLine(answer)}</bdi>
            </b>
          )}
        </p>
      )}
      {!!buttons?.length && (
        <div class="card-buttons" role="group" aria-label={oneLine(title || message.text)}>
          {buttons.map(({ id, url, label }) =>
            id === undefined ? (
              <LinkButton url={url} label={label} />
            ) : (
              <button
                key={id}
                part="card-button"
                class={isSettling ? 'settling' : undefined}
                // With `disabled`, the pressed button would lose the focus.
                aria-disabled={!isOpen || isSettling}
                aria-pressed={id === chosen?.id || undefined}
                onPointerDown={hold}
                onKeyDown={(e) => [' ', 'Enter'].includes(e.key) && hold()}
                onClick={(e) => press(id, e.detail)}>
                {id === chosen?.id && <Icon name={chosen.state === 'sent' ? 'chosen' : 'clock'} />}
                <bdi>{oneLine(label)}</bdi>
              </button>
            ),
          )}
        </div>
      )}
    </>
  );
}
