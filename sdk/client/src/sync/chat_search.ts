import { ChatError } from '../api.js';
import { chatOf, type Named } from '../logic/ids.js';
import { checkedLabels, labelsField } from '../logic/labels.js';
import type { FindOptions } from '../search_types.js';
import type { Session } from '../session.js';
import type { ChatId } from '../types.js';

const foundMax = 50;

/** Lets the node scan the list until it has found enough, and loads the rows of those chats. */
export async function findChats(
  { api, list, directory }: Session,
  keyword: string,
  { after, signal, labels }: FindOptions,
): Promise<{ found: ChatId[]; next?: string }> {
  const rows: (Named & { name: string })[] = [];
  const fields = { keyword, ...labelsField(checkedLabels(labels)) };
  let next = after;
  do {
    const limit = foundMax - rows.length;
    const page = await api.call('/conversation/search', { ...fields, after: next, limit });
    if (signal?.aborted) throw new ChatError(400, 'cancelled', 'the search was cancelled');
    rows.push(...page.conversations.filter((x) => !x.notes_of));
    next = page.next;
  } while (next && rows.length < foundMax);
  const unnamed = rows.filter((x) => x.name && directory.knownProfile(chatOf(x)).name !== x.name);
  await Promise.all([
    ...rows.map((x) => list.ready(chatOf(x))),
    ...unnamed.map((x) => directory.freshProfile(chatOf(x))),
  ]);
  return { found: rows.map(chatOf), next };
}
