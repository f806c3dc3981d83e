import { type ChatError, isFinal } from '../api.js';
import { backoff } from '../logic/backoff.js';
import { merged, type OwnDraft, winnerOf, withSeen } from '../logic/draft_conflicts.js';
import { chatKey, named } from '../logic/ids.js';
import { utf8 } from '../logic/payloads.js';
import type { ChatId, ChatSummary, DraftDetails } from '../types.js';
import type { Generations, Stamp } from './generations.js';
import type { UserStorage } from './storage.js';
import type { StorageHost } from './storage_host.js';

const pauseMs = 1000;

/** After this time, another device can have written a newer draft. */
const freshMs = 10_000;

/** The node keeps drafts of up to this size. */
const nodeBytesMax = 4096;

/** No message can be longer, so the storage keeps only this many characters. */
const storedLengthMax = 64 * 1024;

interface Draft extends OwnDraft, DraftDetails, Stamp {
  chat: ChatId;
  /** Without it, the draft is still due. `device` is for one that the node must not get. */
  keeper?: 'node' | 'device';
  /** The content epoch of `replySeq` and `keeper`. A restore from a backup outdates both. */
  epoch?: string;
}

const keyOf = (chat: ChatId) => `draft ${chatKey(chat)}`;

/** The drafts that were typed on this device. They hide those of the node until it has them. */
export class Drafts {
  private readonly all = new Map<string, Draft>();
  private readonly restored = new WeakSet<Draft>();
  /** When a due draft was typed online, or was compared with that of the node. */
  private readonly checkedAt = new WeakMap<Draft, number>();
  private failures = 0;
  private timer?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly session: StorageHost<{ generations: Generations }>,
    private readonly storage: UserStorage,
  ) {}

  of(chat: ChatId): string | undefined {
    const draft = this.all.get(keyOf(chat));
    return draft?.keeper === 'device' ? merged(draft, this.ofNode(chat)) : draft?.text;
  }

  detailsOf(chat: ChatId): Pick<ChatSummary, 'draftDetails'> {
    const { replySeq, mentioned }: DraftDetails = this.all.get(keyOf(chat)) ?? {
      replySeq: this.session.list.of(chat).state.draftReplySeq,
    };
    return replySeq || mentioned?.length ? { draftDetails: { replySeq, mentioned } } : {};
  }

  set(chat: ChatId, text: string, { replySeq, mentioned }: DraftDetails = {}): void {
    const before = this.all.get(keyOf(chat));
    // A due draft hides that of the node, so the user has not seen a change of that one.
    const seen =
      before && !before.keeper
        ? before.seen
        : withSeen(before?.seen, before?.keeper === 'node' ? before.text : this.ofNode(chat));
    const { api, list } = this.session;
    const epoch = (before?.replySeq === replySeq && before?.epoch) || api.epoch;
    const draft = { chat: list.of(chat).state.chat, text, seen, replySeq, mentioned, epoch };
    this.put(draft);
    if (this.session.status === 'online') this.checkedAt.set(draft, Date.now());
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.report(), pauseMs);
    this.session.changed(chat);
  }

  drop(chat: ChatId): void {
    if (this.all.delete(keyOf(chat))) void this.storage.write(keyOf(chat));
  }

  /** Stores the drafts from before the user was known, and takes the stored ones. */
  async restore(): Promise<void> {
    this.all.forEach((x) => this.restored.has(x) || this.put(x));
    for (const x of (await this.storage.read<Draft>('draft ')) ?? []) {
      if (!x.chat?.id || typeof x.text !== 'string' || this.all.has(keyOf(x.chat))) continue;
      if (this.session.persistence.generations.accepts(x)) {
        this.all.set(keyOf(this.session.list.of(x.chat).state.chat), x);
        this.restored.add(x);
      } else {
        void this.storage.write(keyOf(x.chat));
      }
    }
  }

  /** Removes the drafts that were read from the storage, but only from the memory. */
  dropRestored(): void {
    this.all.forEach((x, key) => this.restored.has(x) && this.all.delete(key));
  }

  /** Removes all drafts, but only from the memory. */
  clear(): void {
    this.all.clear();
  }

  /** Call this before the node is asked for `chats`, or for all. Call the result afterwards. */
  beforeRows(chats?: readonly ChatId[]): () => void {
    const isAsked = ({ chat }: Draft) => chats?.some((x) => chatKey(x) === chatKey(chat)) ?? true;
    const settled = [...this.all.values()].filter((x) => x.keeper === 'node' && isAsked(x));
    return () => this.afterRows(settled, isAsked);
  }

  /**
   * Follows the changes of other devices, and repeats the reports that have failed. The node had
   * the drafts in `settled` before it was asked.
   */
  private afterRows(settled: Draft[], isAsked: (x: Draft) => boolean): void {
    const { epoch } = this.session.api;
    for (const x of this.all.values()) {
      // After a restore, the node can lack a draft that it had taken.
      const keeper = x.text && x.keeper === 'node' ? undefined : x.keeper;
      if (x.epoch && epoch && x.epoch !== epoch)
        this.put({ ...x, replySeq: undefined, epoch, keeper });
    }
    for (const x of settled) {
      const isEmpty = !x.text && !x.replySeq;
      if (this.isCurrent(x) && (isEmpty || this.isReplaced(x))) this.drop(x.chat);
    }
    this.due()
      .filter((x) => isAsked(x) && !this.isFresh(x))
      .forEach((x) => this.compare(x));
    if (!this.timer) void this.report();
  }

  /** Gives the due drafts to the node. Returns nothing if there is nothing to wait for. */
  report(): Promise<unknown> | undefined {
    clearTimeout(this.timer);
    this.timer = undefined;
    const due = this.due().filter((x) => this.isFresh(x));
    for (const x of this.due()) if (!this.isFresh(x)) this.session.list.request(x.chat);
    return due.length > 0 && this.session.connected()
      ? Promise.all(due.map((x) => this.session.list.of(x.chat).inOrder(() => this.send(x))))
      : undefined;
  }

  due(): Draft[] {
    return [...this.all.values()].filter((x) => !x.keeper);
  }

  private reportLater(askedMs: number): void {
    this.failures += 1;
    if (!this.session.stopped)
      this.timer ??= setTimeout(() => this.report(), Math.max(backoff(this.failures), askedMs));
  }

  private compare(draft: Draft): void {
    const winner = winnerOf(draft, this.ofNode(draft.chat));
    if (winner === 'own') this.checkedAt.set(draft, Date.now());
    else if (winner === 'node') this.drop(draft.chat);
    else this.put({ ...draft, keeper: 'device' });
  }

  private async send(draft: Draft): Promise<void> {
    const { api, list, account } = this.session;
    const { chat, text, replySeq } = draft;
    if (!this.isCurrent(draft)) return;
    if (!this.isFresh(draft) || !list.takesWrites(chat))
      return list.request(this.isFresh(draft) ? undefined : chat);
    let taken = utf8(text).length <= nodeBytesMax;
    // The node can take the text without a response. It is then no draft of another device.
    draft.seen = withSeen(draft.seen, text);
    this.put(draft);
    try {
      // The node can have a newer draft by the next attempt, but `close` has no time to check.
      await api.call(
        '/conversation/settings',
        {
          ...named(chat),
          draft: taken ? text : '',
          ...(taken && replySeq && { draft_reply_seq: replySeq }),
        },
        this.session.status === 'closed' ? undefined : 1,
      );
      this.failures = 0;
      const { state } = list.of(chat);
      state.settings = { ...state.settings, draft: taken ? text : '' };
      state.draftReplySeq = taken && text ? replySeq : undefined;
      if (!state.listed) account.outdate('drafts');
    } catch (error) {
      if (!isFinal(error) || this.session.stopped) {
        this.checkedAt.delete(draft);
        this.reportLater((error as ChatError).retryAfterMs);
        return;
      }
      taken = false;
    }
    if (this.isCurrent(draft))
      this.put(
        taken || !text
          ? { ...draft, seen: undefined, keeper: 'node', epoch: draft.epoch ?? api.epoch }
          : { ...draft, keeper: 'device' },
      );
    list.request(list.of(chat).state.listed ? chat : undefined);
  }

  /** Is true if another device has changed a draft that the node has taken. */
  private isReplaced({ chat, text, replySeq = 0 }: Draft): boolean {
    const { list } = this.session;
    const keepsQuote = text !== ''; // The node keeps no quote without a text.
    const ofNode = list.of(chat).state.draftReplySeq ?? 0;
    return text !== this.ofNode(chat) || (keepsQuote && replySeq !== ofNode);
  }

  private ofNode(chat: ChatId): string {
    return this.session.list.of(chat).state.settings.draft;
  }

  private isFresh(draft: Draft): boolean {
    return Math.abs(Date.now() - (this.checkedAt.get(draft) ?? Infinity)) < freshMs;
  }

  private isCurrent(draft: Draft): boolean {
    return this.all.get(keyOf(draft.chat)) === draft;
  }

  private put(draft: Draft): void {
    const key = keyOf(draft.chat);
    this.all.set(key, draft);
    const stamp = this.session.persistence.generations.stamp(draft.chat);
    void this.storage.write(key, {
      ...draft,
      ...stamp,
      text: draft.text.slice(0, storedLengthMax),
    });
  }
}
