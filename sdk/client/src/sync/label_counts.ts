import type { ClientApi } from '../api.js';
import type { UnreadRow } from '../logic/unloaded_chats.js';

interface LabelSet {
  labels: readonly string[];
  isDue: boolean;
}

/**
 * Asks once for the unread chats of each set of labels, because the count of all chats ends at
 * the node's limit. The sync names every later change, so no message needs a further call.
 */
export class LabelCounts {
  /** Is true once the application selects or counts by labels. */
  inUse = false;
  private readonly sets = new Map<string, LabelSet>();

  constructor(private readonly api: ClientApi) {}

  find(labels: readonly string[]): Readonly<LabelSet> | undefined {
    return this.sets.get(labels.join(' '));
  }

  /** Returns true if this set is new, so that it needs a sync. */
  want(labels: readonly string[]): boolean {
    if (labels.length === 0 || this.find(labels)) return false;
    this.sets.set(labels.join(' '), { labels, isDue: true });
    return (this.inUse = true);
  }

  outdate(): void {
    for (const x of this.sets.values()) x.isDue = true;
  }

  /** `hasMore` is false if all chats are loaded. */
  async load(hasMore: boolean, take: (rows: readonly UnreadRow[]) => void): Promise<void> {
    for (const set of this.sets.values()) {
      if (set.isDue && hasMore) {
        const { labels } = set;
        const counts = await this.api.call('/conversation/unread', { labels, per_chat: 1 });
        take(counts.conversations ?? []);
      }
      set.isDue = false;
    }
  }
}
