import { useEffect, useState } from 'preact/hooks';

import { useStore } from '../store';
import { useSession } from './session';

/** A new token or another node needs a short reconnect, which is not worth a warning. */
const quietMs = 1000;

/** Says why the user is not online. */
export function ConnectionBar() {
  const { chat, t, isGuest } = useSession();
  const loggedOut = useStore(isGuest) && chat.status === 'offline';
  const { status } = chat;
  const online = status === 'online';
  const [lasts, setLasts] = useState(false);
  useEffect(() => {
    setLasts(false);
    const timer = setTimeout(() => setLasts(!online), quietMs);
    return () => clearTimeout(timer);
  }, [online]);

  const waits = status === 'connecting' || status === 'offline';
  // Without a user, no message can wait.
  const cause = status === 'offline' && !chat.uid ? 'unavailable' : status;
  const label = loggedOut ? 'closed' : chat.socketRefused ? 'socketRefused' : cause;
  if (online || (waits && !lasts)) return null;
  return (
    <div class={waits ? 'connection' : 'connection stopped'} role="status">
      {waits && !loggedOut && <span class="spinner" />}
      <span>{t(label)}</span>
      {status !== 'connecting' && (
        <button class="link" onClick={() => chat.reconnect()}>
          {t('reconnect')}
        </button>
      )}
    </div>
  );
}
