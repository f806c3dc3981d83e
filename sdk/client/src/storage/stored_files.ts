import { ChatError, isFinal } from '../api.js';
import type { Ack, Outgoing } from '../link/outgoing.js';
import { fileFailure } from '../link/sender.js';
import { keysIn } from '../logic/attachments.js';
import { named } from '../logic/ids.js';
import { bytesOf, contentOf, fromBase64, toBase64 } from '../logic/payloads.js';
import { type Checked, type Entry, keyOf, type Saved } from './outbox_entries.js';
import { fileSuffix, type UserStorage } from './storage.js';
import type { StorageHost } from './storage_host.js';
import type { WaitingFiles } from './waiting_files.js';

/** The storage keeps waiting files of this size in all. Further ones wait only in memory. */
const storedBytesMax = 200 * 1024 * 1024;

/** The node deletes a file that no message has used for some days. */
const keysTrustedMs = 86_400_000;

const contentIn = ({ payload }: Saved) => contentOf(fromBase64(payload));

const lacksKey = (saved: Saved) => !!saved.file && !contentIn(saved).file;

/** What `prepare` needs from the stored outbox. */
interface Steps {
  /** Reads the message from the storage again. The result is `absent` if it must still be sent. */
  check(): Promise<Checked>;
  save(): Promise<unknown>;
}

/** Keeps the files of the stored outbox, and makes sure that the node has them before a SEND. */
export class StoredFiles {
  constructor(
    private readonly session: StorageHost<{ files: WaitingFiles }>,
    private readonly storage: UserStorage,
  ) {}

  /** Call this after the write of the message, so that a file without a message is a leftover. */
  async keep(entry: Entry): Promise<void> {
    const { session, storage } = this;
    const { files } = session.persistence;
    const { clientMsgNo } = entry.saved;
    const file = files.all.get(clientMsgNo);
    if (!file?.data || entry.fileWritten || !storage.active) return;
    entry.fileWritten = true;
    const others = [...files.all.values()].filter((x) => x !== file && x.load && !x.memoryOnly);
    const fits = others.reduce((sum, x) => sum + x.details.size, file.data.size) <= storedBytesMax;
    if (fits) file.load = () => storage.readFile(keyOf(clientMsgNo));
    const kept = fits && (await storage.writeFile(keyOf(clientMsgNo), file.data));
    entry.fileStored = kept;
    files.change(clientMsgNo, { memoryOnly: !kept });
    if (!kept)
      session.failed(new ChatError(0, 'file_not_stored', 'a file waits only in the memory'));
  }

  /** Takes the file of a message that was read from the storage. */
  adopt(entry: Entry): void {
    const { files } = this.session.persistence;
    const { chat, clientMsgNo, file: details } = entry.saved;
    if (!details) return;
    const load = () => this.storage.readFile(keyOf(clientMsgNo));
    files.all.set(clientMsgNo, { chat, details, load });
    entry.fileWritten = entry.fileStored = true;
    void load().then((data) => data && files.change(clientMsgNo, { data }));
  }

  /** Is true if the message cannot be sent without a file that only the memory has. */
  isAtRisk({ saved, fileStored }: Entry): boolean {
    return lacksKey(saved) && !fileStored;
  }

  /** A page can end between the removal of a message and that of its file. */
  async removeLeftovers(): Promise<void> {
    const keys = new Set(await this.storage.keys(keyOf()));
    for (const key of keys)
      if (key.endsWith(fileSuffix) && !keys.has(key.slice(0, -fileSuffix.length)))
        void this.storage.write(key);
  }

  /** Returns `absent` when the message has keys that the node knows, or needs none. */
  async prepare(entry: Entry, outgoing: Outgoing, steps: Steps): Promise<Checked> {
    const { files } = this.session.persistence;
    const file = files.all.get(outgoing.clientMsgNo);
    if (lacksKey(entry.saved)) {
      const result = file
        ? await files.upload(file, outgoing.clientMsgNo, fromBase64(entry.saved.payload))
        : fileFailure('file_lost');
      // An upload takes long. Another tab can have discarded, uploaded or sent the message.
      const now = result && (await steps.check());
      if (!result || now !== 'absent') return now;
      if (lacksKey(entry.saved)) {
        if ('reason' in result) return result;
        Object.assign(entry.saved, { payload: toBase64(result.bytes), keysTime: result.time });
      }
    }
    const keys = await this.checkKeys(entry.saved);
    if (typeof keys === 'object' && file && (file.data ??= await file.load?.())) {
      // The next attempt uploads the file again.
      const noKeys = { url: undefined, thumbnail: undefined, cover: undefined };
      entry.saved.payload = toBase64(bytesOf({ ...contentIn(entry.saved).payload, ...noKeys }));
      file.upload = undefined;
      await steps.save();
      return undefined;
    }
    if (keys === 'absent' && file) files.replace(outgoing, fromBase64(entry.saved.payload));
    return keys;
  }

  private async checkKeys(saved: Saved): Promise<Ack | 'absent' | undefined> {
    const isOld = Date.now() - (saved.keysTime ?? saved.time) > keysTrustedMs;
    const keys = isOld ? keysIn(contentIn(saved).payload) : [];
    if (keys.length === 0) return 'absent';
    try {
      const page = await this.session.api.call('/file/link', { ...named(saved.chat), keys });
      return page.rejected_keys?.length ? fileFailure('file_not_found') : 'absent';
    } catch (error) {
      // For example, the user has left the group. The SENDACK then names the reason.
      return isFinal(error) ? 'absent' : undefined;
    }
  }
}
