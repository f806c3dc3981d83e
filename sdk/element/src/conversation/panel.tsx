// The frame of a thread or of notes, beside the messages or in their place.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

import { useLayer } from '../frame/layers';
import { useSession } from '../frame/session';
import { onEscape } from '../parts/escape';
import { IconButton } from '../parts/icon';
import { Spinner } from '../parts/spinner';

interface Props {
  kind: 'thread' | 'notes';
  heading: ComponentChildren;
  /** Is absent while the code of the panel loads, and if that has `failed`. */
  children: ComponentChildren;
  failed: boolean;
  onClose: () => void;
}

export function Panel({ kind, heading, children, failed, onClose }: Props) {
  const { t, root, mayFocus } = useSession();
  const panel = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    // The host page can open notes while the user works elsewhere.
    if (!panel.current?.contains(root.activeElement) && (kind === 'thread' || mayFocus()))
      panel.current?.focus();
  }, [root, kind, mayFocus]);
  useLayer(true, onClose);
  return (
    <section
      class={kind === 'notes' ? 'thread notes' : kind}
      part={kind}
      ref={panel}
      tabIndex={-1}
      aria-label={t(kind)}
      onKeyDown={onEscape(onClose)}>
      <header>
        {heading}
        <IconButton icon="close" label={t('close')} onClick={onClose} />
      </header>
      {children ??
        (failed ? (
          <p class="hint" role="alert">
            {t('partFailed')}
          </p>
        ) : (
          <Spinner />
        ))}
    </section>
  );
}
