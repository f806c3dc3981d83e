// The files above the text field, which are not sent yet. They stay during a visit to another chat.
import {
  type Chat,
  ChatError,
  type ChatId,
  chatKey,
  cleanFile,
  type FileOptions,
  measureVideo,
  type VideoFacts,
} from '@jindou/client';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useSession } from '../../frame/session';
import { usePart } from '../../lazy';
import { Dialog } from '../../parts/dialog';
import { Icon, IconButton } from '../../parts/icon';
import type { Toasts } from '../../parts/overlays';
import { Store, useChanges } from '../../store';
import { dotted } from '../../text/names';
import { oneLine } from '../../text/plain';
import { sizeText } from '../../text/previews';
import { localDuration } from '../../text/times';
import { PicturePreview } from './picture_preview';
import { isPastedText } from './transfers';
import { RecordingPreview } from './voice';

const filesMax = 10;

const isPicture = (file: File) => file.type.startsWith('image/');

export interface Attached {
  file: File;
  /** Only a recording has it. */
  duration?: number;
  /** Is false if the file can still have a location. */
  clean?: boolean;
  /** Is set until `file` and `clean` are final. It does not fail. */
  cleaning?: Promise<void>;
  video?: VideoFacts;
}

/** Returns the picture that gets the text of the field as its caption. */
export const captionedOf = (files: readonly Attached[]) => files.find((x) => isPicture(x.file));

/** No browser may be able to show a picture that this one cannot convert, so it is a download. */
const originalOf = (file: File) =>
  isPicture(file) ? new File([file], file.name, { type: 'application/octet-stream' }) : file;

class Uploads extends Store<readonly Attached[]> {
  makesCovers = true;
  /** Is true while a message that the user has sent waits for the cleaning of its files. */
  isSending = false;

  constructor(
    private readonly chat: Chat,
    private readonly id: ChatId,
    private readonly toasts: Pick<Toasts, 'toast' | 'showFailure'>,
  ) {
    super([]);
    chat.on('status', (x) => x === 'closed' && this.set([]));
  }

  add(files: Iterable<File>, duration?: number): void {
    for (const file of files) {
      if (file.size > this.chat.fileBytesMax())
        this.toasts.showFailure(new ChatError(413, 'file_too_large', file.name));
      else if (this.value.length >= filesMax)
        this.toasts.showFailure(new ChatError(400, 'too_many_files', file.name));
      else this.set([...this.value, duration ? { file, duration } : this.cleaned(file)]);
    }
  }

  /** A browser lists a folder like a file, which it then cannot read. */
  addTransfer({ items, files }: DataTransfer): void {
    const entries = [...items].filter((x) => x.kind === 'file').map((x) => x.webkitGetAsEntry());
    this.add([...files].filter((_, i) => !entries[i]?.isDirectory));
    const folder = entries.find((x) => x?.isDirectory);
    if (folder) this.reject('isFolder', folder.name);
  }

  /**
   * Calls `run` with the files that are attached now, when their cleaning has ended. It leaves out
   * those that were removed by then. A file that is attached later waits for its own message.
   */
  whenClean(run: (files: readonly Attached[]) => void, chosen = this.value): void {
    const files = chosen.filter((x) => this.value.includes(x));
    const cleaning = files.find((x) => x.cleaning !== undefined)?.cleaning;
    this.isSending = !!cleaning;
    this.set(this.value);
    if (cleaning) void cleaning.then(() => this.whenClean(run, files));
    else run(files);
  }

  /**
   * Puts `files` into the outbox. Only one of them gets the caption and the quote. The user has
   * agreed to send those that are not clean as they are. `forAll` keeps each in a thread.
   */
  send(files: readonly Attached[], options: FileOptions, forAll?: FileOptions): void {
    const first = captionedOf(files) ?? files[0];
    for (const x of files) {
      const original = x.clean === false;
      this.chat.queueFile(this.id, original ? originalOf(x.file) : x.file, {
        ...forAll,
        ...(x === first && options),
        duration: x.duration,
        cover: this.makesCovers,
        original,
      });
    }
    this.set(this.value.filter((x) => !files.includes(x)));
  }

  private reject(label: 'isFolder' | 'fileUnreadable', name: string): void {
    this.toasts.toast.set({ icon: 'alert', text: (t) => t(label, oneLine(name)) });
  }

  /**
   * After another error than that of an unreadable file, the upload cleans a picture, or fails.
   * It would send a video that it cannot clean, so the user must agree to that.
   */
  private cleaned(file: File): Attached {
    const x: Attached = { file };
    x.cleaning = cleanFile(file)
      .catch((error: unknown) => {
        if (!(error instanceof ChatError) || error.code !== 'file_unreadable')
          return file.type.startsWith('video/') ? { file, clean: false } : undefined;
        this.value = this.value.filter((y) => y !== x);
        this.reject('fileUnreadable', file.name);
        return undefined;
      })
      .then((result) => {
        Object.assign(x, result, { cleaning: undefined });
        this.set(this.value);
        if (result?.file.type.startsWith('video/')) void this.measure(x);
      });
    return x;
  }

  private async measure(x: Attached): Promise<void> {
    x.video = await measureVideo(x.file).catch(() => undefined);
    this.set(this.value);
  }
}

const uploadsOf = new WeakMap<Chat, Map<string, Uploads>>();

/**
 * Also takes the files that the user pastes or drops. `offered` is false if files are off, and
 * `dragging` is true while the user holds files over the element. A thread and notes have their
 * own files.
 */
export function useUploads(
  id: ChatId,
  field: { current: HTMLElement | null },
  thread?: string | number,
) {
  const { chat, can, has, root, fieldGuard, toast, showFailure } = useSession();
  const [dragging, setDragging] = useState(false);
  const all = uploadsOf.get(chat) ?? new Map<string, Uploads>();
  const key = `${thread} ${chatKey(id)}`;
  const uploads = all.get(key) ?? new Uploads(chat, id, { toast, showFailure });
  uploadsOf.set(chat, all.set(key, uploads));
  uploads.makesCovers = has('covers');
  const offered = can.profiles && has('files') && chat.fileBytesMax() > 0;
  // The first file then waits for no download, and can be cleaned while the device is offline.
  usePart('uploads', offered);
  useChanges(uploads);
  useLayoutEffect(() => {
    const control = new AbortController();
    function take(event: Event, data: DataTransfer | null) {
      if (!offered || !data?.types.includes('Files')) return;
      if (event.type === 'paste' && (isPastedText(data) || !fieldGuard.allows(field.current)))
        return;
      event.preventDefault();
      const isIn = (x?: Element | null) => !!x && event.composedPath().includes(x);
      // While notes are open, only the field that the user has aimed at takes a file.
      const isStrict = field.current?.closest('.thread') ?? root.querySelector('.notes');
      const isOwn = isStrict
        ? isIn(field.current?.closest('section'))
        : !isIn(root.querySelector('.thread'));
      setDragging(isOwn && event.type === 'dragover');
      if (isOwn && event.type !== 'dragover') uploads.addTransfer(data);
    }
    const host = root.host as HTMLElement;
    host.addEventListener('paste', (e) => take(e, e.clipboardData), { signal: control.signal });
    for (const name of ['dragover', 'drop'] as const)
      host.addEventListener(name, (e) => take(e, e.dataTransfer), { signal: control.signal });
    host.addEventListener('dragleave', () => setDragging(false), { signal: control.signal });
    return () => control.abort();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `key` decides on `uploads`, and the root stays.
  }, [offered, key]);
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

function FileFacts({ file, clean, video }: Attached) {
  const { t, has } = useSession();
  const picture = isPicture(file) ? file : has('covers') && video?.cover;
  const length = !!video?.duration && localDuration(Math.max(1, Math.round(video.duration)), t);
  return (
    <>
      {picture ? <PicturePreview file={picture} name={file.name} /> : <Icon name="file" />}
      <span class="heading">
        <bdi class="name">{file.name}</bdi>
        <span class="subtitle">{dotted(length, sizeText(t, file.size))}</span>
        {video?.playable === false && <span class="subtitle note">{t('cannotShow')}</span>}
        {clean === false && <span class="subtitle">{t('mayHaveLocation')}</span>}
      </span>
    </>
  );
}

/** After *Cancel*, the files and the text are still in the composer. */
export function OriginalsDialog({ files, onSend }: { files: readonly File[]; onSend: () => void }) {
  const { t } = useSession();
  return (
    <Dialog
      title={t('originalTitle')}
      action={t('sendOriginal')}
      cautious
      onSubmit={() => Promise.resolve().then(onSend)}>
      <p>{t('originalQuestion')}</p>
      <ul class="originals">
        {files.map((x) => (
          <li key={x}>
            <Icon name={isPicture(x) ? 'photo' : 'file'} />
            <bdi>{x.name}</bdi>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

export function UploadList({ uploads }: { uploads: Uploads }) {
  const { t } = useSession();
  return (
    <ul class="uploads">
      {uploads.value.map((x) => (
        <li key={x} class={x.duration ? 'recorded' : undefined} aria-busy={!!x.cleaning}>
          {x.duration ? <RecordingPreview file={x.file} /> : <FileFacts {...x} />}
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
