// Logs a user in and out. Each browser tab has its own user.
import { type Chat, type ChatId, connectChat, person } from 'jindou-adapter';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';

import { pictureFor } from '../parts/pictures';
import { Store } from '../store';
import { DemoCalls } from './demo_calls';
import { withPastedJwt } from './pasted_jwt';
import { type Setup, urlOf } from './setup';
import { signerFor } from './signer';

export interface Credentials {
  uid: string;
  /** `secret` is that of the node's signer, and `token` is the user's stored token. */
  kind: 'secret' | 'token';
  password: string;
}

export interface Session {
  chat: Chat;
  /**
   * What the node offers to this login. `profiles` stands for all that needs the client API:
   * members, settings, receipts, reactions, mentions, presence and files.
   */
  can: { profiles: boolean; groups: boolean; search: boolean; edit: boolean };
  /** If the login gets no notices, this must be called regularly for the open chat. */
  poll?: (chat: ChatId) => Promise<void>;
}

export const session = new Store<Session | undefined>(undefined);

export const SessionContext = createContext<Session | undefined>(undefined);

export const useSession = () => useContext(SessionContext) as Session;

/** The list of chats shows only the start of a message, and large ones would delay it. */
const previewBytes = 1024;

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
    if (credentials)
      sessionStorage.setItem(storageKey, JSON.stringify(credentials));
    else
      sessionStorage.removeItem(storageKey);
  } catch {
    // The user then logs in again after a reload.
  }
}

/** Gives a name and a picture to a user who has neither. */
async function completeProfile(chat: Chat, uid: string) {
  const { channels: [own] } = await chat.call('/channel/get',
    { channels: [{ channel_id: uid, channel_type: 1 }] },
  ) as { channels: { name: string; logo: string }[] };
  if (own && !own.name && !own.logo) {
    await chat.changeProfile(person(uid),
      { name: uid.replace(/^[a-z]/, (x) => x.toUpperCase()), logo: pictureFor(uid) });
  }
}

async function withSigner(setup: Setup, { uid, password }: Credentials): Promise<Session> {
  const sign = signerFor(setup, uid, password);
  const unused = [await sign()];
  const chat = connectChat(setup.client_api_urls.map(urlOf), () => unused.pop() ?? sign(),
    { previewBytes });
  completeProfile(chat, uid).catch(() => undefined); // The next login tries again.
  return { chat,
    can: { profiles: true, groups: setup.groups_on, search: setup.search_on, edit: true } };
}

async function withStoredToken(setup: Setup, { uid, password }: Credentials): Promise<Session> {
  const calls = new DemoCalls(setup, uid, password);
  const deviceFlag = await calls.deviceFlag();
  const chat = connectChat('/', () => password, { uid, deviceFlag, fetch: calls.fetch });
  const poll = async ({ id, type }: ChatId) => {
    if (await calls.poll({ channel_id: id, channel_type: type }))
      chat.refresh();
  };
  const { data_on: data, search_on: search, edits_on: edit } = setup;
  return { chat, poll,
    can: { profiles: false, groups: false, search: data && search, edit: data && edit } };
}

export async function logIn(setup: Setup, credentials: Credentials) {
  const connect = credentials.kind === 'secret' ? withSigner : withStoredToken;
  session.set(await withPastedJwt(setup, credentials, previewBytes)
    ?? await connect(setup, credentials));
  save(credentials);
}

export function logOut() {
  save();
  session.value?.chat.close();
  session.set(undefined);
}
