import { useEffect } from 'preact/hooks';

import { useSession } from '../frame/session';
import { Store, useStore } from '../store';
import { failureText } from '../text/failures';
import { Icon, IconButton } from './icon';
import type { Toasts } from './overlays';

const shownMs = 5000;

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
