import type { ClientApi } from './api.js';
import type { SessionEnd } from './data_types.js';
import type { Command, Link } from './link/link.js';
import type { Ack, Outgoing } from './link/outgoing.js';
import { Listeners } from './listeners.js';
import { groupFactsOf } from './logic/chat_inputs.js';
import type { ChatState } from './logic/chat_state.js';
import { GetterCache } from './logic/getter_cache.js';
import { isGuest } from './logic/identity.js';
import { chatKey, chatOf, type Named, person, personType } from './logic/ids.js';
import { type Envelope, hasStatus, messageOf } from './logic/messages.js';
import { commandOf } from './logic/notices.js';
import { success } from './logic/outbox.js';
import { textOr } from './logic/payloads.js';
import type { ProfileRow } from './logic/profiles.js';
import { SlowMode } from './logic/slow_mode.js';
import { soon } from './soon.js';
import { Persistence } from './storage/persistence.js';
import { Account } from './sync/account.js';
import { ChatList } from './sync/chat_list.js';
import type { ChatLoader } from './sync/chat_loader.js';
import { takeTransient } from './sync/commands.js';
import { Crowds } from './sync/crowds.js';
import { Directory } from './sync/directory.js';
import { Files } from './sync/files.js';
import { type Host, Job } from './sync/job.js';
import { JoinRequests } from './sync/join_requests.js';
import { MarkReporter } from './sync/mark_reporter.js';
import { Watcher } from './sync/watcher.js';
import type { ChatId, ChatMessage, Options, Payload, Presence, Status } from './types.js';

/** Connects the parts of the client, and passes each frame and notice to its chat. */
export class Session implements Host {
  status: Status = 'connecting';
  end?: SessionEnd;
  /** The status is `closed` earlier, while the last messages are sent. */
  stopped = false;
  readonly listeners = new Listeners();
  readonly dueJobs: Host['dueJobs'] = new Set();
  readonly account: Account;
  readonly list: ChatList;
  readonly directory: Directory;
  readonly files: Files;
  readonly watcher: Watcher;
  readonly persistence: Persistence;
  readonly connection: Link['connection'];
  readonly sender: Link['sender'];
  readonly mirror: Link['mirror'];
  readonly watching: Link['watching'];
  readonly cache = new GetterCache();
  readonly crowds: Crowds = new Crowds(this);
  readonly requests: JoinRequests = new JoinRequests(this);
  readonly slowMode = new SlowMode((chat) => this.directory.pauseMs(chat));
  /** The keys of the groups for which `leave` runs. A notice can overtake its response. */
  readonly leaving = new Set<string>();
  private readonly link: Link;
  private readonly marks: MarkReporter;
  private notifying = false;
  private mustCheck = false;

  constructor(
    readonly api: ClientApi,
    readonly options: Options,
    linkOf: (session: Session) => Link,
  ) {
    const guard = (work: () => void) => this.listeners.guard(work);
    this.persistence = new Persistence(this);
    this.account = new Account(api, this, {
      onBlocks: () => this.list.blocksChanged(),
      onDrafts: (x) => this.list.takeDrafts(x),
    });
    this.list = new ChatList(
      api,
      this,
      {
        beforeSync: () => this.persistence.beforeSync().then(() => this.account.refresh()),
        beforeRows: (chats) => this.persistence.drafts.beforeRows(chats),
        hasList: () => this.hasList,
        isWatched: (chat) => this.crowds.isWatched(chat),
        draft: (chat) => this.persistence.drafts.of(chat),
        keepsUnsent: !!options.storage,
        uid: () => api.uid,
        features: () => this.account.features,
        onMessage: (x, sentHere) => this.onReleased(x, sentHere),
        onUpdate: (x) => this.listeners.emit('update', this.account.blocks.mark(x)),
        onReaction: (chat, seq) => {
          this.changed();
          this.listeners.emit('reaction', { chat, seq });
        },
        onRow: (chat, changes) => this.onRow(chat, changes),
        onRemoved: (chat, left, observer) => this.onRemoved(chat, left, observer),
        onErased: (group) => this.persistence.generations.forget(group),
        checkUnlisted: () => this.persistence.generations.checkUnlisted(),
        onAssigned: (chat) => this.listeners.emit('assigned', chat),
        wantProfile: (chat) => this.directory.reload(chat),
        onLookedUp: () => this.sender.flush(),
        onSynced: () => this.onSynced(),
      },
      options.previewBytes,
      options.paging,
    );
    this.directory = new Directory(api, this, {
      isClosed: () => this.account.features.closed,
      isCrowd: (chat) => this.crowds.has(chat),
      isOnlyWatched: (chat) => !!this.list.find(chat)?.state.isOnlyWatched,
      rereadSender: async (uid) =>
        (await Promise.all(this.list.all().map((x) => x.rereadSender(uid)))).flat(),
      onProfile: (chat) => guard(() => this.mirror?.showProfile(chat)),
      onGroup: (row) => this.onGroup(row),
      onMembers: (group, members) => guard(() => this.mirror?.showMembers(group, members)),
    });
    this.files = new Files(api, this);
    const command: Command = (cmd, param) => this.sender.command(cmd, param);
    this.marks = new MarkReporter(
      api,
      this,
      () =>
        this.list
          .all()
          .map((x) => x.state)
          .filter((x) => x.marks.readIsDue || (x.marks.due && this.hasReceipts(x))),
      command,
    );
    this.watcher = new Watcher(this, {
      command,
      onPresence: (uid) => {
        this.changed();
        guard(() => this.mirror?.showProfile(person(uid)));
      },
    });
    api.isConnected = () => this.connected();
    api.onNewEpoch = () => (this.hasList ? this.list.request() : this.list.forgetMessages());
    api.onIdentity = () => this.persistence.identify();
    api.onOtherUser = () => this.connection.stop('other_user');
    this.link = linkOf(this);
    this.connection = this.link.connection;
    this.sender = this.link.sender;
    this.mirror = this.link.mirror;
    this.watching = this.link.watching;
  }

  private get hasList(): boolean {
    return !this.options.watchOnly && !isGuest(this.api.uid);
  }

  connected(): boolean {
    return this.connection.up;
  }

  /** With `draftOf`, only that draft has changed, so a key press does no work for other chats. */
  changed(draftOf?: ChatId): void {
    this.cache.clear(draftOf);
    this.mustCheck ||= !draftOf;
    if (this.notifying) return;
    this.notifying = true;
    soon(() => {
      this.notifying = false;
      if (this.mustCheck) {
        this.mustCheck = false;
        this.marks.check();
        this.crowds.check();
        this.persistence.check();
      }
      if (this.status !== 'closed') this.listeners.guard(() => this.mirror?.showConversations());
      this.listeners.emitChange();
    });
  }

  failed(error: unknown): void {
    if (this.status !== 'closed') this.listeners.emit('error', error);
  }

  /** For the other entries. Their own copy of `Job` would not know the class of these errors. */
  job(work: () => Promise<void>): Job {
    return new Job(this, 100, work);
  }

  /** Without receipts, a delivery mark changes nothing. */
  private hasReceipts({ chat, observed }: ChatState): boolean {
    const { memberCount } = this.directory.knownProfile(chat);
    return !observed && memberCount <= this.account.receiptMembersMax;
  }

  markRead(chat: ChatId, seq?: number): void {
    const { state, feedback } = this.list.find(chat) ?? {};
    if (state?.isOnlyWatched) return;
    if (state?.markRead(seq)) this.changed();
    else if (state?.marks.due) this.marks.check();
    if (state?.inbox.endIsDue) feedback?.check();
  }

  presence(uid: string): Presence | undefined {
    const hidden = this.directory.knownProfile(person(uid)).hidePresence;
    return hidden || !this.connected() ? undefined : this.watcher.watches.of(uid);
  }

  close(): void {
    if (this.stopped) return;
    this.stopped = true;
    this.marks.stop();
    this.connection.stop('closed');
    this.api.close();
    this.list.stop();
    this.directory.stop();
    this.files.stop();
    this.watcher.stop();
    this.crowds.stop();
    this.sender.stop();
    this.persistence.stop();
    this.link.close?.();
  }

  enter(status: Status): void {
    if (status === 'online') this.end = undefined;
    else if (status === 'kicked' || status === 'banned') this.end = status;
    else if (this.api.revoked) this.end ??= 'rejected';
    this.persistence.enter(status);
    this.changed();
    this.show(status);
  }

  show(status: Status): void {
    if (
      this.status === status ||
      this.status === 'closed' ||
      (this.status === 'other_user' && status !== 'closed')
    )
      return;
    this.status = status;
    this.changed();
    this.listeners.emit('status', status);
  }

  onLogin(): void {
    this.list.loggedIn(); // It holds back the messages to groups, so it comes first.
    this.sender.loggedIn();
    void this.persistence.loggedIn();
    this.account.outdate('features', 'blocks', 'drafts');
    this.directory.loggedIn((chat) => this.list.find(chat)?.state.listed ?? false);
    this.files.loggedIn();
    this.watcher.repeat();
    this.crowds.loggedIn();
    this.requests.check();
  }

  private onRemoved(chat: ChatId, left: boolean, observer: boolean): void {
    this.directory.left(chat);
    const isNotes = !!this.list.of(chat).state.links.ticket;
    // Internal notes must not stay on the device of a user who has lost them.
    if (left && isNotes) this.persistence.generations.forget(chat);
    this.cache.clear();
    this.listeners.emit('removed', chat);
    if (!left || isNotes || this.leaving.has(chatKey(chat))) return;
    const { name } = this.directory.knownProfile(chat);
    this.listeners.emit('excluded', { chat, name, observer });
  }

  private onSynced(): void {
    this.directory.synced();
    this.persistence.afterSync();
    this.sender.flush();
    if (this.connected()) this.enter('online');
  }

  /** Changes a chat, and starts the calls that it needs then. */
  touch(chat: ChatId, change: (loader: ChatLoader) => void): void {
    const loader = this.list.of(chat);
    const { listed, isOnlyWatched } = loader.state;
    this.cache.clear();
    change(loader);
    if (!listed && !isOnlyWatched) this.list.request(chat);
    loader.check();
    this.changed();
  }

  private onReleased(message: ChatMessage, sentHere: boolean): void {
    this.changed();
    this.watcher.onMessage(message.from, message.chat);
    this.directory.met(message.from, message.chat, message);
    // Only the node knows whether this is a line of the back end, which need not be unread.
    const mayBeLine = hasStatus(message) && message.from && !this.account.features.lines;
    if (mayBeLine && !this.crowds.has(message.chat)) this.list.request();
    // A quiet press leaves its chat in the archive, and so does the user's mute. But a SENDACK does
    // not show the first, and the row of an observer does not show the second.
    const state = this.list.find(message.chat)?.state;
    const mayStay = state?.onlyObserved || (sentHere && message.choice);
    if (mayStay && state?.inbox.saved.archivedTo !== undefined) this.list.request(message.chat);
    // A message with the flag syncOnce was passed on when it was pushed.
    if (message.flags.syncOnce || commandOf(message).kind === 'forged' || this.status === 'closed')
      return;
    if (!sentHere) this.listeners.guard(() => this.mirror?.announce(message));
    if (!message.flags.command) this.listeners.emit('message', this.account.blocks.mark(message));
  }

  /** Takes a RECV. Without `bytes`, the message is read from the history. */
  onPush(envelope: Envelope, bytes?: Uint8Array): void {
    const { chat, seq, noPersist, syncOnce } = envelope;
    // In a crowd, only a sender who has no name comes without one.
    const name = this.watching && this.crowds.has(chat) && { senderName: envelope.from };
    const message = bytes && messageOf({ ...name, ...envelope }, bytes, this.api.uid);
    const isStored = seq > 0 && !noPersist && !syncOnce;
    if (isStored && !this.hasList && !this.crowds.isWatched(chat)) return;
    // A chat with the system account has an empty id, and a command channel has its own numbers.
    if (isStored && chat.id !== '')
      this.touch(chat, ({ state: x }) => (message ? x.receive(message) : x.sequencer.expect(seq)));
    else if (message) takeTransient(this, message);
  }

  private onRow(chat: ChatId, changes: readonly string[]): void {
    this.directory.listed(chat, this.list.of(chat).state.observed);
    if (changes.includes('profile')) this.directory.profileChanged(chat);
    if (changes.includes('members') && chat.type !== personType) {
      this.directory.membersChanged(chat);
      this.watcher.onChatChanged(chat);
    }
    this.changed();
  }

  /** Only the list changes a listed group, because this row can be older than its last one. */
  private onGroup(row: ProfileRow): void {
    const chat = chatOf(row);
    const { labels = [], generation, notes_group: notes, notes_of: ticket } = row;
    const { list, persistence } = this;
    const { state } = list.of(chat);
    this.crowds.onGroup(row);
    if (state.listed) {
      if (labels.join(' ') !== state.labels.join(' ')) list.request(chat);
    } else if (persistence.generations.accepts({ chat, generation })) {
      Object.assign(list.of(chat).state, groupFactsOf(row));
    }
    const former = list.notes.find(state.links.notes);
    if (notes) list.notes.link(chat.id, notes);
    else if (ticket) list.notes.link(ticket, chat.id);
    else if (former?.listed) list.request(former.chat);
    else if (former) persistence.generations.forget(former.chat);
  }

  onEvent(type: string, event: Payload): void {
    if (this.crowds.onEvent(type, event)) return;
    const named = chatOf(event as unknown as Named);
    // In a one-to-one chat, `channel_id` is the receiver of the message.
    const toMe = named.type === personType && named.id === this.api.uid;
    const loader =
      this.list.find(toMe ? { ...named, id: textOr(event.from_uid) } : named) ??
      this.list.all().find((x) => x.state.streams.has(textOr(event.message_idstr)));
    if (loader) this.touch(loader.state.chat, ({ state }) => state.applyEvent(type, event));
  }

  allows(message: Outgoing): boolean {
    return this.persistence.allows(message);
  }

  onSending(outgoing: Omit<Outgoing, 'clientSeq' | 'stored'>): void {
    const { chat, clientMsgNo, setting, bytes, keepUnread } = outgoing;
    this.persistence.outbox?.add(chat, clientMsgNo, bytes);
    const message = messageOf(
      {
        chat,
        id: '',
        seq: 0,
        clientMsgNo,
        from: this.api.uid,
        time: this.api.nodeTime(),
        setting,
        redDot: true,
        syncOnce: false,
        // The binary SEND of the adapter has no such flag.
        ...(keepUnread && this.watching && { keepsUnread: true }),
      },
      bytes,
      this.api.uid,
    );
    const { state } = this.list.of(chat);
    state.pending.delete(clientMsgNo); // A message that is sent again moves to the end.
    state.pending.set(clientMsgNo, { ...message, key: clientMsgNo, state: 'sending' });
    this.persistence.files.change(clientMsgNo);
    state.typing.sent();
    this.slowMode.queued(outgoing, state.pending.values());
    this.slowMode.sent(chat, Date.now());
    this.changed();
  }

  outwaits(message: Outgoing, waitMs: number): boolean {
    this.slowMode.rejected(message.chat, Date.now(), waitMs);
    this.changed();
    return this.slowMode.isPatient(message);
  }

  onRetry({ clientMsgNo }: Outgoing, reason: number): void {
    this.persistence.outbox?.postpone(clientMsgNo, reason);
  }

  onResult(message: Pick<Outgoing, 'chat' | 'clientMsgNo'>, ack: Ack): void {
    if (ack.reason === success) this.slowMode.sent(message.chat, Date.now());
    else this.slowMode.rejected(message.chat, Date.now(), ack.retryAfterMs);
    this.persistence.waiting.finish(message, ack);
  }
}
