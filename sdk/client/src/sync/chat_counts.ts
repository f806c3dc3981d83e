import { ChatError, type ClientApi } from '../api.js';
import type { ChatCount } from '../inbox_types.js';
import { isUnread } from '../logic/attention.js';
import { chatKey } from '../logic/ids.js';
import { checkedLabels, hasLabels } from '../logic/labels.js';
import type { ChatId, ChatSummary } from '../types.js';
import { type Host, Job } from './job.js';
import type { SyncedList } from './list_types.js';

const setsMax = 8;

/** The node reads all chats of the user for a count, so a busy desk asks only this often. */
const pauseMs = 2000;

/** The chats that count alike. `sets` has indexes. */
interface Kind {
  sets: readonly number[];
  unread?: number;
  alerting?: number;
}

interface Query {
  sets: (readonly string[])[];
  counts?: ChatCount[];
  /** The chats in `counts`, by their keys. */
  counted?: Map<string, Kind>;
}

const add = (to: readonly ChatCount[], { sets, unread = 0, alerting = 0 }: Kind, sign: number) =>
  to.map((x, i) =>
    sets.includes(i)
      ? {
          ...x,
          chats: x.chats + sign,
          unread: x.unread + sign * unread,
          alerting: x.alerting + sign * alerting,
        }
      : x,
  );

/**
 * Counts the chats of each set of labels. The node names the chats that it has counted. The client
 * loads or removes each chat that changes, and then counts that one itself, so one call suffices.
 */
export class ChatCounts {
  readonly job: Job;
  /** The keys of the chats that were removed. */
  private readonly gone = new Set<string>();
  private readonly queries = new Map<string, Query>();
  private readonly due = new Set<Query>();

  constructor(
    api: ClientApi,
    host: Host,
    private readonly list: SyncedList,
  ) {
    this.job = new Job(host, pauseMs, async () => {
      for (const query of [...this.due]) {
        const body = { sets: query.sets, per_chat: 1 } as const;
        const { counts, classes = [], incomplete } = await api.call('/conversation/counts', body);
        query.counts = counts.map((x) => ({
          ...x,
          alerting: x.alerting ?? 0,
          incomplete: !!incomplete,
        }));
        query.counted = new Map(
          classes.flatMap((x) =>
            x.channel_ids.map((id) => [chatKey({ id, type: x.channel_type }), x]),
          ),
        );
        this.due.delete(query);
      }
    });
  }

  loggedIn(): void {
    if (this.due.size > 0) this.job.request();
  }

  removed(chat: ChatId): void {
    this.gone.add(chatKey(chat));
  }

  /** Chats can have changed without being loaded. */
  outdate(): void {
    this.queries.clear();
    this.gone.clear();
  }

  of(
    given: readonly (readonly string[])[],
    rows: () => readonly ChatSummary[],
  ): ChatCount[] | undefined {
    if (given.length > setsMax)
      throw new ChatError(400, 'invalid_labels', `"counts" takes up to ${setsMax} sets`, 0, true);
    const sets = given.map(checkedLabels);
    if (sets.length === 0) return [];
    const { list } = this;
    const kinds = rows().map((x) => ({
      sets: sets.flatMap((labels, i) => (!x.archived && hasLabels(x.labels, labels) ? i : [])),
      unread: Number(isUnread(x)),
      alerting: Number(x.badge > 0),
    }));
    const withLoaded = (others: ChatCount[]) => kinds.reduce((sum, x) => add(sum, x, 1), others);
    if (!list.isLoaded) return undefined;
    if (!list.hasMore)
      return withLoaded(sets.map(() => ({ chats: 0, unread: 0, alerting: 0, incomplete: false })));
    const key = JSON.stringify(sets);
    const query = this.queries.get(key) ?? { sets };
    const { counts, counted } = query;
    if (counts && counted) {
      const known = [...this.gone, ...rows().map((x) => x.key)];
      return withLoaded(
        [...new Set(known)].reduce(
          (sum, x) => add(sum, counted.get(x) ?? { sets: [] }, -1),
          counts,
        ),
      );
    }
    if (!this.queries.has(key)) {
      this.queries.set(key, query);
      this.due.add(query);
      this.job.request();
    }
    return undefined;
  }
}
