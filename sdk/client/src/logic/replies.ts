import type { ChatMessage, Payload } from '../types.js';
import { hasButtons, type Judged, type MessageRow, namesForStop } from './messages.js';
import { isObject, textOr } from './payloads.js';

/** This many notes stay although their messages are not loaded. A response can still need them. */
const spareMax = 500;

/** With more uncounted replies than this, the node counts the thread again. */
const laterMax = 1000;

const choicesMax = 100;

/** A press of the user. */
export interface OwnChoice {
  readonly id: string;
  readonly message_seq: number;
  /** The version of the card on which it counts. For a later one, only the node knows that. */
  readonly version?: number;
}

/** What is known of a reply, root, card or stream. It is stored with the chats as plain JSON. */
export interface Note {
  id?: string;
  /** The root of this reply. It is 0 if the node has said that the message is no reply. */
  root?: number;
  /** What the payload names, while `root` is not known. */
  parent?: { seq: number; id: string };
  recalled?: boolean;
  /** The node has counted `count` replies up to the sequence number `through`. */
  count?: number;
  through?: number;
  /** The replies after `through`. */
  later?: number[];
  /** The first press of each button, oldest first. */
  choices?: OwnChoice[];
  /** The newest version of the card that a row had, and whether it has ended the user's press. */
  version?: number;
  changed?: boolean;
  /** The last version of the card that can have ended presses of any user. */
  ended?: number;
  /** The verdict on this press, and the card and the version for which it holds. */
  press?: Judged & { card: number; version: number };
  /** Is false until the node confirms that the back end has written `stoppable_by`. */
  stoppable?: boolean;
  /** The message must be read again, and a response that is under way can be too old. */
  stale?: boolean;
  /** It was stale before the last call began, so its next row is new enough. */
  asked?: boolean;
}

/** An edit or a recall can have removed the quote, but changes no thread. */
const mayBeReply = (x: ChatMessage) => !!x.payload?.reply || x.version > 0 || x.recalled;

/**
 * The threads of one chat, and the user's presses on its cards. A push names neither its thread
 * nor a count. So this class adds the arriving replies to the counts of the node, and names the
 * messages for which only the node knows the result.
 */
export class Replies {
  notes = new Map<number, Note>();
  private hiddenTo = 0;

  /** `loaded` returns a message if the application can show it. */
  constructor(private readonly loaded: (seq: number) => ChatMessage | undefined) {}

  /** Returns a message with its `threadRoot`, its `replyCount` and its present `pressState`. */
  complete(message: ChatMessage): ChatMessage {
    const { root, count = 0, later = [], press } = this.notes.get(message.seq) ?? {};
    if (press && message.choice) {
      const isKnown = !this.mayHaveEnded(press) && !this.notes.get(press.card)?.recalled;
      const pressState = isKnown ? press.pressState : undefined;
      const { pressLate, pressOtherText } = press;
      message = { ...message, pressState, pressLate, pressOtherText };
    }
    const replyCount = count + later.length;
    if (root) return { ...message, threadRoot: root };
    return replyCount ? { ...message, replyCount } : message;
  }

  /** Call it before a call whose rows are read in order. */
  ask(): void {
    for (const x of this.notes.values())
      if (x.stale) Object.assign(x, { stale: false, asked: true });
  }

  isStale(seq: number): boolean {
    const { stale, asked } = this.notes.get(seq) ?? {};
    return !!(stale || asked);
  }

  /** Takes a row. Unless it is read `inOrder` with the recalls, its count can be outdated. */
  report(row: MessageRow, message: ChatMessage, inOrder: boolean): void {
    const { seq } = message;
    const { thread_root_seq: root = 0, reply_count: count } = row;
    if (message.stream === 'open') this.note(seq).stoppable = !row.not_stoppable;
    if (!(root || count || mayBeReply(message) || hasButtons(message) || this.notes.has(seq)))
      return;
    const note = this.note(seq);
    note.id = message.id;
    note.recalled ||= message.recalled;
    this.link(seq, root);
    if (row.presses_ended_version)
      note.ended = Math.max(note.ended ?? 0, row.presses_ended_version);
    // Without its card, a press has no verdict any more.
    if (message.choice) this.judge(message, row.press_checked_version ?? note.press?.version ?? 0);
    if (inOrder) {
      const through = Math.max(note.through ?? 0, row.last_reply_seq ?? 0);
      const later = note.later?.filter((x) => x > through);
      Object.assign(note, { count, through, later, asked: false });
    }
    if (hasButtons(message)) this.reportPresses(row, message);
  }

  /** Takes each new message, in order. */
  arrive(message: ChatMessage, uid = ''): void {
    const { seq, id, mine, choice, payload, pressState } = message;
    const { root, stoppable } = this.notes.get(seq) ?? {};
    // A push does not say whether the sender or the back end has written the payload.
    if (stoppable === undefined && message.from && namesForStop(message, uid))
      Object.assign(this.note(seq), { stoppable: false, stale: true });
    // This can have been a press on another device, which still counts.
    if (mine && message.recalled && root) {
      for (const x of [root, ...this.of(root)])
        if (hasButtons(this.loaded(x))) this.note(x).stale = true;
    }
    const reply: Payload = isObject(payload?.reply) ? payload.reply : {};
    const parent = message.reply?.seq ?? Number(textOr(reply.message_seq));
    if (!(parent > 0 && parent < seq) || message.flags.command) return;
    const version = typeof payload?.card_version === 'number' ? payload.card_version : 0;
    if (choice && !this.notes.get(seq)?.press) {
      this.judge(message, pressState === 'accepted' ? version : 0);
      // The SENDACK of a retry has no verdict.
      this.note(seq).stale ||= mine && !pressState;
    }
    if (mine && choice) {
      if (pressState !== 'rejected') this.choose(parent, { id: choice, message_seq: seq, version });
      this.note(parent).stale ||=
        pressState === 'rejected' || version !== this.loaded(parent)?.version;
    }
    if (root !== undefined) return;
    // With an empty id, the node decides. JavaScript cannot compare an id that is a number.
    const parentId = message.reply ? textOr(reply.message_id) : '';
    this.follow(seq, Object.assign(this.note(seq), { id, parent: { seq: parent, id: parentId } }));
  }

  recall(seq: number): void {
    const isPressed = [...this.notes.values()].some((x) => x.press?.card === seq);
    const note = isPressed ? this.note(seq) : this.notes.get(seq);
    if (!note) return;
    note.recalled = true;
    if (note.root) this.link(seq, note.root, true);
  }

  /** Takes a purge. A reply that the node has not confirmed can have come after it. */
  hide(seq: number): void {
    this.hiddenTo = seq;
    for (const x of this.notes.values())
      x.stale ||= !!x.root && x.root <= seq && x.through === undefined;
  }

  /** Returns the known replies of a root that are not recalled, in any order. */
  of(root: number): number[] {
    return [...this.notes].filter(([, x]) => x.root === root && !x.recalled).map(([seq]) => seq);
  }

  /** Links the replies whose parents were loaded meanwhile. Returns the messages to read again. */
  settle(): number[] {
    const all = [...this.notes];
    const spare = all.filter(([seq]) => !this.loaded(seq));
    spare.slice(0, -spareMax).forEach(([seq]) => this.notes.delete(seq));
    this.notes.forEach((x, seq) => this.follow(seq, x));
    const spans = all
      .filter(([seq, x]) => (x.through || x.later) && this.loaded(seq))
      .map(([root, x]) => ({ root, end: Math.max(x.through ?? 0, ...(x.later ?? [])) }));
    // Most unknown parents are older than all loaded roots, so their replies change no count.
    const matters = (parent: number) =>
      this.loaded(parent) || spans.some((x) => x.root < parent && parent <= x.end);
    const wanted = new Set<number>();
    for (const [seq, { parent, stoppable, press }] of this.notes) {
      const isDue = this.isStale(seq) || (press && this.mayHaveEnded(press));
      if (isDue && (stoppable === false || this.loaded(seq))) wanted.add(seq);
      // If the root of the parent is unknown too, it decides for all replies to that parent.
      if (parent && matters(parent.seq))
        wanted.add(this.notes.get(parent.seq)?.parent ? parent.seq : seq);
    }
    return [...wanted];
  }

  private note(seq: number): Note {
    const note = this.notes.get(seq) ?? {};
    this.notes.set(seq, note);
    return note;
  }

  /** Keeps the verdict of a press, unless one for a later version of its card is known. */
  private judge(message: ChatMessage, version: number): void {
    const { seq, reply, pressState, pressLate, pressOtherText } = message;
    const note = this.note(seq);
    const card = reply?.seq ?? 0;
    if (version >= (note.press?.version ?? 0))
      note.press = { pressState, pressLate, pressOtherText, card, version };
  }

  private mayHaveEnded({ pressState, card, version }: NonNullable<Note['press']>): boolean {
    return pressState === 'accepted' && version < (this.notes.get(card)?.ended ?? 0);
  }

  /** Finds the root as the node does, if enough is known of the parent. */
  private follow(seq: number, { parent }: Note): void {
    if (!parent || parent.seq <= this.hiddenTo) return;
    const message = this.loaded(parent.seq);
    const { root, id = message?.id } = this.notes.get(parent.seq) ?? {};
    if (root && this.isStale(parent.seq)) return;
    if (id === parent.id && (root !== undefined || (message && !mayBeReply(message))))
      this.link(seq, root || parent.seq);
  }

  private link(seq: number, root: number, isRecall = false): void {
    const { recalled, parent, root: before } = this.note(seq);
    Object.assign(this.note(seq), { root, parent: undefined });
    // The node can correct a root, for example if its veto has replaced an own payload.
    for (const x of [before, root]) {
      if (!x) continue;
      const thread = this.note(x);
      thread.later = thread.later?.filter((y) => y !== seq) ?? [];
      // Only the node knows whether its last count has included a reply that is now recalled.
      if (seq <= (thread.through ?? 0)) thread.stale ||= isRecall || (recalled && !!parent);
      else if (x === root && !recalled) thread.later.push(seq);
      if (thread.later.length > laterMax) {
        thread.count = (thread.count ?? 0) + thread.later.length;
        thread.through = Math.max(...thread.later.splice(0));
        thread.stale = true;
      }
    }
  }

  private reportPresses(row: MessageRow, { seq, version }: ChatMessage): void {
    const note = this.note(seq);
    const { choices: known = [], version: before = 0 } = note;
    const stored = row.own_choices ?? [];
    if (version < before) return;
    note.changed = !!row.card_changed || (version === before && note.changed);
    note.version = version;
    const kept = (note.choices = known.filter((x) => (x.version ?? 0) >= version));
    stored.forEach((x) => this.choose(seq, { ...x, version }));
    // An edit has ended a missing press, or that press has overtaken this row.
    note.stale ||= known.some((x) => !kept.includes(x) && !stored.some((y) => y.id === x.id));
  }

  private choose(card: number, choice: OwnChoice): void {
    const note = this.note(card);
    note.choices = [...(note.choices ?? []), choice]
      .sort((a, b) => a.message_seq - b.message_seq)
      .filter((x, i, all) => all.findIndex((y) => y.id === x.id) === i)
      .slice(-choicesMax);
  }
}
