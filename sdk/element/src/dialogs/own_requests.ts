// Tells the user that a request to join has ended. An answer can take days, so the browser keeps
// the requests that wait.
import { ChatError } from '@jindou/client';
import { useEffect } from 'preact/hooks';

import { useSession } from '../frame/session';
import { isolated } from '../text/plain';

/** The name of the group for each token. */
type Requests = Record<string, string>;

const keyOf = (uid: string) => `jindou.requests.${uid}`;

function savedRequests(uid: string): Requests {
  try {
    return JSON.parse(localStorage.getItem(keyOf(uid)) ?? '{}') as Requests;
  } catch {
    return {};
  }
}

/** Without `name`, it forgets the request. */
export function saveRequest(uid: string, token: string, name?: string): void {
  const text = JSON.stringify({ ...savedRequests(uid), [token]: name });
  try {
    if (text === '{}') localStorage.removeItem(keyOf(uid));
    else localStorage.setItem(keyOf(uid), text);
  } catch {
    // A browser can forbid the storage. The user then learns of an end only on this page.
  }
}

export function useOwnRequests(isOnline: boolean) {
  const { chat, toast } = useSession();
  useEffect(() => {
    if (!isOnline) return;
    function tell(token: string, isDeclined: boolean) {
      const name = savedRequests(chat.uid)[token];
      saveRequest(chat.uid, token);
      const label = isDeclined ? 'requestDeclined' : 'requestLinkEnded';
      toast.set({
        icon: 'info',
        stays: true,
        text: (t) => t(label, isolated(name ?? t('group'), t.dir)),
      });
    }
    for (const token of Object.keys(savedRequests(chat.uid))) {
      chat.previewInvite(token).then(
        ({ state }) => {
          if (state !== 'requested') saveRequest(chat.uid, token);
        },
        (error: unknown) => {
          const code = error instanceof ChatError ? error.code : '';
          const hasEnded = code === 'barred' || code === 'invite_not_found';
          if (hasEnded && token in savedRequests(chat.uid)) tell(token, code === 'barred');
        },
      );
    }
    return chat.on('requestEnded', (x) => tell(x.token, x.cause === 'declined'));
  }, [chat, isOnline, toast]);
}
