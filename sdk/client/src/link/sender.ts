import { chatKey, person, randomId } from '../logic/ids.js';
import { ackWaitMs, noFile, Outbox, rateLimit, systemError, undecided } from '../logic/outbox.js';
import { commandType, utf8 } from '../logic/payloads.js';
import { soon } from '../soon.js';
import type { ChatId } from '../types.js';
import type { Connection } from './connection.js';
import type { Ack, Answering, Outgoing } from './outgoing.js';

/** `wukongimjssdk` overflows the stack on larger payloads, also as their receiver. */
const payloadBytesMax = 64 * 1024;

export const payloadDecodeError = 9;

/** The result of a message that the node has not stored. */
export const failure = (reason: number): Ack => ({ reason, id: '', seq: 0 });

export const fileFailure = (fileError: string): Ack => ({
  ...failure(noFile),
  fileError,
  ...(fileError === 'channel_frozen' && { cause: 'frozen' }),
});

const held: Ack = { ...failure(undecided), held: true };

export interface SenderObserver {
  onSending(message: Outgoing): void;
  onResult(message: Outgoing, ack: Ack): void;
  /** The node has rejected the message for the moment. `allows` is asked again. */
  onRetry(message: Outgoing, reason: number): void;
  /** Slow mode has rejected the message. Returns true if it is sent again after the wait. */
  outwaits(message: Outgoing, waitMs: number): boolean;
  /** After it has returned false, the observer must call `flush` or `finish`. */
  allows(message: Outgoing): boolean;
}

/** Sends messages through an `Outbox`, and gives each of them one result. */
export class Sender {
  readonly outbox = new Outbox<Outgoing>();
  /** The commands whose SENDACK somebody waits for, by `clientSeq`. */
  private readonly awaited = new Map<number, (ack: Ack) => void>();
  private lastSeq = 0;
  private timer?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly connection: Connection,
    private readonly observer: SenderObserver,
  ) {}

  /** A message that is not `stored` is sent once, and only while the user is logged in. */
  send(
    chat: ChatId,
    bytes: Uint8Array,
    stored: boolean,
    clientMsgNo?: string,
    answering?: Answering,
  ): Outgoing {
    const message = Object.assign(this.make(chat, bytes, stored, clientMsgNo), answering);
    this.submit(message);
    return message;
  }

  /** Sends a command to the node itself, and returns its result. */
  command(cmd: string, param: object): Promise<Ack> {
    const bytes = utf8(JSON.stringify({ type: commandType, cmd, param }));
    return this.resultOf(this.send(person('____system'), bytes, false).clientSeq);
  }

  /** Returns the result of another request. `write` must send it with the given id. */
  request(write: (id: number) => void): Promise<Ack> {
    write((this.lastSeq += 1));
    return this.resultOf(this.lastSeq);
  }

  private resultOf(clientSeq: number): Promise<Ack> {
    return new Promise((resolve) => {
      const done = (ack: Ack) => {
        clearTimeout(timer);
        this.awaited.delete(clientSeq);
        resolve(ack);
      };
      const timer = setTimeout(() => done(failure(systemError)), ackWaitMs);
      this.awaited.set(clientSeq, done);
    });
  }

  /** Returns false if this SENDACK is not the result of a message, for example before a retry. */
  acknowledge(clientSeq: number, ack: Ack): boolean {
    const done = this.awaited.get(clientSeq);
    if (done) {
      done(ack);
      return false;
    }
    const { reason, retryAfterMs: waitMs } = ack;
    const message = this.outbox.find((x) => x.clientSeq === clientSeq)?.packet;
    if (message && waitMs && this.observer.outwaits(message, waitMs)) {
      this.outbox.postpone(clientSeq, waitMs, Date.now());
      this.observer.onRetry(message, rateLimit);
    } else if (this.outbox.retries(clientSeq, reason, Date.now())) {
      if (message) this.observer.onRetry(message, reason);
    } else {
      this.finish(clientSeq, ack);
      return true;
    }
    this.flush();
    return false;
  }

  isOnTheWire(clientMsgNo: string): boolean {
    return this.connection.up && !!this.itemOf(clientMsgNo)?.inFlight;
  }

  /** Removes a message without a result. Returns true if the node can have stored it. */
  withdraw(clientMsgNo: string): boolean {
    const item = this.itemOf(clientMsgNo);
    if (!item) return false;
    this.outbox.remove(item.packet.clientSeq);
    // The application can discard the next message of the chat in the same loop.
    soon(() => {
      this.abandoned?.(item.packet, undecided);
      this.flush();
    });
    return item.inFlight || !!item.mayBeStored;
  }

  /** Fails a message that has waited too long. */
  hold(clientSeq: number): void {
    this.fail(clientSeq, held);
  }

  /** Gives a message a result that is not from the node. */
  fail(clientSeq: number, ack: Ack): void {
    const message = this.outbox.remove(clientSeq);
    if (message) this.reject(message, ack);
    this.flush();
  }

  /** Changes the payload of a message that waits. */
  replace(message: Outgoing, bytes: Uint8Array): void {
    Object.assign(message, { bytes });
  }

  /** Sends all that has no result again, on a new connection. */
  loggedIn(): void {
    this.outbox.restart();
    this.flush();
  }

  flush(): void {
    clearTimeout(this.timer);
    if (!this.connection.up) return;
    if (this.outbox.isOverdue(Date.now())) {
      this.connection.lost();
      return;
    }
    for (const message of this.outbox.take(Date.now(), (x) => this.observer.allows(x))) {
      try {
        // The keys of a file have made the payload longer.
        if (message.bytes.length > payloadBytesMax) throw new RangeError();
        this.connection.transmit(message);
      } catch {
        this.outbox.remove(message.clientSeq);
        soon(() => this.reject(message, failure(payloadDecodeError)));
      }
    }
    const { nextDeadline } = this.outbox;
    if (nextDeadline < Infinity)
      this.timer = setTimeout(() => this.flush(), nextDeadline - Date.now());
  }

  stop(): void {
    clearTimeout(this.timer);
    this.awaited.forEach((done) => done(failure(systemError)));
  }

  protected make(
    chat: ChatId,
    bytes: Uint8Array,
    stored: boolean,
    clientMsgNo = randomId(),
  ): Outgoing {
    this.lastSeq += 1;
    return {
      chat: { id: chat.id, type: chat.type },
      bytes,
      stored,
      clientMsgNo,
      clientSeq: this.lastSeq,
      setting: 0,
    };
  }

  protected submit(message: Outgoing): void {
    const fits = message.bytes.length <= payloadBytesMax;
    if (!message.stored) {
      if (fits && this.connection.up) this.connection.transmit(message);
      return;
    }
    this.observer.onSending(message);
    if (fits && this.outbox.add(chatKey(message.chat), message)) this.flush();
    else soon(() => this.reject(message, failure(fits ? rateLimit : payloadDecodeError)));
  }

  finish(clientSeq: number, ack: Ack): void {
    const message = this.outbox.remove(clientSeq);
    this.flush();
    if (message) this.observer.onResult(message, ack);
  }

  /** The message has left the outbox without an answer from the node. */
  protected abandoned?(message: Outgoing, reason: number): void;

  private reject(message: Outgoing, ack: Ack): void {
    this.observer.onResult(message, ack);
    this.abandoned?.(message, ack.reason);
  }

  private itemOf(clientMsgNo: string) {
    return this.outbox.find((x) => x.clientMsgNo === clientMsgNo);
  }
}
