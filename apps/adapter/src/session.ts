import type * as Library from 'wukongimjssdk';

import type { ClientApi } from './api.js';
import { Listeners } from './listeners.js';
import { chatKey, chatOf, type Named, person, personType } from './logic/ids.js';
import type { ReceiptRow } from './logic/marks.js';
import { messageOf } from './logic/messages.js';
import { commandOf, type Notice } from './logic/notices.js';
import { success } from './logic/outbox.js';
import { textOr, utf8 } from './logic/payloads.js';
import { typingMs } from './logic/typing.js';
import { Connection } from './sdk/connection.js';
import { Patches } from './sdk/patches.js';
import { Provider } from './sdk/provider.js';
import { Receiver } from './sdk/receiver.js';
import { Sender } from './sdk/sender.js';
import { Account } from './sync/account.js';
import { ChatList } from './sync/chat_list.js';
import type { ChatLoader } from './sync/chat_loader.js';
import { Directory } from './sync/directory.js';
import { Files } from './sync/files.js';
import type { Host } from './sync/job.js';
import { MarkReporter } from './sync/mark_reporter.js';
import { Watcher } from './sync/watcher.js';
import type {
  ChatId, ChatMessage, ChatSummary, Options, Payload, Presence, Status,
} from './types.js';

const chatOfPacket = (x: Library.SendPacket): ChatId => ({ id: x.channelID, type: x.channelType });

/** Connects the parts of the adapter, and passes each frame and notice to its chat. */
export class Session implements Host {
  status: Status = 'connecting';
  readonly listeners = new Listeners();
  readonly account: Account;
  readonly list: ChatList;
  readonly directory: Directory;
  readonly files: Files;
  readonly watcher: Watcher;
  readonly provider: Provider;
  readonly connection: Connection;
  /** The results of the getters since the last change. */
  readonly cache = new Map<string, unknown>();
  private readonly sender: Sender;
  private readonly marks: MarkReporter;
  private readonly patches = new Patches();
  private notifying = false;

  constructor(library: typeof Library, readonly api: ClientApi, options: Options) {
    const onError = (error: unknown) => this.failed(error);
    const { guard } = this.listeners;
    this.account = new Account(api, this,
      { onBlocks: () => this.onBlocks(), onDrafts: (x) => this.list.takeDrafts(x) });
    this.list = new ChatList(api, this, {
      beforeSync: () => this.account.refresh(),
      uid: () => api.uid,
      onMessage: (x, sentHere) => this.onReleased(x, sentHere),
      onUpdate: (x) => this.listeners.emit('update', this.account.blocks.mark(x)),
      onReaction: (chat, seq) => {
        this.changed();
        this.listeners.emit('reaction', { chat, seq });
      },
      onRow: (chat, changes) => this.onRow(chat, changes),
      onRemoved: (chat) => this.listeners.emit('removed', chat),
      onSynced: () => this.onSynced(),
    }, options.previewBytes);
    this.directory = new Directory(api, this, {
      onProfile: (chat) => guard(() => this.provider.showProfile(chat)),
      onMembers: (group, members) => guard(() => this.provider.showMembers(group, members)),
    });
    this.files = new Files(api, this);
    this.marks = new MarkReporter(api, this, () => this.list.all().map((x) => x.state));
    this.watcher = new Watcher(this, {
      command: (to, payload) =>
        this.sender.resultOf(this.provider.send(to, utf8(JSON.stringify(payload)), false)),
      onPresence: (uid) => {
        this.changed();
        guard(() => this.provider.showProfile(person(uid)));
      },
    });
    this.provider = new Provider(library, { api, list: this.list, directory: this.directory,
      summary: (chat) => this.summary(chat), markRead: (chat, seq) => this.markRead(chat, seq),
      presence: (uid) => this.presence(uid), onError });
    this.connection = new Connection(library, api,
      { onLogin: () => this.onLogin(), onDown: (x) => this.enter(x), onError }, options.socketUrl);
    this.sender = new Sender(library, this.connection,
      { onSending: (x) => this.onSending(x), onResult: (x, ack) => this.onResult(x, ack) });
    const receiver = new Receiver(library, this.sender, {
      onStored: (x) => this.touch(x.chat, ({ state }) => state.receive(x)),
      onTransient: (x) => this.onTransient(x),
      onUnreadable: (chat, seq) => this.touch(chat, ({ state }) => state.sequencer.expect(seq)),
      onEvent: (type, event) => this.onEvent(type, event),
      onError,
    });
    api.onNewEpoch = () => this.list.request();
    for (const part of [this.connection, this.sender, receiver, this.provider])
      part.install(this.patches);
  }

  connected(): boolean {
    return this.connection.up;
  }

  changed(): void {
    this.cache.clear();
    if (this.notifying)
      return;
    this.notifying = true;
    queueMicrotask(() => {
      this.notifying = false;
      this.marks.check();
      if (this.status !== 'closed')
        this.listeners.guard(() => this.provider.showConversations());
      this.listeners.emitChange();
    });
  }

  failed(error: unknown): void {
    if (this.status !== 'closed')
      this.listeners.emit('error', error);
  }

  summary(chat: ChatId): ChatSummary {
    const { state } = this.list.of(chat);
    const { blocks } = this.account;
    const last = state.last && blocks.mark(state.last);
    return { ...this.directory.knownProfile(chat), ...state.settings, chat: state.chat, last,
      key: chatKey(chat), unread: state.unread.value, time: Math.max(state.time, last?.time ?? 0),
      mentions: state.mentions.after(state.unread.readTo, (uid) => blocks.has(uid)) };
  }

  markRead(chat: ChatId, seq?: number): void {
    const state = this.list.find(chat)?.state;
    if (state?.markRead(seq))
      this.changed();
    else if (state?.marks.due)
      this.marks.check();
  }

  presence(uid: string): Presence | undefined {
    const hidden = this.directory.knownProfile(person(uid)).hidePresence;
    return hidden || !this.connected() ? undefined : this.watcher.watches.of(uid);
  }

  close(): void {
    if (this.status === 'closed')
      return;
    this.marks.stop();
    this.connection.stop('closed');
    this.api.close();
    this.list.stop();
    this.directory.stop();
    this.files.stop();
    this.watcher.stop();
    this.patches.undo();
  }

  private enter(status: Status): void {
    if (this.status === status || this.status === 'closed')
      return;
    this.status = status;
    this.changed();
    this.listeners.emit('status', status);
  }

  private onLogin(): void {
    this.sender.flush();
    this.account.outdate('features', 'blocks', 'drafts');
    this.list.loggedIn();
    this.directory.loggedIn((chat) => this.list.find(chat)?.state.listed ?? false);
    this.files.loggedIn();
    this.watcher.repeat();
  }

  private onSynced(): void {
    this.directory.renewLogos();
    if (this.connected())
      this.enter('online');
  }

  /** The node lists mentions without their senders, so only it can remove the blocked ones. */
  private onBlocks(): void {
    if (this.list.all().some(({ state }) => state.mentions.after(state.unread.readTo).length > 0))
      this.list.requestFullList();
  }

  /** Changes a chat, and starts the calls that it needs then. */
  private touch(chat: ChatId, change: (loader: ChatLoader) => void): void {
    const loader = this.list.of(chat);
    const { listed } = loader.state;
    this.cache.clear();
    change(loader);
    if (!listed)
      this.list.request();
    loader.check();
    this.changed();
  }

  private onReleased(message: ChatMessage, sentHere: boolean): void {
    this.changed();
    this.watcher.onMessage(message.from, message.chat);
    // A message with the flag syncOnce was passed on when it was pushed.
    if (message.flags.syncOnce || commandOf(message).kind === 'forged')
      return;
    if (!sentHere)
      this.listeners.guard(() => this.provider.announce(message));
    if (!message.flags.command)
      this.listeners.emit('message', this.account.blocks.mark(message));
  }

  private onTransient(message: ChatMessage): void {
    const command = commandOf(message);
    if (command.kind === 'forged')
      return;
    if (command.kind === 'notice')
      this.onNotice(command);
    if (command.kind === 'typing' && !message.mine && !this.account.blocks.has(message.from))
      this.onTyping(message);
    this.listeners.guard(() => this.provider.announce(message));
  }

  /** Most notices are only hints, and the conversation sync says what has changed. */
  private onNotice({ name, chat, param }: Notice): void {
    const state = chat && this.list.find(chat)?.state;
    if (name === 'blocksUpdate')
      this.account.outdate('blocks');
    if (name === 'syncConversationExtra' && chat?.type === personType && !state?.listed)
      this.account.outdate('drafts');
    if (name === 'onlineStatus') {
      this.watcher.onNotice(param);
    } else if (chat && name === 'channelUpdate') {
      this.directory.profileChanged(chat);
      this.watcher.onChatChanged(chat);
    } else if (state?.listed && name === 'syncReceipts') {
      this.touch(state.chat, () => state.receipts.raise(param.receipts as ReceiptRow[]));
    } else if (state?.listed && name === 'syncMessageReaction') {
      this.touch(state.chat, () => { state.reactions.stale = true; });
    } else if (name !== 'unreadClear' || !state?.knowsReading(param)) {
      this.list.request();
    }
  }

  private onTyping({ chat, from }: ChatMessage): void {
    this.list.find(chat)?.state.typing.start(from, Date.now());
    this.changed();
    setTimeout(() => this.changed(), typingMs + 10);
  }

  private onRow(chat: ChatId, changes: readonly string[]): void {
    if (changes.includes('profile'))
      this.directory.profileChanged(chat);
    if (changes.includes('members') && chat.type !== personType) {
      this.directory.membersChanged(chat);
      this.watcher.onChatChanged(chat);
    }
    this.changed();
  }

  private onEvent(type: string, event: Payload): void {
    const named = chatOf(event as unknown as Named);
    // In a one-to-one chat, `channel_id` is the receiver of the message.
    const toMe = named.type === personType && named.id === this.api.uid;
    const loader = this.list.find(toMe ? { ...named, id: textOr(event.from_uid) } : named)
      ?? this.list.all().find((x) => x.state.streams.has(textOr(event.message_idstr)));
    if (loader)
      this.touch(loader.state.chat, ({ state }) => state.applyEvent(type, event));
  }

  private onSending(packet: Library.SendPacket): void {
    const { clientMsgNo } = packet;
    const chat = chatOfPacket(packet);
    const message = messageOf({ chat, id: '', seq: 0, clientMsgNo, from: this.api.uid,
      time: Date.now(), setting: packet.setting.toUint8(), redDot: true, syncOnce: false,
    }, packet.payload, this.api.uid);
    const { state } = this.list.of(chat);
    state.pending.delete(clientMsgNo); // A message that is sent again moves to the end.
    state.pending.set(clientMsgNo, { ...message, key: clientMsgNo, state: 'sending' });
    state.typing.sent();
    this.changed();
  }

  private onResult(packet: Library.SendPacket, ack: Library.SendackPacket): void {
    const result: Partial<ChatMessage> = ack.reasonCode === success
      ? { state: 'sent', id: ack.messageID.toFixed(), seq: ack.messageSeq }
      : { state: 'failed', reason: ack.reasonCode };
    this.touch(chatOfPacket(packet), ({ state }) => state.acknowledge(packet.clientMsgNo, result));
  }
}
