import { ChatError } from '../api.js';
import { randomId } from '../logic/ids.js';
import type { Envelope } from '../logic/messages.js';
import { success, systemError } from '../logic/outbox.js';
import type { Session } from '../session.js';
import { spareUnseen } from '../sync/answers.js';
import type { ChatId, SocketClass } from '../types.js';
import { Connection } from './connection.js';
import {
  connectText,
  enableEventsText,
  subscriptionText,
  type Frame,
  frameOf,
  pingText,
  recvackText,
  sendText,
} from './json_rpc.js';
import type { Link, Watching } from './link.js';
import type { Ack, Outgoing } from './outgoing.js';
import { failure, Sender } from './sender.js';

/**
 * A PING goes out this long after the last PING or SENDACK. The connection is dead if nothing has
 * arrived after the same time again.
 */
const heartbeatMs = 10_000;

/** RECVACKs wait this long for another frame, usually a mark, so that one packet has them all. */
const ackWaitMs = 2000;

/** The node keeps each message in memory until its RECVACK. */
const waitingAcksMax = 16;

/** The connection of `@jindou/client`: JSON-RPC over a WebSocket. */
class SocketConnection extends Connection implements Watching {
  /** The node ends an older connection with the same id, so a dead one does not linger. */
  private readonly deviceId = randomId();
  private socket?: WebSocket;
  private heartbeat?: ReturnType<typeof setInterval>;
  private silent = false;
  private hasEvents = false;
  private readonly acks: string[] = [];
  private ackTimer?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly session: Session,
    private readonly Socket: SocketClass,
  ) {
    super(session.api, session, session.options.socketUrl);
  }

  transmit(message: Outgoing): void {
    if (message.stored) spareUnseen(this.session, message);
    this.write(sendText(message));
  }

  enableEvents(): void {
    if (!this.up || this.hasEvents) return;
    this.hasEvents = true;
    this.write(enableEventsText);
  }

  subscribe(group: ChatId): Promise<Ack> {
    this.enableEvents();
    return this.ask('subscribe', group);
  }

  unsubscribe(group: ChatId): Promise<Ack> {
    return this.ask('unsubscribe', group);
  }

  private ask(method: string, group: ChatId): Promise<Ack> {
    if (!this.up) return Promise.resolve(failure(systemError));
    return this.session.sender.request((id) => this.write(subscriptionText(method, group, id)));
  }

  protected open(url: string, token: string): void {
    const {
      attempt,
      deviceId,
      api: { uid, deviceFlag },
    } = this;
    const socket = new this.Socket(url) as WebSocket;
    this.socket = socket;
    socket.onopen = () => this.write(connectText({ uid, token, deviceFlag, deviceId }));
    // `ws` throws an error that has no listener, also after `close`.
    socket.onclose = socket.onerror = () => {
      if (attempt === this.attempt && !this.up && this.wasUp)
        this.session.failed(new ChatError(0, 'network', `no login at ${url}`));
      if (attempt === this.attempt) this.lost();
    };
    socket.onmessage = ({ data }) => {
      if (attempt !== this.attempt) return;
      this.silent = false;
      this.heard();
      try {
        this.take(frameOf(String(data)));
      } catch (error) {
        this.session.failed(error);
      }
    };
  }

  protected closeSocket(): void {
    clearInterval(this.heartbeat);
    this.write();
    this.socket?.close();
    this.socket = undefined;
    this.hasEvents = false;
  }

  protected ping(): void {
    this.write(pingText);
  }

  /** Writes the waiting RECVACKs and `texts`. A socket that is closing reports that by itself. */
  private write(...texts: string[]): void {
    clearTimeout(this.ackTimer);
    const all = [...this.acks.splice(0), ...texts].join('\n');
    if (all && this.socket?.readyState === 1) this.socket.send(all);
  }

  /** The node repeats only stored messages. The RECVACK of a command marks it as read. */
  private acknowledge(x: Envelope): void {
    if (x.noPersist || this.session.crowds.isOutside(x.chat)) return;
    const count = this.acks.push(recvackText(x));
    if (x.syncOnce || count === waitingAcksMax) this.write();
    else if (count === 1) this.ackTimer = setTimeout(() => this.write(), ackWaitMs);
  }

  private restartHeartbeat(): void {
    clearInterval(this.heartbeat);
    this.heartbeat = setInterval(() => this.beat(), heartbeatMs);
  }

  private beat(): void {
    if (this.silent) {
      this.api.abortRequests();
      this.lost();
    } else {
      this.silent = true;
      this.ping();
    }
  }

  private take(frame?: Frame): void {
    const { session } = this;
    if (frame?.kind === 'recv') {
      this.acknowledge(frame.envelope);
      session.onPush(frame.envelope, frame.bytes);
    } else if (frame?.kind === 'sendack') {
      this.restartHeartbeat();
      session.sender.acknowledge(frame.clientSeq, frame.ack);
    } else if (frame?.kind === 'event') {
      session.onEvent(frame.type, frame.data);
    } else if (frame?.kind === 'connack' && frame.reason === success) {
      this.restartHeartbeat();
      if (frame.time) session.list.setClock(frame.time - Date.now());
      this.loggedIn();
    } else if (frame) {
      this.refused(frame.reason, frame.kind === 'disconnect');
    }
  }
}

export function socketLink(session: Session, Socket: SocketClass): Link {
  const connection = new SocketConnection(session, Socket);
  return { connection, sender: new Sender(connection, session), watching: connection };
}
