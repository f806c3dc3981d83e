import { isFinal } from '../api.js';
import type { Ack, Outgoing } from '../link/outgoing.js';
import { failure, payloadDecodeError } from '../link/sender.js';
import { named } from '../logic/ids.js';
import { lookUp } from '../logic/lookup.js';
import { rateLimit, success, systemError, undecided } from '../logic/outbox.js';
import { fromBase64, toBase64 } from '../logic/payloads.js';
import { pageRowsMax } from '../sync/chat_loader.js';
import type { ChatId } from '../types.js';
import type { Generations } from './generations.js';
import {
  type Checked,
  type Claim,
  type Entry,
  keyOf,
  markKeyOf,
  mayBeStored,
  readOutbox,
  type Saved,
} from './outbox_entries.js';
import { fileSuffix, type UserStorage } from './storage.js';
import type { StorageHost } from './storage_host.js';
import { StoredFiles } from './stored_files.js';
import { failedBy, type Waiting } from './waiting.js';
import type { WaitingFiles } from './waiting_files.js';

type Parts = { files: WaitingFiles; generations: Generations; waiting: Waiting };

/** For this long after its first attempt, a tab relies on the duplicate window of the node. */
const trustMs = 60_000;
const retryMs = 2000;

/** A tab waits this long for the upload of another tab. It then uploads the file too. */
const uploadWaitMs = 120_000;

/** While more messages than this are unsent, one that fails is removed from the storage. */
const entriesMax = 2000;

/** Keeps unsent messages in the storage, and decides whether this tab may send one. */
export class StoredOutbox {
  private readonly entries = new Map<string, Entry>();
  private readonly files: StoredFiles;
  private lastTime = 0;
  private adopting = false;
  private listening?: Promise<(() => void) | undefined>;

  constructor(
    private readonly session: StorageHost<Parts>,
    private readonly storage: UserStorage,
  ) {
    this.files = new StoredFiles(session, storage);
  }

  /** Takes a new message, or a failed one that is sent again. */
  add(chat: ChatId, clientMsgNo: string, bytes: Uint8Array): void {
    if (this.adopting) return;
    const { saved: before, fileStored, removed } = this.entries.get(clientMsgNo) ?? {};
    this.lastTime = Math.max(Date.now(), this.lastTime + 1);
    const entry = {
      ...(fileStored && !removed && { fileStored, fileWritten: true }),
      saved: {
        chat,
        clientMsgNo,
        payload: toBase64(bytes),
        ...this.position(chat),
        file: this.session.persistence.files.all.get(clientMsgNo)?.details,
        ...before,
        keysTime: before?.keysTime ?? before?.time,
        time: this.lastTime,
        reason: undefined,
        held: undefined,
        fileError: undefined,
        cause: undefined,
        resent: !!before,
      },
    };
    this.entries.set(clientMsgNo, entry);
    void this.save(entry);
  }

  /** Takes the result of a message. */
  finish(clientMsgNo: string, { reason, held, fileError, cause }: Ack): void {
    const entry = this.entries.get(clientMsgNo);
    if (!entry) return;
    const { claim } = entry;
    entry.claim = undefined;
    Object.assign(entry.saved, { reason, held, fileError, cause });
    const drops =
      reason === success || reason === payloadDecodeError || this.entries.size > entriesMax;
    if (drops) this.entries.delete(clientMsgNo);
    // Another tab may look only after this write.
    void (drops ? this.storage.write(keyOf(clientMsgNo)) : this.save(entry)).then(claim?.release);
    if (drops && entry.saved.file) void this.storage.write(keyOf(clientMsgNo) + fileSuffix);
  }

  /** Another tab can discard or send the message before the next attempt, so that checks again. */
  postpone(clientMsgNo: string, reason: number): void {
    const entry = this.entries.get(clientMsgNo);
    if (entry) this.giveUpClaim(entry, reason === rateLimit);
  }

  /** Removes a message in all tabs. Returns true if the node can have stored it. */
  async discard(clientMsgNo: string, failed: boolean): Promise<boolean> {
    const { storage } = this;
    const entry = this.forget(clientMsgNo);
    if (!entry) return false;
    const key = keyOf(clientMsgNo);
    const read = async () =>
      (await storage.soon(readOutbox(storage, clientMsgNo)))?.filter(
        (x) => x.clientMsgNo === clientMsgNo,
      );
    const before = failed ? read() : undefined;
    // The page can end before it gets the lock. Another tab can be writing a waiting message now.
    void (failed
      ? storage.write(key)
      : storage.write(markKeyOf(clientMsgNo), { discarded: clientMsgNo }));
    storage.announce(key);
    let release!: () => void;
    await storage.lock(
      key,
      new Promise((x) => {
        release = x;
      }),
    );
    const copies = await (before ?? read());
    await storage.soon(this.remove(clientMsgNo));
    release();
    // A message that is gone was sent or discarded by another tab.
    return (
      [entry.saved, ...(copies ?? [])].some(mayBeStored) || (!!entry.stored && copies?.length === 0)
    );
  }

  isStored(clientMsgNo: string): boolean {
    const entry = this.entries.get(clientMsgNo);
    return !!entry?.stored && !this.files.isAtRisk(entry);
  }

  /** Stores the messages from before the user was known, and follows the other tabs. */
  start(): void {
    this.entries.forEach(
      (x) => x.restored || void this.save(Object.assign(x, { fileWritten: false })),
    );
    void this.files.removeLeftovers();
    this.listening ??= this.storage.listen((key) => this.onDiscarded(key.slice(keyOf().length)));
  }

  /** Removes the messages that were read from the storage, but only from the memory. */
  dropRestored(): void {
    this.entries.forEach((x, clientMsgNo) => x.restored && this.onDiscarded(clientMsgNo));
  }

  stop(): void {
    void this.listening?.then((end) => end?.());
  }

  /** Takes the messages that an earlier page, or another tab, has stored. */
  async restore(): Promise<void> {
    const { session, entries } = this;
    const known = new Set(entries.keys());
    const all = (await readOutbox(this.storage)) ?? [];
    for (const clientMsgNo of all.flatMap((x) => x.discarded ?? [])) {
      known.add(clientMsgNo);
      this.onDiscarded(clientMsgNo);
      void this.remove(clientMsgNo);
    }
    const found = all.filter(
      (x) =>
        x.chat?.id && x.clientMsgNo && !known.has(x.clientMsgNo) && !entries.has(x.clientMsgNo),
    );
    if (found.length === 0 || session.stopped) return;
    // The first round finds the newest generation of each group.
    const { generations } = session.persistence;
    found.forEach((x) => generations.accepts(x));
    this.adopting = true;
    for (const x of found.sort((a, b) => a.time - b.time)) {
      if (generations.accepts(x)) this.adopt(x);
      else void this.remove(x.clientMsgNo);
    }
    this.adopting = false;
    // The user can have written newer messages while the storage was read.
    const timeOf = (x: { clientMsgNo: string }) => entries.get(x.clientMsgNo)?.saved.time ?? 0;
    session.sender.outbox.sort(timeOf);
    for (const {
      state: { pending },
    } of session.list.all()) {
      for (const x of [...pending.values()].sort((a, b) => timeOf(a) - timeOf(b))) {
        pending.delete(x.key);
        pending.set(x.key, { ...x, time: timeOf(x) ? session.api.nodeTime(timeOf(x)) : x.time });
      }
    }
  }

  /** A node that has answered with reason 15 (SystemError) can have stored the message. */
  async recheckFailed(): Promise<void> {
    for (const entry of [...this.entries.values()]) {
      const found = entry.saved.reason === systemError && (await this.lookUp(entry));
      if (typeof found === 'object' && entry.saved.reason === systemError)
        this.session.onResult(entry.saved, found);
    }
  }

  /** Returns true if the message may be sent now. If not, it flushes the sender later. */
  allows(outgoing: Outgoing): boolean {
    const entry = this.entries.get(outgoing.clientMsgNo);
    if (entry && !entry.claim) void this.claim(entry, outgoing);
    if (entry?.claim?.ready) entry.claim.used = true;
    return !entry || !!entry.claim?.used;
  }

  /** The connection has ended, so another tab may go on. */
  releaseAll(): void {
    for (const entry of this.entries.values()) {
      entry.claim?.release();
      entry.claim = undefined;
    }
  }

  private adopt(saved: Saved): void {
    const { chat, clientMsgNo, payload, reason, time } = saved;
    const { session } = this;
    const bytes = fromBase64(payload);
    const entry = { saved, stored: true, restored: true };
    this.entries.set(clientMsgNo, entry);
    this.files.adopt(entry);
    this.lastTime = Math.max(this.lastTime, time);
    // Whether a message that was tried is held depends on the history.
    const held =
      saved.held ||
      (reason === undefined && !saved.tried && session.persistence.waiting.isTooOld(time));
    if (reason === undefined && !held) {
      session.sender.send(chat, bytes, true, clientMsgNo);
    } else {
      session.onSending({ chat, clientMsgNo, bytes, setting: 0 });
      const result = failedBy({ ...saved, reason: reason ?? undecided, held });
      session.list.of(chat).state.acknowledge(clientMsgNo, result);
    }
  }

  private onDiscarded(clientMsgNo: string): void {
    const entry = this.entries.get(clientMsgNo);
    if (!entry) return;
    entry.removed = true;
    if (this.session.persistence.waiting.drop(entry.saved.chat, clientMsgNo) !== 'too_late')
      this.forget(clientMsgNo);
  }

  private forget(clientMsgNo: string): Entry | undefined {
    const entry = this.entries.get(clientMsgNo);
    this.entries.delete(clientMsgNo);
    if (entry) {
      entry.removed = true;
      this.giveUpClaim(entry, !entry.claim?.used);
    }
    return entry;
  }

  private async remove(clientMsgNo: string): Promise<void> {
    const { storage } = this;
    const key = keyOf(clientMsgNo);
    if (await storage.write(key))
      await Promise.all([storage.write(markKeyOf(clientMsgNo)), storage.write(key + fileSuffix)]);
  }

  /** `unsent` is true if the attempt of this claim has certainly not stored the message. */
  private giveUpClaim(entry: Entry, unsent: boolean): void {
    const { claim } = entry;
    entry.claim = undefined;
    if (unsent && claim?.first) {
      entry.saved.tried = undefined;
      // A tab without the lock can have discarded the message during the attempt.
      void this.storage
        .read(keyOf(entry.saved.clientMsgNo))
        .then((all) => (all?.length === 1 ? this.save(entry) : undefined))
        .then(claim.release);
    } else {
      claim?.release();
    }
  }

  private async claim(entry: Entry, outgoing: Outgoing): Promise<void> {
    const {
      storage,
      session: { sender, persistence },
    } = this;
    const claim = (entry.claim = {} as Claim);
    const lost = () => entry.claim !== claim;
    await storage.lock(
      keyOf(outgoing.clientMsgNo),
      new Promise((x) => {
        claim.release = x;
      }),
      entry.saved.file && uploadWaitMs,
    );
    const check = async () => (lost() ? undefined : this.check(entry));
    const save = () => storage.soon(this.save(entry));
    let result = await check();
    if (result === 'absent' && !lost() && !persistence.waiting.isTooOld(entry.saved.time))
      result = await this.files.prepare(entry, outgoing, { check, save });
    if (lost() || this.session.stopped) return;
    if (
      result === 'held' ||
      (result === 'absent' && persistence.waiting.isTooOld(entry.saved.time))
    ) {
      sender.hold(outgoing.clientSeq);
    } else if (result === 'absent') {
      const { saved } = entry;
      claim.first = !saved.tried;
      if (claim.first) {
        const now = this.position(saved.chat);
        Object.assign(saved, now.after > 0 && now, { tried: Date.now() });
      }
      saved.resent = false;
      entry.triedHere = true;
      await save();
      claim.ready = true;
    } else if (typeof result === 'object') {
      sender.finish(outgoing.clientSeq, result);
    } else {
      await new Promise((go) => setTimeout(go, retryMs));
      claim.release();
      entry.claim = lost() ? entry.claim : undefined;
    }
    sender.flush();
    // The outbox has slowed down meanwhile, so the checks would be outdated at the attempt.
    if (claim.ready && !claim.used && !lost()) this.giveUpClaim(entry, true);
  }

  private async check(entry: Entry): Promise<Checked> {
    const { clientMsgNo } = entry.saved;
    const all = await this.storage.soon(readOutbox(this.storage, clientMsgNo));
    if (all?.some((x) => x.discarded === clientMsgNo)) this.onDiscarded(clientMsgNo);
    if (all && entry.stored && !entry.removed) {
      const current = all.find((x) => x.clientMsgNo === clientMsgNo);
      entry.removed = !current;
      entry.saved = current ?? entry.saved;
    }
    // Another tab has not found a file that this tab has in its memory.
    if (entry.saved.fileError === 'file_lost' && !entry.restored)
      entry.saved.reason = entry.saved.fileError = undefined;
    const { removed, triedHere } = entry;
    const { tried, reason, held, resent, fileError, cause } = entry.saved;
    if (!this.entries.has(clientMsgNo)) return undefined;
    if (reason !== undefined) return held ? 'held' : { ...failure(reason), fileError, cause };
    if (!removed && (!tried || (triedHere && Math.abs(Date.now() - tried) < trustMs)))
      return 'absent';
    const found = await this.lookUp(entry);
    if (typeof found !== 'string') return found;
    return !removed && (found === 'absent' || resent) ? 'absent' : failure(undecided);
  }

  private async lookUp({ saved, triedHere }: Entry) {
    const { api, list } = this.session;
    const { chat, clientMsgNo, tried = 0 } = saved;
    try {
      await list.ready(chat);
      // After a restore from a backup, the sequence numbers are used again.
      const after = saved.epoch === api.epoch ? saved.after : 0;
      const row = await lookUp(
        { clientMsgNo, from: api.uid, after, ageMs: Date.now() - tried },
        async (start) =>
          (
            await api.call('/channel/messagesync', {
              ...named(chat),
              start_message_seq: start,
              limit: pageRowsMax,
            })
          ).messages ?? [],
      );
      if (typeof row === 'string') return row;
      const { state } = list.of(chat);
      // The message can have been edited since. One from an earlier page is history.
      if (state.pending.has(clientMsgNo)) state.pending.set(clientMsgNo, state.read(row, false));
      if (!triedHere && state.sequencer.awaited === clientMsgNo) state.sequencer.confirmStart(0);
      return { reason: success, id: row.message_idstr, seq: row.message_seq };
    } catch (error) {
      return isFinal(error) ? 'unknown' : undefined;
    }
  }

  private position(chat: ChatId) {
    const { api, list } = this.session;
    return { after: list.of(chat).state.sequencer.newest, epoch: api.epoch };
  }

  private async save(entry: Entry): Promise<void> {
    if (entry.removed) return;
    Object.assign(entry.saved, this.session.persistence.generations.stamp(entry.saved.chat));
    const written = this.storage.write(keyOf(entry.saved.clientMsgNo), entry.saved);
    void this.files.keep(entry);
    if (await written) entry.stored = true;
  }
}
