// The messages of a chat or of a thread: where the list opens, what it loads, and what is read.
import type { ChatId } from '@jindou/client';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useReducer } from 'preact/hooks';

import { useSession } from '../frame/session';
import { Icon, IconButton } from '../parts/icon';
import { Spinner } from '../parts/spinner';
import { failureText } from '../text/failures';
import type { Label } from '../text/language';
import { type ListProps, MessageList } from './message_list';
import { noteSpot, useOpening, usePaging } from './opening';
import { PrintContext, usePrinting } from './printing';
import { useReading } from './reading';
import { type Screen, useScrolling, useSending, useSlice } from './scrolling';
import type { Range } from './slice';
import type { Source } from './source';

/** Decides which messages are rendered, and where the list stands. */
function usePlace(id: ChatId, source: Source) {
  const { chat, root, mayFocus } = useSession();
  const { messages, hasOlder, hasNewer, unread, readTo } = source;
  const opening = useOpening(id, source);
  const { shown, isLoading } = opening;
  const page = usePaging();
  const [, render] = useReducer((x: number) => x + 1, 0);
  const firstUnread =
    unread > 0 ? messages.find((x) => x.seq > readTo && !x.mine && !x.quiet) : undefined;
  const view = useMemo(() => {
    const target = shown?.at ? messages.find((x) => x.seq >= (shown.at ?? 0)) : firstUnread;
    const isFirst = !hasOlder || (messages[0]?.seq ?? 0) <= readTo + 1;
    const range: Range = { first: target?.key };
    return {
      range,
      hit: shown?.at && target?.seq,
      placed: false,
      line: isFirst || !shown?.at ? firstUnread?.seq : undefined,
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- The view is chosen at the opening. Later messages must not move it.
  }, [shown]);
  const { start, end, lastOnScreen, growFor } = useSlice(messages, view);
  const hasNewest = !hasNewer && end === messages.length;

  function onScreen(screen: Screen) {
    if (growFor(screen) || isLoading) return;
    if (screen.nearEnd && hasNewer && end === messages.length) page(() => source.loadNewer());
    else if (screen.nearStart && hasOlder && start === 0) page(() => source.loadOlder());
  }

  function onStopAtUnread() {
    view.line = firstUnread?.seq;
    render(undefined);
  }

  const prints: boolean = usePrinting(() => box.current);
  const scrolling = useScrolling({
    hasNewest,
    prints,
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
    () => (isShown ? () => noteSpot(chat, source.key, scrolling.spot()) : undefined),
    // eslint-disable-next-line react-hooks/exhaustive-deps -- It runs when the user leaves the list.
    [isShown],
  );
  useReading(id, box, {
    messages,
    thread: source.thread,
    at: shown?.at,
    isPlaced: () => !!shown && !isLoading && !prints && !scrolling.isMoving(),
  });
  const slice = prints ? { start: 0, end: messages.length } : { start, end };
  return { ...opening, ...scrolling, ...slice, prints, hasNewest, lastOnScreen, line: view.line };
}

interface Props extends ListProps {
  source: Source;
  /** Stands above the first message. */
  children?: ComponentChildren;
}

export function Timeline({ source, children, ...props }: Props) {
  const { id } = props;
  const { chat, t, isGuest } = useSession();
  const { messages, loaded, hasOlder, unread } = source;
  const place = usePlace(id, source);
  const { shown, failure = source.error, start, hasNewest, prints } = place;
  const isNotes = !!chat.summary(id).notesOf;
  useSending(chat, source.sent, place.toNewest);
  const missing = (label: Label) => (prints ? <p class="hint">{t(label)}</p> : <Spinner />);
  const lacksStart = start > 0 || (loaded ? hasOlder : !failure && !isGuest.value);
  return (
    <PrintContext.Provider value={prints}>
      <MessageList
        {...props}
        messages={messages}
        place={place}
        unreadSeq={place.line}
        markedSeq={shown?.offset === undefined ? shown?.at : undefined}
        before={lacksStart ? missing('earlierMissing') : children}
        after={
          <>
            {(prints ? source.hasNewer : !hasNewest) && missing('laterMissing')}
            {hasNewest && chat.typing(id).length > 0 && (
              <div class="typing" aria-hidden="true">
                <i />
                <i />
                <i />
              </div>
            )}
            {(messages.length === 0 ? !!failure || (loaded && !hasOlder) : !!source.error) && (
              <div class="empty">
                <Icon name={failure ? 'alert' : isNotes ? 'note' : 'chat'} />
                <p>{failure ? failureText(t, failure) : t(isNotes ? 'noNotes' : 'noMessages')}</p>
              </div>
            )}
          </>
        }>
        {!place.atEnd && (
          <div class="to-newest">
            <IconButton icon="down" label={t('toNewest')} onClick={place.toNewest} />
            {/* A thread counts only its loaded replies. */}
            {unread > 0 && !(source.thread && source.hasNewer) && (
              <span class="badge">{unread}</span>
            )}
          </div>
        )}
      </MessageList>
    </PrintContext.Provider>
  );
}
