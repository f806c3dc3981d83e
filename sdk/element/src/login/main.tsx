// The page at /demo/: a login, and then the element.
import '../../styles/page.css';
import '../main';

import type { Chat } from '@jindou/client';
import { render } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

import { keepPageAtDrop } from '../conversation/files/transfers';
import type { Connection } from '../frame/connection';
import type { ChatElement } from '../frame/element';
import { part } from '../lazy';
import { IconButton } from '../parts/icon';
import { useStore } from '../store';
import { isolated, oneLine } from '../text/plain';
import {
  type Fragment,
  isNewEntry,
  type Link,
  readFragment,
  takeLink,
  writeFragment,
} from './fragment';
import type { CheckedLogin } from './log_in';
import { Login, type Way } from './login';
import {
  forgetLogin,
  keptLogins,
  onLogoutElsewhere,
  saveLogin,
  saveTabLogin,
} from './saved_logins';
import { urlOf } from './setup';
import { Switches, texts, theme, useTexts } from './switches';

declare module 'preact' {
  // eslint-disable-next-line @typescript-eslint/no-namespace -- JSX knows no other way.
  namespace JSX {
    interface IntrinsicElements {
      'jindou-chat': Record<string, unknown>;
    }
  }
}

interface LoggedIn {
  uid: string;
  connector: () => Connection;
  revoke: CheckedLogin['revoke'];
}

/** `clear` still needs the token, to end the pushes. A logout also works without a network. */
async function endLogin(login: Omit<LoggedIn, 'connector'>, clear: () => Promise<unknown>) {
  const newest = keptLogins.tokenOf(login.uid);
  forgetLogin(login.uid);
  await clear().catch(() => undefined);
  await login.revoke?.(newest).catch(console.error);
}

function Inbox({ login, onEnd }: { login: LoggedIn; onEnd: () => void }) {
  const { uid, connector } = login;
  const t = useTexts();
  const element = useRef<ChatElement>(null);
  const [unread, setUnread] = useState(0);
  const [name, setName] = useState(uid);
  const openChat = useRef<Fragment['chat']>(undefined);

  function showOpenChat() {
    if (element.current?.isConnected) writeFragment({ user: uid, chat: openChat.current });
  }

  async function leave() {
    saveTabLogin();
    writeFragment({ user: '' });
    await element.current?.logOut();
  }

  function logOut() {
    const losesMessages = !!element.current?.chat?.unsent().length;
    if (!losesMessages || confirm(t('logOutUnsent'))) void endLogin(login, leave).finally(onEnd);
  }

  // eslint-disable-next-line react-hooks/exhaustive-deps -- `leave` does the same in each render.
  useLayoutEffect(() => onLogoutElsewhere(uid, () => void leave().finally(onEnd)), [uid]);
  useLayoutEffect(() => {
    function follow() {
      const { user = uid, chat } = readFragment();
      const isLink = isNewEntry();
      if (user !== uid) return;
      // The element closes views first. An earlier entry can name a chat that is no longer open.
      setTimeout(() => {
        if (isLink) element.current?.open(chat);
        else showOpenChat();
      });
    }
    writeFragment({ ...readFragment(), user: uid });
    element.current?.open(readFragment().chat);
    addEventListener('popstate', follow, true);
    return () => removeEventListener('popstate', follow, true);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- The fragment is written once for each login.
  }, []);
  useEffect(() => {
    const chat = element.current?.chat;
    return chat?.subscribe(() => setName(chat.profile(uid).name));
  }, [uid]);
  // The element fills the page, so it also gets the keys while nothing has the focus.
  useEffect(() => {
    function pass(event: KeyboardEvent) {
      const copy = new KeyboardEvent(event.type, event);
      if (event.target === document.body && !element.current?.dispatchEvent(copy))
        event.preventDefault();
    }
    addEventListener('keydown', pass);
    return () => removeEventListener('keydown', pass);
  }, []);
  const title = `${unread ? `(${unread}) ` : ''}${isolated(oneLine(name), t.dir)} · ${t('title')}`;
  useEffect(() => {
    document.title = title;
  }, [title]);

  return (
    <main>
      <h1 class="unseen">{t('title')}</h1>
      <jindou-chat
        ref={element}
        connector={connector}
        lang={t.locale}
        theme={theme.value}
        autofocus
        back-button
        push-worker={urlOf('jindou-push.js')}
        push-page={urlOf(`./?user=${encodeURIComponent(uid)}`)}
        onjindou-unread={(e: CustomEvent<{ count: number }>) => setUnread(e.detail.count)}
        onjindou-open={(e: CustomEvent<Fragment>) => {
          openChat.current = e.detail.chat;
          showOpenChat();
        }}>
        <div slot="account">
          <Switches />
          <IconButton icon="leave" label={t('logOut')} onClick={logOut} />
        </div>
      </jindou-chat>
    </main>
  );
}

/** The token leaves the address before anything else happens. */
const firstLink = takeLink();

function Page() {
  const t = useStore(texts);
  const colours = useStore(theme);
  const [link, setLink] = useState(firstLink);
  const [login, setLogin] = useState<LoggedIn>();
  /** The client that this tab has shown last, unless its user has logged out. */
  const shown = useRef<Omit<LoggedIn, 'connector'> & { chat: Chat }>(undefined);
  useLayoutEffect(() => {
    if (t) Object.assign(document.documentElement, { lang: t.locale, dir: t.dir });
    document.documentElement.dataset.theme = colours;
  }, [t, colours]);
  useEffect(() => {
    if (t && !login) document.title = t('title');
  }, [t, login]);

  function start(next: Link) {
    setLogin(undefined);
    setLink(next);
  }

  const onNewAddress = useRef<() => void>(undefined);
  onNewAddress.current = () => {
    const next = takeLink();
    if (login && !next.token && (next.user ?? login.uid) === login.uid) return;
    // A new login link leads on to the chat that an expired login could not open.
    if (!login && next.token && next.user === link.user)
      writeFragment({ user: next.user, chat: (next.chat ??= link.chat) });
    start(next);
  };
  // A link that differs only in its fragment does not load the page again. This listener comes
  // before that of the element, so nothing overwrites a token.
  useLayoutEffect(() => addEventListener('popstate', () => onNewAddress.current?.()), []);

  async function enter({ credentials, connector, revoke }: CheckedLogin, way: Way) {
    const { uid } = credentials;
    const former = shown.current;
    if (former && former.uid !== uid && way !== 'direct')
      await endLogin(former, () => former.chat.logout());
    saveLogin(credentials);
    // Only the form takes the notifications from another user, and only if that login has ended.
    const leavesPushTo = (other: string) => way !== 'form' || !!keptLogins.tokenOf(other);
    function connect(): Connection {
      const connection = connector(() => {
        shown.current = undefined;
        start(takeLink());
      });
      shown.current = { uid, revoke, chat: connection.chat };
      return { ...connection, leavesPushTo };
    }
    setLogin({ uid, revoke, connector: connect });
  }

  function stay(user: string) {
    writeFragment({ user });
    start({ user });
  }

  function end() {
    shown.current = undefined;
    start({ user: '' });
  }

  if (!t) return null;
  return login ? (
    <Inbox login={login} onEnd={end} />
  ) : (
    <Login
      link={link}
      leaving={shown.current?.uid}
      onLogin={(x, way) => void enter(x, way)}
      onStay={stay}
    />
  );
}

keepPageAtDrop(window);
part('links'); // It arrives during the login.
render(<Page />, document.getElementById('app') as HTMLElement);
