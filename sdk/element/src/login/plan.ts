// Decides as whom a link opens, and whether the page must ask first.
import type { KeptLogin } from './kept_logins';

export interface Credentials {
  uid: string;
  /** `secret` is that of the node's signer. A `token` is a stored token or an unchecked JWT. */
  kind: 'secret' | 'token' | 'jwt';
  /** In the login of a tab, it is empty for a JWT that is among the kept logins. */
  password: string;
}

/** What an address says about the login. */
export interface LoginRequest {
  /** An empty one asks for the form. Without one, the latest login continues. */
  user?: string;
  /** The JWT of a login link. */
  token?: string;
  /** Is true if a notification for `user` has opened the page. */
  notified?: boolean;
}

export interface Plan {
  /** The credentials to try, in this order. */
  attempts: Credentials[];
  /** Another user who is logged in. The page then logs nobody in without a click. */
  other?: string;
  /** What the form says if no attempt succeeds. */
  failure?: 'linkFailed' | 'loginExpired';
}

const hasPassword = (x: Credentials) => x.kind !== 'jwt' || x.password !== '';

/** `tab` is the login of this tab so far, and `kept` has those of the browser, the latest first. */
export function planFor(
  { user, token, notified }: LoginRequest,
  tab: Credentials | undefined,
  kept: KeptLogin[],
): Plan {
  const uid = user ?? tab?.uid ?? kept[0]?.uid ?? '';
  const keptOf = (wanted: string) => kept.find((x) => x.uid === wanted)?.token;
  const jwt = (password?: string): Credentials[] =>
    uid && password ? [{ uid, kind: 'jwt', password }] : [];
  const own = tab?.uid === uid ? tab : undefined;
  const attempts = [...jwt(token), ...(own && hasPassword(own) ? [own] : []), ...jwt(keptOf(uid))];

  function otherUser(): string | undefined {
    if (own) return undefined;
    // The receiver has logged in before, and the tab's user loses nothing.
    if (notified && !token && keptOf(uid) && tab && keptOf(tab.uid)) return undefined;
    if (tab && (hasPassword(tab) || keptOf(tab.uid))) return tab.uid;
    return token && !keptOf(uid) ? kept[0]?.uid : undefined;
  }

  const hadLogin = notified || own?.kind === 'jwt' || keptOf(uid);
  const failure = token ? 'linkFailed' : hadLogin ? 'loginExpired' : undefined;
  return { attempts, other: otherUser(), failure };
}
