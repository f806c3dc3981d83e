import { type ChatId, chatKey } from '@jindou/client';

import { useSession } from '../frame/session';
import { IconButton } from '../parts/icon';
import { useStore } from '../store';

/** Says that a restore of the node has undone messages, until the user closes it. */
export function UndoneNotice({ id }: { id: ChatId }) {
  const { chat, t, root, closedNotices } = useSession();
  const closed = useStore(closedNotices);
  const { undoneAt } = chat.timeline(id);
  const name = `${undoneAt} ${chatKey(id)}`;
  function close() {
    root.querySelector<HTMLElement>('.frame')?.focus(); // The button is about to disappear.
    closedNotices.set([...closed, name]);
  }
  return undoneAt && !closed.includes(name) ? (
    <div class="undone" role="alert">
      {t('undone')}
      <IconButton icon="close" label={t('close')} onClick={close} />
    </div>
  ) : null;
}
