import { chatKey } from 'jindou-adapter';
import { useEffect, useState } from 'preact/hooks';

import { Conversation } from '../conversation/conversation';
import { Sidebar } from '../list/sidebar';
import { Login } from '../login/login';
import { logOut, type Session, session, SessionContext, useSession } from '../login/session';
import { DialogHost, dialog } from '../parts/dialog';
import { Icon } from '../parts/icon';
import { Toast } from '../parts/toast';
import { useChanges, useStore } from '../store';
import { language, t } from '../text/language';
import { previewOf } from '../text/previews';
import { ConnectionBar } from './connection_bar';
import { openChat, route, showUser } from './route';
import { Shortcuts, useShortcuts } from './shortcuts';
import { useWatching } from './watching';

/** Reads new messages to the user of a screen reader. */
function Announcer() {
  const { chat } = useSession();
  const [text, setText] = useState('');
  useEffect(() => chat.on('message', (x) => {
    if (!x.mine && !x.blocked && !chat.summary(x.chat).mute)
      setText(`${chat.profile(x.from).name}: ${previewOf(x)}`);
  }), [chat]);
  return <p class="unseen" aria-live="polite">{text}</p>;
}

function Welcome() {
  return (
    <main class="conversation welcome">
      <div class="empty"><Icon name="chat" /><h2>{t('chooseChat')}</h2></div>
      <Shortcuts />
    </main>
  );
}

function useTitle({ chat }: Session) {
  const unread = chat.chats().reduce((sum, x) => sum + (x.mute ? 0 : x.unread), 0);
  const title = `${unread ? `(${unread}) ` : ''}${chat.profile(chat.uid).name} · ${t('title')}`;
  useEffect(() => {
    document.title = title;
    return () => { document.title = t('title'); };
  }, [title]);
}

function Messenger({ current }: { current: Session }) {
  const { chat } = current;
  const { chat: open, user } = useStore(route);
  useChanges(chat);
  useTitle(current);
  useShortcuts(chat);
  useWatching(current, open);
  useEffect(() => {
    if (chat.uid)
      showUser(chat.uid);
  }, [chat.uid]);
  // A link for another user was opened in this tab.
  useEffect(() => {
    if (user && chat.uid && user !== chat.uid && route.value.user === user)
      logOut();
  }, [user]);
  useEffect(() => chat.on('removed', (x) => {
    if (route.value.chat && chatKey(route.value.chat) === chatKey(x))
      openChat();
  }), [chat]);
  useEffect(() => () => dialog.set(undefined), []);
  return (
    <SessionContext.Provider value={current}>
      <div class="messenger" data-status={chat.status}>
        <ConnectionBar />
        <div class={open ? 'panes has-chat' : 'panes'}>
          <Sidebar />
          {open ? <Conversation key={chatKey(open)} id={open} /> : <Welcome />}
        </div>
      </div>
      <DialogHost />
      <Toast />
      <Announcer />
    </SessionContext.Provider>
  );
}

export function App() {
  useChanges(language);
  const current = useStore(session);
  return current ? <Messenger current={current} /> : <Login />;
}
