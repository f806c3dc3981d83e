// A button that opens a short list of further actions.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useLayer } from '../frame/layers';
import { useSession } from '../frame/session';
import { moveFocus, stepOf } from '../frame/shortcuts';
import type { Label } from '../text/language';
import { onEscape } from './escape';
import { fit, roomOf } from './fit';
import { Icon, IconButton, type IconName } from './icon';

export interface Choice {
  label: Label;
  /** Fills the placeholder of the label. */
  name?: string;
  icon: IconName;
  run: () => void;
}

/** An item of the host page. */
export interface HostChoice {
  text: string;
  run: () => void;
}

interface Props {
  /** Names the button and the menu. */
  label?: Label;
  choices: (Choice | HostChoice)[];
  onChoice: (choice: Choice | HostChoice, button: Element) => void;
}

/** A menu that fits neither below nor above its button covers it. One that is too high scrolls. */
function place(menu: HTMLElement) {
  const room = roomOf(menu);
  menu.style.maxHeight = `${room.bottom - room.top}px`;
  const own = menu.getBoundingClientRect();
  menu.classList.toggle('upward', own.bottom > room.bottom && own.top - room.top > own.height + 40);
  fit(menu);
}

function Menu({ label = 'more', choices, onChoice }: Props) {
  const { t } = useSession();
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    place(box.current as HTMLElement);
    box.current?.querySelector('button')?.focus({ preventScroll: true });
  }, []);

  function onKeyDown(event: KeyboardEvent) {
    moveFocus(event, 'button');
    if (stepOf(event)) event.stopPropagation();
  }

  return (
    <div class="menu" ref={box} role="menu" aria-label={t(label)} onKeyDown={onKeyDown}>
      {choices.map((x) => (
        <button
          key={'text' in x ? x.text : x.label}
          class="item"
          role="menuitem"
          onClick={(e) => onChoice(x, e.currentTarget)}>
          <Icon name={'text' in x ? 'next' : x.icon} />
          {'text' in x ? <bdi>{x.text}</bdi> : t(x.label, x.name ?? '')}
        </button>
      ))}
    </div>
  );
}

/** The menu closes when the focus leaves it, so `onChoice` must move the focus. */
export function MenuButton(props: Props) {
  const { t } = useSession();
  const box = useRef<HTMLDivElement>(null);
  const [open, setOpen] = useState(false);
  function close() {
    box.current?.querySelector('button')?.focus({ preventScroll: true });
    setOpen(false);
  }
  useLayer(open, close, () => setOpen(false));

  // Safari gives a clicked button no focus, so the menu would close before the click.
  return (
    <div
      ref={box}
      onMouseDown={(e) => e.preventDefault()}
      onFocusOut={(e) => box.current?.contains(e.relatedTarget as Node) || setOpen(false)}
      onKeyDown={onEscape(open ? close : undefined)}>
      <IconButton
        icon="more"
        label={t(props.label ?? 'more')}
        aria-haspopup="menu"
        aria-expanded={open}
        onClick={() => (open ? close() : setOpen(true))}
      />
      {open && <Menu {...props} />}
    </div>
  );
}
