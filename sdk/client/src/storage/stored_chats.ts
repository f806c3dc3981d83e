import { restoreChat, type SavedChat, saveChat } from '../logic/saved_chat.js';
import type { BlockedUser, Features } from '../moderation_types.js';
import type { KnownChat } from '../sync/directory.js';
import type { ListPosition } from '../sync/list_types.js';
import type { Generations } from './generations.js';
import type { UserStorage } from './storage.js';
import type { StorageHost } from './storage_host.js';

/** Raise the number when `Saved` changes. A copy in another format is ignored and replaced. */
const format = 1;
const pauseMs = 1000;
const lengthMax = 2_000_000;
const ageMaxMs = 30 * 24 * 3600_000;

/** The messages of each open chat. If the copy is too long with them, it has none. */
const messagesMax = 30;

interface Saved {
  format: number;
  time: number;
  epoch?: string;
  clockOffsetMs?: number;
  position: ListPosition;
  chats: SavedChat[];
  profiles: KnownChat[];
  blocks: readonly BlockedUser[];
  features: Features;
}

/**
 * Keeps a copy of the chats, with the cursor that belongs to it. It is one value, so each write
 * also removes all that was recalled, erased or deleted since the last one.
 */
export class StoredChats {
  /** During a sync, the chats and the cursor do not belong together. */
  syncing = false;
  restored = false;
  private timer?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly session: StorageHost<{ generations: Generations }>,
    private readonly storage: UserStorage,
  ) {}

  async restore(): Promise<void> {
    const { api, list, account, directory, persistence } = this.session;
    void this.storage.write('keeps', {});
    const [saved] = (await this.storage.read<Saved>('chats')) ?? [];
    if (saved?.format !== format || Date.now() - saved.time > ageMaxMs) return this.remove();
    if (this.syncing || list.position.cursor) return; // The node was faster than the storage.
    this.restored = true;
    api.epoch ??= saved.epoch;
    if (!api.clockOffsetMs) list.setClock(saved.clockOffsetMs ?? 0);
    account.features = { ...account.features, ...saved.features };
    account.blocks.replace(saved.blocks);
    saved.profiles.forEach((x) => directory.restore(x));
    for (const x of saved.chats) {
      if (persistence.generations.accepts(x)) restoreChat(list.of(x.chat).state, x);
      else directory.forget(x.chat);
      list.of(x.chat).expire();
      // Notes that the user has deleted are not in the copy.
      const { notes } = list.of(x.chat).state.links;
      if (notes) list.notes.link(x.chat.id, notes);
    }
    list.position = saved.position;
    // The cursor of an earlier version has passed marks, labels or notes that its copy lacks.
    if (saved.chats.some((x) => !x.inbox || !x.labels || !x.links)) list.requestFullList();
  }

  saveSoon(): void {
    this.timer ??= setTimeout(() => void this.save(), pauseMs);
  }

  /** A tab that is offline writes nothing, because another one can have a newer copy. */
  async save(): Promise<void> {
    const { session, storage } = this;
    clearTimeout(this.timer);
    this.timer = undefined;
    if (session.status !== 'online' || this.syncing) return;
    const text = this.text(messagesMax) ?? this.text(0);
    // A logout in another tab removes the key `keeps`. That can also happen during the write.
    const keeps = async () => (await storage.read('keeps'))?.length;
    if (!((await keeps()) && (await storage.write('chats', text)) && (await keeps())))
      this.remove();
  }

  remove(): void {
    void this.storage.write('chats');
  }

  private text(count: number): string | undefined {
    const { api, list, account, directory } = this.session;
    const text = JSON.stringify({
      format,
      time: Date.now(),
      epoch: api.epoch,
      clockOffsetMs: api.clockOffsetMs,
      position: list.position,
      chats: list.all().flatMap((x) => saveChat(x.state, count) ?? []),
      profiles: [...directory.profiles.values()],
      blocks: account.blocks.all,
      features: account.features,
    } satisfies Saved);
    return text.length <= lengthMax ? text : undefined;
  }
}
