// Plays a sound or a video with the browser's controls. It loads nothing before a click.
import type { Attachment, ChatMessage } from '@jindou/client';
import { h } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useSession } from '../../frame/session';
import { Icon } from '../../parts/icon';
import { useChanges } from '../../store';
import { dotted } from '../../text/names';
import { fileTitle, isVoice, sizeText } from '../../text/previews';
import { localDuration } from '../../text/times';
import { type Sides, videoFrameOf } from './frame';
import { pauseMedia } from './pausing';
import { Unplayable } from './saving';

interface Props {
  message: ChatMessage;
  file: Attachment;
}

/** The address is no property of the rendered element, so a renewed one does not restart it. */
function usePlayback(url?: string) {
  const { chat, root } = useSession();
  const ref = useRef<HTMLMediaElement>(null);
  const [state, setState] = useState<'idle' | 'started' | 'failed'>('idle');
  /** The true size of a video. It is 0 if the browser knows only the codec of the sound. */
  const [sides, setSides] = useState<Sides>();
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

  function measure() {
    const { videoWidth: width, videoHeight: height } = ref.current as HTMLVideoElement;
    setSides({ width, height });
  }

  const mediaProps = {
    ref,
    controls: true,
    preload: 'none' as const,
    hidden: state !== 'started',
    // An address expires, and the browser can ask for the rest of a file hours later.
    onError: () =>
      url && ref.current?.getAttribute('src') !== url ? load(!ref.current?.paused) : void fail(),
    onPlay: () => pauseMedia(root, ref.current),
    onLoadedData: measure,
    onResize: measure,
  };
  return { state, sides, mediaProps, start: () => load(true) };
}

export function Player({ message, file }: Props) {
  const { chat, t, has } = useSession();
  useChanges(chat);
  const url = chat.fileUrl(message);
  const { state, sides, mediaProps, start } = usePlayback(url);
  const title = fileTitle(t, message);
  const facts = dotted(
    !!file.duration && localDuration(file.duration, t),
    file.size > 0 && !isVoice(message) && sizeText(t, chat.fileSize(message)),
  );
  const isVideo = file.media === 'video';
  // Without a cover, the preview is the video itself.
  const cover = has('covers') && file.thumbnail && chat.previewUrl(message);

  return (
    <div class={`player ${file.media}`} part="player">
      <div class="screen" style={isVideo ? videoFrameOf(sides?.width ? sides : file) : undefined}>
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
      {(state === 'failed' || (isVideo && sides?.width === 0)) && (
        <Unplayable message={message} why={state === 'failed' ? 'cannotPlay' : 'soundOnly'} />
      )}
    </div>
  );
}
