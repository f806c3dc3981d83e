import type { ChatId, ChatMessage } from '@jindou/client';
import { useLayoutEffect, useMemo, useReducer, useRef, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { moveFocus } from '../frame/shortcuts';
import { rowsOf } from '../parts/boundary';
import { Icon, IconButton } from '../parts/icon';
import { Spinner } from '../parts/spinner';
import { failureText } from '../text/failures';
import { nameOf } from '../text/names';
import { dayOf, dayText } from '../text/times';
import type { Target } from './conversation';
import { useFocusKeeping } from './focus';
import { BrokenMessage, Message } from './message';
import { noteSpot, useOpening, usePaging } from './opening';
import { mayPin, pinsOf } from './pins';
import { useReading } from './reading';
import { countsOf } from './receipts';
import { may, mayBar, mayChange, maySilenceSender, useTimeLimits, writingBarrier } from './rights';
import { type Screen, useScrolling } from './scrolling';
import { type Range, sliceAround } from './slice';
import { useTaps } from './taps';

/** Messages of one sender that are less far apart share a name and a picture. */
const runGapMs = 300_000;

const continues = (a?: ChatMessage, b?: ChatMessage) =>
  !!a?.from && a.from === b?.from && b.time - a.time < runGapMs && dayOf(a.time) === dayOf(b.time);

/** Decides which messages are rendered, and where the list stands. */
function usePlace(id: ChatId) {
  const { chat, root, mayFocus } = useSession();
  const { messages, hasOlder, hasNewer } = chat.timeline(id);
  const { unread, readTo } = chat.summary(id);
  const opening = useOpening(id);
  const { shown, isLoading } = opening;
  const page = usePaging();
  const [, render] = useReducer((x: number) => x + 1, 0);
  const [lastOnScreen, setLastOnScreen] = useState<string>();
  const firstUnread = unread > 0 ? messages.find((x) => x.seq > readTo && !x.mine) : undefined;
  const view = useMemo(() => {
    const target = shown?.at ? messages.find((x) => x.seq >= (shown.at ?? 0)) : firstUnread;
    const isFirst = !hasOlder || (messages[0]?.seq ?? 0) <= readTo + 1;
    return {
      range: { first: target?.key } as Range,
      hit: shown?.at && target?.seq,
      placed: false,
      line: isFirst || !shown?.at ? firstUnread?.seq : undefined,
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- The view is chosen at the opening. Later messages must not move it.
  }, [shown]);
  const [start, end] = sliceAround(messages, view.range);
  const hasNewest = !hasNewer && end === messages.length;

  function onScreen(screen: Screen) {
    setLastOnScreen(screen.last);
    const [from, to] = sliceAround(messages, screen);
    const grows = (screen.nearStart && from < start) || (screen.nearEnd && to > end);
    // Without a message of its own, the range would move with the end of the chat.
    if (grows || !messages.some((x) => x.key === view.range.first)) view.range = screen;
    if (grows) render(undefined);
    else if (!isLoading && screen.nearEnd && hasNewer && end === messages.length)
      page(() => chat.loadNewer(id));
    else if (!isLoading && screen.nearStart && hasOlder && start === 0)
      page(() => chat.loadOlder(id));
  }

  function onStopAtUnread() {
    view.line = firstUnread?.seq;
    render(undefined);
  }

  const scrolling = useScrolling({
    hasNewest,
    unreadSeq: firstUnread?.seq,
    onScreen,
    onStopAtUnread,
  });
  const { box } = scrolling;
  useLayoutEffect(() => {
    if (view.placed) {
      scrolling.restore();
      return;
    }
    view.placed = true;
    const hit = box.current?.querySelector<HTMLElement>(`[data-seq="${view.hit}"]`);
    const returns = shown?.offset !== undefined;
    scrolling.jump(returns ? hit?.querySelector('.bubble') : hit, shown?.offset);
    // While the messages were loading, the user can have begun to write.
    if (!returns && mayFocus() && !root.activeElement?.matches('textarea'))
      hit?.focus({ preventScroll: true });
  });
  const isShown = !!shown;
  useLayoutEffect(
    () => (isShown ? () => noteSpot(chat, id, scrolling.spot()) : undefined),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- It runs when the user leaves the chat.
    [isShown],
  );
  useReading(id, box, {
    messages,
    at: shown?.at,
    isPlaced: () => !!shown && !isLoading && !scrolling.isMoving(),
  });
  return { ...opening, ...scrolling, start, end, hasNewest, lastOnScreen, line: view.line };
}

/** Calls `onSend` when the user sends a message, but not for one that was waiting before. */
function useSending(id: ChatId, onSend: () => void) {
  const { last } = useSession().chat.summary(id);
  const openedAt = useRef(Date.now()).current;
  const key = last && last.state !== 'sent' && last.time >= openedAt ? last.key : undefined;
  useLayoutEffect(() => {
    if (key) onSend();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- It runs once for each sent message.
  }, [key]);
}

export function Timeline({ id, onTarget }: { id: ChatId; onTarget: (x: Target) => void }) {
  const session = useSession();
  const { chat, can, t, has, isGuest } = session;
  const { messages, loaded, hasOlder } = chat.timeline(id);
  const { unread } = chat.summary(id);
  const { box, shown, failure, start, end, hasNewest, line, ...place } = usePlace(id);
  const focusHandlers = useFocusKeeping(box);
  const tapHandlers = useTaps();
  useSending(id, place.toNewest);
  const rendered = messages.slice(start, end);
  const tabStop =
    (!place.atEnd && rendered.find((x) => x.key === place.lastOnScreen)) || rendered.at(-1);

  useTimeLimits(chat, rendered);
  const isManager = may(chat, id, 'recallAny');
  const { reports } = chat.features();
  const hasEdits = can.edit && has('edits');
  const pins = pinsOf(session, id);
  const rightsInChat = { mayReply: !writingBarrier(chat, id), mayReact: may(chat, id, 'react') };
  const isPinned = (x: ChatMessage) => pins.some((pin) => pin.message.seq === x.seq);
  const rightsFor = (x: ChatMessage) => ({
    ...rightsInChat,
    message: x,
    mayEdit: hasEdits && mayChange(chat, x, 'edit'),
    mayRecall: hasEdits && (isManager || mayChange(chat, x, 'recall')),
    mayPin: mayPin(session, x, isPinned(x)),
    pinned: isPinned(x),
    mayReport: reports && has('reports') && !x.mine && !!x.from,
    mayBar: mayBar(chat, x),
    maySilence: maySilenceSender(chat, x),
  });
  const rowOf = (x: ChatMessage, i: number) => (
    <>
      {dayOf(x.time) !== dayOf(messages[i - 1]?.time ?? 0) && (
        <p class="day" part="day">
          {dayText(t, x.time)}
        </p>
      )}
      {x.seq === line && <p class="unread-line">{t('newMessages')}</p>}
      <Message
        {...rightsFor(x)}
        onTarget={onTarget}
        t={t}
        name={nameOf(session, x.from)}
        role={x.from && has('admin-badges') ? chat.roleOf(id, x.from) : 'member'}
        logo={chat.profile(x.from).logo}
        logoUrl={chat.profile(x.from).logoUrl}
        first={!continues(messages[i - 1], x) || x.seq === line}
        reactions={chat.reactions(x)}
        url={can.profiles ? chat.previewUrl(x) : ''}
        {...countsOf(can.profiles ? chat.receipt(x) : undefined)}
        marked={x.seq === shown?.at && shown.offset === undefined}
        tabStop={x === tabStop}
        mayDiscard={x.state === 'sending' && chat.status === 'online' && !x.upload}
        mayRemoveReactions={isManager}
      />
    </>
  );

  return (
    <div class="timeline-frame" {...focusHandlers} {...tapHandlers}>
      <div
        class="timeline"
        part="messages"
        ref={box}
        onScroll={place.onScroll}
        role="log"
        aria-live="off"
        aria-label={t('messages')}
        onKeyDown={(e) => moveFocus(e, '.message')}
        onClickCapture={(e) => (e.target as Element).matches('.show-rest') && place.stay()}>
        <div class={id.type === 1 ? 'messages' : 'messages of-group'}>
          {(start > 0 || (loaded ? hasOlder : !failure && !isGuest.value)) && <Spinner />}
          {rowsOf(
            rendered,
            (x) => x.key,
            (x, i) => rowOf(x, start + i),
            (x) => (
              <BrokenMessage
                {...rightsFor(x)}
                tabStop={x === tabStop}
                mayDiscard={x.state !== 'sent'}
              />
            ),
          )}
          {!hasNewest && <Spinner />}
          {hasNewest && chat.typing(id).length > 0 && (
            <div class="typing" aria-hidden="true">
              <i />
              <i />
              <i />
            </div>
          )}
        </div>
        {messages.length === 0 && (!!failure || (loaded && !hasOlder)) && (
          <div class="empty">
            <Icon name={failure ? 'alert' : 'chat'} />
            <p>{failure ? failureText(t, failure) : t('noMessages')}</p>
          </div>
        )}
      </div>
      {!place.atEnd && (
        <div class="to-newest">
          <IconButton icon="down" label={t('toNewest')} onClick={place.toNewest} />
          {unread > 0 && <span class="badge">{unread}</span>}
        </div>
      )}
    </div>
  );
}
