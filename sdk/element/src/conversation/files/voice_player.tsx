// The controls of a voice message. They load nothing before a click.
import type { ChatMessage } from '@jindou/client';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';

import { useSession } from '../../frame/session';
import { Icon, IconButton } from '../../parts/icon';
import { useChanges, useStore } from '../../store';
import type { Translate } from '../../text/language';
import { localDuration } from '../../text/times';
import { pauseMedia } from './playback';
import { Unplayable } from './saving';

/** An arrow key moves by this many seconds, or by a tenth of a short message. */
const keySeconds = 5;

const directions: Record<string, number | undefined> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
};

interface Props {
  message: ChatMessage;
}

const lengthText = (seconds: number, t: Translate) => localDuration(Math.round(seconds), t);

function PlayButton({ message }: Props) {
  const { chat, t, playback } = useSession();
  const { seconds, length } = playback.placeOf(message);
  const action = playback.isPlaying(message) ? 'pause' : 'play';
  const hasBegun = seconds > 0 || playback.isLoaded(message);
  const times = [hasBegun && localDuration(seconds, t), length > 0 && lengthText(length, t)];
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

function SpeedButton() {
  const { t, playback } = useSession();
  return (
    <button
      class="speed"
      aria-label={t('speed', playback.speed)}
      onClick={() => playback.nextSpeed()}>
      <bdi dir="ltr">{t.number(playback.speed)}×</bdi>
    </button>
  );
}

function SeekBar({ message }: Props) {
  const { t, playback } = useSession();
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
      aria-valuetext={t('timeOfLength', localDuration(seconds, t), lengthText(length, t))}
      onKeyDown={onKeyDown}
      onInput={(e) => playback.seek(message, e.currentTarget.valueAsNumber)}
    />
  );
}

export function VoicePlayer({ message }: Props) {
  const { chat, t, playback } = useSession();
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
        <PlayButton message={message} />
        <SpeedButton />
        <SeekBar message={message} />
      </div>
      {hasFailed && <Unplayable message={message} why="cannotPlay" />}
    </div>
  );
}

function NowPlaying({ message }: Props) {
  const { t, root, playback } = useSession();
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
      <PlayButton message={message} />
      <SpeedButton />
      <IconButton icon="close" label={t('stopVoice')} onClick={() => playback.stop()} />
    </div>
  );
}

/** Holds the sound of the open chat, and has its controls while the message is off the screen. */
export function VoiceOutput() {
  const { chat, root, has, playback } = useSession();
  const audio = useRef<HTMLAudioElement>(null);
  const message = useStore(playback);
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
    if (!has('voice-player') || chat.fileUrl(message) === '') playback.stop();
    else if (now !== undefined) playback.follow(now);
  });
  return (
    <div class="player voice-output">
      <audio ref={audio} preload="none" onPlay={(e) => pauseMedia(root, e.target)} />
      {message && !playback.isInSight && <NowPlaying message={message} />}
    </div>
  );
}
