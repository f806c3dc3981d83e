import type { ChatId, ChatMessage } from '@jindou/client';
import { useEffect, useRef, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { ChatMenu } from '../list/chat_menu';
import { LiveAvatar } from '../parts/avatar';
import { Boundary, Broken } from '../parts/boundary';
import { IconButton } from '../parts/icon';
import { useStore } from '../store';
import type { Label } from '../text/language';
import { dotted, handleOf, typingText } from '../text/names';
import { membersText } from '../text/previews';
import { presenceText } from '../text/times';
import { Composer } from './composer';
import { Details } from './details';
import { VoiceOutput } from './files/voice_player';
import { PinBar } from './pins';
import { barrierText, writingBarrier } from './rights';
import { Timeline } from './timeline';

const pollMs = 2000;

/** A larger group has no system lines, and its members would cost many calls. */
const namedGroupMax = 200;

/** The message that the text field answers or edits. */
export interface Target {
  kind: 'reply' | 'edit';
  message: ChatMessage;
}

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
      {typing || (id.type === 1 ? dotted(handle, presence && presenceText(t, presence)) : members)}
    </p>
  );
}

/** Takes the place of the text field. */
function Barrier({ id, reason }: { id: ChatId; reason: Label }) {
  const { chat, t, attempt } = useSession();
  return (
    <p class="barrier" role="status">
      {barrierText(chat, t, id, reason)}
      {reason === 'youBlocked' && (
        <button class="link" onClick={() => attempt(chat.unblock(id.id))}>
          {t('unblock')}
        </button>
      )}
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
  const { chat, titleOf } = useSession();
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
    </>
  );
}

export function Conversation({ id }: { id: ChatId }) {
  const { chat, can, t, has, titleOf, openChat, single, search, isGuest } = useSession();
  const [target, setTarget] = useState<Target>();
  const [showsDetails, showDetails] = useState(false);
  const header = useRef<HTMLElement>(null);
  const summary = chat.summary(id);
  // After a login has ended, the user is still known, and the browser keeps what is written.
  const barrier = useStore(isGuest) && !chat.uid ? 'notLoggedIn' : writingBarrier(chat, id);
  const renders = useRef(0);
  renders.current += 1;
  usePolling(id);
  // No notice names the new name of a member, but the list of members has it after each change.
  if (summary.memberCount > 0 && summary.memberCount <= namedGroupMax) chat.members(id);
  function closeDetails() {
    showDetails(false);
    queueMicrotask(() => header.current?.querySelector<HTMLElement>('[aria-expanded]')?.focus());
  }
  return (
    <>
      <section class="conversation" part="conversation" aria-label={titleOf(summary)}>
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
              onClick={() => showDetails(!showsDetails)}
            />
          )}
          <ChatMenu summary={summary} inHeader />
        </header>
        <slot class="bar" name="chat-bar" />
        <Boundary of={summary}>
          <PinBar id={id} />
        </Boundary>
        <VoiceOutput />
        <Timeline id={id} onTarget={setTarget} />
        {barrier ? (
          <Barrier id={id} reason={barrier} />
        ) : (
          <Composer
            id={id}
            opensChat={renders.current === 1}
            target={target}
            onTarget={setTarget}
          />
        )}
      </section>
      {showsDetails && has('details') && <Details id={id} onClose={closeDetails} />}
    </>
  );
}
