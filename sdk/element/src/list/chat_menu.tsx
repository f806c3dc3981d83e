// What the user can do with a whole chat, in its row and in its header.
import { type ChatId, chatKey, type ChatSummary } from '@jindou/client';
import { useLayoutEffect, useRef } from 'preact/hooks';

import { onlyObserves } from '../conversation/source';
import { type Session, useSession } from '../frame/session';
import { keepArrows } from '../frame/shortcuts';
import { Dialog } from '../parts/dialog';
import { hostChoices } from '../parts/host_actions';
import { type Choice, MenuButton } from '../parts/menu';

function DeleteDialog({ id }: { id: ChatId }) {
  const { chat, t, has, single } = useSession();
  const { draft, archived } = chat.summary(id);
  const action = t('deleteChat');
  return (
    <Dialog title={action} action={action} danger cautious onSubmit={() => chat.deleteChat(id)}>
      <p>{t('deleteQuestion')}</p>
      {id.type === 1 ? draft && <p>{t('deleteDraft')}</p> : <p>{t('deleteStayMember')}</p>}
      {has('archive') && !archived && !single && <p class="hint">{t('deleteArchiveHint')}</p>}
    </Dialog>
  );
}

export const askToDelete = ({ dialog }: Session, id: ChatId) =>
  dialog.set(() => <DeleteDialog id={id} />);

/** Returns the items of a chat's menu. */
function chatChoicesOf(session: Session, summary: ChatSummary): Choice[] {
  const { chat, can, has, single, route, openChat, attempt, showSuccess } = session;
  const { chat: id, archived, pinned, mute } = summary;
  if (single || !can.profiles) return [];
  // A chat that has only a draft is not in the node's list.
  const takesMarks = id.type !== 1 || summary.time > 0;
  const isUnread = summary.unread > 0 || summary.markedUnread;
  const change = (x: Parameters<typeof chat.changeSettings>[1]) => chat.changeSettings(id, x);
  function markRead() {
    chat.markRead(id);
    if (summary.notes) chat.markRead(summary.notes.chat);
  }
  function putAway(work: Promise<unknown>) {
    if (route.value.chat && chatKey(route.value.chat) === summary.key) openChat();
    attempt(work);
  }
  const marks: (Choice | false)[] = [
    has('mark-unread') &&
      (isUnread
        ? { label: 'markRead', icon: 'check', run: markRead }
        : {
            label: 'markUnread',
            icon: 'unread',
            run: () => putAway(change({ markedUnread: true })),
          }),
    has('archive') && {
      label: archived ? 'unarchive' : 'archive',
      icon: 'archive',
      run: () =>
        archived
          ? attempt(change({ archived: false }))
          : putAway(change({ archived: true }).then(() => showSuccess('chatArchived'))),
    },
  ];
  const details: (Choice | false)[] = [
    {
      label: pinned ? 'unpin' : 'pin',
      icon: 'pin',
      run: () => attempt(change({ pinned: !pinned })),
    },
    !onlyObserves(summary) && {
      label: mute ? 'unmute' : 'mute',
      icon: 'mute',
      run: () => attempt(change({ mute: !mute })),
    },
    has('delete-chat') && {
      label: 'deleteChat',
      icon: 'trash',
      run: () => askToDelete(session, id),
    },
  ];
  return [...(takesMarks ? marks : []), ...(has('details') ? details : [])].filter(
    (x) => x !== false,
  );
}

/** In a row, it keeps the focus in the list when a choice removes that row. */
export function ChatMenu({ summary, inHeader }: { summary: ChatSummary; inHeader?: boolean }) {
  const session = useSession();
  const { chat, has, root, chatActions } = session;
  const box = useRef<HTMLDivElement>(null);
  const choices = [
    // A page that hides the details wants no button of the element in their place.
    ...(inHeader && !has('details') ? [] : chatChoicesOf(session, summary)),
    ...hostChoices(session, () => chatActions?.(summary, chat)),
  ];
  useLayoutEffect(() => {
    const row = box.current?.closest('li');
    return () => {
      if (!row?.contains(root.activeElement)) return;
      const neighbour = row.nextElementSibling ?? row.previousElementSibling;
      (
        neighbour?.querySelector('button') ?? root.querySelector<HTMLElement>('.filters :checked')
      )?.focus();
    };
  }, [root]);
  function choose({ run }: Pick<Choice, 'run'>) {
    // That closes the menu, and a dialog returns the focus there.
    const row = box.current?.closest('li')?.querySelector('button');
    if (row) row.focus();
    else box.current?.querySelector('button')?.click();
    run();
  }
  return (
    <div class="chat-menu" ref={box} onKeyDown={keepArrows}>
      {choices.length > 0 && <MenuButton label="chatMenu" choices={choices} onChoice={choose} />}
    </div>
  );
}

/** Opens the menu of a row at a right click, a long press or the menu key. */
export function openRowMenu(event: MouseEvent) {
  const row = event.currentTarget as HTMLElement;
  const button = row.parentElement?.querySelector<HTMLElement>('[aria-expanded=false]');
  if (!button) return;
  event.preventDefault();
  button.click();
}
