// What the tab and the browser remember about logins.
import { KeptLogins } from './kept_logins';
import type { Credentials } from './plan';
import { urlOf } from './setup';

const tabKey = 'jindou.login';

/** One origin can have several services below different paths. */
const browserKey = `jindou.logins ${new URL(urlOf('.')).pathname}`;

export const keptLogins = new KeptLogins(() => localStorage, browserKey);

/** Returns the login of this tab from before a reload. */
export function tabLogin(): Credentials | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(tabKey) ?? '') as Credentials;
  } catch {
    return undefined;
  }
}

export function saveTabLogin(credentials?: Credentials) {
  try {
    if (credentials) sessionStorage.setItem(tabKey, JSON.stringify(credentials));
    else sessionStorage.removeItem(tabKey);
  } catch {
    // The user then logs in again after a reload.
  }
}

/** The tab has no copy of a kept JWT, so that a logout also ends a tab that is asleep. */
export function saveLogin(credentials: Credentials) {
  const { uid, kind, password } = credentials;
  const isKept = kind === 'jwt' && keptLogins.keep(uid, password);
  saveTabLogin(isKept ? { uid, kind, password: '' } : credentials);
}

const logouts = new BroadcastChannel(browserKey);

/** Ends the login of a user in this tab, in the other open tabs and in new ones. */
export function forgetLogin(uid: string) {
  saveTabLogin();
  keptLogins.forget(uid);
  logouts.postMessage(uid);
}

/** Calls `listener` when the user logs out in another tab. The result ends that. */
export function onLogoutElsewhere(uid: string, listener: () => void): () => void {
  const follow = ({ data }: MessageEvent) => data === uid && listener();
  logouts.addEventListener('message', follow);
  return () => logouts.removeEventListener('message', follow);
}
