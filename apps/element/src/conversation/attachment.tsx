// Shows the picture or the file of a message. Its address comes from the node, not the sender.
import type { Attachment as File, ChatMessage, Upload } from '@jindou/client';
import { useEffect, useState } from 'preact/hooks';

import { useSession } from '../frame/session';
import { Dialog } from '../parts/dialog';
import { Icon } from '../parts/icon';
import { useChanges } from '../store';
import { sizeText } from '../text/previews';
import { PicturePreview } from './picture_preview';

/** The sender states the size of a picture, so its frame has limits in both directions. */
const frame = { min: 96, max: 320 };

/** A node with too many transfers rejects a download. The picture loads again after each pause. */
const retryPausesMs = [1000, 3000, 8000];

interface Props {
  message: ChatMessage;
  file: File;
  /** Of the thumbnail, or else the file. Is undefined while it loads, and empty if it has none. */
  url?: string;
}

/** The frame has its size before the picture has loaded, so the messages do not jump. */
function frameOf({ width, height }: File) {
  const [x, y] = width && height ? [width, height] : [frame.max, frame.max * 0.75];
  const scale = Math.min(1, frame.max / x, frame.max / y);
  const [across, down] = [x, y].map((side) => Math.max(frame.min, Math.round(side * scale)));
  return { width: `${across}px`, aspectRatio: `${across} / ${down}` };
}

/** Only this view loads the whole picture. It ends with a recall. */
function Viewer({ message, file, url: thumbnail }: Props) {
  const { chat, t } = useSession();
  useChanges(chat);
  const current = chat.timeline(message.chat).messages.find((x) => x.key === message.key);
  if (current?.recalled)
    return (
      <Dialog title={t('photo')}>
        <p>{t('recalled')}</p>
      </Dialog>
    );
  const url = chat.fileUrl(message) || undefined;
  return (
    <Dialog title={file.name || t('photo')} wide>
      <img class="viewed" src={url ?? thumbnail} alt={message.text.slice(0, 200)} />
      <a class="link" href={url} target="_blank" rel="noopener noreferrer">
        {t('openOriginal')}
      </a>
    </Dialog>
  );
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

export function Attachment(props: Props) {
  const { message, file, url } = props;
  const { t, dialog } = useSession();
  const { attempt, broken, onError } = useRetries(url);
  if (file.picture && url !== '' && !broken) {
    return (
      <button
        class="photo"
        style={frameOf(file)}
        disabled={!url}
        aria-label={`${t('photo')} ${file.name}`}
        onClick={() => dialog.set(() => <Viewer {...props} />)}>
        {url && <img key={attempt} src={url} alt="" loading="lazy" onError={onError} />}
      </button>
    );
  }
  return <Download message={message} file={file} url={url} />;
}

/** The file of an own message, until it is uploaded. */
export function WaitingFile({ upload, failed }: { upload: Upload; failed: boolean }) {
  const { t } = useSession();
  const { name, type, size, data, progress } = upload;
  return (
    <span class="file upload">
      {data && type.startsWith('image/') ? (
        <PicturePreview file={data} name={t('photo')} />
      ) : (
        <span class="file-icon">
          <Icon name={failed ? 'alert' : 'file'} />
        </span>
      )}
      <span class="heading">
        <bdi class="name">{name || t('file')}</bdi>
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
        <bdi class="name">{file.name || t('file')}</bdi>
        <span class="subtitle">{url === '' ? t('fileMissing') : sizeText(file.size)}</span>
      </span>
    </a>
  );
}
