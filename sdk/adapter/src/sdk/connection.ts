import type * as Library from 'wukongimjssdk';

import { Connection } from '../../../client/src/link/connection.js';
import type { Outgoing } from '../../../client/src/link/outgoing.js';
import type { Session } from '../../../client/src/session.js';
import type { Patches } from './patches.js';

/** The SDK gives up after four PINGs without a PONG. Its own interval is a minute. */
const heartbeatMs = 10_000;

/** The SDK reads the difference of the clocks as 64 bits without a sign. */
const offsetIn = ({ timeDiff: x }: Library.ConnackPacket) =>
  (x.lt(2 ** 63) ? x : x.minus('18446744073709551616')).toNumber();

export interface SdkOutgoing extends Outgoing {
  readonly packet: Library.SendPacket;
}

/**
 * Keeps the SDK logged in. By itself, the SDK waits 3 seconds before each attempt, has no
 * timeout for it, and never tries again after a rejected token.
 */
export class SdkConnection extends Connection {
  /** Sends a packet without the outbox. */
  readonly sendPacket: (packet: Library.Packet) => void;
  private readonly sdk: Library.WKSDK;

  constructor(
    private readonly library: typeof Library,
    private readonly session: Session,
  ) {
    super(session.api, session, session.options.socketUrl);
    this.sdk = library.WKSDK.shared();
    this.sendPacket = this.sdk.connectManager.sendPacket.bind(this.sdk.connectManager);
  }

  install(patches: Patches): void {
    const { config, connectManager: manager } = this.sdk;
    patches.replace(config, 'heartbeatInterval', heartbeatMs);
    patches.replace(config, 'deviceFlag', this.api.deviceFlag);
    // The SDK calls this in `connect`, and after missing PONGs.
    patches.replace(config.provider, 'connectAddrCallback', () => void this.dial());
    patches.replace(manager, 'reConnect', () => this.lost());
    const notify = manager.notifyConnectStatusListeners.bind(manager);
    patches.replace(manager, 'notifyConnectStatusListeners', (reason, connack) => {
      if (connack && manager.connected()) this.session.list.setClock(offsetIn(connack));
      notify(reason, connack);
    });
    const listener = this.follow.bind(this);
    const onPong = () => this.heard();
    // The listeners of the application must find the outbox and the status current.
    manager.connectStatusListeners.unshift(listener);
    manager.addConnectDelayListener(onPong);
    patches.onUndo(() => {
      manager.removeConnectStatusListener(listener);
      manager.removeConnectDelayListener(onPong);
    });
    patches.replace(manager, 'disconnect', () => this.stop('offline'));
  }

  transmit({ packet }: SdkOutgoing): void {
    this.sendPacket(packet);
  }

  override lost(pauseMs?: number): void {
    const manager = this.sdk.connectManager;
    const unnoticed = manager.connected();
    super.lost(pauseMs);
    if (unnoticed) manager.notifyConnectStatusListeners(0);
  }

  protected open(url: string, token: string): void {
    Object.assign(this.sdk.config, { uid: this.api.uid, token, addr: url });
    this.sdk.connectManager.connectWithAddr(url);
  }

  protected closeSocket(): void {
    this.sdk.connectManager.needReconnect = this.wanted;
    this.sdk.connectManager.onlyDisconnect();
  }

  /** The SDK's `sendPing` would count toward its four PINGs. */
  protected ping(): void {
    this.sdk.connectManager.pingTime = Date.now();
    this.sendPacket(new this.library.PingPacket());
  }

  private follow(status: Library.ConnectStatus, reason?: number): void {
    const { ConnectStatus: names } = this.library;
    if (status === names.Connected) {
      this.loggedIn();
    } else if (status === names.ConnectFail || status === names.ConnectKick) {
      // Closing the socket changes the status, which the other listeners have yet to see.
      const { attempt } = this;
      queueMicrotask(
        () => attempt === this.attempt && this.refused(reason, status === names.ConnectKick),
      );
    }
  }
}
