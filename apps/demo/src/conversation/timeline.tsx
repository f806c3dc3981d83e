import type { ChatId, ChatMessage } from 'jindou-adapter';
import { Fragment } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { moveFocus } from '../frame/shortcuts';
import { Icon, IconButton } from '../parts/icon';
import { Store, useStore } from '../store';
import { failureText } from '../text/failures';
import { nameOf } from '../text/previews';
import { dayOf, dayText } from '../text/times';
import type { Target } from './conversation';
import { Message } from './message';
import { countsOf } from './receipts';
import { manages } from './rights';
import { useScrolling } from './scrolling';

/** Messages of one sender that are less far apart share a name and a picture. */
const runGapMs = 300_000;
const retryMs = 3000;

const pageIsVisible = new Store(!document.hidden);
document.addEventListener('visibilitychange', () => pageIsVisible.set(!document.hidden));

const continues = (a?: ChatMessage, b?: ChatMessage) =>
  !!a && !!b && a.from === b.from && b.time - a.time < runGapMs && dayOf(a.time) === dayOf(b.time);

/** Loads the newest page, or the one that the route names. `shown` is then set to the route. */
function useOpening(id: ChatId) {
  const { chat, route } = useSession();
  const wanted = route.value;
  const [state, setState] = useState<{ shown?: typeof wanted; failure?: unknown }>({});
  const [attempts, setAttempts] = useState(0);
  const retries = state.failure !== undefined && chat.status === 'online';
  useEffect(() => {
    let current = true;
    chat.open(id, wanted.at).then(() => current && setState({ shown: wanted }),
      (failure: unknown) => current && setState({ failure }));
    return () => { current = false; };
  }, [wanted, attempts]);
  useEffect(() => {
    const timer = retries ? setTimeout(() => setAttempts(attempts + 1), retryMs) : undefined;
    return () => clearTimeout(timer);
  }, [retries, state]);
  return state;
}

/** Runs one load at a time. After a failure it pauses, and then renders to try again. */
function usePaging() {
  const busy = useRef(false);
  const [, setRounds] = useState(0);
  return (load: () => Promise<void>) => {
    if (busy.current)
      return;
    busy.current = true;
    void load().catch(() => new Promise((done) => setTimeout(done, retryMs))).then(() => {
      busy.current = false;
      setRounds((x) => x + 1);
    });
  };
}

/** Returns the sequence number of the first message that was unread when the chat was opened. */
function useFirstUnread(id: ChatId): number {
  const { unread, last } = useSession().chat.summary(id);
  return useRef(unread > 0 && last ? last.seq - unread + 1 : -1).current;
}

function Spinner() {
  const { t } = useSession();
  return <div class="loading"><span class="spinner" role="img" aria-label={t('loading')} /></div>;
}

export function Timeline({ id, onTarget }: { id: ChatId; onTarget(x: Target): void }) {
  const { chat, can, t, route } = useSession();
  const { messages, loaded, hasOlder, hasNewer } = chat.timeline(id);
  const { unread } = chat.summary(id);
  const { shown, failure } = useOpening(id);
  const firstUnread = useFirstUnread(id);
  const page = usePaging();
  const { box, atEnd, onScroll, toEnd, toElement } = useScrolling({
    hasNewest: !hasNewer,
    onNearStart: () => shown && hasOlder && page(() => chat.loadOlder(id)),
    onNearEnd: () => shown && hasNewer && page(() => chat.loadNewer(id)),
  });

  useLayoutEffect(() => {
    const hit = shown?.at && box.current?.querySelector<HTMLElement>(`[data-seq="${shown.at}"]`);
    if (hit) {
      toElement(hit);
      hit.focus({ preventScroll: true });
    } else {
      toEnd();
    }
  }, [shown]);

  const last = messages.at(-1);
  const sending = last?.state === 'sending' ? last.key : undefined;
  useLayoutEffect(() => {
    if (sending)
      toEnd();
  }, [sending]);

  // A message can arrive between the render and its effect. It is not read yet.
  const newestShown = Math.max(0, ...messages.slice(-50).map((x) => x.seq));
  const isSeen = useStore(pageIsVisible) && loaded && !hasNewer && atEnd;
  useEffect(() => {
    if (isSeen && box.current?.clientHeight)
      chat.markRead(id, chat.timeline(id).messages === messages ? undefined : newestShown);
  });

  const isManager = manages(chat, id);
  const { reports, groupControls } = chat.features();
  const rowOf = (x: ChatMessage, i: number) => (
    <Fragment key={x.key}>
      {dayOf(x.time) !== dayOf(messages[i - 1]?.time ?? 0)
        && <p class="day">{dayText(t, x.time)}</p>}
      {x.seq === firstUnread && <p class="unread-line">{t('newMessages')}</p>}
      <Message message={x} onTarget={onTarget} t={t}
        name={nameOf(t, chat, x.from)} logo={chat.profile(x.from).logo}
        logoUrl={chat.profile(x.from).logoUrl}
        quotedName={x.reply && nameOf(t, chat, x.reply.from)}
        first={!continues(messages[i - 1], x) || x.seq === firstUnread}
        reactions={chat.reactions(x)} url={can.profiles ? chat.fileUrl(x) : ''}
        {...countsOf(can.profiles ? chat.receipt(x) : undefined)}
        marked={x.seq === shown?.at} tabStop={x === last}
        mayRecall={can.edit && (x.mine || isManager)} mayReport={reports && !x.mine && !!x.from}
        mayRemoveReactions={isManager && groupControls} />
    </Fragment>
  );

  return (
    <div class="timeline-frame">
      <div class="timeline" ref={box} onScroll={onScroll} role="log" aria-live="off"
        aria-label={t('messages')} onKeyDown={(e) => moveFocus(e, '.message')}>
        <div class={id.type === 1 ? 'messages' : 'messages of-group'}>
          {(loaded ? hasOlder : !failure) && <Spinner />}
          {messages.map(rowOf)}
          {hasNewer && <Spinner />}
          {!hasNewer && chat.typing(id).length > 0
            && <div class="typing" aria-hidden="true"><i /><i /><i /></div>}
        </div>
        {messages.length === 0 && (!!failure || (loaded && !hasOlder)) && <div class="empty">
          <Icon name={failure ? 'alert' : 'chat'} />
          <p>{failure ? failureText(t, failure) : t('noMessages')}</p>
        </div>}
      </div>
      {!atEnd && <div class="to-newest">
        <IconButton icon="down" label={t('toNewest')}
          onClick={() => route.set({ ...route.value, at: undefined })} />
        {unread > 0 && <span class="badge">{unread}</span>}
      </div>}
    </div>
  );
}
