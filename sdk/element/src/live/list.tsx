// The messages of a live chat. The list follows the newest one, until the viewer scrolls up.
import type { ChatMessage } from '@jindou/client';
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useFocusKeeping } from '../conversation/focus';
import { pinsOf } from '../conversation/pins';
import type { Target } from '../conversation/target';
import { discard } from '../conversation/unsent';
import { useSession } from '../frame/session';
import { moveFocus } from '../frame/shortcuts';
import { Boundary, Broken } from '../parts/boundary';
import { Icon } from '../parts/icon';
import { authorOf, nameOf } from '../text/names';
import { previewOf } from '../text/previews';
import { isStatusLine, isSystemLine } from '../text/system_lines';
import type { LiveProps } from './field';
import { LiveRow } from './row';

/** Within this many pixels of an end, the list counts as scrolled to that end. */
const edge = 24;

/** A viewer can scroll back until the list has this many messages. */
const rowsMax = 500;

/** A screen reader gets the newest message at this interval. It cannot say 20 a second. */
const announceMs = 4000;

/** The text follows the list, so a removed message leaves the page. */
function Announcer({ messages }: { messages: readonly ChatMessage[] }) {
  const session = useSession();
  const newest = useRef(0);
  newest.current = messages.filter((x) => !x.mine && !x.blocked).at(-1)?.seq ?? 0;
  const [first] = useState(newest.current);
  const [seq, announce] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => announce(newest.current), announceMs);
    return () => clearInterval(timer);
  }, []);
  const x = seq > first && messages.find((y) => y.seq === seq && !y.blocked);
  return (
    <p class="unseen" aria-live="polite">
      {x && (
        <span key={seq}>
          {`${nameOf(session, authorOf(session, x), x.chat)}: ${previewOf(session.t, x)}`}
        </span>
      )}
    </p>
  );
}

/** The list is laid out from its end. So the browser itself follows new messages. */
function useFollowing({ id, watch }: LiveProps) {
  const { chat, attempt } = useSession();
  const { messages, hasOlder } = chat.timeline(id);
  const box = useRef<HTMLDivElement>(null);
  const wasAtEnd = useRef(true);
  const { paused } = watch.view();
  useLayoutEffect(() => {
    if (!paused) box.current?.scrollTo(0, 0);
  }, [paused]);
  function loadOlder() {
    watch.pause();
    attempt(chat.loadOlder(id));
  }
  const onOlder = hasOlder && messages.length < rowsMax ? loadOlder : undefined;
  function onScroll() {
    const { scrollTop, scrollHeight, clientHeight } = box.current as HTMLElement;
    const atEnd = -scrollTop < edge;
    if (!atEnd) watch.pause();
    else if (!wasAtEnd.current) watch.resume();
    wasAtEnd.current = atEnd;
    if (!atEnd && scrollHeight - clientHeight + scrollTop < edge) onOlder?.();
  }
  return { box, onScroll, onOlder };
}

export function LiveList(props: LiveProps) {
  const session = useSession();
  const { chat, t, has } = session;
  const { id, watch, text } = props;
  const { paused, waiting, skips } = watch.view();
  const { messages: all, loaded } = chat.timeline(id);
  const { box, onScroll, onOlder } = useFollowing(props);
  const focusHandlers = useFocusKeeping(box, !paused);
  // Safari gives the focus to the message around a pressed button.
  const pressesButton = useRef(false);
  const endPress = () => void (pressesButton.current = false);
  const [chosen, choose] = useState('');
  // The names in a line about members would cost each viewer a call.
  const isShown = (x: ChatMessage) =>
    !x.recalled && (!isSystemLine(chat, x) || (has('lines') && isStatusLine(chat, x)));
  const messages = all.filter(isShown);
  const pins = pinsOf(session, id);
  const pinned = pins.find((x) => !x.message.blocked)?.message;
  const afterSkips = skips.map((seq) => messages.find((x) => x.seq >= seq));
  const onTarget = useCallback(
    ({ message }: Target) => {
      text.set(`${message.text} ${text.value}`.trim());
      void discard(session, message);
    },
    [session, text],
  );

  /** A message that the viewer has chosen must stand still. A vote or a reaction pauses nothing. */
  function onFocus(event: FocusEvent) {
    const target = event.target as HTMLElement;
    if (pressesButton.current || target === box.current) return;
    if (!target.matches('.message, :focus-visible')) return;
    choose(target.closest<HTMLElement>('.message')?.dataset.key ?? '');
    if (box.current?.contains(target)) watch.pause();
  }

  function follow() {
    box.current?.focus({ preventScroll: true }); // The button is about to disappear.
    choose('');
    watch.resume();
  }

  const rowOf = (x: ChatMessage, key: string, tabStop: boolean) => (
    <Boundary key={key} of={x} fallback={<Broken />}>
      {key === x.key && afterSkips.includes(x) && <p class="unread-line">{t('skipped')}</p>}
      <LiveRow
        message={x}
        place={key}
        isChosen={key === chosen}
        isPinned={pins.some((pin) => pin.message.seq === x.seq)}
        {...{ tabStop, onTarget }}
      />
    </Boundary>
  );
  return (
    <div
      class="live-messages"
      {...focusHandlers}
      onFocusCapture={onFocus}
      onPointerDown={(e) => (pressesButton.current = !!(e.target as Element).closest('button'))}
      onPointerCancel={endPress}
      onClickCapture={endPress}
      onKeyDownCapture={endPress}>
      {pinned && (
        <div class="pin-bar" part="pins">
          <Icon name="pin" label={t('pinnedMessage')} />
          {rowOf(pinned, `pin ${pinned.seq}`, true)}
        </div>
      )}
      <div
        class="timeline"
        part="messages"
        ref={box}
        role="log"
        tabIndex={-1}
        aria-live="off"
        aria-label={t('messages')}
        onScroll={onScroll}
        onKeyDown={(e) => moveFocus(e, 'article.message')}>
        <div class="messages">
          {onOlder && (
            <button class="link older" onClick={onOlder}>
              {t('showMore')}
            </button>
          )}
          {messages.map((x) => rowOf(x, x.key, x === messages.at(-1)))}
          {messages.length === 0 && <p class="empty">{t(loaded ? 'noMessages' : 'loading')}</p>}
        </div>
      </div>
      {paused && (
        <button
          class="button primary follow"
          part="follow"
          onMouseDown={(e) => e.preventDefault() /* the focus decides its place */}
          onClick={follow}>
          <Icon name="down" />
          {waiting > 0 ? `${t('newMessages')} (${t.number(waiting)})` : t('toNewest')}
        </button>
      )}
      {loaded && <Announcer messages={messages} />}
    </div>
  );
}
