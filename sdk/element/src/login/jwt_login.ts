// A login with a JWT from a login link, from the form or from an earlier visit.
import { ChatError } from '@jindou/client';

import { connect, type Connection } from '../frame/connection';
import { keptLogins, saveTabLogin } from './saved_logins';
import { type Setup, urlOf } from './setup';
import { DemoSocket } from './socket';

const apiUrlsOf = (setup: Setup) => setup.client_api_urls.map((x) => urlOf(x).replace(/\/$/, ''));

/** Throws unless the token is a JWT of this user. Without a device flag, no stored token passes. */
export async function callWithJwt(
  setup: Setup,
  path: '/features' | '/user/revoke_jwts',
  uid: string,
  token: string,
): Promise<void> {
  const urls = /^eyJ[\w-]+\.[\w-]+\.[\w-]+$/.test(token) ? apiUrlsOf(setup) : [];
  let failure = new ChatError(401, 'unauthorized', 'this needs a JWT and the client API');
  for (const url of urls) {
    const response = await fetch(url + path, {
      method: 'POST',
      body: '{}',
      keepalive: true,
      headers: { 'Authorization': `Bearer ${token}`, 'X-Uid': encodeURIComponent(uid) },
      signal: AbortSignal.timeout(10_000),
    }).catch(() => undefined);
    if (response?.ok) return;
    const status = response?.status ?? 503;
    failure = new ChatError(status, 'login', `status ${status}`);
    if (!failure.temporary) break;
  }
  throw failure;
}

/** Takes newer tokens from other tabs. Calls `onExpiry` if the node rejects the last one. */
export function connectWithJwt(
  setup: Setup,
  uid: string,
  first: string,
  onExpiry: () => void,
): Connection {
  let token = first;
  function getToken({ rejected }: { rejected: boolean }) {
    const newest = keptLogins.tokenOf(uid) ?? token;
    if (rejected && newest === token) {
      keptLogins.forget(uid, token);
      saveTabLogin({ uid, kind: 'jwt', password: '' });
      onExpiry();
    }
    return (token = newest);
  }
  return connect(apiUrlsOf(setup), getToken, { uid, WebSocket: DemoSocket });
}
