import type * as Library from 'wukongimjssdk';

import { chatKey } from '../../../client/src/logic/ids.js';
import { ackWaitMs, Outbox, rateLimit, systemError } from '../../../client/src/logic/outbox.js';
import type { Connection } from './connection.js';
import type { Patches } from './patches.js';

/** The SDK passes each byte as an argument of a function, and overflows the stack on more. */
const payloadBytesMax = 64 * 1024;

const payloadDecodeError = 9;

export interface SenderObserver {
  onSending(packet: Library.SendPacket): void;
  onResult(packet: Library.SendPacket, ack: Library.SendackPacket): void;
}

/**
 * Sends the messages of the SDK through an `Outbox`. By itself, the SDK resends in the order
 * 1, 10, 2, also sends before the login is complete, and resends messages that are not stored.
 */
export class Sender {
  private readonly outbox = new Outbox<Library.SendPacket>();
  private readonly sdk: Library.WKSDK;
  private readonly transmit: (packet: Library.Packet) => void;
  /** The commands whose SENDACK somebody waits for, by `clientSeq`. */
  private readonly awaited = new Map<number, (reason: number) => void>();
  private timer?: ReturnType<typeof setTimeout>;

  constructor(private readonly library: typeof Library, private readonly connection: Connection,
    private readonly observer: SenderObserver) {
    this.sdk = library.WKSDK.shared();
    this.transmit = this.sdk.connectManager.sendPacket.bind(this.sdk.connectManager);
  }

  install(patches: Patches): void {
    const { chatManager, connectManager } = this.sdk;
    patches.replace(chatManager, 'sendSendPacket', (x) => this.send(x));
    patches.replace(chatManager, 'flushSendingQueue', () => this.outbox.restart());
    patches.replace(chatManager, 'deleteMessageFromSendingQueue', (clientSeq) => {
      chatManager.sendingQueues.delete(clientSeq);
      this.finish(this.ackOf(clientSeq, this.library.ReasonCode.unknown));
    });
    // The SDK sends a message this way when its upload has ended.
    patches.replace(connectManager, 'sendPacket', (x) =>
      x instanceof this.library.SendPacket ? this.send(x) : this.transmit(x));
    patches.onUndo(() => {
      clearTimeout(this.timer);
      this.awaited.forEach((done) => done(systemError));
      chatManager.sendingQueues.clear();
    });
  }

  send(packet: Library.SendPacket): void {
    const fits = packet.payload.length <= payloadBytesMax;
    if (packet.noPersist) {
      this.sdk.chatManager.sendingQueues.delete(packet.clientSeq);
      if (fits && this.connection.up)
        this.transmit(packet);
      return;
    }
    this.observer.onSending(packet);
    const chat = chatKey({ id: packet.channelID, type: packet.channelType });
    if (fits && this.outbox.add(chat, packet))
      this.flush();
    else
      queueMicrotask(() => this.reject(packet, fits ? rateLimit : payloadDecodeError));
  }

  /** Returns the reason code for a noPersist packet that was just sent. */
  resultOf({ clientSeq }: { clientSeq: number }): Promise<number> {
    return new Promise((resolve) => {
      const done = (reason: number) => {
        clearTimeout(timer);
        this.awaited.delete(clientSeq);
        resolve(reason);
      };
      const timer = setTimeout(() => done(systemError), ackWaitMs);
      this.awaited.set(clientSeq, done);
    });
  }

  /** Returns false if the SDK must not see this SENDACK, for example before a retry. */
  acknowledge(ack: Library.SendackPacket): boolean {
    const done = this.awaited.get(ack.clientSeq);
    if (done) {
      done(ack.reasonCode);
      return false;
    }
    if (!this.outbox.retries(ack.clientSeq, ack.reasonCode, Date.now())) {
      this.finish(ack);
      return true;
    }
    this.flush();
    return false;
  }

  flush(): void {
    clearTimeout(this.timer);
    if (!this.connection.up)
      return;
    if (this.outbox.isOverdue(Date.now())) {
      this.connection.lost();
      return;
    }
    for (const packet of this.outbox.take(Date.now())) {
      try {
        this.transmit(packet);
      } catch {
        this.outbox.remove(packet.clientSeq);
        queueMicrotask(() => this.reject(packet, payloadDecodeError));
      }
    }
    if (this.outbox.nextDeadline < Infinity)
      this.timer = setTimeout(() => this.flush(), this.outbox.nextDeadline - Date.now());
  }

  private finish(ack: Library.SendackPacket): void {
    const packet = this.outbox.remove(ack.clientSeq);
    this.flush();
    if (packet)
      this.observer.onResult(packet, ack);
  }

  private reject(packet: Library.SendPacket, reason: number): void {
    const ack = this.ackOf(packet.clientSeq, reason);
    this.sdk.chatManager.sendingQueues.delete(packet.clientSeq);
    this.observer.onResult(packet, ack);
    this.sdk.chatManager.notifyMessageStatusListeners(ack);
  }

  private ackOf(clientSeq: number, reasonCode: number): Library.SendackPacket {
    return Object.assign(new this.library.SendackPacket(),
      { clientSeq, reasonCode, messageSeq: 0, messageID: 0 });
  }
}
