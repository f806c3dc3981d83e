// Shows the picture or the file of a message. Its address comes from the node, not the sender.
import type { Attachment as File, ChatMessage, Upload } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { useSession } from '../../frame/session';
import { Icon } from '../../parts/icon';
import { useChanges } from '../../store';
import { fileTitle, isVoice, sizeText } from '../../text/previews';
import { frameOf } from './frame';
import { PicturePreview } from './picture_preview';
import { Player } from './player';
import { Viewer } from './viewer';

/** A node with too many transfers rejects a download. The picture loads again after each pause. */
const retryPausesMs = [1000, 3000, 8000];

interface Props {
  message: ChatMessage;
  file: File;
  /** Of the thumbnail, or else the file. Is undefined while it loads, and empty if it has none. */
  url?: string;
}

/** `attempt` grows some time after each failure of `url`. After the last one, it is `broken`. */
function useRetries(url?: string) {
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
    onError: () => setState({ url, attempt, failed: true }),
  };
}

export function Attachment({ message, file, url }: Props) {
  const { t, dialog } = useSession();
  const { attempt, broken, onError } = useRetries(url);
  if (file.picture && url !== '' && !broken) {
    return (
      <button
        class="photo"
        style={frameOf(file, 3 / 4)}
        disabled={!url}
        aria-label={`${t('photo')} ${file.name}`}
        onClick={() => dialog.set(() => <Viewer message={message} />)}>
        {url && <img key={attempt} src={url} alt="" loading="lazy" onError={onError} />}
      </button>
    );
  }
  if (file.media && url !== '') return <Player key={file.key} message={message} file={file} />;
  return <Download message={message} file={file} url={url} />;
}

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
        <span class="subtitle">{sizeText(size)}</span>
        {!failed && <progress value={progress} aria-label={t('sending')} />}
      </span>
    </span>
  );
}

function Download({ message, file, url: known }: Props) {
  const { chat, t } = useSession();
  useChanges(chat);
  const url = known && chat.fileUrl(message);
  return (
    <a class="file" href={url || undefined} target="_blank" rel="noopener noreferrer">
      <span class="file-icon">
        <Icon name={url === '' ? 'alert' : 'download'} />
      </span>
      <span class="heading">
        <bdi class="name">{fileTitle(t, message)}</bdi>
        <span class="subtitle">{url === '' ? t('fileMissing') : sizeText(file.size)}</span>
      </span>
    </a>
  );
}
