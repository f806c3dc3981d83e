import { ChatError, ClientApi, type TokenSource } from './api.js';
import type { LabelOptions } from './inbox_types.js';
import type { ConversationRow } from './logic/chat_inputs.js';
import { checkedLabels, labelsField } from './logic/labels.js';
import type { Options } from './types.js';

/** A page of the conversation sync has this many rows. */
const pageRows = 100;

/** A node before 0.5.0 needs one call for each page of unread chats. */
async function addPages(api: ClientApi, page = 1): Promise<number> {
  // Without a cursor, the response is a list.
  const rows = (await api.call('/conversation/sync', {
    only_unread: 1,
    msg_count: 1,
    page,
  })) as readonly ConversationRow[];
  return rows.reduce(
    (sum, x) => sum + (x.mute ? 0 : x.unread),
    rows.length < pageRows ? 0 : await addPages(api, page + 1),
  );
}

/**
 * Returns the number of unread messages like `Chat.unread`. It makes one call and
 * opens no connection, so it suits a badge on a page without a chat.
 */
export async function fetchUnread(
  address: string | readonly string[],
  token: TokenSource,
  options: Pick<Options, 'uid' | 'deviceFlag' | 'fetch'> & LabelOptions = {},
): Promise<number> {
  const labels = labelsField(checkedLabels(options.labels));
  const api = new ClientApi(address, token, options);
  try {
    return (await api.call('/conversation/unread', { ...labels })).unread;
  } catch (error) {
    if (error instanceof ChatError && error.status === 404 && !labels) return await addPages(api);
    throw error;
  } finally {
    api.close();
  }
}
