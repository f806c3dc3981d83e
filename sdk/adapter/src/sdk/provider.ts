import type * as Library from 'wukongimjssdk';

import type { ClientApi } from '../../../client/src/api.js';
import { chatKey, named, personType } from '../../../client/src/logic/ids.js';
import { messageOfRow } from '../../../client/src/logic/messages.js';
import { commandType } from '../../../client/src/logic/payloads.js';
import { reactionsIn } from '../../../client/src/logic/reactions.js';
import { pageRowsMax, towardNewer } from '../../../client/src/sync/chat_loader.js';
import type { ChatList } from '../../../client/src/sync/chat_list.js';
import type { Directory } from '../../../client/src/sync/directory.js';
import type {
  Chat,
  ChatId,
  ChatMessage,
  ChatSummary,
  Member,
  Reaction,
} from '../../../client/src/types.js';
import { chatOfChannel, Models } from './models.js';
import type { Patches } from './patches.js';
import { Reminders } from './reminders.js';
import { uploadTask } from './upload_task.js';

export interface Sources {
  api: ClientApi;
  list: ChatList;
  directory: Directory;
  /** A summary without a request for its profile. */
  summary: (chat: ChatId) => ChatSummary;
  markRead: Chat['markRead'];
  presence: Chat['presence'];
  onError: (error: unknown) => void;
}

/** Fills the callbacks of the SDK, keeps its caches current, and calls its listeners. */
export class Provider {
  private readonly sdk: Library.WKSDK;
  private readonly models: Models;
  private readonly reminders: Reminders;
  private readonly shown = new Map<string, { summary: ChatSummary; as: Library.Conversation }>();

  constructor(
    private readonly library: typeof Library,
    private readonly sources: Sources,
  ) {
    this.sdk = library.WKSDK.shared();
    this.models = new Models(library);
    this.reminders = new Reminders(library, sources.markRead);
  }

  install(patches: Patches): void {
    const { provider } = this.sdk.config;
    const { conversationManager, channelManager } = this.sdk;
    const { api, list, directory, onError } = this.sources;
    patches.replace(provider, 'syncConversationsCallback', async () => {
      await list.ready();
      this.showConversations();
      return this.listed().map((x) => this.conversation(x));
    });
    patches.replace(provider, 'syncConversationExtrasCallback', async () => {
      await list.ready();
      return this.listed().map((x) => this.models.conversationExtra(x));
    });
    patches.replace(provider, 'channelInfoCallback', async (channel) => {
      await Promise.all([list.ready(), directory.freshProfile(chatOfChannel(channel))]);
      return this.channelInfo(chatOfChannel(channel));
    });
    patches.replace(provider, 'syncSubscribersCallback', (x) => this.subscribers(chatOfChannel(x)));
    patches.replace(provider, 'syncMessagesCallback', (x, how) =>
      this.history(chatOfChannel(x), how),
    );
    patches.replace(provider, 'syncMessageExtraCallback', (x, version, limit) =>
      this.extras(chatOfChannel(x), version, limit),
    );
    // The SDK cuts the id of its first argument at a hyphen.
    // eslint-disable-next-line @typescript-eslint/require-await -- The SDK needs a promise.
    patches.replace(provider, 'messageReadedCallback', async (_, messages) =>
      messages.forEach((x) => this.sources.markRead(chatOfChannel(x.channel), x.messageSeq)),
    );
    // An application that has its own file server keeps it.
    patches.replace(
      provider,
      'messageUploadTaskCallback',
      provider.messageUploadTaskCallback ?? ((x) => uploadTask(this.library, api, x, onError)),
    );
    this.reminders.install(patches);
    // The SDK would make any message the preview, and keep its text after a recall.
    patches.replace(conversationManager, 'updateOrAddConversation', () => undefined);
    patches.onUndo(() => {
      conversationManager.conversations = [];
      conversationManager.openConversation = undefined;
      channelManager.channelInfocacheMap = {};
      channelManager.subscribeCacheMap.clear();
    });
  }

  /** Passes a received message to the listeners of the SDK. */
  announce(x: ChatMessage): void {
    const message = this.models.message(x);
    if (x.payload?.type === commandType) {
      this.sdk.chatManager.notifyCMDListeners(message);
      return;
    }
    const open = this.sdk.conversationManager.openConversation;
    if (open?.channel.isEqual(message.channel)) this.sources.markRead(x.chat);
    this.sdk.chatManager.notifyMessageListeners(message);
    this.sdk.channelManager.notifySubscribeIfNeed(message);
  }

  announceOwn(x: ChatMessage, clientSeq: number): void {
    this.sdk.chatManager.notifyMessageListeners(
      Object.assign(this.models.message(x), { clientSeq }),
    );
  }

  showProfile(chat: ChatId): void {
    const { channelManager } = this.sdk;
    if (!channelManager.getChannelInfo(this.models.channel(chat))) return;
    const info = this.channelInfo(chat);
    channelManager.setChannleInfoForCache(info);
    channelManager.notifyListeners(info);
  }

  showMembers(group: ChatId, members: readonly Member[]): void {
    const channel = this.models.channel(group);
    const { channelManager } = this.sdk;
    if (!channelManager.subscribeCacheMap.has(channel.getChannelKey())) return;
    channelManager.subscribeCacheMap.set(
      channel.getChannelKey(),
      members.map((x) => this.models.subscriber(group, x)),
    );
    channelManager.notifySubscribeChangeListeners(channel);
  }

  /** Brings the conversations of the SDK up to date, and reports each change. */
  showConversations(): void {
    const manager = this.sdk.conversationManager;
    const { add, update } = this.library.ConversationAction;
    const gone = new Set(this.shown.keys());
    for (const summary of this.listed()) {
      gone.delete(summary.key);
      const before = this.shown.get(summary.key)?.summary;
      const fields = ['last', 'unread', 'draft', 'mute', 'pinned'] as const;
      if (
        before &&
        fields.every((x) => before[x] === summary[x]) &&
        JSON.stringify(before.mentions) === JSON.stringify(summary.mentions)
      )
        continue;
      const conversation = this.conversation(summary);
      const isNew = !manager.conversations.includes(conversation);
      if (isNew) manager.conversations = [conversation, ...manager.conversations];
      manager.notifyConversationListeners(conversation, isNew ? add : update);
      if (before && (before.mute !== summary.mute || before.pinned !== summary.pinned))
        this.showProfile(summary.chat);
    }
    for (const [key, { as }] of [...this.shown].filter(([key]) => gone.has(key))) {
      this.shown.delete(key);
      this.reminders.replace(as.channel, []);
      manager.removeConversation(as.channel);
    }
  }

  private channelInfo(chat: ChatId): Library.ChannelInfo {
    const { summary, presence } = this.sources;
    return this.models.channelInfo(
      summary(chat),
      chat.type === personType ? presence(chat.id) : undefined,
    );
  }

  private listed(): ChatSummary[] {
    return this.sources.list.shown().map((x) => this.sources.summary(x));
  }

  private conversation(summary: ChatSummary): Library.Conversation {
    const channel = this.models.channel(summary.chat);
    const shown = this.shown.get(chatKey(summary.chat));
    const as =
      shown?.as ??
      this.sdk.conversationManager.findConversation(channel) ??
      new this.library.Conversation();
    this.shown.set(summary.key, { summary, as });
    return Object.assign(as, {
      channel,
      unread: summary.unread,
      timestamp: Math.floor(summary.time / 1000),
      lastMessage: summary.last && this.models.message(summary.last),
      remoteExtra: this.models.conversationExtra(summary),
      reminders: this.reminders.replace(channel, summary.mentions),
      isMentionMe: summary.mentions.length > 0,
    });
  }

  private async subscribers(group: ChatId): Promise<Library.Subscriber[]> {
    if (group.type === personType) return [];
    // The SDK merges the result into the list that it had before the call.
    const before = this.sdk.channelManager.getSubscribes(this.models.channel(group));
    const members = await this.sources.directory.loadMembers(group);
    const uids = new Set(members.map((x) => x.uid));
    const left = before
      .filter((x) => !uids.has(x.uid))
      .map((x) => Object.assign(x, { isDeleted: true }));
    return [...members.map((x) => this.models.subscriber(group, x)), ...left];
  }

  /** Reads several pages if the limit is above that of the node. */
  private async history(chat: ChatId, how: Library.SyncOptions): Promise<Library.Message[]> {
    const { api } = this.sources;
    const step = (how.pullMode as number) === towardNewer ? 1 : -1;
    const messages: ChatMessage[] = [];
    const reactions = new Map<number, Reaction[]>();
    for (let start = how.startMessageSeq, left = how.limit || pageRowsMax; left > 0;) {
      const page = await api.call('/channel/messagesync', {
        ...named(chat),
        start_message_seq: start,
        end_message_seq: how.endMessageSeq,
        pull_mode: how.pullMode,
        limit: Math.min(left, pageRowsMax),
      });
      const rows = (page.messages ?? []).map((x) => messageOfRow(chat, x, api.uid));
      page.messages?.forEach((x) => reactions.set(x.message_seq, reactionsIn(x)));
      const shown = rows.filter((x) => !x.flags.command);
      messages.push(...shown);
      shown.forEach((x) => this.sources.directory.met(x.from, chat));
      const edge = rows.at(step > 0 ? -1 : 0)?.seq;
      start = edge === undefined ? 0 : edge + step;
      left = page.more && start > 0 ? left - shown.length : 0;
    }
    const { feedback, state } = this.sources.list.of(chat);
    const own = messages.filter((x) => x.mine).map((x) => x.seq);
    if (own.length > 0) await feedback.needReceipts(own).catch(this.sources.onError);
    return messages
      .sort((a, b) => a.seq - b.seq)
      .map((x) =>
        this.models.message(
          x,
          reactions.get(x.seq),
          x.mine ? state.receipts.of(x.seq, x.from) : undefined,
        ),
      );
  }

  private async extras(chat: ChatId, version: number, limit: number) {
    const page = await this.sources.api.call('/message/extra/sync', {
      ...named(chat),
      extra_version: version,
      limit: Math.min(limit, pageRowsMax),
    });
    return page.extras.map((x) => this.models.extra(chat, x));
  }
}
