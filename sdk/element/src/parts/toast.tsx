import { useEffect } from 'preact/hooks';

import { useSession } from '../frame/session';
import { Store, useStore } from '../store';
import { failureText } from '../text/failures';
import type { Label, Translate } from '../text/language';
import { Icon, IconButton, type IconName } from './icon';

const shownMs = 5000;

interface Notice {
  icon: IconName;
  /** A toast that stays has a button that closes it. */
  stays?: boolean;
  /** The key of the chat, if the toast says that the user is no longer its member. */
  leftChat?: string;
  text(t: Translate): string;
}

export interface Toasts {
  toast: Store<Notice | undefined>;
  showFailure: (error: unknown) => void;
  /** Confirms an action that changes nothing on the screen. */
  showSuccess: (label: Label) => void;
  /** Starts an action of the user, and reports it if it fails. */
  attempt: (action: Promise<unknown>) => void;
}

export function createToasts(): Toasts {
  const toast = new Store<Toasts['toast']['value']>(undefined);
  const showFailure = (error: unknown) =>
    toast.set({ icon: 'alert', text: (t) => failureText(t, error) });
  return {
    toast,
    showFailure,
    showSuccess: (label) => toast.set({ icon: 'check', text: (t) => t(label) }),
    attempt: (action) => void action.catch(showFailure),
  };
}

export function Toast() {
  const { toast, t } = useSession();
  const shown = useStore(toast);
  useEffect(() => {
    const timer =
      shown && !shown.stays ? setTimeout(() => toast.set(undefined), shownMs) : undefined;
    return () => clearTimeout(timer);
  }, [shown, toast]);
  return shown ? (
    <p class="toast" part="toast" role="alert">
      <Icon name={shown.icon} />
      {shown.text(t)}
      {shown.stays && (
        <IconButton icon="close" label={t('close')} onClick={() => toast.set(undefined)} />
      )}
    </p>
  ) : null;
}
