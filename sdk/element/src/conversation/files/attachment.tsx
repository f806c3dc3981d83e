// Shows the picture or the file of a message. Its address comes from the node, not the sender.
import type { Attachment as File, ChatMessage, Upload } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { useSession } from '../../frame/session';
import { part } from '../../lazy';
import { Icon } from '../../parts/icon';
import { useChanges } from '../../store';
import { fileTitle, isVoice, sizeText } from '../../text/previews';
import { frameOf } from './frame';
import { Viewer, VoicePlayer } from './lazy_views';
import { PicturePreview } from './picture_preview';
import { Player } from './player';

/** A node with too many transfers rejects a download. The picture loads again after each pause. */
const retryPausesMs = [1000, 3000, 8000];

interface Props {
  message: ChatMessage;
  file: File;
  /** Of the thumbnail, or else the file. Is undefined while it loads, and empty without one. */
  url?: string;
}

/** `attempt` grows some time after each failure of `url`. After the last one, it is `broken`. */
function useRetries(url?: string) {
  const { chat } = useSession();
  const [state, setState] = useState({ url, attempt: 0, failed: false });
  const { attempt, failed } = state.url === url ? state : { attempt: 0, failed: false };
  const pauseMs = retryPausesMs[attempt];
  useEffect(() => {
    const next = () => setState({ url, attempt: attempt + 1, failed: false });
    const timer = failed && pauseMs ? setTimeout(next, pauseMs) : undefined;
    return () => clearTimeout(timer);
  }, [url, attempt, failed, pauseMs]);
  return {
    attempt,
    broken: failed && !pauseMs,
    onError: () => {
      setState({ url, attempt, failed: true });
      // An `img` does not say why it has failed.
      if (url) void chat.isFileGone(url);
    },
  };
}

export function Attachment({ message, file, url }: Props) {
  const { t, dialog } = useSession();
  const { attempt, broken, onError } = useRetries(url);
  if (file.picture) part('viewer'); // A click then opens it at once.
  if (!file.picture || url === '' || broken)
    return <Unshown message={message} file={file} url={url} />;
  return (
    <button
      class="photo"
      style={frameOf(file)}
      disabled={!url}
      aria-label={`${t('photo')} ${file.name}`}
      onClick={() => dialog.set(() => <Viewer message={message} />)}>
      {url && <img key={attempt} src={url} alt="" loading="lazy" onError={onError} />}
    </button>
  );
}

/** A file that loads only after a click, or that is gone. */
function Unshown({ message, file, url: preview }: Props) {
  const { chat, can, t, has, dialog } = useSession();
  useChanges(chat);
  const url = can.profiles ? chat.fileUrl(message) : '';
  const title = fileTitle(t, message);
  if (url === '') {
    return (
      <span class="file">
        <Facts icon="alert" title={title} note={t(can.profiles ? 'fileMissing' : 'filesOff')} />
      </span>
    );
  }
  if (isVoice(message) && has('voice-player')) return <VoicePlayer message={message} file={file} />;
  if (file.media) return <Player key={file.key} message={message} file={file} />;
  const size = sizeText(t, chat.fileSize(message));
  if (file.picture && preview === '') {
    return (
      <button class="file" onClick={() => dialog.set(() => <Viewer message={message} />)}>
        <Facts icon="photo" title={title} note={t('showLarge', size)} />
      </button>
    );
  }
  // The link cannot wait for the check, because browsers block a window that opens later.
  const check = () => url && void chat.isFileGone(url);
  return (
    <a class="file" href={url} target="_blank" rel="noopener noreferrer" onClick={check}>
      <Facts icon="download" title={title} note={size} />
    </a>
  );
}

const Facts = (x: { icon: 'alert' | 'download' | 'photo'; title: string; note: string }) => (
  <>
    <span class="file-icon">
      <Icon name={x.icon} />
    </span>
    <span class="heading">
      <bdi class="name">{x.title}</bdi>
      <span class="subtitle">{x.note}</span>
    </span>
  </>
);

/** The file of an own message, until it is uploaded. */
export function WaitingFile({ message, upload }: { message: ChatMessage; upload: Upload }) {
  const { t } = useSession();
  const failed = message.state === 'failed';
  const { type, size, data, progress } = upload;
  return (
    <span class="file upload">
      {data && type.startsWith('image/') ? (
        <PicturePreview file={data} name={t('photo')} />
      ) : (
        <span class="file-icon">
          <Icon name={failed ? 'alert' : isVoice(message) ? 'microphone' : 'file'} />
        </span>
      )}
      <span class="heading">
        <bdi class="name">{fileTitle(t, message)}</bdi>
        <span class="subtitle">{sizeText(t, size)}</span>
        {!failed && <progress value={progress} aria-label={t('sending')} />}
      </span>
    </span>
  );
}
