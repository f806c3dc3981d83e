// The bar that takes the place of the text field during a recording.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useLayer } from '../../frame/layers';
import { useSession } from '../../frame/session';
import { usePart } from '../../lazy';
import { onEscape } from '../../parts/escape';
import { IconButton } from '../../parts/icon';
import type { Label } from '../../text/language';
import { localDuration } from '../../text/times';
import { pauseMedia } from './pausing';
import type { Recorder, Recording } from './recorder';

const tickMs = 100;

/** The widest bar has room for this many strokes. */
const levelsMax = 140;

/** A page without HTTPS has no microphone. */
export const canRecord = () => 'MediaRecorder' in window && !!navigator.mediaDevices;

type Outcome = 'keep' | 'send' | 'discard';

interface Props {
  /** It can be called after the bar is gone, so that a visit to another chat loses nothing. */
  onRecorded: (recording: Recording, sends: boolean) => void;
  onClose: () => void;
}

const failureOf = (error: unknown): Label =>
  (error as Error).name === 'NotAllowedError' ? 'microphoneDenied' : 'microphoneFailed';

function useRecorder(props: Props) {
  const { toast } = useSession();
  const { code, failed } = usePart('recorder');
  const [recorder, setRecorder] = useState<Recorder>();
  const state = useRef<{ props: Props; outcome: Outcome; isShown: boolean }>({
    props,
    outcome: 'keep',
    isShown: true,
  }).current;
  state.props = props;

  function close(failure?: Label) {
    if (!state.isShown) return;
    if (failure) toast.set({ icon: 'alert', text: (t) => t(failure) });
    state.props.onClose();
  }

  async function follow(x: Recorder) {
    setRecorder(x);
    const recording = await x.ended;
    if (recording && state.outcome !== 'discard')
      state.props.onRecorded(recording, state.outcome === 'send');
    close();
  }

  useLayoutEffect(() => {
    if (failed) close('partFailed');
    if (!code) return undefined;
    const started = code.Recorder.start().catch((error: unknown) => close(failureOf(error)));
    void started.then((x) => x && follow(x));
    return () => {
      state.isShown = false;
      void started.then((x) => x?.stop());
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- The functions read only `state`.
  }, [code, failed]);

  return {
    recorder,
    isUsable: !!code && !!recorder && recorder.seconds() >= code.secondsMin,
    end: (outcome: Outcome) => {
      state.outcome = outcome;
      if (recorder) recorder.stop();
      else close();
    },
  };
}

export function RecorderBar(props: Props) {
  const { t, root, active } = useSession();
  const bar = useRef<HTMLDivElement>(null);
  const { recorder, isUsable, end } = useRecorder(props);
  const [levels, setLevels] = useState<number[]>([]);
  useLayer(true, () => end('keep'));
  // The microphone would record what the element plays.
  useEffect(() => pauseMedia(root), [root]);
  useLayoutEffect(() => bar.current?.querySelector<HTMLElement>('.stop')?.focus(), []);
  useEffect(() => {
    if (!recorder) return undefined;
    const timer = setInterval(() => {
      // The microphone must not stay on where the user cannot see that.
      if (active === false || !bar.current?.offsetWidth) recorder.stop();
      setLevels((all) => [...all.slice(1 - levelsMax), recorder.level()]);
    }, tickMs);
    return () => clearInterval(timer);
  }, [recorder, active]);
  const strokes = levels.map((x, i) => {
    const reach = 0.5 + x * 11;
    return `M${(levelsMax - levels.length + i) * 5 + 2} ${14 - reach}v${2 * reach}`;
  });

  return (
    <div
      class="entry recorder"
      part="recorder"
      ref={bar}
      role="group"
      aria-label={t('recording')}
      onKeyDown={onEscape(() => end('keep'))}>
      <IconButton icon="trash" label={t('discard')} onClick={() => end('discard')} />
      <span class={recorder ? 'recording-dot' : 'spinner'} />
      <span role="timer">{localDuration(recorder?.seconds() ?? 0, t)}</span>
      <svg
        class="levels"
        viewBox={`0 0 ${levelsMax * 5} 28`}
        preserveAspectRatio="xMaxYMid slice"
        aria-hidden="true">
        <path d={strokes.join('')} />
      </svg>
      <IconButton icon="stop" class="stop" label={t('stopRecording')} onClick={() => end('keep')} />
      <IconButton
        icon="send"
        class="send"
        part="send"
        label={t('send')}
        disabled={!isUsable}
        onClick={() => end('send')}
      />
    </div>
  );
}

/** Lets the user listen to a recording before it is sent. */
export function RecordingPreview({ file }: { file: File }) {
  const { t, root } = useSession();
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    const x = URL.createObjectURL(file);
    setUrl(x);
    return () => URL.revokeObjectURL(x);
  }, [file]);
  return (
    <audio
      src={url}
      controls
      aria-label={t('voiceMessage')}
      onPlay={(e) => pauseMedia(root, e.target)}
    />
  );
}
