/** @jsxRuntime classic */
/** @jsx h */
// The part with the controls of a voice message. They load no sound before a click.
/* eslint @typescript-eslint/no-unused-vars: ['error', { varsIgnorePattern: '^h$' }] */
import type { Chat, ChatMessage } from '@jindou/client';
import type { h } from 'preact';

import type { Kit } from './kit';
import { pauseMedia } from './pausing';
import { Playback } from './playback';

export { adoptStyles } from './voice_styles';

/** An arrow key moves by this many seconds, or by a tenth of a short message. */
const keySeconds = 5;

const directions: Record<string, number | undefined> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
};

interface Props extends Kit {
  message: ChatMessage;
}

const playbacks = new WeakMap<Chat, Playback>();

/** It lasts as long as the connection. */
function playbackOf(chat: Chat): Playback {
  const playback = playbacks.get(chat) ?? new Playback((x) => chat.fileUrl(x));
  playbacks.set(chat, playback);
  return playback;
}

const lengthText = (seconds: number, { t, localDuration }: Kit) =>
  localDuration(Math.round(seconds), t);

function PlayButton(props: Props) {
  // eslint-disable-next-line no-useless-assignment -- The JSX below calls `h`.
  const { message, chat, t, h, localDuration, Icon } = props;
  const playback = playbackOf(chat);
  const { seconds, length } = playback.placeOf(message);
  const action = playback.isPlaying(message) ? 'pause' : 'play';
  const hasBegun = seconds > 0 || playback.isLoaded(message);
  const times = [hasBegun && localDuration(seconds, t), length > 0 && lengthText(length, props)];
  return (
    <button class="play" disabled={!chat.fileUrl(message)} onClick={() => playback.toggle(message)}>
      <span class="play-icon">
        <Icon name={action} label={t(action)} />
      </span>
      <span class="heading">
        <span class="name">{t('voiceMessage')}</span>
        {/* A screen reader would say the name of the button again each second. */}
        <span class="subtitle" aria-hidden="true">
          <bdi dir="ltr">{times.filter((x) => x).join(' / ')}</bdi>
        </span>
      </span>
    </button>
  );
}

function SpeedButton(props: Props) {
  const { chat, t, h } = props;
  const playback = playbackOf(chat);
  return (
    <button
      class="speed"
      aria-label={t('speed', playback.speed)}
      onClick={() => playback.nextSpeed()}>
      <bdi dir="ltr">{t.number(playback.speed)}×</bdi>
    </button>
  );
}

function SeekBar(props: Props) {
  const { message, chat, t, h, localDuration } = props;
  const playback = playbackOf(chat);
  const { seconds, length } = playback.placeOf(message);
  function onKeyDown(event: KeyboardEvent) {
    const direction = directions[event.key];
    if (!direction || event.altKey || event.metaKey) return;
    // The list would move the focus to another message.
    event.stopPropagation();
    event.preventDefault();
    playback.seek(message, seconds + direction * Math.min(keySeconds, length / 10));
  }
  return (
    <input
      type="range"
      class="seek"
      dir="ltr"
      max={length || 1}
      step="any"
      value={seconds}
      disabled={!length}
      aria-label={t('voicePosition')}
      aria-valuetext={t('timeOfLength', localDuration(seconds, t), lengthText(length, props))}
      onKeyDown={onKeyDown}
      onInput={(e) => playback.seek(message, e.currentTarget.valueAsNumber)}
    />
  );
}

export function VoicePlayer(props: Props) {
  const { message, chat, t, h, useChanges, useEffect, useLayoutEffect, useRef, Unplayable } = props;
  const playback = playbackOf(chat);
  const box = useRef<HTMLDivElement>(null);
  useChanges(chat);
  useChanges(playback);
  const isLoaded = playback.isLoaded(message);
  const { hasFailed } = playback.placeOf(message);
  useLayoutEffect(() => {
    if (!isLoaded) return undefined;
    const observer = new IntersectionObserver((all) =>
      playback.noteSight(!!all.at(-1)?.isIntersecting),
    );
    observer.observe(box.current as HTMLElement);
    return () => {
      observer.disconnect();
      // The row has left the list, or another message has taken its turn.
      playback.noteSight(!playback.isLoaded(message));
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Each copy of the message is the same to `playback`.
  }, [isLoaded, playback]);
  useEffect(() => {
    // If the file is gone, a notice takes the place of the player.
    const url = hasFailed && chat.fileUrl(message);
    if (url) void chat.isFileGone(url);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- It asks once for each failure.
  }, [hasFailed]);
  return (
    <div class="player audio" part="player">
      <div class="voice" ref={box} role="group" aria-label={t('voiceMessage')}>
        <PlayButton {...props} />
        <SpeedButton {...props} />
        <SeekBar {...props} />
      </div>
      {hasFailed && <Unplayable message={message} why="cannotPlay" />}
    </div>
  );
}

function NowPlaying(props: Props) {
  const { chat, t, root, h, useLayoutEffect, useRef, IconButton } = props;
  const playback = playbackOf(chat);
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const x = box.current;
    return () => {
      if (x?.contains(root.activeElement))
        root.querySelector<HTMLElement>('.message[tabindex="0"]')?.focus({ preventScroll: true });
    };
  }, [root]);
  return (
    <div ref={box} class="now-playing" part="player" role="group" aria-label={t('voiceMessage')}>
      <PlayButton {...props} />
      <SpeedButton {...props} />
      <IconButton icon="close" label={t('stopVoice')} onClick={() => playback.stop()} />
    </div>
  );
}

/** Holds the sound of the open chat, and has its controls while the message is off the screen. */
export function VoiceOutput(kit: Kit) {
  const { chat, root, h, useChanges, useLayoutEffect, useRef } = kit;
  const playback = playbackOf(chat);
  const audio = useRef<HTMLAudioElement>(null);
  const message = playback.value;
  useChanges(playback);
  useChanges(chat);
  useLayoutEffect(() => {
    playback.use(audio.current as HTMLAudioElement);
    return () => playback.use();
  }, [playback]);
  useLayoutEffect(() => {
    if (!message) return;
    const { chat: id, seq, key } = message;
    // The result is undefined while the message loads.
    const now = seq
      ? chat.message(id, seq)
      : (chat.timeline(id).messages.find((x) => x.key === key) ?? null);
    if (chat.fileUrl(message) === '') playback.stop();
    else if (now !== undefined) playback.follow(now);
  });
  return (
    <div class="player voice-output">
      <audio ref={audio} preload="none" onPlay={(e) => pauseMedia(root, e.target)} />
      {message && !playback.isInSight && <NowPlaying {...kit} message={message} />}
    </div>
  );
}
