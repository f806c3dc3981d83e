import type { ChatId, ChatSummary } from '../types.js';
import { chatKey } from './ids.js';
import { reuse } from './reuse.js';

/** Keeps the results of the getters. Each stays the same object until it changes. */
export class GetterCache {
  /** The last result of each getter, also from before the last change. */
  private readonly results = new Map<string, unknown>();
  private readonly current = new Set<string>();
  private readonly currentSummaries = new Set<string>();

  of<Value>(key: string, make: () => Value, depth?: number): Value {
    return this.through(this.current, key, make, depth);
  }

  summary(chat: ChatId, make: () => ChatSummary): ChatSummary {
    return this.through(this.currentSummaries, `summary ${chatKey(chat)}`, make);
  }

  /** With `chat`, the summaries of all other chats stay. An account can have thousands. */
  clear(chat?: ChatId): void {
    this.current.clear();
    if (chat) this.currentSummaries.delete(`summary ${chatKey(chat)}`);
    else this.currentSummaries.clear();
  }

  private through<Value>(current: Set<string>, key: string, make: () => Value, depth?: number) {
    if (!current.has(key)) {
      this.results.set(key, reuse(this.results.get(key), make(), depth));
      current.add(key);
    }
    return this.results.get(key) as Value;
  }
}
