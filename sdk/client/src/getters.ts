import type { ChatCount, ChatFilter, ChatSelection, LabelOptions } from './inbox_types.js';
import { roleIn } from './logic/access.js';
import { unaskedBytesMax } from './logic/attachments.js';
import { passes, silenceOf } from './logic/attention.js';
import { isGuest } from './logic/identity.js';
import { chatKey, personType } from './logic/ids.js';
import { selectionKey, selectionOf, totalOf, totalsByLabel } from './logic/labels.js';
import { isCard, isLine, namesForStop } from './logic/messages.js';
import { ModerationClient } from './moderation.js';
import type { ChatRights } from './rights_types.js';
import { summaryWithNotes } from './summary.js';
import type {
  ChatId,
  ChatMessage,
  ChatSummary,
  Events,
  Member,
  Presence,
  Profile,
  Reaction,
  Receipt,
  Role,
  SessionEnd,
  Silence,
  Status,
  Timeline,
} from './types.js';

/** The getters and the events of `Chat`. */
export class Getters extends ModerationClient {
  /** The cache compares only plain values, so the map is made again when its entries change. */
  private byLabel?: { totals: unknown; map: ReadonlyMap<string, number> };

  /** The results of a search. They come without their reactions and votes. */
  protected readonly hits = new WeakSet<object>();

  get uid(): string {
    const { uid, confirmed } = this.session.api.identity;
    // No uid has these characters, so the guess is wrong.
    return confirmed || !/[@#&]/.test(uid) ? uid : '';
  }

  get isGuest(): boolean {
    return isGuest(this.uid);
  }

  get status(): Status {
    return this.session.status;
  }

  get sessionEnd(): SessionEnd | undefined {
    return this.session.end;
  }

  get socketRefused(): boolean {
    return this.session.connection.isRefused;
  }

  subscribe = (listener: () => void): (() => void) =>
    this.session.listeners.add('change', listener);

  on<Name extends keyof Events>(name: Name, listener: (value: Events[Name]) => void): () => void {
    return this.session.listeners.add(name, listener);
  }

  chats = (which?: ChatFilter | ChatSelection): readonly ChatSummary[] => {
    const { list } = this.session;
    const { filter, labels } = selectionOf(which);
    const make = () => {
      if (filter) return this.chats({ labels }).filter((x) => passes(x, filter));
      list.wantFirstPage(labels);
      return list
        .rows(labels)
        .map((x) => this.summary(x))
        .sort((a, b) => Number(b.pinned) - Number(a.pinned) || b.time - a.time);
    };
    return this.cached(`chats ${selectionKey({ filter, labels })}`, make, 1);
  };

  hasMoreChats = (which?: ChatFilter | ChatSelection): boolean =>
    !!this.session.list.pages.nextOf(selectionOf(which));

  unread = (which?: LabelOptions): number => {
    const { list } = this.session;
    const { labels } = selectionOf(which);
    list.wantCount(labels);
    return this.cached(`unread ${labels.join(' ')}`, () => totalOf(list.badges(), labels));
  };

  unreadByLabel = (): ReadonlyMap<string, number> => {
    const { list } = this.session;
    list.labels.inUse = true;
    const totals = this.cached('labels', () => totalsByLabel(list.badges()));
    if (totals !== this.byLabel?.totals) this.byLabel = { totals, map: new Map(totals) };
    return this.byLabel.map;
  };

  counts(sets: readonly (readonly string[])[]): readonly ChatCount[] | undefined {
    const { list } = this.session;
    list.labels.inUse = true;
    return this.cached(`counts ${JSON.stringify(sets)}`, () => list.counts.of(sets, this.chats));
  }

  summary(chat: ChatId): ChatSummary {
    return this.session.cache.summary(chat, () => {
      this.session.directory.profile(chat);
      return summaryWithNotes(this.session, chat);
    });
  }

  timeline(chat: ChatId): Timeline {
    return this.cached(`timeline ${chatKey(chat)}`, () => {
      const timeline = this.stateOf(chat).timeline();
      return { ...timeline, messages: timeline.messages.map((x) => this.shown(x)) };
    });
  }

  message(chat: ChatId, seq: number): ChatMessage | null | undefined {
    const loader = this.session.list.of(chat);
    const find = () => {
      const message = loader.single(seq);
      return message && this.shown(message);
    };
    // The cache would keep each quoted message of a chat that never ends.
    return loader.state.isOnlyWatched
      ? find()
      : this.cached(`message ${seq} ${chatKey(chat)}`, find);
  }

  profile(uid: string, via?: ChatId): Profile {
    // In a one-to-one chat only a message counts, and `marked` notes those.
    if (via && via.type !== personType) this.session.directory.met(uid, via);
    return this.session.directory.user(uid, via);
  }

  isProfileLoading(chat: ChatId): boolean {
    if (chat.type === personType && this.session.directory.carried(chat.id)) return false;
    this.session.directory.profile(chat);
    return this.session.directory.awaited.has(chatKey(chat));
  }

  members(group: ChatId): readonly Member[] {
    return this.session.directory.members(group);
  }

  rights(chat: ChatId): ChatRights {
    return this.session.directory.access(chat).rights;
  }

  roleOf(group: ChatId, uid: string): Role {
    return roleIn(this.session.directory.access(group), uid, this.uid);
  }

  ownerOf(group: ChatId): string {
    return this.session.directory.access(group).owner ?? '';
  }

  changeableUntil({ time }: Pick<ChatMessage, 'time'>): number {
    const { account, api } = this.session;
    return time + account.editAgeMs - api.clockOffsetMs;
  }

  sendableAt(chat: ChatId): number {
    this.session.crowds.askForWait(chat);
    return this.session.slowMode.endOf(chat);
  }

  unsent(): readonly ChatMessage[] {
    return this.cached('unsent', () => this.session.persistence.unsent());
  }

  nodeTime(deviceTime?: number): number {
    return this.session.api.nodeTime(deviceTime);
  }

  typing(chat: ChatId): readonly string[] {
    return this.cached(`typing ${chatKey(chat)}`, () =>
      this.session.directory.knownProfile(chat).frozen
        ? []
        : this.stateOf(chat).typing.uids(Date.now()),
    );
  }

  reactions(message: Pick<ChatMessage, 'chat' | 'seq'>): readonly Reaction[] {
    const { chat, seq } = message;
    this.wantTotals(message);
    return this.session.account.blocks.filter(this.stateOf(chat).reactions.of(seq));
  }

  receipt({ chat, seq, mine }: ChatMessage): Receipt | undefined {
    if (!mine || seq === 0 || this.stateOf(chat).isOnlyWatched) return undefined;
    const {
      state: { receipts },
      feedback,
    } = this.session.list.of(chat);
    return this.cached(`receipt ${seq} ${chatKey(chat)}`, () => {
      if (receipts.show(seq, this.uid, Date.now())) feedback.check();
      return receipts.of(seq, this.uid);
    });
  }

  presence(uid: string): Presence | undefined {
    this.profile(uid); // It says at once when the user hides their presence.
    return this.session.presence(uid);
  }

  isCard(message: ChatMessage): boolean {
    return isCard(message, this.features());
  }

  isLine(message: ChatMessage): boolean {
    return isLine(message, this.features());
  }

  silenceOf(message: ChatMessage): Silence | undefined {
    const own = this.summary(message.chat);
    return silenceOf(message, this.isLine(message), own, own.notesOf && this.summary(own.notesOf));
  }

  canStop(message: ChatMessage): boolean {
    const { chat, seq } = message;
    if (!seq || !namesForStop(message, this.uid)) return false;
    if (this.stateOf(chat).replies.notes.get(seq)?.stoppable === false) return false;
    const { observer, frozen } = this.summary(chat);
    return !observer && !frozen;
  }

  fileBytesMax(): number {
    return this.session.files.bytesMax();
  }

  fileUrl(message: ChatMessage): string | undefined {
    return message.file ? this.linkOf(message)?.url : '';
  }

  previewUrl(message: ChatMessage): string | undefined {
    const { chat, file } = message;
    if (file?.thumbnail) {
      const small = this.session.files.link({ chat, key: file.thumbnail, name: '' });
      if (!small || (small.url && (small.size ?? 0) <= unaskedBytesMax.small)) return small?.url;
    }
    const url = this.fileUrl(message);
    const isShown = file?.picture || file?.thumbnail;
    return url && isShown && this.fileSize(message) > unaskedBytesMax.picture ? '' : url;
  }

  fileSize(message: ChatMessage): number {
    return this.linkOf(message)?.size ?? message.file?.size ?? 0;
  }

  isFileGone(url: string): Promise<boolean> {
    return this.session.files.isGone(url);
  }

  protected stateOf(chat: ChatId) {
    return this.session.list.of(chat).state;
  }

  protected wantTotals(message: Pick<ChatMessage, 'chat' | 'seq'>): void {
    if (this.hits.has(message)) this.session.list.of(message.chat).single(message.seq);
  }

  protected marked(message: ChatMessage): ChatMessage {
    this.session.directory.met(message.from, message.chat, message);
    return this.session.account.blocks.mark(message);
  }

  /** Returns a loaded message with all that the chat keeps apart from its copies. */
  protected shown(message: ChatMessage): ChatMessage {
    return this.stateOf(message.chat).replies.complete(this.marked(message));
  }

  private linkOf({ chat, file }: ChatMessage) {
    return file && this.session.files.link({ chat, key: file.key, name: file.name });
  }

  /** Returns the same object until it changes, which is what UI libraries expect. */
  private cached<Value>(key: string, make: () => Value, depth?: number): Value {
    return this.session.cache.of(key, make, depth);
  }
}
