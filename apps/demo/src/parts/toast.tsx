import { useEffect } from 'preact/hooks';

import { Store, useStore } from '../store';
import { failureText } from '../text/failures';
import { Icon } from './icon';

const shownMs = 5000;

const failure = new Store<{ error: unknown } | undefined>(undefined);

export const showFailure = (error: unknown) => failure.set({ error });

/** Starts an action of the user, and reports it if it fails. */
export const attempt = (action: Promise<unknown>) => void action.catch(showFailure);

export function Toast() {
  const shown = useStore(failure);
  useEffect(() => {
    const timer = shown && setTimeout(() => failure.set(undefined), shownMs);
    return () => clearTimeout(timer);
  }, [shown]);
  return shown
    ? <p class="toast" role="alert"><Icon name="alert" />{failureText(shown.error)}</p> : null;
}
