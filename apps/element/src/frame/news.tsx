// Tells the user of a new message: through the screen reader, and with a sound.
import { chatKey, type ChatMessage } from '@jindou/client';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';

import { Boundary } from '../parts/boundary';
import { nameOf } from '../text/names';
import { previewOf } from '../text/previews';
import { isSystemLine, lineText, uidsInLine } from '../text/system_lines';
import { useSession } from './session';

/** Many messages at once make one sound. */
const soundPauseMs = 2000;

/** The profile of a new sender loads after the message. The sender can also have none. */
const nameWaitMs = 2000;

/** Calls `onNews` for the messages of others in the chats that the element shows. */
function useNews(onNews: (message: ChatMessage, isOpen: boolean) => void) {
  const { chat, single, route, isListed } = useSession();
  const listener = useRef<(x: ChatMessage) => void>();
  listener.current = (x) => {
    const summary = chat.summary(x.chat);
    const isOpen = !!route.value.chat && chatKey(route.value.chat) === summary.key;
    const isShown = isOpen || (!single && isListed(summary));
    if (isShown && !x.mine && !x.blocked && !summary.mute) onNews(x, isOpen);
  };
  useLayoutEffect(() => chat.on('message', (x) => listener.current?.(x)), [chat]);
}

function Announcement({ message }: { message: ChatMessage }) {
  const session = useSession();
  // A name that arrives later would make the screen reader say the message again.
  const text = useMemo(
    () =>
      isSystemLine(message)
        ? lineText(session, message)
        : `${nameOf(session, message.from)}: ${previewOf(session.t, message)}`,
    // eslint-disable-next-line react-hooks/exhaustive-deps -- The screen reader must say a message only once.
    [message],
  );
  return <>{text}</>;
}

/** Is true while a name that the message needs can still arrive. Further messages add no time. */
function useNameWait(message?: ChatMessage): boolean {
  const { chat, can } = useSession();
  const [nameless, giveUp] = useState('');
  const uids = !message ? [] : isSystemLine(message) ? uidsInLine(message) : [message.from];
  const lacking = uids
    .filter((x) => can.profiles && x && x !== chat.uid && chat.profile(x, message?.chat).name === x)
    .join('@');
  const latest = useRef(lacking);
  latest.current = lacking;
  const isWaiting = lacking !== '' && lacking !== nameless;
  useEffect(() => {
    if (!isWaiting) return undefined;
    const timer = setTimeout(() => giveUp(latest.current), nameWaitMs);
    return () => clearTimeout(timer);
  }, [isWaiting, nameless]);
  return isWaiting;
}

/** Reads new messages to the user of a screen reader. */
export function Announcer() {
  const [message, announce] = useState<ChatMessage>();
  const { chat } = useSession();
  useNews((x) => announce(x));
  // The text stays in the page, so it must go when the user may no longer read it.
  useLayoutEffect(
    () =>
      chat.on('removed', (id) =>
        announce((x) => (x && chatKey(x.chat) === chatKey(id) ? undefined : x)),
      ),
    [chat],
  );
  useLayoutEffect(() => chat.on('status', () => announce(undefined)), [chat]);
  const isWaiting = useNameWait(message);
  return (
    <p class="unseen" aria-live="polite">
      {message && !isWaiting && (
        <Boundary of={message}>
          <Announcement message={message} />
        </Boundary>
      )}
    </p>
  );
}

/** Two rising notes. They need no file, and so no entry in a Content-Security-Policy. */
function chime(audio: AudioContext) {
  const now = audio.currentTime;
  const tone = new OscillatorNode(audio, { frequency: 660 });
  const volume = new GainNode(audio);
  tone.frequency.setValueAtTime(880, now + 0.1);
  volume.gain.setValueAtTime(0.15, now).exponentialRampToValueAtTime(0.001, now + 0.45);
  tone.connect(volume).connect(audio.destination);
  tone.start();
  tone.stop(now + 0.45);
}

/** Is silent for the chat that the user is looking at. */
export function Sound() {
  const { active } = useSession();
  const state = useRef<{ audio?: AudioContext; playedAt: number }>({ playedAt: 0 }).current;
  useEffect(() => {
    // A browser allows sound only after the user has used the page, and Safari only from an event.
    const ended = new AbortController();
    const allow = () => void (state.audio ??= new AudioContext()).resume();
    if (navigator.userActivation?.hasBeenActive) allow();
    for (const name of ['click', 'keydown'])
      addEventListener(name, allow, { capture: true, signal: ended.signal });
    return () => {
      ended.abort();
      void state.audio?.close();
    };
  }, [state]);
  useNews((message, isOpen) => {
    const isSeen = isOpen && (active ?? document.hasFocus());
    const isEarly = Date.now() - state.playedAt < soundPauseMs;
    if (isSeen || isEarly || isSystemLine(message) || state.audio?.state !== 'running') return;
    state.playedAt = Date.now();
    chime(state.audio);
  });
  return null;
}
