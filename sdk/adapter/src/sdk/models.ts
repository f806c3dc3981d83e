// Converts the values of the adapter into the objects of the SDK.
import type * as Library from 'wukongimjssdk';

import { roles } from '../../../client/src/logic/access.js';
import { contentOf, fromBase64, utf8 } from '../../../client/src/logic/payloads.js';
import type { ExtraRow } from '../../../client/src/sync/chat_loader.js';
import type {
  ChatId,
  ChatMessage,
  ChatSummary,
  Member,
  Payload,
  Presence,
  Reaction,
  Receipt,
} from '../../../client/src/types.js';

export const chatOfChannel = (channel: Library.Channel): ChatId => ({
  id: channel.channelID,
  type: channel.channelType,
});

export class Models {
  constructor(private readonly library: typeof Library) {}

  channel(chat: ChatId): Library.Channel {
    return new this.library.Channel(chat.id, chat.type);
  }

  /** Plain text becomes a text message, and all that the SDK cannot show an unknown one. */
  content(payload: Payload | undefined, text: string): Library.MessageContent {
    const { MessageText, UnknownContent, WKSDK } = this.library;
    if (!payload) return text ? new MessageText(text) : new UnknownContent();
    try {
      const content = WKSDK.shared().getMessageContent(payload.type as number);
      content.decode(utf8(JSON.stringify(payload)));
      // The getter can throw too, and would do that in the list of chats.
      if (typeof (content.conversationDigest ?? '') === 'string') return content;
    } catch {
      // A long text is too much for `decode`.
      if (payload.type === this.library.MessageContentType.text) return new MessageText(text);
    }
    return new UnknownContent();
  }

  message(x: ChatMessage, reactions: readonly Reaction[] = [], receipt?: Receipt): Library.Message {
    const { Message, MessageStatus, MessageText, Setting } = this.library;
    const statuses = {
      sending: MessageStatus.Wait,
      sent: MessageStatus.Normal,
      failed: MessageStatus.Fail,
    };
    const content =
      x.recalled || x.stream ? new MessageText(x.text) : this.content(x.payload, x.text);
    const message = Object.assign(new Message(), {
      messageID: x.id,
      messageSeq: x.seq,
      clientMsgNo: x.clientMsgNo,
      fromUID: x.from,
      channel: this.channel(x.chat),
      timestamp: Math.floor(x.time / 1000),
      setting: Setting.fromUint8(x.flags.setting),
      status: statuses[x.state],
      streamText: x.stream && x.text,
      content,
      reactions: reactions.map(({ emoji, uids, count = uids.length }, i) =>
        Object.assign(new this.library.Reaction(), {
          seq: String(i),
          emoji,
          count,
          users: uids.map((uid) => ({ uid })),
        }),
      ),
    });
    const { redDot: reddot, noPersist, syncOnce } = x.flags;
    Object.assign(message.header, { reddot, noPersist, syncOnce, dup: false });
    Object.assign(message.remoteExtra, {
      messageID: x.id,
      messageSeq: x.seq,
      channel: message.channel,
      revoke: x.recalled,
      isEdit: x.edited,
      contentEdit: x.edited ? content : undefined,
      readedCount: receipt?.read.length ?? 0,
      unreadCount: receipt ? receipt.delivered.length + receipt.waiting.length : 0,
    });
    return message;
  }

  extra(chat: ChatId, row: ExtraRow): Library.MessageExtra {
    const extra = Object.assign(new this.library.MessageExtra(), {
      messageID: row.message_id,
      messageSeq: row.message_seq,
      channel: this.channel(chat),
      extraVersion: row.extra_version,
      revoke: !!row.revoke,
      editedAt: row.edited_at ?? 0,
    });
    if (row.content_edit) {
      extra.contentEditData = fromBase64(row.content_edit);
      const { payload, text } = contentOf(extra.contentEditData);
      extra.contentEdit = this.content(payload, text);
      extra.isEdit = true;
    }
    return extra;
  }

  channelInfo(x: ChatSummary, presence?: Presence): Library.ChannelInfo {
    return Object.assign(new this.library.ChannelInfo(), {
      channel: this.channel(x.chat),
      title: x.name,
      logo: x.logoUrl ?? x.logo,
      mute: x.mute,
      top: x.pinned,
      orgData: { extra: x.extra, member_count: x.memberCount },
      online: presence?.online ?? false,
      lastOffline: (presence?.lastSeen ?? 0) / 1000,
    });
  }

  conversationExtra(x: ChatSummary): Library.ConversationExtra {
    return Object.assign(new this.library.ConversationExtra(), {
      channel: this.channel(x.chat),
      draft: x.draft,
      version: 0,
    });
  }

  subscriber(group: ChatId, x: Member): Library.Subscriber {
    return Object.assign(new this.library.Subscriber(), {
      channel: this.channel(group),
      uid: x.uid,
      name: x.name,
      remark: '',
      avatar: x.logoUrl ?? x.logo,
      role: roles.indexOf(x.role),
      version: 0,
      isDeleted: false,
      status: 1,
    });
  }
}
