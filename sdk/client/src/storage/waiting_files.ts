import { ChatError } from '../api.js';
import type { Ack, Outgoing } from '../link/outgoing.js';
import { fileFailure } from '../link/sender.js';
import type { FileDetails } from '../logic/attachments.js';
import { type FileData, hasBytes } from '../logic/file_data.js';
import { success } from '../logic/outbox.js';
import { contentOf } from '../logic/payloads.js';
import { loadFileCode } from '../sync/file_code.js';
import type { Uploaded } from '../sync/send_file.js';
import type { ChatId, ChatMessage, UploadOptions } from '../types.js';
import type { StorageHost } from './storage_host.js';

const retryMs = 2000;

/** A node that keeps failing must not hold back the later messages of the chat for ever. */
const failuresMax = 5;

export const cancelled = () => new ChatError(400, 'cancelled', 'the upload was cancelled');

export interface WaitingFile extends Pick<UploadOptions, 'onProgress'> {
  chat: ChatId;
  details: FileDetails;
  data?: FileData;
  /** Reads `data` from the storage. */
  load?: () => Promise<Blob | undefined>;
  /** `data` could not be read, so the copy in the storage was tried. */
  triedCopy?: boolean;
  progress?: number;
  memoryOnly?: boolean;
  control?: AbortController;
  /** The running upload, or the one that has succeeded. It outlasts a lost connection. */
  upload?: Promise<Uploaded | Ack | undefined>;
  /** The `clientSeq` of the message that `allows` has made wait for it. */
  awaitedBy?: number;
  failures?: number;
  error?: ChatError;
  /** Is called when the upload is over. Without a result, the message is no longer shown. */
  onEnd?: (result?: ChatMessage | ChatError) => void;
}

/**
 * The files of unsent messages, by client message number. Such a message is in the outbox from
 * the start, with a payload that has no key yet. Its file is uploaded when its turn has come.
 */
export class WaitingFiles {
  readonly all = new Map<string, WaitingFile>();

  constructor(private readonly session: StorageHost) {}

  /** Changes a file, and shows that in its message. */
  change(clientMsgNo: string, changes?: Partial<WaitingFile>): void {
    const file = this.all.get(clientMsgNo);
    if (!file) return;
    const { chat, details, data, progress = 0, memoryOnly = false } = Object.assign(file, changes);
    const { name, type, size } = details;
    const blob = data && !hasBytes(data) ? data : undefined;
    const { pending } = this.session.list.of(chat).state;
    const message = pending.get(clientMsgNo);
    if (message && !message.file)
      pending.set(clientMsgNo, {
        ...message,
        upload: { name, type, size, data: blob, progress, memoryOnly },
      });
    this.session.changed();
  }

  /** Decides for a message that no storage keeps. After false, it flushes the sender later. */
  allows(outgoing: Outgoing): boolean {
    const { sender } = this.session;
    const file = this.all.get(outgoing.clientMsgNo);
    if (!file || contentOf(outgoing.bytes).file) return true;
    if (file.awaitedBy !== outgoing.clientSeq) {
      file.awaitedBy = outgoing.clientSeq;
      void this.upload(file, outgoing.clientMsgNo, outgoing.bytes).then((result) => {
        file.awaitedBy = undefined;
        if (result && 'reason' in result) sender.fail(outgoing.clientSeq, result);
        else if (result) this.replace(outgoing, result.bytes);
        sender.flush();
      });
    }
    return false;
  }

  /** Returns the payload with the keys, or the failure of the message, or nothing to try again. */
  upload(file: WaitingFile, clientMsgNo: string, bytes: Uint8Array) {
    return (file.upload ??= this.run(file, clientMsgNo, bytes).then((result) => {
      if (!result || 'reason' in result) file.upload = undefined;
      return result;
    }));
  }

  /** Gives a message the payload that has the keys of its file. */
  replace(outgoing: Outgoing, bytes: Uint8Array): void {
    const { sender, list, listeners, mirror } = this.session;
    const { chat, clientMsgNo, clientSeq } = outgoing;
    const { pending } = list.of(chat).state;
    const before = pending.get(clientMsgNo);
    sender.replace(outgoing, bytes);
    if (!before) return;
    const { upload, ...rest } = before;
    const message = { ...rest, ...contentOf(bytes) };
    pending.set(clientMsgNo, message);
    if (upload) listeners.guard(() => mirror?.announceOwn(message, clientSeq));
    this.all.get(clientMsgNo)?.onEnd?.(message);
    this.session.changed();
  }

  /** Takes the result of a message. A failed one keeps its file for `resend`. */
  finish(clientMsgNo: string, { reason, seq, fileError }: Ack): void {
    const file = this.all.get(clientMsgNo);
    if (!file) return;
    const { state } = this.session.list.of(file.chat);
    if (fileError)
      file.onEnd?.(file.error ?? new ChatError(400, fileError, 'the upload has failed'));
    else file.onEnd?.(state.pending.get(clientMsgNo) ?? state.find(seq));
    if (reason === success) this.drop(clientMsgNo);
    else this.change(clientMsgNo, { failures: 0, progress: 0, error: undefined });
  }

  drop(clientMsgNo: string): void {
    const file = this.all.get(clientMsgNo);
    this.all.delete(clientMsgNo);
    file?.control?.abort();
    file?.onEnd?.(cancelled());
  }

  stop(): void {
    this.all.forEach((x) => x.control?.abort());
  }

  /** The storage has a file as it was when the user sent it, whatever happens on the disk later. */
  private async takeCopy(file: WaitingFile, clientMsgNo: string): Promise<boolean> {
    const data = file.triedCopy ? undefined : await file.load?.();
    if (data) this.change(clientMsgNo, { data, triedCopy: true });
    return !!data;
  }

  private async run(file: WaitingFile, clientMsgNo: string, bytes: Uint8Array) {
    const { session } = this;
    const ended = () => session.stopped || !this.all.has(clientMsgNo);
    const onProgress = (progress: number) => {
      this.change(clientMsgNo, { progress });
      file.onProgress?.(progress);
    };
    try {
      file.data ??= await file.load?.();
      if (!file.data) throw new ChatError(400, 'file_lost', 'the storage does not have the file');
      const { uploadAttachment } = await loadFileCode();
      if (ended()) return undefined;
      file.control = globalThis.AbortController && new AbortController();
      const options = { ...file.details, onProgress, signal: file.control?.signal };
      const result = await uploadAttachment(session, file.chat, file.data, bytes, options);
      return ended() ? undefined : result;
    } catch (cause) {
      if (ended()) return undefined;
      const error =
        cause instanceof ChatError ? cause : new ChatError(400, 'upload_failed', String(cause));
      if (error.code === 'file_unreadable' && (await this.takeCopy(file, clientMsgNo)))
        return undefined;
      // Without a connection to the node, the file waits as long as a text does.
      const waits =
        ['network', 'no_token', 'other_user'].includes(error.code) ||
        ((error.temporary || error.status === 401) &&
          error.code !== 'upload_failed' &&
          (file.failures = (file.failures ?? 0) + 1) < failuresMax);
      if (!waits) return fileFailure((file.error = error).code);
      this.change(clientMsgNo, { progress: 0 });
      await session.api.sleep(retryMs);
      return undefined;
    }
  }
}
