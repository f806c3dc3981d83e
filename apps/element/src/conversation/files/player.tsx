// Plays a sound or a video with the browser's controls. It loads nothing before a click.
import type { Attachment, ChatMessage } from '@jindou/client';
import { h } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useSession } from '../../frame/session';
import { Icon } from '../../parts/icon';
import { useChanges } from '../../store';
import { dotted } from '../../text/names';
import { fileTitle, isVoice, sizeText } from '../../text/previews';
import { durationText } from '../../text/times';
import { frameOf } from './frame';

interface Props {
  message: ChatMessage;
  file: Attachment;
}

/** The address is no property of the rendered element, so a renewed one does not restart it. */
function usePlayback(url?: string) {
  const { chat, root } = useSession();
  const ref = useRef<HTMLMediaElement>(null);
  const [state, setState] = useState<'idle' | 'started' | 'failed'>('idle');
  useLayoutEffect(() => {
    // The button that had the focus is gone.
    if (state === 'started') ref.current?.focus({ preventScroll: true });
  }, [state]);

  /** Safari plays only during the click, so this cannot wait for a render. */
  function load(plays: boolean) {
    const x = ref.current as HTMLMediaElement;
    const { currentTime } = x;
    x.src = url ?? '';
    x.currentTime = currentTime;
    if (plays) x.play().catch(() => undefined); // The event `error` reports a failure.
    setState('started');
  }

  /** If the file is gone, a notice takes the place of the player. */
  async function fail() {
    if (!url || !(await chat.isFileGone(url))) setState('failed');
  }

  const mediaProps = {
    ref,
    controls: true,
    preload: 'none' as const,
    hidden: state !== 'started',
    // An address expires, and the browser can ask for the rest of a file hours later.
    onError: () =>
      url && ref.current?.getAttribute('src') !== url ? load(!ref.current?.paused) : void fail(),
    onPlay: () =>
      root
        .querySelectorAll<HTMLMediaElement>('audio, video')
        .forEach((x) => x === ref.current || x.pause()),
  };
  return { state, mediaProps, start: () => load(true) };
}

export function Player({ message, file }: Props) {
  const { chat, t } = useSession();
  useChanges(chat);
  const url = chat.fileUrl(message);
  const { state, mediaProps, start } = usePlayback(url);
  const title = fileTitle(t, message);
  const facts = dotted(
    !!file.duration && durationText(file.duration),
    file.size > 0 && !isVoice(message) && sizeText(t, chat.fileSize(message)),
  );
  const isVideo = file.media === 'video';
  // Without a cover, the preview is the video itself.
  const cover = file.thumbnail && chat.previewUrl(message);

  return (
    <div class={`player ${file.media}`} part="player">
      <div class="screen" style={isVideo ? frameOf(file, 9 / 16) : undefined}>
        {h(isVideo ? 'video' : 'audio', {
          ...mediaProps,
          'playsinline': true,
          'aria-label': title,
        })}
        {state !== 'started' && (
          <button class="play" disabled={!url} onClick={start}>
            {cover && cover !== url && (
              <img src={cover} alt="" loading="lazy" onError={() => void chat.isFileGone(cover)} />
            )}
            <span class="play-icon">
              <Icon name="play" label={t('play')} />
            </span>
            <span class="heading">
              <bdi class="name">{title}</bdi>
              <span class="subtitle">{facts}</span>
            </span>
          </button>
        )}
      </div>
      {state === 'failed' && (
        <p class="unplayable" role="alert">
          {t('cannotPlay')}{' '}
          <a href={url} download={file.name} target="_blank" rel="noopener noreferrer">
            {t('save')} <bdi>{file.name}</bdi>
          </a>
        </p>
      )}
    </div>
  );
}
