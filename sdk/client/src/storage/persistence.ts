import { ChatError } from '../api.js';
import type { Outgoing } from '../link/outgoing.js';
import { soon } from '../soon.js';
import type { ChatMessage, Status } from '../types.js';
import { Drafts } from './drafts.js';
import { Generations } from './generations.js';
import { announceLogout, followLogouts } from './logouts.js';
import { UserStorage, within } from './storage.js';
import type { StorageHost } from './storage_host.js';
import { StoredChats } from './stored_chats.js';
import { StoredOutbox } from './stored_outbox.js';
import { ThreadDrafts } from './thread_drafts.js';
import { Waiting } from './waiting.js';
import { WaitingFiles } from './waiting_files.js';

/** `close` goes on sending for at most this long. */
const closeWaitMs = 10_000;

/** Keeps what a session must not lose: in the storage while it runs, and when it is closed. */
export class Persistence {
  readonly drafts: Drafts;
  readonly threadDrafts: ThreadDrafts;
  readonly waiting: Waiting;
  readonly files: WaitingFiles;
  readonly generations: Generations;
  /** Is undefined without a storage. */
  readonly outbox?: StoredOutbox;
  private readonly chats?: StoredChats;
  private readonly storage: UserStorage;
  private opening?: Promise<unknown>;
  private opened = false;
  /** Is true while the values of a wrong guess move to the right user. */
  private moving = false;
  /** The user whose values are open, and whether the node has confirmed that user. */
  private user?: { uid: string; confirmed: boolean };
  /** The result of `readUidClaims`, once that is known. */
  private earlier?: { names?: string[] };
  /** Ends when `earlier` is known. */
  private identifying?: Promise<void>;
  private closing?: Promise<readonly ChatMessage[]>;
  /** While `close` waits, this ends the wait. */
  private drained?: () => void;
  private unfollow?: () => void;

  constructor(private readonly session: StorageHost<Persistence>) {
    const { storage, keepChats } = session.options;
    this.storage = new UserStorage(storage, (x) => session.failed(x));
    this.drafts = new Drafts(session, this.storage);
    this.threadDrafts = new ThreadDrafts(this.storage);
    this.waiting = new Waiting(session);
    this.files = new WaitingFiles(session);
    this.generations = new Generations(session);
    const { api } = session;
    session.listeners.guard(() => {
      this.unfollow = followLogouts(
        api.addresses,
        storage,
        () => api.uid,
        () => void this.logoutHere().catch(console.error),
      );
    });
    if (!storage) {
      this.earlier = {};
      return;
    }
    this.outbox = new StoredOutbox(session, this.storage);
    if (keepChats) this.chats = new StoredChats(session, this.storage);
    soon(() => {
      this.check();
      api.token(false).catch(() => undefined);
      this.identifying = this.storage.soon(this.storage.readUidClaims()).then((names) => {
        this.earlier = { names };
        this.identify();
      });
    });
  }

  /** Call this when more is known about the user. A device that is offline must guess the uid. */
  identify(): void {
    const { session } = this;
    const { identity } = session.api;
    if (this.earlier && !identity.uid) identity.guess(this.earlier.names);
    this.check();
    session.changed();
  }

  /** Call this after each change. */
  check(): void {
    const { session } = this;
    const { uid, confirmed } = session.api.identity;
    if (this.outbox && uid && !session.stopped && this.user?.confirmed !== confirmed)
      this.openFor(this.outbox);
    if (this.drained && !this.unsent().some((x) => x.state === 'sending')) this.drained();
    if (session.status === 'online') this.chats?.saveSoon();
  }

  allows(outgoing: Outgoing): boolean {
    if (!this.session.list.takesWrites(outgoing.chat)) return false;
    if (!this.outbox) return this.waiting.allows(outgoing) && this.files.allows(outgoing);
    return this.opened && !this.moving && this.outbox.allows(outgoing);
  }

  async beforeSync(): Promise<void> {
    await this.opening;
    if (this.chats) this.chats.syncing = true;
  }

  afterSync(): void {
    if (this.chats) this.chats.syncing = false;
  }

  /** Takes over the messages of tabs that were closed meanwhile. */
  async loggedIn(): Promise<void> {
    this.check();
    await this.opening;
    await this.outbox?.restore();
    await this.outbox?.recheckFailed();
  }

  /** Takes each status of the connection, also while `close` waits. */
  enter(status: Status): void {
    if (status === 'online') return;
    this.outbox?.releaseAll();
    if (status === 'offline' || status === 'connecting') return;
    this.drained?.();
    // The user can have been erased, or have logged this device out from another one.
    if (status !== 'closed' && status !== 'other_user') this.chats?.remove();
  }

  /** Stops at once if nothing waits. Returns the messages that are not sent. */
  close(): Promise<readonly ChatMessage[]> {
    if (!this.closing) {
      // A listener of the status can call `close` again.
      let begin!: (result: Promise<readonly ChatMessage[]>) => void;
      this.closing = new Promise((x) => {
        begin = x;
      });
      begin(this.drain());
    }
    return this.closing;
  }

  /** The other tabs get the logout first, so that they store nothing after the removal. */
  logout(): Promise<readonly ChatMessage[]> {
    const { api, options, listeners } = this.session;
    this.ignoreLogouts();
    listeners.guard(() => announceLogout(api.addresses, options.storage, api.uid));
    return this.logoutHere();
  }

  stop(): void {
    this.files.stop();
    this.outbox?.stop();
    this.ignoreLogouts();
  }

  private ignoreLogouts(): void {
    this.unfollow?.();
    this.unfollow = undefined;
  }

  private async logoutHere(): Promise<readonly ChatMessage[]> {
    const { session } = this;
    const others: unknown[] = [];
    session.listeners.emit('logout', (work) => others.push(work));
    // An interface that ignores the status must show nothing either.
    const closing = this.close().finally(() => {
      session.list.clear();
      this.drafts.clear();
      this.threadDrafts.all.clear();
      session.changed();
    });
    return (await Promise.all([closing, this.storage.clear(), ...others]))[0];
  }

  /** Runs for a guessed uid, and again when the node has named the uid. */
  private openFor(outbox: StoredOutbox): void {
    const {
      session: {
        api: { identity },
        options,
      },
      storage,
      opening,
    } = this;
    const { uid, confirmed, first } = identity;
    const guess = this.user?.uid;
    this.user = { uid, confirmed };
    storage.open(uid, confirmed ? undefined : first);
    const named = confirmed && options.uid === undefined;
    const others = named ? [...new Set([guess, first?.sub])].filter((x) => x && x !== uid) : [];
    if (named) void this.rememberClaims();
    if (!guess && others.length === 0) {
      this.opening = this.open(outbox);
    } else if (others.length > 0) {
      this.moving = true;
      this.opening = Promise.resolve(opening).then(async () => {
        if (guess && guess !== uid) this.dropRestored(outbox);
        for (const x of others)
          await storage.soon(storage.takeFrom(x as string, (writer) => identity.owns(writer)));
        this.opened = this.moving = false;
        await this.open(outbox);
      });
    }
  }

  /** What was read under a wrong guess can belong to another user. */
  private dropRestored(outbox: StoredOutbox): void {
    outbox.dropRestored();
    this.drafts.dropRestored();
    this.threadDrafts.all.clear();
    if (this.chats?.restored) this.session.api.endForOtherUser();
  }

  /** Lets the next page guess the uid. Each user whose claims differ leaves fewer candidates. */
  private async rememberClaims(): Promise<void> {
    const { names } = this.session.api.identity;
    const before = await this.storage.readUidClaims();
    const common = names.filter((x) => before?.includes(x));
    const now = common.length > 0 ? common : names;
    if (now.length > 0 && now.join() !== (before?.join() ?? 'sub'))
      this.storage.writeUidClaims(now.join() === 'sub' ? undefined : now);
  }

  private async open(outbox: StoredOutbox): Promise<void> {
    const { session, storage } = this;
    outbox.start();
    await storage.soon(
      Promise.all([
        this.chats?.restore(),
        outbox.restore(),
        this.drafts.restore(),
        this.threadDrafts.restore(this.generations),
      ])
        .catch((error: unknown) => session.failed(error))
        .then(() => session.changed()),
    );
    this.opened = true;
    session.sender.flush();
  }

  private async drain(): Promise<readonly ChatMessage[]> {
    const { session, storage } = this;
    this.check();
    const drafts = this.drafts.report();
    const chats = this.chats?.save();
    const sends =
      (session.connected() || session.status === 'connecting') &&
      this.unsent().some((x) => x.state === 'sending');
    // Nothing is stored before the uid is guessed.
    const guess = !this.earlier && this.unsent().length + this.drafts.due().length > 0;
    if (sends || drafts || guess) {
      session.show('closed');
      await within(
        closeWaitMs,
        Promise.all([
          drafts,
          guess && this.identifying,
          sends &&
            new Promise<void>((x) => {
              this.drained = x;
            }),
        ]),
      );
    }
    session.close();
    // The calls of a storage keep their order, so this waits for all writes.
    await storage.soon(Promise.all([chats, storage.read('none')]));
    const unsent = this.unsent();
    const isKept = (x: ChatMessage) => storage.active && this.outbox?.isStored(x.key);
    const lost = unsent.filter((x) => x.state === 'sending' && !isKept(x)).length;
    this.files.all.forEach((file, key) =>
      file.onEnd?.(
        unsent.find((x) => x.key === key && isKept(x)) ??
          new ChatError(0, 'closed', 'the chat is closed'),
      ),
    );
    if (lost > 0)
      session.listeners.emit('error', new ChatError(0, 'unsent', `unsent messages: ${lost}`));
    return unsent;
  }

  unsent(): ChatMessage[] {
    return this.session.list
      .all()
      .flatMap((x) => [...x.state.pending.values()])
      .filter((x) => x.state !== 'sent');
  }
}
