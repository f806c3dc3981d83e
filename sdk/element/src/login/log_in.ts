// Checks credentials, and connects with them.
import { type Chat, type ChatId, connectChat, person } from '@jindou/client';

import { confirmAfterMs, connect, type Connection } from '../frame/connection';
import { pictureFor } from '../parts/pictures';
import { DemoCalls } from './demo_calls';
import { callWithJwt, connectWithJwt } from './jwt_login';
import type { Credentials } from './plan';
import { keptLogins, tabLogin } from './saved_logins';
import { type Setup, urlOf } from './setup';
import { signerFor } from './signer';
import { DemoSocket } from './socket';

/** Makes the connection of the element. Calls `onExpiry` if the user must log in again. */
type Connector = (onExpiry: () => void) => Connection;

export interface CheckedLogin {
  credentials: Credentials;
  connector: Connector;
  /** Ends a login link for everybody who has it. `newer` is a JWT from another tab. */
  revoke?: (newer?: string) => Promise<void>;
}

/** Gives a name and a picture to a user who has neither. */
async function completeProfile(chat: Chat, uid: string) {
  const {
    channels: [own],
  } = await chat.call('/channel/get', { channels: [{ channel_id: uid, channel_type: 1 }] });
  if (own && !own.name && !own.logo) {
    const { uploaded_logos_only: uploadedOnly } = await chat.call('/features', {});
    await chat.changeProfile(person(uid), {
      name: uid.replace(/^[a-z]/, (x) => x.toUpperCase()),
      logo: uploadedOnly ? undefined : pictureFor(uid),
    });
  }
}

async function withSigner(setup: Setup, { uid, password }: Credentials): Promise<Connector> {
  const sign = signerFor(setup, uid, password);
  const unused = [await sign()];
  return () => {
    async function getToken() {
      const token = unused.pop() ?? (await sign());
      // The user can have logged out meanwhile.
      if (tabLogin()?.uid === uid) keptLogins.keep(uid, token);
      return token;
    }
    const urls = setup.client_api_urls.map(urlOf);
    const connection = connect(urls, getToken, { WebSocket: DemoSocket });
    completeProfile(connection.chat, uid).catch(() => undefined); // The next login tries again.
    return connection;
  };
}

async function withStoredToken(setup: Setup, { uid, password }: Credentials): Promise<Connector> {
  const calls = new DemoCalls(setup, uid, password);
  const deviceFlag = await calls.deviceFlag();
  const { data_on: data, search_on: search, edits_on: edit } = setup;
  return () => {
    const chat = connectChat('/', () => password, {
      uid,
      deviceFlag,
      fetch: calls.fetch,
      WebSocket: DemoSocket,
      paging: false,
      confirmAfterMs,
    });
    const poll = async ({ id, type }: ChatId) => {
      if (await calls.poll({ channel_id: id, channel_type: type })) chat.refresh();
    };
    return {
      chat,
      poll,
      can: { profiles: false, groups: false, search: data && search, edit: data && edit },
    };
  };
}

/** Throws if the credentials are wrong. It stores nothing, so that the page can ask first. */
export async function checkLogin(setup: Setup, credentials: Credentials): Promise<CheckedLogin> {
  const { uid, kind, password } = credentials;
  try {
    await callWithJwt(setup, '/features', uid, password);
    return {
      credentials: { uid, kind: 'jwt', password },
      connector: (onExpiry) => connectWithJwt(setup, uid, password, onExpiry),
      revoke: (newer = password) => callWithJwt(setup, '/user/revoke_jwts', uid, newer),
    };
  } catch (error) {
    if (kind === 'jwt') throw error;
  }
  const check = kind === 'secret' ? withSigner : withStoredToken;
  return { credentials, connector: await check(setup, credentials) };
}
