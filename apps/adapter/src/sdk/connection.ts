import type * as Library from 'wukongimjssdk';

import { ChatError, type ClientApi } from '../../../client/src/api.js';
import { backoff } from '../../../client/src/logic/backoff.js';
import type { Status } from '../../../client/src/types.js';
import type { Patches } from './patches.js';

const authFail = 2;
const ban = 19;
const loginWaitMs = 10_000;

/** After this many rejected tokens in a row, another attempt would not help. */
const rejectionsMax = 3;

/** The SDK gives up after four PINGs without a PONG. Its own interval is a minute. */
const heartbeatMs = 10_000;

/** A connection that ends earlier counts as a failure, so that the delays keep growing. */
const stableMs = 5000;

interface Route {
  ws_addr: string;
  wss_addr: string;
}

export interface ConnectionObserver {
  onLogin(): void;
  /** The connection has ended, or an attempt has failed. */
  onDown(status: Status): void;
  onError(error: unknown): void;
}

/**
 * Keeps the SDK logged in. By itself, the SDK waits 3 seconds before each attempt, has no
 * timeout for it, and never tries again after a rejected token.
 */
export class Connection {
  up = false;
  private attempt = 0;
  private failures = 0;
  private rejections = 0;
  private upSince = 0;
  private address = '';
  private timer?: ReturnType<typeof setTimeout>;
  private readonly sdk: Library.WKSDK;

  constructor(private readonly library: typeof Library, private readonly api: ClientApi,
    private readonly observer: ConnectionObserver, private readonly socketUrl?: string) {
    this.sdk = library.WKSDK.shared();
  }

  install(patches: Patches): void {
    const { config, connectManager: manager } = this.sdk;
    patches.replace(config, 'heartbeatInterval', heartbeatMs);
    patches.replace(config, 'deviceFlag', this.api.deviceFlag);
    patches.replace(config.provider, 'connectAddrCallback', (go) => void this.dial(go));
    patches.replace(manager, 'reConnect', () => this.lost());
    const listener = this.follow.bind(this);
    // The listeners of the application must find the outbox and the status current.
    manager.connectStatusListeners.unshift(listener);
    patches.onUndo(() => manager.removeConnectStatusListener(listener));
    patches.replace(manager, 'disconnect', () => this.stop('offline'));
  }

  start(): void {
    this.failures = 0;
    this.rejections = 0;
    this.hangUp();
    this.sdk.connect();
  }

  /** Ends a connection that does not work, and tries again soon. */
  lost(): void {
    if (!this.sdk.connectManager.needReconnect)
      return;
    if (this.up && Date.now() - this.upSince > stableMs)
      this.failures = 0;
    if (!this.up)
      this.api.avoid(this.address);
    const manager = this.sdk.connectManager;
    const unnoticed = manager.connected();
    this.hangUp();
    this.failures += 1;
    this.timer = setTimeout(() => this.sdk.connect(), backoff(this.failures));
    this.observer.onDown('offline');
    if (unnoticed)
      manager.notifyConnectStatusListeners(0);
  }

  stop(status: Status): void {
    this.sdk.connectManager.needReconnect = false;
    this.hangUp();
    this.observer.onDown(status);
  }

  private hangUp(): void {
    this.up = false;
    this.attempt += 1;
    clearTimeout(this.timer);
    this.sdk.connectManager.onlyDisconnect();
  }

  private async dial(go: (address: string) => void): Promise<void> {
    // After missing PONGs, the SDK connects again without telling its listeners.
    const wasUp = this.up;
    this.hangUp();
    const { attempt } = this;
    if (wasUp)
      this.observer.onDown('offline');
    try {
      this.address = this.api.address;
      const url = this.socketUrl ?? await this.route();
      const token = await this.api.token();
      if (attempt !== this.attempt)
        return;
      Object.assign(this.sdk.config, { uid: this.api.uid, token, addr: url });
      this.timer = setTimeout(() => this.lost(), loginWaitMs);
      go(url);
    } catch (error) {
      if (attempt === this.attempt)
        this.dialFailed(error);
    }
  }

  private async route(): Promise<string> {
    const route = await this.api.call<Route>('/route', {}, 1);
    const secure = this.address.startsWith('https:') || globalThis.location?.protocol === 'https:';
    return secure ? route.wss_addr || route.ws_addr : route.ws_addr || route.wss_addr;
  }

  private dialFailed(error: unknown): void {
    this.observer.onError(error);
    if (error instanceof ChatError && error.code === 'user_banned')
      this.stop('banned');
    else if (error instanceof ChatError && error.status === 401)
      this.rejected();
    else
      this.lost();
  }

  private rejected(): void {
    this.rejections += 1;
    if (this.rejections >= rejectionsMax)
      this.stop('rejected');
    else
      this.lost();
  }

  private follow(status: Library.ConnectStatus, reason?: number): void {
    const { ConnectStatus: names } = this.library;
    if (status === names.Connected) {
      clearTimeout(this.timer);
      Object.assign(this, { up: true, upSince: Date.now(), rejections: 0 });
      this.observer.onLogin();
    } else if (status === names.ConnectFail || status === names.ConnectKick) {
      // Closing the socket changes the status, which the other listeners have yet to see.
      const { attempt } = this;
      queueMicrotask(() => attempt === this.attempt && this.refused(status, reason));
    }
  }

  private refused(status: Library.ConnectStatus, reason?: number): void {
    this.sdk.connectManager.needReconnect = true;
    if (reason === ban) {
      this.stop('banned');
    } else if (reason === authFail) {
      this.api.rejectToken(this.sdk.config.token ?? '');
      this.rejected();
    } else if (status === this.library.ConnectStatus.ConnectKick) {
      this.stop('kicked');
    } else {
      this.lost();
    }
  }
}
