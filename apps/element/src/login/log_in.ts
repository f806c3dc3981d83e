// Logs a user in and out. Each browser tab has its own user.
import { type Chat, type ChatId, connectChat, person } from '@jindou/client';

import { confirmAfterMs, connect, type Connection } from '../frame/connection';
import { pictureFor } from '../parts/pictures';
import { DemoCalls } from './demo_calls';
import { withPastedJwt } from './pasted_jwt';
import { type Setup, urlOf } from './setup';
import { signerFor } from './signer';
import { DemoSocket } from './socket';

export interface Credentials {
  uid: string;
  /** `secret` is that of the node's signer, and `token` is the user's stored token. */
  kind: 'secret' | 'token';
  password: string;
}

/** Makes the connection of the element. */
export type Connector = () => Connection;

export interface LoggedIn {
  uid: string;
  connector: Connector;
}

const storageKey = 'jindou.login';

/** Returns the login of this tab from before a reload. */
export function savedCredentials(): Credentials | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(storageKey) ?? '') as Credentials;
  } catch {
    return undefined;
  }
}

function save(credentials?: Credentials) {
  try {
    if (credentials) sessionStorage.setItem(storageKey, JSON.stringify(credentials));
    else sessionStorage.removeItem(storageKey);
  } catch {
    // The user then logs in again after a reload.
  }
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
    const connection = connect(setup.client_api_urls.map(urlOf), () => unused.pop() ?? sign(), {
      WebSocket: DemoSocket,
    });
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

/** Checks the credentials, and keeps them for a reload. */
export async function logIn(setup: Setup, credentials: Credentials): Promise<LoggedIn> {
  const check = credentials.kind === 'secret' ? withSigner : withStoredToken;
  const connector = (await withPastedJwt(setup, credentials)) ?? (await check(setup, credentials));
  save(credentials);
  return { uid: credentials.uid, connector };
}

export const forgetLogin = () => save();
