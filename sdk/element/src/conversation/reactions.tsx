// The reactions below a message, and the row of emojis that a user chooses from.
import type { Chat, ChatMessage } from '@jindou/client';
import { useLayoutEffect, useRef } from 'preact/hooks';

import { UsersDialog } from '../dialogs/users';
import { useLayer } from '../frame/layers';
import { type Session, useSession } from '../frame/session';
import { directedKey } from '../frame/shortcuts';
import { Dialog } from '../parts/dialog';
import { onEscape } from '../parts/escape';
import { fit } from '../parts/fit';
import { IconButton } from '../parts/icon';
import { useChanges } from '../store';
import { nameOf } from '../text/names';
import { isolated, oneLine } from '../text/plain';
import { EmojiGrid } from './emoji_picker';
import { focusMessage } from './focus';
import { forUsers, offersReacting } from './guests';

const choices = ['👍', '❤️', '😂', '😮', '😢', '🎉', '🙏'];

/** Other clients can send any text as an emoji, so a message can have a thousand kinds. */
const kindsMax = 20;
const namesMax = 10;

const ownEmoji = (chat: Chat, message: ChatMessage) =>
  chat.reactions(message).find((x) => x.uids.includes(chat.uid))?.emoji;

/** A user has one reaction per message. Choosing it again removes it. */
const toggle = ({ chat, attempt }: Session, message: ChatMessage, emoji: string) =>
  attempt(chat.react(message, emoji === ownEmoji(chat, message) ? '' : emoji));

/** The owner and the administrators of a group can also remove the reactions of others there. */
function showUsers({ chat, t, dialog }: Session, message: ChatMessage, mayRemove: boolean) {
  const load = async (next?: string) => {
    const page = await chat.loadReactions(message, next);
    return { ...page, users: page.users.map((x) => ({ ...x, text: x.emoji })) };
  };
  const removeOf = (uid: string) => chat.removeReaction(message, uid).then(() => undefined);
  const remove = mayRemove ? removeOf : undefined;
  const title = t(mayRemove ? 'removeReaction' : 'whoReacted');
  dialog.set(() => <UsersDialog title={title} via={message.chat} load={load} remove={remove} />);
}

export function Reactions({ message, mayRemove }: { message: ChatMessage; mayRemove: boolean }) {
  const session = useSession();
  const { chat, can, t, has } = session;
  useChanges(chat);
  const own = ownEmoji(chat, message);
  const shown = chat.reactions(message).filter((x, i) => i < kindsMax || x.emoji === own);
  return (
    <div class="reactions">
      {shown.map(({ emoji, uids, count = uids.length }) => {
        const names =
          uids
            .slice(0, namesMax)
            .map((x) => isolated(nameOf(session, x, message.chat), t.dir))
            .join(t('comma')) + (count > Math.min(uids.length, namesMax) ? '…' : '');
        return (
          <button
            key={emoji}
            class="reaction"
            part="reaction"
            aria-pressed={emoji === own}
            title={names}
            aria-label={`${emoji} ${count} ${names}`}
            disabled={!can.profiles || !has('reactions') || !offersReacting(chat, message.chat)}
            onClick={forUsers(session, () => toggle(session, message, emoji))}>
            <bdi>{oneLine(emoji)}</bdi>
            {t.number(count)}
          </button>
        );
      })}
      {(mayRemove || shown.some((x) => x.count ?? x.uids.length > namesMax)) && (
        <IconButton
          icon={mayRemove ? 'close' : 'list'}
          label={t(mayRemove ? 'removeReaction' : 'whoReacted')}
          onClick={() => showUsers(session, message, mayRemove)}
        />
      )}
    </div>
  );
}

function AllEmojis({ message }: { message: ChatMessage }) {
  const session = useSession();
  return (
    <Dialog title={session.t('react')}>
      <EmojiGrid
        onPick={(emoji) => {
          toggle(session, message, emoji);
          session.root.querySelector('dialog')?.close();
        }}
      />
    </Dialog>
  );
}

export function EmojiPicker({ message, onClose }: { message: ChatMessage; onClose: () => void }) {
  const session = useSession();
  const { chat, t } = session;
  const box = useRef<HTMLDivElement>(null);
  const buttons = () => [...(box.current?.querySelectorAll('button') ?? [])];
  const own = ownEmoji(chat, message);
  useLayoutEffect(() => fit(box.current as HTMLElement), []);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- Only the opening of the picker moves the focus.
  useLayoutEffect(() => buttons()[Math.max(0, choices.indexOf(own ?? ''))]?.focus(), []);

  function close() {
    focusMessage(box.current);
    onClose();
  }

  useLayer(true, close);

  function onKeyDown(event: KeyboardEvent) {
    const key = directedKey(t, event);
    const step = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0;
    const at = buttons().indexOf(event.target as HTMLButtonElement);
    if (step)
      buttons()
        .at((at + step) % buttons().length)
        ?.focus();
    else onEscape(close)(event);
  }

  // Safari gives a clicked button no focus, so the row would close before the click.
  return (
    <div
      class="emojis"
      ref={box}
      role="toolbar"
      aria-label={t('react')}
      onKeyDown={onKeyDown}
      onMouseDown={(e) => e.preventDefault()}
      onFocusOut={(e) => box.current?.contains(e.relatedTarget as Node) || onClose()}>
      {choices.map((emoji) => (
        <button
          key={emoji}
          aria-pressed={emoji === own}
          onClick={() => {
            toggle(session, message, emoji);
            close();
          }}>
          {emoji}
        </button>
      ))}
      <IconButton
        icon="plus"
        label={t('moreEmojis')}
        onClick={() => {
          close();
          session.dialog.set(() => <AllEmojis message={message} />);
        }}
      />
    </div>
  );
}
