import { chatKey } from '../logic/ids.js';
import type { ChatId } from '../types.js';
import type { Generations, Stamp } from './generations.js';
import type { UserStorage } from './storage.js';

/** `threads/draft.ts` has the other fields, and loads later. */
export interface StoredThreadDraft extends Stamp {
  /** It begins with `thread `. */
  key: string;
  chat: ChatId;
}

/** Keeps the drafts of threads on this device. The node has only one draft for each chat. */
export class ThreadDrafts {
  readonly all = new Map<string, StoredThreadDraft>();

  constructor(private readonly storage: UserStorage) {}

  /** Without `draft`, it deletes the key. */
  put(key: string, draft?: StoredThreadDraft): void {
    if (draft) this.all.set(key, draft);
    else this.all.delete(key);
    void this.storage.write(key, draft);
  }

  drop(chat: ChatId): void {
    this.all.forEach((x, key) => chatKey(x.chat) === chatKey(chat) && this.put(key));
  }

  async restore(generations: Generations): Promise<void> {
    for (const x of (await this.storage.read<StoredThreadDraft>('thread ')) ?? []) {
      if (!x.chat?.id || this.all.has(x.key)) continue;
      if (generations.accepts(x)) this.all.set(x.key, x);
      else this.put(x.key);
    }
  }
}
