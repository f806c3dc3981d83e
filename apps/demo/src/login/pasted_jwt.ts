// Lets a user log in with a JWT from another signer than the node's own.
import { connectChat } from 'jindou-adapter';

import type { Credentials, Session } from './session';
import { type Setup, urlOf } from './setup';

/** Returns a session with all features, if the client API accepts the password as a JWT. */
export async function withPastedJwt(setup: Setup, { uid, password }: Credentials,
  previewBytes: number): Promise<Session | undefined> {
  const urls = setup.client_api_urls.map((x) => urlOf(x).replace(/\/$/, ''));
  if (urls.length === 0 || !/^eyJ[\w-]+\.[\w-]+\.[\w-]+$/.test(password))
    return undefined;
  const response = await fetch(`${urls[0]}/features`, { method: 'POST', body: '{}',
    headers: { 'Authorization': `Bearer ${password}`, 'X-Uid': encodeURIComponent(uid) },
    signal: AbortSignal.timeout(10_000) }).catch(() => undefined);
  if (!response?.ok)
    return undefined;
  return { chat: connectChat(urls, () => password, { uid, previewBytes }),
    can: { profiles: true, groups: setup.groups_on, search: setup.search_on, edit: true } };
}
