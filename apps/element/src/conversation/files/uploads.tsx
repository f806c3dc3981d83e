// The files above the text field, which are not sent yet. They stay during a visit to another chat.
import { type Chat, ChatError, type ChatId, chatKey, type FileOptions } from '@jindou/client';
import { useEffect, useRef, useState } from 'preact/hooks';

import { useSession } from '../../frame/session';
import { Icon, IconButton } from '../../parts/icon';
import { Store, useChanges } from '../../store';
import { sizeText } from '../../text/previews';
import { PicturePreview } from './picture_preview';
import { RecordingPreview } from './voice';

const filesMax = 10;

const isPicture = (file: File) => file.type.startsWith('image/');

/** Only a recording has a `duration`. */
class Uploads extends Store<readonly { file: File; duration?: number }[]> {
  constructor(
    private readonly chat: Chat,
    private readonly id: ChatId,
    private readonly showFailure: (error: unknown) => void,
  ) {
    super([]);
    chat.on('status', (x) => x === 'closed' && this.set([]));
  }

  /** The picture that gets the text of the field as its caption. */
  get captioned() {
    return this.value.find((x) => isPicture(x.file));
  }

  add(files: Iterable<File>, duration?: number): void {
    for (const file of files) {
      if (file.size > this.chat.fileBytesMax())
        this.showFailure(new ChatError(413, 'file_too_large', file.name));
      else if (this.value.length >= filesMax)
        this.showFailure(new ChatError(400, 'too_many_files', file.name));
      else this.set([...this.value, { file, duration }]);
    }
  }

  /** Puts the files into the outbox. Only one of them gets the caption and the quote. */
  send(options: FileOptions): void {
    const first = this.captioned ?? this.value[0];
    for (const x of this.value)
      this.chat.queueFile(this.id, x.file, { ...(x === first && options), duration: x.duration });
    this.set([]);
  }
}

const uploadsOf = new WeakMap<Chat, Map<string, Uploads>>();

/**
 * Also takes the files that the user pastes or drops. `offered` is false if files are off, and
 * `dragging` is true while the user holds files over the element.
 */
export function useUploads(id: ChatId) {
  const { chat, can, has, root, showFailure } = useSession();
  const [dragging, setDragging] = useState(false);
  const all = uploadsOf.get(chat) ?? new Map<string, Uploads>();
  const uploads = all.get(chatKey(id)) ?? new Uploads(chat, id, showFailure);
  uploadsOf.set(chat, all.set(chatKey(id), uploads));
  const offered = can.profiles && has('files') && chat.fileBytesMax() > 0;
  useChanges(uploads);
  useEffect(() => {
    const control = new AbortController();
    function take(event: Event, data: DataTransfer | null) {
      // Text from an office program comes with a picture of itself.
      const isText = event.type === 'paste' && data?.types.includes('text/plain');
      if (!offered || isText || !data?.types.includes('Files')) return;
      event.preventDefault();
      setDragging(event.type === 'dragover');
      if (event.type !== 'dragover') uploads.add(data.files);
    }
    const host = root.host as HTMLElement;
    host.addEventListener('paste', (e) => take(e, e.clipboardData), { signal: control.signal });
    for (const name of ['dragover', 'drop'] as const)
      host.addEventListener(name, (e) => take(e, e.dataTransfer), { signal: control.signal });
    host.addEventListener('dragleave', () => setDragging(false), { signal: control.signal });
    return () => control.abort();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- A chat keeps its `uploads` and its root.
  }, [offered]);
  return { uploads, offered, dragging };
}

export function DropSign() {
  const { t } = useSession();
  return (
    <div class="drop-sign empty">
      <Icon name="attach" />
      <h3>{t('dropFiles')}</h3>
    </div>
  );
}

export function AttachButton({ onFiles }: { onFiles: (files: File[]) => void }) {
  const { t } = useSession();
  const input = useRef<HTMLInputElement>(null);
  function onChange({ currentTarget: x }: { currentTarget: HTMLInputElement }) {
    onFiles([...(x.files ?? [])]);
    x.value = ''; // The same file can then be chosen again.
  }
  return (
    <>
      <IconButton
        icon="attach"
        class="attach"
        label={t('attach')}
        onClick={() => input.current?.click()}
      />
      <input ref={input} type="file" multiple hidden onChange={onChange} />
    </>
  );
}

const FileFacts = ({ file }: { file: File }) => (
  <>
    {isPicture(file) ? <PicturePreview file={file} name={file.name} /> : <Icon name="file" />}
    <span class="heading">
      <bdi class="name">{file.name}</bdi>
      <span class="subtitle">{sizeText(file.size)}</span>
    </span>
  </>
);

export function UploadList({ uploads }: { uploads: Uploads }) {
  const { t } = useSession();
  return (
    <ul class="uploads">
      {uploads.value.map((x) => (
        <li key={x} class={x.duration ? 'recorded' : undefined}>
          {x.duration ? <RecordingPreview file={x.file} /> : <FileFacts file={x.file} />}
          <IconButton
            icon={x.duration ? 'trash' : 'close'}
            label={x.duration ? t('discard') : t('removeMember', x.file.name)}
            onClick={() => uploads.set(uploads.value.filter((y) => y !== x))}
          />
        </li>
      ))}
    </ul>
  );
}
