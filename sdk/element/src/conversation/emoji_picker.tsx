// All emojis to choose from, for the text field and for reactions.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useLayer } from '../frame/layers';
import { useSession } from '../frame/session';
import { directedKey } from '../frame/shortcuts';
import { usePart } from '../lazy';
import { onEscape } from '../parts/escape';
import { IconButton } from '../parts/icon';
import type * as Emojis from '../text/emojis';

interface Props {
  onPick: (emoji: string) => void;
}

/** It is one stop of the Tab key. The arrow keys move within it. */
function LoadedGrid({ emojiGroups, positionAfter, onPick }: Props & typeof Emojis) {
  const { t } = useSession();
  const box = useRef<HTMLDivElement>(null);
  const groups = Object.entries(emojiGroups) as [keyof typeof emojiGroups, string[]][];
  const all = groups.flatMap(([, emojis]) => emojis);
  const [active, setActive] = useState(all[0]);
  const buttons = () => [...(box.current?.querySelectorAll('button') ?? [])];
  useLayoutEffect(() => buttons()[0]?.focus({ preventScroll: true }), []);

  function onKeyDown(event: KeyboardEvent) {
    const at = buttons().indexOf(event.target as HTMLButtonElement);
    const next = event.altKey ? undefined : positionAfter(directedKey(t, event), at, all.length);
    if (next === undefined) return;
    event.preventDefault();
    setActive(all[next]);
    buttons()[next]?.focus();
  }

  return (
    <div class="emoji-grid" ref={box} onKeyDown={onKeyDown}>
      {groups.map(([name, emojis]) => (
        <div key={name} role="group" aria-label={t(name)}>
          <p class="caption" aria-hidden="true">
            {t(name)}
          </p>
          {emojis.map((x) => (
            <button
              key={x}
              type="button"
              tabIndex={x === active ? 0 : -1}
              onClick={() => onPick(x)}>
              {x}
            </button>
          ))}
        </div>
      ))}
    </div>
  );
}

export function EmojiGrid({ onPick }: Props) {
  const { t } = useSession();
  const { code, failed } = usePart('emojis');
  if (code) return <LoadedGrid {...code} onPick={onPick} />;
  return (
    <p class="empty" role="status">
      {failed ? t('partFailed') : <span class="spinner" role="img" aria-label={t('loading')} />}
    </p>
  );
}

/** `onClose` gets the chosen emoji, or an empty text after Escape. It must take the focus. */
export function EmojiButton({ onClose }: { onClose: (emoji: string) => void }) {
  const { t } = useSession();
  const [open, setOpen] = useState(false);

  function close(emoji = '') {
    setOpen(false);
    onClose(emoji);
  }

  useLayer(open, close, () => setOpen(false));

  function onFocusOut({ currentTarget, relatedTarget }: FocusEvent) {
    if (!(currentTarget as Node).contains(relatedTarget as Node)) setOpen(false);
  }

  // Safari gives a clicked button no focus, so the picker would close before the click.
  return (
    <div
      class="emoji-button"
      onFocusOut={onFocusOut}
      onMouseDown={(e) => e.preventDefault()}
      onKeyDown={onEscape(open ? close : undefined)}>
      <IconButton
        icon="smile"
        label={t('emoji')}
        aria-haspopup="dialog"
        aria-expanded={open}
        onClick={(e) => {
          e.currentTarget.focus(); // Until the emojis have loaded, it gets the keys.
          if (open) close();
          else setOpen(true);
        }}
      />
      {open && (
        <div class="emoji-picker" role="dialog" aria-label={t('emoji')}>
          <EmojiGrid onPick={close} />
        </div>
      )}
    </div>
  );
}
