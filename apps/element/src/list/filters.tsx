// Lets the user choose which chats the list shows.
import { useSession } from '../frame/session';
import { keepArrows } from '../frame/shortcuts';
import { useStore } from '../store';
import { filterOf, offeredFilters } from './shown_chats';

const labels = { inbox: 'allChats', unread: 'unreadChats', archived: 'archivedChats' } as const;

export function Filters() {
  const session = useSession();
  const { chat, t, filter } = session;
  useStore(filter);
  const offered = offeredFilters(session);
  const current = filterOf(session) ?? 'inbox';
  if (offered.length < 2 || (chat.chats().length === 0 && current === 'inbox')) return null;
  return (
    <div
      class="filters"
      part="filters"
      role="radiogroup"
      aria-label={t('chatFilters')}
      onKeyDown={keepArrows}>
      {offered.map((x) => (
        <label key={x}>
          <input
            type="radio"
            name="filter"
            checked={x === current}
            onChange={() => filter.set(x)}
          />
          {t(labels[x])}
        </label>
      ))}
    </div>
  );
}
