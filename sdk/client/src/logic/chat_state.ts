import type { ChatId, ChatMessage, Payload, Settings, Timeline } from '../types.js';
import { badgeOf } from './attention.js';
import { type ChatObserver, type ConversationRow, groupFactsOf } from './chat_inputs.js';
import { groupType, personType } from './ids.js';
import { ChatMarks, type Progress } from './inbox_marks.js';
import { Lifetimes } from './lifetimes.js';
import { OwnMarks, Receipts } from './marks.js';
import { Mentions } from './mentions.js';
import {
  differs,
  hasStatus,
  isCard,
  isLine,
  messageOfRow,
  type MessageRow,
  streamTextOf,
} from './messages.js';
import { Pins } from './pins.js';
import { Preview } from './preview.js';
import { type ReactionRow, Reactions } from './reactions.js';
import { Replies } from './replies.js';
import { Sequencer } from './sequencer.js';
import { SingleMessages } from './single_messages.js';
import { Streams } from './streams.js';
import { Typing } from './typing.js';
import { UnreadCount } from './unread.js';
import { MessageWindow } from './window.js';

/** All that is known of one chat. It takes pushes and responses in any order. */
export class ChatState {
  readonly sequencer = new Sequencer();
  readonly window = new MessageWindow();
  readonly preview = new Preview();
  readonly singles = new SingleMessages();
  readonly unread = new UnreadCount();
  readonly streams = new Streams();
  readonly typing = new Typing();
  readonly marks = new OwnMarks();
  readonly receipts = new Receipts();
  readonly reactions = new Reactions(() => this.observer.uid(), this);
  readonly mentions = new Mentions();
  readonly inbox = new ChatMarks();
  readonly pins = new Pins();
  readonly replies = new Replies((seq) => this.loaded(seq));
  readonly lifetimes = new Lifetimes((seq) => !!this.loaded(seq));
  settings: Settings = { mute: false, pinned: false, draft: '' };
  labels: readonly string[] = [];
  /** Is true if the user only observes the group. */
  observed = false;
  /** Is true if the observed group counts like the chat of a member. */
  alerted = false;
  /** A ticket has the id of its notes, and the notes have the id of their ticket. */
  links: { notes?: string; ticket?: string } = {};
  /** Is true from the user's removal until these notes are linked again. */
  isLost = false;
  /** The number of erasures of a group's id. It is undefined until that is known. */
  generation?: number;
  /** The message that the draft of the node answers. */
  draftReplySeq?: number;
  /** Is true if the chat is in the user's list of conversations. */
  listed = false;
  /** Is true if the node has listed the chat. A push or a new group is listed before that. */
  hasHadRow = false;
  time = 0;
  /** The changes of stored messages are applied up to `extraVersion`, and exist up to this. */
  newestExtraVersion = 0;
  extraVersion = 0;
  /** While this is true, no message is released. */
  paused = false;
  /** Is true if the window was dropped while it was in use, and must be loaded again. */
  mustReopen = false;
  /** Messages from before a restore of the node, until they are read again. */
  samples: ChatMessage[] = [];
  undoneAt?: number;
  /** Is set while the chat is removed from the list: the messages up to here were dropped. */
  private droppedTo?: number;
  hiddenTo = 0;

  /** `pending` has the own messages that are not released yet, by client message number. */
  constructor(
    readonly chat: ChatId,
    readonly observer: ChatObserver,
    readonly pending = new Map<string, ChatMessage>(),
  ) {}

  get last(): ChatMessage | undefined {
    return [...this.pending.values()].pop() ?? this.preview.shown;
  }

  get hasNewer(): boolean {
    return this.window.loaded && this.window.end < (this.sequencer.released ?? 0);
  }

  get progress(): Progress {
    return { newest: this.sequencer.newest, readTo: this.unread.readTo, mute: this.settings.mute };
  }

  /** The node then names the chat as muted, whatever the user has chosen. */
  get onlyObserved(): boolean {
    return this.observed && !this.alerted;
  }

  /** Such a group is not listed, and has no unread messages and no marks. */
  get isOnlyWatched(): boolean {
    return !this.listed && !!this.observer.isWatched?.(this.chat);
  }

  get isSilent(): boolean {
    return this.settings.mute || this.onlyObserved;
  }

  /** What the chat adds to the unread total. */
  get badge(): number {
    const marks = this.inbox.now(this.progress);
    return badgeOf({ ...marks, unread: this.unread.value, mute: this.isSilent });
  }

  timeline(): Timeline {
    const { window, hasNewer, undoneAt } = this;
    const stored = window.messages().filter((x) => !x.flags.command);
    const unsent = [...this.pending.values()].filter((x) => !stored.some((y) => y.key === x.key));
    const messages = [...stored, ...(hasNewer ? [] : unsent)];
    const { loaded, hasOlder } = window;
    const quoted = messages.map((x) => window.withCurrentQuote(x));
    return { messages: quoted, loaded, hasOlder, hasNewer, ...(undoneAt && { undoneAt }) };
  }

  /** Converts a row, and takes its thread. It is `inOrder` if the chat's loader has read it. */
  convert(row: MessageRow, inOrder = true): ChatMessage {
    const message = messageOfRow(this.chat, row, this.observer.uid());
    this.replies.report(row, message, inOrder);
    this.lifetimes.update(message);
    if (row.payload_size !== undefined) return { ...message, shortened: true };
    return isCard(message, this.observer.features()) ? { ...message, edited: false } : message;
  }

  /** The same for a complete row. It also takes the reactions and the stream. */
  read(row: MessageRow, inOrder = true): ChatMessage {
    const message = this.convert(row, inOrder);
    this.reactions.read(row, !!message.payload?.poll);
    return this.withOwnKey(this.streams.complete(message, streamTextOf(row)));
  }

  /** Begins to announce messages after `seq`, which a response has named. */
  start(seq: number): void {
    this.sequencer.start(seq, [...this.pending.values()].find((x) => x.state === 'sending')?.key);
  }

  /**
   * Takes a row of the conversation sync. The messages of the `first` list are not announced.
   * Neither are those up to `historyEnd`, for a chat that was not on the first page.
   */
  report(row: ConversationRow, first: boolean, historyEnd?: number): void {
    const hiddenTo = Math.max(row.hidden_to_seq ?? 0, row.deleted_to_seq ?? 0);
    if (this.sequencer.released === undefined) {
      // A new member of a group starts at the end of its history.
      const joinedAt = this.chat.type === personType ? 0 : row.readed_to_msg_seq;
      this.start(Math.max(hiddenTo, first ? row.last_msg_seq : (historyEnd ?? joinedAt)));
      // The feed of changes starts here, so it would not correct a copy that was pushed earlier.
      this.extraVersion = row.extra_version ?? 0;
      this.reactions.position = row.reaction_seq ?? 0;
      this.sequencer.forgetHeld();
      this.singles.forget();
    }
    // A message that came after the deletion has arrived before the removal did.
    if (this.window.loaded && hiddenTo < (this.droppedTo ?? 0)) {
      this.window.loaded = false;
      this.mustReopen = true;
    }
    this.droppedTo = undefined;
    this.listed = this.hasHadRow = true;
    this.time = Math.max(this.time, Math.round(row.version / 1e6));
    this.newestExtraVersion = Math.max(this.newestExtraVersion, row.extra_version ?? 0);
    Object.assign(this, groupFactsOf(row));
    // A message still ends the archive mark of a chat that is silent only because it is observed.
    const mute = !!row.mute && !this.onlyObserved;
    this.settings = { mute, pinned: !!row.stick, draft: row.draft ?? '' };
    if (this.chat.type === groupType) this.generation = row.generation ?? 0;
    this.draftReplySeq = row.draft_reply_seq;
    this.inbox.report(row);
    this.pins.expect(row.pin_version);
    this.unread.report(row.unread, row.last_msg_seq, row.readed_to_msg_seq);
    this.sequencer.expect(row.last_msg_seq);
    this.hide(hiddenTo);
    const recents = row.recents?.map((x) => this.takeRecent(x));
    if (recents) this.preview.report(recents.find((x) => this.isPreviewed(x)));
    this.reportFeedback(row, first || historyEnd !== undefined);
    this.release();
  }

  /** Marks the messages as read that were released, up to `seq`. Returns true if any was unread. */
  markRead(seq = Infinity): boolean {
    const through = Math.min(seq, this.sequencer.released ?? 0);
    const before = this.unread.readTo;
    const wasMarked = this.inbox.read(this.progress);
    this.unread.read(through);
    this.marks.read(through);
    return through > before || wasMarked;
  }

  /** Takes a change of a reaction. It can arrive after the recall of its message. */
  react(row: ReactionRow): void {
    const seq = row.message_seq;
    if (seq > this.hiddenTo && !this.find(seq)?.recalled && this.reactions.apply(row))
      this.announceReactions(seq);
  }

  announceReactions(seq: number): void {
    this.observer.onReaction(this.chat, seq);
  }

  /** Takes a pushed message. */
  receive(message: ChatMessage): void {
    this.store(this.withOwnKey(this.streams.complete(message)));
    this.release();
  }

  /** Takes the result of a SEND. */
  acknowledge(clientMsgNo: string, result: Partial<ChatMessage>): void {
    const before = this.pending.get(clientMsgNo);
    if (!before) return;
    const message = { ...before, ...result, from: this.observer.uid() };
    this.pending.set(clientMsgNo, message);
    if (message.state === 'sent') this.store(this.streams.complete(message));
    // A copy from before the start was just ignored. It can be outdated, so the history is read.
    if (clientMsgNo === this.sequencer.awaited) this.sequencer.confirmStart(message.seq);
    this.release();
  }

  /** Removes an own message that will get no result. */
  discard(clientMsgNo: string): void {
    this.pending.delete(clientMsgNo);
    if (clientMsgNo === this.sequencer.awaited) this.sequencer.confirmStart(0);
    this.release();
  }

  /** Takes the current copy of a message that has changed. */
  revise(message: ChatMessage): void {
    if (message.seq <= this.hiddenTo) return;
    if (message.recalled) {
      this.unread.recall(message.seq);
      this.reactions.drop(message.seq);
      this.replies.recall(message.seq);
    }
    this.mentions.revise(message);
    this.store(message);
    if (message.seq <= (this.sequencer.released ?? 0) && !message.flags.command)
      this.observer.onUpdate(this.find(message.seq) ?? message);
    this.release();
  }

  /** Takes a message for the parts that keep a copy of it outside the window. */
  updateCopies(message: ChatMessage): void {
    [this.preview, this.pins, this.singles, this.lifetimes].forEach((x) => x.update(message));
  }

  applyEvent(type: string, event: Payload): void {
    // A stream from the history can end without a further delta. Listeners must still learn that
    // it was open, or its end would look like a change of an old message.
    const isFirst = !this.streams.hasHadEvent(event);
    const message = this.streams.apply(type, event);
    const known = message && this.find(message.seq);
    if (message && (isFirst || !known || differs(known, message))) this.revise(message);
  }

  find(seq: number): ChatMessage | undefined {
    return this.window.find(seq) ?? this.preview.find(seq) ?? this.singles.find(seq);
  }

  /** Returns a message that the application has loaded. The preview does not count. */
  loaded(seq: number): ChatMessage | undefined {
    if (seq <= this.hiddenTo) return undefined;
    return this.window.find(seq) ?? this.singles.find(seq) ?? this.pins.find(seq);
  }

  /** Drops the messages up to `seq`, which retention or the user has removed. */
  hide(seq: number): void {
    if (seq <= this.hiddenTo) return;
    this.hiddenTo = seq;
    this.window.dropThrough(seq);
    this.singles.dropThrough(seq);
    this.reactions.dropThrough(seq);
    this.replies.hide(seq);
    this.unread.read(seq);
    if (this.sequencer.released !== undefined) this.sequencer.settle([], seq);
    this.preview.dropThrough(seq);
  }

  /** Takes the chat out of the list. The position stays, so that no message comes twice. */
  unlist(): void {
    this.listed = false;
    this.preview.dropThrough(Infinity);
    this.droppedTo = this.sequencer.released ?? 0;
    this.unread.forget();
    this.mentions.forget();
    this.inbox.report({});
    this.pins.forget();
    this.replies.notes.clear();
    this.singles.forget();
    if (this.window.loaded) this.window.replace([], false, this.droppedTo);
  }

  /** Announces the messages that are next in order. */
  release(): void {
    const after = this.sequencer.released;
    if (this.paused || after === undefined) return;
    const messages = this.sequencer.release().filter((x) => x.seq > this.hiddenTo);
    this.window.addNewer(messages, after, this.sequencer.released ?? 0);
    for (const message of messages) {
      const sentHere = this.pending.delete(message.key);
      this.singles.update(message);
      if (!this.isOnlyWatched) this.count(message, sentHere);
      if (!message.recalled) this.observer.onMessage(message, sentHere);
    }
    this.settlePending();
  }

  /** A shortened message is only a preview. It leaves a gap, so the history is read. */
  private takeRecent(row: MessageRow): ChatMessage {
    if (row.payload_size !== undefined) {
      const short = this.convert(row, false);
      const known = this.find(short.seq);
      return this.show(known && known.version >= short.version ? known : short);
    }
    const message = this.read(row, false);
    const hasEnded = this.find(message.seq)?.stream === 'open' && message.stream !== 'open';
    this.show(message);
    // No later read would find a difference, so the end of a stream is reported here.
    if (hasEnded) this.revise(message);
    else this.store(message);
    return this.find(message.seq) ?? message;
  }

  private reportFeedback(row: ConversationRow, first: boolean): void {
    this.mentions.report(
      (row.mentions ?? []).map((x) => ({ id: x.message_id, seq: x.message_seq })),
      row.last_msg_seq,
    );
    this.reactions.stale ||= (row.reaction_seq ?? 0) > this.reactions.position;
    this.receipts.stale ||= !!row.changes?.includes('members');
    if (row.changes?.includes('receipts')) this.receipts.expect(row.last_msg_seq);
    if (row.unread > 0) this.marks.deliver(row.last_msg_seq);
    else if (first) this.marks.expect(row.last_msg_seq);
  }

  private store(message: ChatMessage): void {
    this.sequencer.offer(message);
    this.window.update(message);
    this.updateCopies(message);
  }

  private count(message: ChatMessage, sentHere: boolean): void {
    // A late push must not bring a removed chat back. The node says when it has returned.
    this.listed ||= sentHere || this.droppedTo === undefined;
    // The node counts an answer as reading, but stores no receipt for it.
    if (sentHere && !message.keepsUnread) this.marks.read(message.seq);
    const features = this.observer.features();
    // The node counts every other message as unread, also without `red_dot`.
    const isQuiet = message.quiet ?? (isLine(message, features) && !message.flags.redDot);
    if (isQuiet) this.inbox.skip(message.seq);
    else this.typing.stop(message.from);
    this.show(message);
    this.replies.arrive(message, this.observer.uid());
    if (message.mine) {
      if (!message.keepsUnread) this.unread.read(message.seq);
      return;
    }
    this.marks.deliver(message.seq);
    this.mentions.arrive(message);
    if (!isQuiet && !message.recalled) this.unread.arrive(message.seq);
  }

  /** Offers a message to the preview, and returns it. */
  private show(message: ChatMessage): ChatMessage {
    const { newest } = this.preview;
    if (!this.isPreviewed(message) || message.seq < (newest?.seq ?? 0)) return message;
    // A row can show the words before a status line. Without a copy, each member would load them.
    if (newest && !newest.shortened && hasStatus(message)) this.singles.keep(newest);
    this.preview.take(message);
    this.time = Math.max(this.time, message.time);
    return message;
  }

  private isPreviewed({ seq, flags }: ChatMessage): boolean {
    return !flags.command && seq > this.hiddenTo;
  }

  /** Removes the acknowledged messages whose place was passed without them. */
  private settlePending(): void {
    for (const [key, x] of this.pending) {
      if (x.state === 'sent' && x.seq <= (this.sequencer.released ?? 0)) this.pending.delete(key);
    }
  }

  /** The history can have an own message before its SENDACK arrives. */
  private withOwnKey(message: ChatMessage): ChatMessage {
    const own = message.mine ? this.pending.get(message.clientMsgNo) : undefined;
    return own ? { ...message, key: own.key } : message;
  }
}
