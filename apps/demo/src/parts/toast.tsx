import { useEffect } from 'preact/hooks';

import { Store, useStore } from '../store';
import { failureText } from '../text/failures';
import { type Label, t } from '../text/language';
import { Icon, type IconName } from './icon';

const shownMs = 5000;

const toast = new Store<{ icon: IconName; text(): string } | undefined>(undefined);

export const showFailure = (error: unknown) =>
  toast.set({ icon: 'alert', text: () => failureText(error) });

/** Confirms an action that changes nothing on the screen. */
export const showSuccess = (label: Label) => toast.set({ icon: 'check', text: () => t(label) });

/** Starts an action of the user, and reports it if it fails. */
export const attempt = (action: Promise<unknown>) => void action.catch(showFailure);

export function Toast() {
  const shown = useStore(toast);
  useEffect(() => {
    const timer = shown && setTimeout(() => toast.set(undefined), shownMs);
    return () => clearTimeout(timer);
  }, [shown]);
  return shown ? <p class="toast" role="alert"><Icon name={shown.icon} />{shown.text()}</p> : null;
}
