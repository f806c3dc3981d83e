// Creates the state of a connection. Dialogs and toasts import `session.ts`, so this is not there.
import { type Chat, type ChatFilter, type ChatId, chatKey } from '@jindou/client';

import { createDialogs } from '../parts/dialog';
import { createToasts } from '../parts/toast';
import { Store } from '../store';
import { FoundNames } from '../text/found_names';
import type { Connection } from './connection';
import type { State } from './session';

/** An edit shows its message, so it must end with its chat. */
function editsIn(chat: Chat): State['edits'] {
  const edits: State['edits'] = new Map();
  chat.on('removed', (id) =>
    edits.forEach((x, place) => chatKey(x.message.chat) === chatKey(id) && edits.delete(place)),
  );
  return edits;
}

export const stateOf = (connection: Connection): State => ({
  isGuest: new Store(false),
  ...connection,
  ...createDialogs(),
  ...createToasts(),
  search: new Store({ text: '' }),
  filter: new Store<ChatFilter>('inbox'),
  tab: new Store(0),
  shownGroup: new Store<ChatId | undefined>(undefined),
  closedNotices: new Store<readonly string[]>([]),
  edits: editsIn(connection.chat),
  foundNames: new FoundNames(),
});
