import { ChatError, type ClientApi } from '../api.js';
import { backoff } from '../logic/backoff.js';
import { loginRejected, noSocket, notTheApi } from '../setup_errors.js';
import type { Status } from '../types.js';
import { watchNetwork } from './network.js';
import type { Outgoing } from './outgoing.js';

const authFail = 2;
const ban = 19;
const loginWaitMs = 10_000;

/** After this many rejected tokens in a row, another attempt would not help. */
const rejectionsMax = 3;

/** A single failed socket can be due to a restart of the node just after its HTTP response. */
const refusalsMin = 2;

/** A connection that ends earlier counts as a failure, so that the delays keep growing. */
const stableMs = 5000;

/** The wait for a PONG after a change of network. It leaves half of 3 seconds for a new login. */
const probeMs = 1500;

export interface ConnectionObserver {
  onLogin(): void;
  /** The connection has ended, or an attempt has failed. */
  enter(status: Status): void;
  failed(error: unknown): void;
}

/** Keeps the user logged in. A subclass has the socket, and speaks the protocol. */
export abstract class Connection {
  up = false;
  /** Counts the sockets, so that a late result for an earlier one can be ignored. */
  protected attempt = 0;
  /** Is false while the connection waits for `start`. */
  protected wanted = false;
  /** Is true after the first login. Later failures are not due to the set-up. */
  protected wasUp = false;
  private ended = false;
  /** Is true while the timer waits as long as `Retry-After` has said. */
  private paused = false;
  private failures = 0;
  private rejections = 0;
  /** Counts the attempts in a row in which `/route` has worked, but not the socket. */
  private refusals = 0;
  private upSince = 0;
  private address = '';
  private token = '';
  /** The address of the socket, until the node has answered the login. */
  private url?: string;
  /** Is true from the attempt to open a socket until the node has answered the login. */
  private awaitsSocket = false;
  private timer?: ReturnType<typeof setTimeout>;
  private probe?: ReturnType<typeof setTimeout>;
  private readonly unwatch = watchNetwork(() => this.wanted && this.check());

  constructor(
    protected readonly api: ClientApi,
    private readonly observer: ConnectionObserver,
    private readonly socketUrl?: string,
  ) {}

  abstract transmit(message: Outgoing): void;
  /** Opens a socket and logs in. It then calls `loggedIn`, `refused` or `lost`. */
  protected abstract open(url: string, token: string): void;
  protected abstract closeSocket(): void;
  /** Sends a PING. The PONG must cause a call of `heard`. */
  protected abstract ping(): void;

  get isRefused(): boolean {
    return this.wanted && this.refusals >= refusalsMin;
  }

  start(): void {
    this.failures = 0;
    this.rejections = 0;
    void this.dial();
  }

  /** Replaces the connection at once, unless it still works. The network can have changed. */
  check(): void {
    const restart = () => {
      this.api.abortRequests();
      this.start();
    };
    if (this.up) {
      this.probe ??= setTimeout(restart, probeMs);
      this.ping();
    } else if (!this.paused) {
      restart();
    }
  }

  /** Ends a connection that does not work, and tries again soon, but not within `pauseMs`. */
  lost(pauseMs = 0): void {
    if (!this.wanted) return;
    this.refusals = this.awaitsSocket && !this.socketUrl ? this.refusals + 1 : 0;
    if (this.up && Date.now() - this.upSince > stableMs) this.failures = 0;
    if (!this.up) this.api.avoid(this.address);
    const { url } = this;
    this.hangUp();
    this.failures += 1;
    this.paused = pauseMs > 0;
    this.timer = setTimeout(() => void this.dial(), backoff(this.failures) + pauseMs);
    if (url !== undefined && !this.wasUp) this.observer.failed(noSocket(url));
    this.observer.enter('offline');
  }

  stop(status: Status): void {
    this.wanted = false;
    this.ended ||= status === 'closed' || status === 'other_user';
    if (this.ended) this.unwatch();
    this.hangUp();
    this.observer.enter(status);
  }

  protected async dial(): Promise<void> {
    if (this.ended) return;
    const { up } = this;
    this.wanted = true;
    this.hangUp();
    const { attempt } = this;
    if (up) this.observer.enter('offline');
    try {
      this.address = this.api.address;
      const url = this.socketUrl ?? (await this.route());
      const token = await this.api.token();
      if (attempt !== this.attempt) return;
      this.token = token;
      this.timer = setTimeout(() => this.lost(), loginWaitMs);
      this.openAt(url, token);
    } catch (error) {
      if (attempt === this.attempt) this.dialFailed(error);
    }
  }

  protected loggedIn(): void {
    clearTimeout(this.timer);
    Object.assign(this, { up: true, wasUp: true, upSince: Date.now(), rejections: 0 });
    this.awaitsSocket = false;
    this.refusals = 0;
    this.observer.onLogin();
  }

  /** The node has rejected the login, or has sent a DISCONNECT (`kicked`). */
  protected refused(reason: number | undefined, kicked: boolean): void {
    this.url = undefined;
    this.awaitsSocket = false;
    if (reason === ban) {
      this.stop('banned');
    } else if (reason === authFail) {
      this.api.rejectToken(this.token);
      this.rejected();
      if (this.rejections === rejectionsMax) this.explainRejection();
    } else if (kicked) {
      this.stop('kicked');
    } else {
      this.lost();
    }
  }

  protected heard(): void {
    clearTimeout(this.probe);
    this.probe = undefined;
  }

  private hangUp(): void {
    this.up = this.awaitsSocket = false;
    this.url = undefined;
    this.paused = false;
    this.attempt += 1;
    clearTimeout(this.timer);
    this.heard();
    this.closeSocket();
  }

  private openAt(url: string, token: string): void {
    this.awaitsSocket = true;
    try {
      this.url = url;
      this.open(url, token);
    } catch (error) {
      this.url = undefined;
      throw noSocket(url, String(error));
    }
  }

  /** A CONNACK has no text, but the client API says why it rejects a token. */
  private explainRejection(): void {
    void this.api
      .post('/route', {}, this.token)
      .then(
        () => loginRejected(this.api.uid),
        (error: unknown) => error,
      )
      .then((error) => this.observer.failed(error));
  }

  private async route(): Promise<string> {
    const route = await this.api.call('/route', {}, 1);
    if (typeof route?.ws_addr !== 'string' && typeof route?.wss_addr !== 'string')
      throw new ChatError(0, 'network', notTheApi(this.address), 0, true);
    const secure = this.address.startsWith('https:') || globalThis.location?.protocol === 'https:';
    return secure ? route.wss_addr || route.ws_addr : route.ws_addr || route.wss_addr;
  }

  private dialFailed(error: unknown): void {
    const { code, status, retryAfterMs } = error instanceof ChatError ? error : ({} as ChatError);
    // Without `/route`, no call has replaced a token that has just expired.
    if (status !== 401 || !this.socketUrl || this.rejections > 0) this.observer.failed(error);
    if (code === 'user_banned') this.stop('banned');
    else if (status === 401) this.rejected();
    else this.lost(retryAfterMs);
  }

  private rejected(): void {
    this.rejections += 1;
    if (this.rejections >= rejectionsMax) this.stop('rejected');
    else this.lost();
  }
}
