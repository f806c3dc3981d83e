import type * as Library from 'wukongimjssdk';

import { messageOf } from '../../../client/src/logic/messages.js';
import { objectIn, textIn } from '../../../client/src/logic/payloads.js';
import type { ChatId, ChatMessage, Payload } from '../../../client/src/types.js';
import type { Patches } from './patches.js';
import type { Sender } from './sender.js';

/** The SDK passes each byte as an argument of a function, and overflows the stack on many. */
const chunkBytes = 32 * 1024;

export interface ReceiverObserver {
  /** A message of the history of a chat. */
  onStored(message: ChatMessage): void;
  /** A message that no history has: a command or a noPersist message. */
  onTransient(message: ChatMessage): void;
  /** The SDK cannot decrypt this stored message, because it is binary or too large. */
  onUnreadable(chat: ChatId, seq: number): void;
  onEvent(type: string, event: Payload): void;
  onError(error: unknown): void;
}

/**
 * Takes the frames that the SDK has decoded. The SDK itself would pass on duplicates, and fails
 * without a RECVACK on a payload that is not JSON. `msgKey` is not checked: its key comes from an
 * exchange without authentication, so only TLS can protect a message.
 */
export class Receiver {
  private readonly sdk: Library.WKSDK;

  constructor(private readonly library: typeof Library, private readonly sender: Sender,
    private readonly observer: ReceiverObserver) {
    this.sdk = library.WKSDK.shared();
  }

  install(patches: Patches): void {
    const { chatManager, connectManager } = this.sdk;
    const pass = chatManager.onPacket.bind(chatManager);
    patches.replace(chatManager, 'onPacket', async (packet) => {
      try {
        if (this.take(packet))
          await pass(packet);
      } catch (error) {
        this.observer.onError(error);
      }
    });
    const unpack = connectManager.unpacket.bind(connectManager);
    patches.replace(connectManager, 'unpacket', (bytes, onFrames) => {
      for (let at = 0; at < bytes.length; at += chunkBytes)
        unpack(bytes.subarray(at, at + chunkBytes), onFrames);
    });
  }

  /** Returns true if the SDK must handle the packet too. */
  private take(packet: Library.Packet): boolean {
    if (packet instanceof this.library.RecvPacket) {
      this.receive(packet);
      return false;
    }
    if (packet instanceof this.library.SendackPacket)
      return this.sender.acknowledge(packet);
    if (packet instanceof this.library.EventPacket)
      this.observer.onEvent(packet.type, objectIn(textIn(Uint8Array.from(packet.data))) ?? {});
    return true;
  }

  private receive(packet: Library.RecvPacket): void {
    this.sdk.chatManager.sendRecvackPacket(packet);
    const chat = { id: packet.channelID, type: packet.channelType };
    // A chat with the system account has an empty id, and a command channel has its own numbers.
    const stored = packet.messageSeq > 0 && !packet.noPersist && !packet.syncOnce && chat.id !== '';
    const bytes = this.decrypt(packet);
    if (!bytes) {
      if (stored)
        this.observer.onUnreadable(chat, packet.messageSeq);
      return;
    }
    const message = messageOf({
      chat,
      id: packet.messageID,
      seq: packet.messageSeq,
      clientMsgNo: packet.clientMsgNo,
      from: packet.fromUID,
      time: packet.timestamp * 1000,
      setting: packet.setting.toUint8(),
      redDot: packet.reddot,
      syncOnce: packet.syncOnce,
      noPersist: packet.noPersist,
    }, bytes, this.sdk.config.uid ?? '');
    if (stored)
      this.observer.onStored(message);
    else
      this.observer.onTransient(message);
  }

  private decrypt(packet: Library.RecvPacket): Uint8Array | undefined {
    try {
      return this.sdk.securityManager.decryption(packet.payload);
    } catch {
      return undefined;
    }
  }
}
