import { chatKey, type ChatMessage } from '@jindou/client';
import { useEffect, useMemo, useState } from 'preact/hooks';

import { Conversation } from '../conversation/conversation';
import { Sidebar } from '../list/sidebar';
import { Boundary, Broken } from '../parts/boundary';
import { DialogHost } from '../parts/dialog';
import { Icon } from '../parts/icon';
import { Toast } from '../parts/toast';
import { useChanges, useStore } from '../store';
import type { Translate } from '../text/language';
import { nameOf, previewOf } from '../text/previews';
import { hasEnded } from './connection';
import { ConnectionBar } from './connection_bar';
import { type Session, SessionContext, useSession } from './session';
import { keepTyping, Shortcuts, useShortcuts } from './shortcuts';
import { useWatching } from './watching';

function Announcement({ message }: { message: ChatMessage }) {
  const { chat, t } = useSession();
  // A name that arrives later would make the screen reader say the message again.
  const text = useMemo(
    () => `${nameOf(t, chat, message.from)}: ${previewOf(t, message)}`,
    // eslint-disable-next-line react-hooks/exhaustive-deps -- The screen reader must say a message only once.
    [message],
  );
  return <>{text}</>;
}

/** Reads new messages to the user of a screen reader. */
function Announcer() {
  const { chat, single, route } = useSession();
  const [message, announce] = useState<ChatMessage>();
  useEffect(
    () =>
      chat.on('message', (x) => {
        const isElsewhere = single && chatKey(route.value.chat ?? x.chat) !== chatKey(x.chat);
        if (!x.mine && !x.blocked && !chat.summary(x.chat).mute && !isElsewhere) announce(x);
      }),
    [chat, route, single],
  );
  return (
    <p class="unseen" aria-live="polite">
      {message && (
        <Boundary of={message}>
          <Announcement message={message} />
        </Boundary>
      )}
    </p>
  );
}

function Welcome() {
  const { chat, t } = useSession();
  return (
    <div class="conversation welcome">
      <div class="empty">
        <Icon name="chat" />
        <h2>{t(chat.features().closed ? 'chooseListedChat' : 'chooseChat')}</h2>
      </div>
      <Shortcuts />
    </div>
  );
}

/** Takes the place of a chat that fails outside of its rows. The other chats stay usable. */
function BrokenChat() {
  const { t, single, route, openChat } = useSession();
  return (
    <div class="conversation">
      <div class="empty">
        <Icon name="alert" />
        <Broken />
        <button class="link" onClick={() => openChat(route.value.chat)}>
          {t('retry')}
        </button>
        {!single && (
          <button class="link" onClick={() => openChat()}>
            {t('back')}
          </button>
        )}
      </div>
    </div>
  );
}

function Ended() {
  const {
    chat: { status },
    t,
    restart,
  } = useSession();
  return (
    <div class="messenger ended" data-status={status}>
      <div class="empty" role="status">
        <Icon name="lock" />
        <p>{t(status)}</p>
        {status === 'other_user' && (
          <button class="button primary" onClick={restart}>
            {t('reconnect')}
          </button>
        )}
      </div>
    </div>
  );
}

function Messenger() {
  const { chat, route, openChat, single } = useSession();
  const { chat: open } = useStore(route);
  useChanges(chat);
  useShortcuts();
  useWatching(open);
  useEffect(
    () =>
      chat.on('removed', (x) => {
        if (route.value.chat && chatKey(route.value.chat) === chatKey(x))
          openChat(single ? x : undefined); // The only chat stays, and is loaded again.
      }),
    [chat, openChat, route, single],
  );
  if (hasEnded(chat)) return <Ended />;
  return (
    <>
      <div class="messenger" data-status={chat.status}>
        <ConnectionBar />
        <div class={`panes${open ? ' has-chat' : ''}${single ? ' single' : ''}`}>
          {!single && <Sidebar />}
          {open ? (
            <Boundary key={chatKey(open)} of={route.value} fallback={<BrokenChat />}>
              <Conversation id={open} />
            </Boundary>
          ) : (
            <Welcome />
          )}
        </div>
      </div>
      <DialogHost />
      <Toast />
      <Announcer />
    </>
  );
}

function useSystemTheme(): string {
  const [query] = useState(() => matchMedia('(prefers-color-scheme: dark)'));
  const [dark, setDark] = useState(query.matches);
  useEffect(() => {
    query.onchange = () => setDark(query.matches);
    return () => {
      query.onchange = null;
    };
  }, [query]);
  return dark ? 'dark' : 'light';
}

/** Without a session, the frame stays empty. The host page may still set `getToken`. */
export function Frame({ session, theme, t }: { session?: Session; theme: string; t: Translate }) {
  const system = useSystemTheme();
  return (
    <div
      class="frame"
      lang={t.locale}
      data-theme={/^(light|dark)$/.test(theme) ? theme : system}
      tabIndex={-1}
      onKeyDown={keepTyping}
      onKeyUp={keepTyping}
      onKeyPress={keepTyping}>
      {session && (
        <SessionContext.Provider value={session}>
          <Messenger />
        </SessionContext.Provider>
      )}
    </div>
  );
}
