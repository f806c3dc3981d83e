import { ChatError } from '../api.js';
import type { Ack } from '../link/outgoing.js';
import { chatKey } from '../logic/ids.js';
import { inBlacklist, rateLimit, success, systemError } from '../logic/outbox.js';
import { messagesMax } from '../logic/window.js';
import type { StorageHost } from '../storage/storage_host.js';
import type { ChatId } from '../types.js';
import type { WatchView } from '../watch_types.js';
import { pageRowsMax } from './chat_loader.js';
import { Job } from './job.js';

/** The SENDACK of an own message can overtake older messages. A gap that lasts longer is a loss. */
const gapWaitMs = 2000;

const skipsMax = 10;

/** No event says that a group has become public, or that a bar has ended. So the client asks. */
const askAgainMs = 4000;
const askAgainBarredMs = 20_000;

/**
 * Keeps one watched group current. Its only repair is to read the newest page, which replaces all
 * loaded messages. So no edit or recall can be missed, and a repair costs one call.
 */
export class Watch {
  watchers = 0;
  /** The number of `watchGroup` calls that are not closed. */
  users = 0;
  /** This page has had all messages from this one on. */
  knownFrom = Infinity;
  private phase: WatchView['state'] = 'starting';
  private paused = false;
  private skips: readonly number[] = [];
  private subscribed = false;
  private mustRead = true;
  private job: Job;
  private gapTimer?: ReturnType<typeof setTimeout>;
  private askTimer?: ReturnType<typeof setTimeout>;

  constructor(
    readonly chat: ChatId,
    private readonly host: StorageHost,
    private readonly subscribe: () => Promise<Ack>,
  ) {
    this.job = this.start();
  }

  view(): WatchView {
    const { phase: state, watchers, paused, skips } = this;
    const { sequencer, window } = this.loader.state;
    const waiting = paused ? Math.max(0, (sequencer.released ?? 0) - window.end) : 0;
    return { state, watchers, paused, waiting, skips };
  }

  /** A new job does not wait for the response on a connection that has ended. */
  restart(): void {
    this.stop();
    this.subscribed = false;
    this.mustRead = true;
    this.job = this.start();
  }

  pause(paused: boolean): void {
    if (!paused && this.phase === 'ended') this.restart();
    if (paused === this.paused) return;
    this.paused = this.loader.state.window.frozen = paused;
    if (!paused && this.loader.state.hasNewer) this.read();
    this.host.changed();
  }

  read(): void {
    this.mustRead = true;
    this.job.request();
  }

  /** Call this after each change. */
  check(): void {
    const { state } = this.loader;
    if (this.phase !== 'watching' || state.paused || this.mustRead) return;
    // A restore of the node, or the end of a membership, has replaced the state.
    if (!state.window.loaded) return this.read();
    if (!state.isOnlyWatched) return;
    const { released = 0, newest, hasGap } = state.sequencer;
    // A message can be pinned long after it has left the page.
    state.reactions.retain(
      (seq) => seq > released || !!state.loaded(seq) || state.reactions.hasOwn(seq),
    );
    if (!hasGap || this.gapTimer) return;
    this.gapTimer = setTimeout(() => {
      this.gapTimer = undefined;
      if ((state.sequencer.released ?? 0) < newest) this.read();
      else this.check();
    }, gapWaitMs);
  }

  /** A user who may no longer read the group keeps none of its messages. */
  end(phase: WatchView['state'] = 'ended', reason?: number): void {
    const { state } = this.loader;
    this.stop();
    Object.assign(this, { phase, paused: false, watchers: 0, skips: [], knownFrom: Infinity });
    Object.assign(state.window, { frozen: false, limit: messagesMax });
    if (!state.listed) this.host.list.remove(this.chat, 'left');
    // The viewers of a group must not all ask at the same moment.
    const waitMs =
      (reason === inBlacklist ? askAgainBarredMs : askAgainMs) * (0.75 + Math.random() / 2);
    if (this.users > 0) this.askTimer = setTimeout(() => this.restart(), waitMs);
    this.host.changed();
  }

  stop(): void {
    this.job.stop();
    clearTimeout(this.askTimer);
    clearTimeout(this.gapTimer);
    this.gapTimer = undefined;
  }

  private get loader() {
    return this.host.list.of(this.chat);
  }

  private start(): Job {
    const job: Job = new Job(this.host, 500, () => this.catchUp(() => !job.isStopped));
    job.request();
    return job;
  }

  private async catchUp(isWanted: () => boolean): Promise<void> {
    await this.host.list.ready(this.chat);
    if (!this.subscribed && isWanted()) {
      const { reason } = await this.subscribe();
      if (!isWanted()) return;
      if (reason === rateLimit || reason === systemError)
        throw new ChatError(503, 'unavailable', `cannot watch ${chatKey(this.chat)} now`);
      if (reason !== success) return this.end('ended', reason);
      this.subscribed = true;
      if (this.phase === 'ended') this.host.directory.profileChanged(this.chat);
    }
    if (!this.mustRead || !isWanted()) return;
    this.mustRead = false;
    const { state } = this.loader;
    const skip = await this.loader.readNewest().catch((error: unknown) => {
      this.mustRead = true;
      if (!(error instanceof ChatError && error.status === 403)) throw error;
      if (isWanted()) this.end();
    });
    if (!isWanted()) return;
    this.phase = 'watching';
    this.afterPage(!!skip);
    if (skip) this.skips = [...this.skips, skip].slice(-skipsMax);
    state.window.frozen = this.paused;
    if (state.isOnlyWatched) state.window.limit = pageRowsMax;
  }

  /** The page has not repaired the pins outside of it. */
  private afterPage(hasSkipped: boolean): void {
    const { window, pins, isOnlyWatched } = this.loader.state;
    const isFirst = this.knownFrom === Infinity;
    if (isFirst || hasSkipped) this.knownFrom = window.messages()[0]?.seq ?? 0;
    pins.stale ||=
      !isFirst && isOnlyWatched && pins.after(0).some((x) => !window.find(x.message.seq));
    this.loader.check();
  }
}
