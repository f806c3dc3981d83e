import type * as Library from 'wukongimjssdk';

import type { Outgoing } from '../../../client/src/link/outgoing.js';
import { failure, Sender, type SenderObserver } from '../../../client/src/link/sender.js';
import type { ChatId } from '../../../client/src/types.js';
import type { SdkConnection, SdkOutgoing } from './connection.js';
import type { Patches } from './patches.js';

const outgoingOf = (packet: Library.SendPacket): SdkOutgoing => ({
  packet,
  chat: { id: packet.channelID, type: packet.channelType },
  clientSeq: packet.clientSeq,
  clientMsgNo: packet.clientMsgNo,
  bytes: packet.payload,
  stored: !packet.noPersist,
  setting: packet.setting.toUint8(),
});

/**
 * Also sends the messages of the SDK through the outbox. By itself, the SDK resends in the order
 * 1, 10, 2, also sends before the login is complete, and resends messages that are not stored.
 */
export class SdkSender extends Sender {
  private readonly sdk: Library.WKSDK;

  constructor(
    private readonly library: typeof Library,
    private readonly socket: SdkConnection,
    observer: SenderObserver,
  ) {
    super(socket, observer);
    this.sdk = library.WKSDK.shared();
  }

  install(patches: Patches): void {
    const { chatManager, connectManager } = this.sdk;
    const submit = (packet: Library.SendPacket) => {
      if (packet.noPersist) chatManager.sendingQueues.delete(packet.clientSeq);
      this.submit(outgoingOf(packet));
    };
    patches.replace(chatManager, 'sendSendPacket', submit);
    patches.replace(chatManager, 'flushSendingQueue', () => undefined);
    patches.replace(chatManager, 'deleteMessageFromSendingQueue', (clientSeq) => {
      chatManager.sendingQueues.delete(clientSeq);
      this.finish(clientSeq, failure(this.library.ReasonCode.unknown));
    });
    // The SDK sends a message this way when its upload has ended.
    patches.replace(connectManager, 'sendPacket', (x) =>
      x instanceof this.library.SendPacket ? submit(x) : this.socket.sendPacket(x),
    );
    patches.onUndo(() => chatManager.sendingQueues.clear());
  }

  override replace(message: Outgoing, bytes: Uint8Array): void {
    super.replace(message, bytes);
    (message as SdkOutgoing).packet.payload = bytes;
  }

  protected override make(chat: ChatId, bytes: Uint8Array, stored: boolean, clientMsgNo?: string) {
    const { Channel, MessageContent } = this.library;
    const packet = this.sdk.chatManager.getSendPacketWithOptions(
      Object.assign(new MessageContent(), { encode: () => bytes }),
      new Channel(chat.id, chat.type),
    );
    return outgoingOf(
      Object.assign(packet, {
        noPersist: !stored,
        reddot: stored,
        clientMsgNo: clientMsgNo ?? packet.clientMsgNo,
      }),
    );
  }

  protected override abandoned({ clientSeq }: Outgoing, reasonCode: number): void {
    this.sdk.chatManager.sendingQueues.delete(clientSeq);
    this.sdk.chatManager.notifyMessageStatusListeners(
      Object.assign(new this.library.SendackPacket(), {
        clientSeq,
        reasonCode,
        messageSeq: 0,
        messageID: 0,
      }),
    );
  }
}
