import { useLayoutEffect, useRef } from 'preact/hooks';

import { Icon } from '../parts/icon';
import type { Translate } from '../text/language';

export interface Popup {
  expanded: boolean;
  unread: number;
  toggle: () => void;
}

/** On such a screen, an open pop-up covers the page. styles/popup.css has the same query. */
export const smallScreen = () => matchMedia('(max-width: 480px), (max-height: 480px)');

/**
 * Returns the ref of the pop-up's box. While that fills the screen, it is in the browser's top
 * layer, which no `z-index` or stacking context of the page can cover or clip. On a computer, it
 * stays below the dialogs of the page.
 */
export function useTopLayer(isOpen: boolean) {
  const box = useRef<HTMLDivElement>(null);
  // It runs after each render, because a move in the page takes the box out of the top layer.
  useLayoutEffect(() => {
    const x = box.current;
    if (!isOpen && !x?.popover) return undefined;
    const screen = smallScreen();
    screen.onchange = place;
    function place() {
      // Safari 16 has no popovers, and gets only the highest `z-index`.
      if (!x?.showPopover || !x.isConnected) return;
      x.popover = isOpen && screen.matches ? 'manual' : null;
      if (x.popover && !x.matches(':popover-open')) x.showPopover();
    }
    place();
    return () => {
      screen.onchange = null;
    };
  });
  return box;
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

export const MentionBadge = ({ t }: { t: Translate }) => (
  <span class="badge at" role="img" aria-label={t('mentioned')}>
    <Icon name="at" />
  </span>
);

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
