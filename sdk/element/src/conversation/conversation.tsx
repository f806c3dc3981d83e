import { type ChatId, chatKey, type ChatMessage } from '@jindou/client';
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

import { RequestsBar } from '../dialogs/invites';
import { type Route, useSession } from '../frame/session';
import { ChatMenu } from '../list/chat_menu';
import { LiveAvatar } from '../parts/avatar';
import { Boundary, Broken } from '../parts/boundary';
import { Icon, IconButton } from '../parts/icon';
import { dotted, handleOf, typingText } from '../text/names';
import { membersText } from '../text/previews';
import { presenceText } from '../text/times';
import { ComposerOrBarrier } from './composer';
import { Details } from './details';
import { VoiceOutput } from './files/lazy_views';
import { NotesButton, NotesPanel } from './notes';
import { PinBar } from './pins';
import { sourceOf } from './source';
import { ThreadPanel, type ThreadRoute } from './thread';
import { Timeline } from './timeline';
import { UndoneNotice } from './undone_notice';
import { useTarget } from './use_target';

const pollMs = 2000;

/** A larger group has no system lines, and its members would cost many calls. */
const namedGroupMax = 200;

/** What is open beside the messages, or in their place: the details, a thread or the notes. */
type Panel = 'details' | ThreadRoute | Pick<Route, 'notes'>;

function Subtitle({ id }: { id: ChatId }) {
  const session = useSession();
  const { chat, t, titleOf } = session;
  const summary = chat.summary(id);
  const typing = typingText(session, id);
  const presence = id.type === 1 && chat.presence(id.id);
  const members = summary.memberCount > 0 ? membersText(t, summary.memberCount) : t('group');
  // Users choose their own names, so only the uid says who somebody is.
  const handle = titleOf(summary) !== id.id && handleOf(session, id.id);
  return (
    <p class={typing ? 'subtitle active' : 'subtitle'} part="subtitle">
      {typing ||
        (id.type === 1
          ? dotted(handle, presence && presenceText(t, presence, chat.nodeTime()))
          : members)}
    </p>
  );
}

function usePolling(id: ChatId) {
  const { chat, poll } = useSession();
  useEffect(() => {
    const timer =
      poll &&
      setInterval(() => {
        // After a failure, the next poll tries again.
        if (!document.hidden && chat.status === 'online') poll(id).catch(() => undefined);
      }, pollMs);
    return () => clearInterval(timer);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each chat has its own component, but `id` can be a new object.
  }, []);
}

function Heading({ id }: { id: ChatId }) {
  const { chat, t, titleOf } = useSession();
  const summary = chat.summary(id);
  const name = titleOf(summary);
  return (
    <>
      <LiveAvatar
        id={id.id}
        profile={{ ...summary, name }}
        online={id.type === 1 && chat.presence(id.id)?.online}
      />
      <div class="heading">
        <h2 part="title">
          <bdi>{name}</bdi>
        </h2>
        <Subtitle id={id} />
      </div>
      {summary.frozen && (
        <span class="frozen-mark" part="frozen-mark" title={t('frozen')}>
          <Icon name="lock" />
          {t('frozenChat')}
        </span>
      )}
    </>
  );
}

export function Conversation({ id }: { id: ChatId }) {
  const session = useSession();
  const { chat, can, t, has, titleOf, openChat, single, search, root, route } = session;
  const [target, setTarget] = useTarget(chatKey(id));
  const [panel, setPanel] = useState<Panel | undefined>({ notes: route.value.notes });
  const showsDetails = panel === 'details';
  const hasThreads = has('threads') && has('replies');
  const thread = hasThreads && !showsDetails && panel && 'rootSeq' in panel && panel;
  const notesRoute = showsDetails ? undefined : panel?.notes;
  const openThread = useCallback(
    (x: ChatMessage) =>
      setPanel({ rootSeq: x.threadRoot ?? x.seq, opener: x, at: x.threadRoot && x.seq }),
    [],
  );
  const header = useRef<HTMLElement>(null);
  const summary = chat.summary(id);
  const { notes } = summary;
  const awaitsNotes =
    !!notesRoute && !notes && (chat.status !== 'online' || chat.isProfileLoading(id));
  usePolling(id);
  // No notice names the new name of a member, but the list of members has it after each change.
  if (summary.memberCount > 0 && summary.memberCount <= namedGroupMax) chat.members(id);
  // A search result must not open behind a panel that covers the messages.
  useLayoutEffect(
    () =>
      route.subscribe(() => {
        if (route.value.notes) setPanel({ notes: route.value.notes });
        else if (!header.current?.clientHeight) setPanel(undefined);
      }),
    [route],
  );
  useLayoutEffect(() => {
    // A pop-up that opens again must not repeat the request.
    if (notesRoute) delete route.value.notes;
    if (!notesRoute || notes || awaitsNotes) return;
    // The user has lost the notes, and may still be typing. Keys do nothing in the frame.
    setPanel(undefined);
    if (!root.activeElement && session.mayFocus())
      root.querySelector<HTMLElement>('.frame')?.focus();
  }, [notesRoute, notes, awaitsNotes, root, route, session]);
  /** The focus returns to the first of `selectors` that the chat still has. */
  function closePanel(...selectors: string[]) {
    setPanel(undefined);
    queueMicrotask(() =>
      selectors
        .map((x) => root.querySelector<HTMLElement>(`.conversation ${x}`))
        .find((x) => x)
        ?.focus({ preventScroll: true }),
    );
  }
  const closeDetails = () => closePanel('> header .icon-button[aria-expanded]');
  const closeThread = (opener: string) =>
    closePanel(`${opener} .reply-count`, opener, '.message[tabindex="0"]');
  return (
    <>
      <section
        class={awaitsNotes ? 'conversation awaits-panel' : 'conversation'}
        part="conversation"
        aria-label={titleOf(summary)}>
        <header ref={header} part="header">
          {!single && (
            <IconButton icon="back" class="back" label={t('back')} onClick={() => openChat()} />
          )}
          <Boundary
            of={summary}
            fallback={
              <div class="heading">
                <Broken />
              </div>
            }>
            <Heading id={id} />
          </Boundary>
          <slot name="header" />
          {notes && (
            <NotesButton
              notes={notes}
              isOpen={!!notesRoute}
              onClick={() => setPanel(notesRoute ? undefined : { notes: {} })}
            />
          )}
          {can.search && has('search') && (
            <IconButton
              icon="search"
              class="search-chat"
              label={t('searchChat')}
              onClick={() =>
                search.set({ text: single ? search.value.text : '', within: { ...id } })
              }
            />
          )}
          {can.profiles && has('details') && (
            <IconButton
              icon="info"
              label={t('details')}
              aria-expanded={showsDetails}
              onClick={() => setPanel(showsDetails ? undefined : 'details')}
            />
          )}
          <ChatMenu summary={summary} inHeader />
        </header>
        <slot class="bar" name="chat-bar" />
        <Boundary of={summary}>
          <PinBar id={id} />
        </Boundary>
        <RequestsBar summary={summary} />
        <UndoneNotice id={id} />
        <VoiceOutput />
        <Timeline
          id={id}
          source={sourceOf(chat, id, route.value)}
          onThread={hasThreads ? openThread : undefined}
          onTarget={setTarget}
        />
        <ComposerOrBarrier id={id} target={target} onTarget={setTarget} />
      </section>
      {showsDetails && has('details') && <Details id={id} onClose={closeDetails} />}
      {notes && notesRoute && (
        <NotesPanel
          key={notes.chat.id}
          ticket={summary}
          id={notes.chat}
          route={notesRoute}
          onRoute={(x) => setPanel({ notes: x })}
          onClose={() => closePanel('.notes-button')}
        />
      )}
      {thread && (
        <ThreadPanel
          key={thread.rootSeq}
          id={id}
          route={thread}
          onRoute={setPanel}
          onClose={() => closeThread(`[data-seq="${thread.opener.seq}"]`)}
        />
      )}
    </>
  );
}
