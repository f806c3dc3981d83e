import { ChatError, type ClientApi } from '../api.js';
import type { ChatCount } from '../inbox_types.js';
import type { ChatState } from '../logic/chat_state.js';
import { checkedLabels } from '../logic/labels.js';
import { type Host, Job } from './job.js';

const setsMax = 8;

/** The node reads all chats of the user for a count, so a busy desk asks only this often. */
const pauseMs = 2000;

interface Query {
  sets: (readonly string[])[];
  /** What the loaded chats were like when this query became due. */
  facts?: string;
  /** Counts the changes of `facts`. During a call, they can change and then change back. */
  round: number;
  counts?: ChatCount[];
}

/** The node counts a chat as unread until it has got the mark of this device. */
function factsOf({ listed, labels, unread, marks, inbox, progress }: ChatState) {
  const { archived, markedUnread } = inbox.now(progress);
  const isUnread = unread.value > 0 || markedUnread || marks.readIsDue || inbox.endIsDue;
  return listed && [labels, archived, isUnread];
}

/**
 * Keeps the results of `/conversation/counts` current. The sync loads or removes each chat that
 * changes, so a count is due only if the loaded chats differ in what decides it. A further message
 * in an unread chat costs no call, and neither do sets that the application no longer asks for.
 */
export class ChatCounts {
  readonly job: Job;
  /** Grows at each change that the loaded chats need not show: a removal, a full list, a login. */
  version = 0;
  private readonly queries = new Map<string, Query>();
  private readonly due = new Set<Query>();

  constructor(api: ClientApi, host: Host) {
    this.job = new Job(host, pauseMs, async () => {
      for (const query of [...this.due]) {
        const { round, sets } = query;
        const { counts, incomplete } = await api.call('/conversation/counts', { sets });
        query.counts = counts.map((x) => ({ ...x, incomplete: !!incomplete }));
        if (query.round === round) this.due.delete(query);
      }
    });
  }

  /** Without `chats`, it only checks the sets, and asks for nothing. */
  of(given: readonly (readonly string[])[], chats?: ChatState[]): ChatCount[] | undefined {
    if (given.length > setsMax)
      throw new ChatError(400, 'invalid_labels', `"counts" takes up to ${setsMax} sets`, 0, true);
    const sets = given.map(checkedLabels);
    if (!chats || sets.length === 0) return chats && [];
    const key = JSON.stringify(sets);
    const query = this.queries.get(key) ?? { sets, round: 0 };
    const facts = JSON.stringify([this.version, chats.map(factsOf).filter((x) => x)]);
    if (query.facts !== facts) {
      query.facts = facts;
      query.round += 1;
      this.queries.set(key, query);
      this.due.add(query);
      this.job.request();
    }
    return query.counts;
  }
}
