import { ClientApi, type TokenSource } from './api.js';
import type { LabelOptions } from './inbox_types.js';
import { checkedLabels, labelsField } from './logic/labels.js';
import type { Options } from './types.js';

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
  } finally {
    api.close();
  }
}
