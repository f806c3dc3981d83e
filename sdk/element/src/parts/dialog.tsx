// Modal dialogs. The browser keeps the focus inside, and returns it afterwards.
import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useLayer } from '../frame/layers';
import { useSession } from '../frame/session';
import { Store, useStore } from '../store';
import { failureText } from '../text/failures';
import { Boundary, Broken } from './boundary';
import { onEscape } from './escape';
import { IconButton } from './icon';
import type { Dialogs } from './overlays';

export function createDialogs(): Dialogs {
  const dialog = new Store<(() => VNode) | undefined>(undefined);
  return {
    dialog,
    confirm: (action, question, run) =>
      dialog.set(() => (
        <Dialog title={action} action={action} danger onSubmit={run}>
          <p>{question}</p>
        </Dialog>
      )),
  };
}

export function DialogHost() {
  const { dialog, t } = useSession();
  const draw = useStore(dialog);
  const fallback = (
    <Dialog title={t('details')}>
      <Broken />
    </Dialog>
  );
  // The key gives each dialog its own element, because the previous one can be closed already.
  return draw ? (
    <Boundary key={draw} fallback={fallback}>
      {draw()}
    </Boundary>
  ) : null;
}

interface Props {
  title: string;
  /** The label of the main button. Without it, the dialog only shows something. */
  action?: string;
  danger?: boolean;
  /** *Cancel* gets the focus, so that a second Enter does not agree. */
  cautious?: boolean;
  /** A further class. */
  kind?: string;
  /** The dialog closes if this succeeds, unless with `false`. It shows the reason of a failure. */
  onSubmit?: () => Promise<unknown>;
  onKeyDown?: (event: KeyboardEvent) => void;
  children: ComponentChildren;
}

export function Dialog(props: Props) {
  const { title, action, danger, cautious, kind, onSubmit, onKeyDown, children } = props;
  const { t, dialog } = useSession();
  const element = useRef<HTMLDialogElement>(null);
  // The browser fires `close` later, when the user can have opened the next dialog.
  const [own] = useState(() => dialog.value);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState('');
  const close = () => element.current?.close();
  useLayer(true, close);
  useLayoutEffect(() => {
    element.current?.showModal();
    element.current
      ?.querySelector<HTMLElement>(
        '.reasons input, .field input:enabled, .first-choice, footer button:last-child',
      )
      ?.focus();
  }, []);

  async function submit(event: Event) {
    event.preventDefault();
    if (busy) return;
    setBusy(true);
    setFailure('');
    await onSubmit?.().then(
      (result) => result === false || close(),
      (error: unknown) => setFailure(failureText(t, error)),
    );
    setBusy(false);
  }

  return (
    <dialog
      ref={element}
      class={kind}
      part="dialog"
      onKeyDown={(e) => (e.key === 'Escape' ? onEscape(close) : onKeyDown)?.(e)}
      aria-labelledby="dialog-title"
      onClose={() => dialog.value === own && dialog.set(undefined)}>
      <form onSubmit={(e) => void submit(e)}>
        <header>
          <h2 id="dialog-title" dir="auto">
            {title}
          </h2>
          <IconButton icon="close" label={t('close')} onClick={close} />
        </header>
        {children}
        {failure && (
          <p class="problem" role="alert">
            {failure}
          </p>
        )}
        {action && (
          <footer>
            <button
              type="button"
              class={cautious ? 'button first-choice' : 'button'}
              onClick={close}>
              {t('cancel')}
            </button>
            <button class={danger ? 'button danger' : 'button primary'} aria-busy={busy}>
              {action}
            </button>
          </footer>
        )}
      </form>
    </dialog>
  );
}

/** Shows why an action inside a dialog has failed. A toast would be behind the dialog. */
export function useFailure() {
  const { t } = useSession();
  const [text, setText] = useState('');
  return {
    problem: text && (
      <p class="problem" role="alert">
        {text}
      </p>
    ),
    run: (action: Promise<unknown>) =>
      void action.then(
        () => setText(''),
        (error: unknown) => setText(failureText(t, error)),
      ),
  };
}
