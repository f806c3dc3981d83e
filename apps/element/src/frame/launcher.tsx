import { Icon } from '../parts/icon';
import type { Translate } from '../text/language';

export interface Popup {
  expanded: boolean;
  unread: number;
  toggle: () => void;
}

export function Badge({ count, quiet, t }: { count: number; quiet?: boolean; t: Translate }) {
  return count > 0 ? (
    <span
      class={quiet ? 'badge quiet' : 'badge'}
      part="badge"
      role="img"
      aria-label={t('unreadCount', count)}>
      {count > 99 ? `${t.number(99)}+` : t.number(count)}
    </span>
  ) : null;
}

/** The button that opens and closes the pop-up. */
export function Launcher({ popup, theme, t }: { popup: Popup; theme: string; t: Translate }) {
  const { expanded, unread, toggle } = popup;
  const label = t(expanded ? 'closeLauncher' : 'launcher');
  return (
    <button
      class="launcher"
      part="launcher"
      type="button"
      lang={t.locale}
      dir={t.dir}
      data-theme={theme}
      aria-expanded={expanded}
      onClick={toggle}>
      <Icon name={expanded ? 'close' : 'chat'} label={label} />
      {!expanded && <Badge count={unread} t={t} />}
    </button>
  );
}
