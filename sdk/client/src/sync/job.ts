import { ChatError, isFinal } from '../api.js';
import { backoff } from '../logic/backoff.js';
import { soon } from '../soon.js';

/** What the background work needs from the client. */
export interface Host {
  /** The jobs that run, or that run after their pause. Tests wait until there is none. */
  readonly dueJobs: Set<Job>;
  /** Is true while the user is logged in. */
  connected(): boolean;
  /** Tells the subscribers that something has changed. */
  changed(): void;
  failed(error: unknown): void;
}

/**
 * Runs `work` in the background, at most once per `pauseMs`. Requests during a run cause one
 * more run. A failed run is repeated, unless the node has rejected it for good. Without a
 * connection nothing runs, so the owner requests its jobs again after each login.
 */
export class Job {
  private busy = false;
  private wanted = false;
  private stopped = false;
  private failures = 0;
  private timer?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly host: Host,
    private readonly pauseMs: number | (() => number),
    private readonly work: () => Promise<void>,
  ) {}

  get isStopped(): boolean {
    return this.stopped;
  }

  request(): void {
    this.wanted = true;
    if (this.stopped || !this.host.connected()) return;
    this.host.dueJobs.add(this);
    if (this.busy) return;
    this.busy = true;
    soon(() => void this.run());
  }

  stop(): void {
    this.stopped = true;
    this.host.dueJobs.delete(this);
    clearTimeout(this.timer);
  }

  private async run(): Promise<void> {
    this.wanted = false;
    let waitMs: number;
    try {
      await this.work();
      this.failures = 0;
      waitMs = typeof this.pauseMs === 'number' ? this.pauseMs : this.pauseMs();
    } catch (error) {
      this.failures += 1;
      const askedMs = error instanceof ChatError ? error.retryAfterMs : 0;
      waitMs = Math.max(backoff(this.failures), askedMs);
      this.wanted ||= !isFinal(error);
      if (!this.stopped) this.host.failed(error);
    }
    if (this.stopped) return;
    if (!this.wanted) this.host.dueJobs.delete(this);
    this.host.changed();
    this.timer = setTimeout(() => {
      this.busy = false;
      this.host.dueJobs.delete(this);
      if (this.wanted) this.request();
    }, waitMs);
  }
}
