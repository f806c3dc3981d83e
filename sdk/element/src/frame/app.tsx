import { chatKey, group } from '@jindou/client';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';

import { Conversation } from '../conversation/conversation';
import { useRemovalNotice } from '../conversation/removal';
import { useInvitation } from '../dialogs/invites';
import { partChanges, usePart } from '../lazy';
import { SingleSearch } from '../list/search_field';
import { Sidebar } from '../list/sidebar';
import { LiveChat, usePacedChanges } from '../live/live_chat';
import { Boundary, Broken } from '../parts/boundary';
import { DialogHost } from '../parts/dialog';
import { Icon } from '../parts/icon';
import { Toast } from '../parts/toast';
import { useChanges, useStore } from '../store';
import type { Translate } from '../text/language';
import { dayOf } from '../text/times';
import { Announcer } from './announcer';
import { hasEnded, isFinal } from './connection';
import { ConnectionBar } from './connection_bar';
import { Launcher, type Popup, useTopLayer } from './launcher';
import { offersNewChat, type Session, SessionContext, useSession } from './session';
import { isComposing, keepTyping, Shortcuts } from './shortcuts';
import { Sound } from './sound';
import { endSlots } from './tab_key';
import { useWatching } from './watching';

const clockCheckMs = 2000;

function Welcome() {
  const session = useSession();
  const { t } = session;
  return (
    <div class="conversation welcome">
      <div class="empty">
        <Icon name="chat" />
        <h2>{t(offersNewChat(session) ? 'chooseChat' : 'chooseListedChat')}</h2>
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

/** After a logout it has no button, because the page can still have a valid token. */
function Ended() {
  const { chat, t, has, single, restart, isGuest } = useSession();
  const { status } = chat;
  const sessionEnd = isFinal(chat) ? undefined : chat.sessionEnd;
  const label = useStore(isGuest) && sessionEnd ? 'closed' : (sessionEnd ?? status);
  return (
    <div class="messenger ended" data-status={status}>
      <div class="empty" role="status">
        <Icon name="lock" />
        <p>{t(label)}</p>
        {status !== 'closed' && (
          <button class="button primary" onClick={sessionEnd ? () => chat.reconnect() : restart}>
            {t('reconnect')}
          </button>
        )}
        {/* The page can have its own logout there. */}
        {sessionEnd && !single && has('account') && <slot name="account" />}
      </div>
    </div>
  );
}

/** Renders again at midnight, and in another time zone. A browser has no event for these. */
function useToday() {
  const { chat } = useSession();
  const [, setToday] = useState(dayOf(chat.nodeTime()));
  useEffect(() => {
    const timer = setInterval(() => setToday(dayOf(chat.nodeTime())), clockCheckMs);
    return () => clearInterval(timer);
  }, [chat]);
}

/** The frame takes the focus if a render removes its element. The shortcuts then still work. */
function useFocusInFrame() {
  const { root, mayFocus } = useSession();
  const hadFocus = !!root.activeElement;
  useLayoutEffect(() => {
    if (hadFocus && !root.activeElement && mayFocus())
      root.querySelector<HTMLElement>('.frame')?.focus({ preventScroll: true });
  });
}

function Messenger() {
  const { chat, route, openChat, single } = useSession();
  const { chat: open } = useStore(route);
  useChanges(chat);
  useChanges(partChanges);
  useRemovalNotice();
  useInvitation();
  useToday();
  useFocusInFrame();
  useWatching(open);
  const undoneAt = open && chat.timeline(open).undoneAt;
  useLayoutEffect(
    () =>
      chat.on('removed', (x) => {
        if (!route.value.chat || chatKey(route.value.chat) !== chatKey(x)) return;
        // A chat that a restore has just removed stays, so that it can say that.
        const isUndone = chat.timeline(x).undoneAt !== undoneAt;
        openChat(single || isUndone ? x : undefined); // A chat that stays is loaded again.
      }),
    [chat, openChat, route, single, undoneAt],
  );
  if (hasEnded(chat)) return <Ended />;
  return (
    <>
      <div class="messenger" data-status={chat.status}>
        <ConnectionBar />
        <div class={`panes${open ? ' has-chat' : ''}${single ? ' single' : ''}`}>
          {single ? <SingleSearch key={`search ${open && chatKey(open)}`} /> : <Sidebar />}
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

function Live() {
  const { chat, live } = useSession();
  usePacedChanges(chat);
  return hasEnded(chat) ? <Ended /> : <LiveChat key={live} id={group(live)} />;
}

function useMedia(condition: string): boolean {
  const [query] = useState(() => matchMedia(condition));
  const [matches, setMatches] = useState(query.matches);
  useEffect(() => {
    query.onchange = () => setMatches(query.matches);
    return () => {
      query.onchange = null;
    };
  }, [query]);
  return matches;
}

interface Props {
  /** Without it, the frame stays empty. The host page may still set `getToken`. */
  session?: Session;
  theme: string;
  t: Translate;
  sound: boolean;
  popup?: Popup;
}

/** A closed pop-up has only its launcher, so it loads no messages and marks none as read. */
export function Frame({ session, theme: chosen, t, sound, popup }: Props) {
  const system = useMedia('(prefers-color-scheme: dark)') ? 'dark' : 'light';
  const theme = /^(light|dark)$/.test(chosen) ? chosen : system;
  const box = useTopLayer(!!popup?.expanded);
  const contrast = usePart('contrast', useMedia('(forced-colors: active)')).code;
  useLayoutEffect(
    () => contrast?.adoptStyles(box.current?.parentNode as ShadowRoot),
    [contrast, box],
  );
  function onKeyDown(event: KeyboardEvent) {
    if (!popup?.expanded || event.key !== 'Escape' || event.defaultPrevented) return;
    if (isComposing(event) || session?.dialog.value) return;
    event.preventDefault();
    event.stopPropagation();
    popup.toggle();
  }
  return (
    <SessionContext.Provider value={session}>
      <div ref={box} class={popup ? 'popup' : 'inline'} onKeyDown={onKeyDown}>
        <slot name={endSlots[0]} />
        {popup && <Launcher popup={popup} theme={theme} t={t} />}
        {popup?.expanded !== false && (
          <div
            class="frame"
            part="panel"
            role={popup && 'dialog'}
            aria-label={popup && t('unnamedChat')}
            lang={t.locale}
            dir={t.dir}
            data-theme={theme}
            tabIndex={-1}
            onKeyDown={keepTyping}
            onKeyUp={keepTyping}
            onKeyPress={keepTyping}>
            {session?.live ? (
              <Live />
            ) : session ? (
              <Messenger />
            ) : (
              popup && (
                <div class="empty">
                  <span class="spinner" role="img" aria-label={t('loading')} />
                </div>
              )
            )}
          </div>
        )}
        <slot name={endSlots[1]} />
      </div>
      {session && !session.live && <Sound isOn={sound} />}
    </SessionContext.Provider>
  );
}
