// The bar that leads to the pinned messages of a chat, and their list.
import type { ChatId, ChatMessage, Pin } from '@jindou/client';
import { useState } from 'preact/hooks';

import { type Session, useSession } from '../frame/session';
import { Dialog, useFailure } from '../parts/dialog';
import { Icon, IconButton } from '../parts/icon';
import type { Choice } from '../parts/menu';
import { explained } from '../text/failures';
import { authorOf, nameOf } from '../text/names';
import { previewLine } from '../text/previews';
import { shortTimeText } from '../text/times';
import { isHeldByBackEnd } from './rights';

export const pinsOf = ({ chat, has }: Session, id: ChatId): readonly Pin[] =>
  has('pins') ? chat.pins(id) : [];

/** Returns true if the user can pin the message, or unpin it if it is `pinned`. */
export function mayPin({ chat, has }: Session, x: ChatMessage, pinned: boolean) {
  if (!has('pins') || isHeldByBackEnd(chat, x)) return false;
  const { pin } = chat.rights(x.chat);
  // The peer cannot keep a pin by taking the user off the allow list.
  return pin === 'allowed' || (pinned && x.chat.type === 1 && pin === 'not_on_allow_list');
}

export const pinChoice = ({ chat, attempt }: Session, x: ChatMessage, pinned: boolean): Choice => ({
  label: pinned ? 'unpinMessage' : 'pinMessage',
  icon: 'pin',
  run: () =>
    attempt(pinned ? chat.unpin(x) : explained(chat.pin(x), { limit_reached: 'tooManyPins' })),
});

function PinList({ id }: { id: ChatId }) {
  const session = useSession();
  const { chat, t, root, openChat } = session;
  const { problem, run } = useFailure();
  // The message of a blocked user has no text here, and is listed only to be unpinned.
  const pins = pinsOf(session, id).filter(
    ({ message: x }) => !x.blocked || mayPin(session, x, true),
  );
  function show(x: ChatMessage) {
    root.querySelector('dialog')?.close();
    openChat(id, x.seq);
  }
  function unpin(x: ChatMessage) {
    root.querySelector<HTMLElement>('dialog header button')?.focus(); // The row will disappear.
    run(chat.unpin(x));
  }
  return (
    <Dialog title={t('pinnedMessages')}>
      {pins.length === 0 && <p class="hint">{t('noPins')}</p>}
      <ul class="pin-list">
        {pins.map(({ message: x }) => (
          <li key={x.seq}>
            <button type="button" class="pin" onClick={() => show(x)}>
              <span class="line">
                {!x.blocked && (
                  <bdi class="name">{nameOf(session, authorOf(session, x), x.chat)}</bdi>
                )}
                <time>{shortTimeText(t, x.time, chat.nodeTime())}</time>
              </span>
              <bdi class="preview">{previewLine(session, x)}</bdi>
            </button>
            {mayPin(session, x, true) && (
              <IconButton icon="close" label={t('unpinMessage')} onClick={() => unpin(x)} />
            )}
          </li>
        ))}
      </ul>
      {problem}
    </Dialog>
  );
}

/** Each click leads to the shown message, and then shows the next older one. */
export function PinBar({ id }: { id: ChatId }) {
  const session = useSession();
  const { t, dialog, openChat } = session;
  const pins = pinsOf(session, id).filter((x) => !x.message.blocked);
  const [visited, setVisited] = useState(0);
  const at = Math.max(
    0,
    pins.findIndex((x) => x.message.seq < visited),
  );
  const message = pins[at]?.message;
  if (!message) return null;
  function show({ seq }: ChatMessage) {
    setVisited(seq);
    openChat(id, seq);
  }
  return (
    <div class="pin-bar" part="pins">
      <Icon name="pin" />
      <button class="pin" onClick={() => show(message)}>
        <b>{pins.length > 1 ? t('pinnedMessageOf', at + 1, pins.length) : t('pinnedMessage')}</b>
        <bdi class="preview">{previewLine(session, message)}</bdi>
      </button>
      <IconButton
        icon="list"
        label={t('pinnedMessages')}
        onClick={() => dialog.set(() => <PinList id={id} />)}
      />
    </div>
  );
}
