// Creates the state of a connection. Dialogs and toasts import `session.ts`, so this is not there.
import type { ChatFilter, ChatId } from '@jindou/client';

import { Playback } from '../conversation/files/playback';
import { createDialogs } from '../parts/dialog';
import { createToasts } from '../parts/toast';
import { Store } from '../store';
import { FoundNames } from '../text/found_names';
import { LinkPreviews } from '../text/link_previews';
import type { Connection } from './connection';
import type { State } from './session';

export const stateOf = (connection: Connection): State => ({
  isGuest: new Store(false),
  ...connection,
  ...createDialogs(),
  ...createToasts(),
  search: new Store({ text: '' }),
  filter: new Store<ChatFilter>('inbox'),
  shownGroup: new Store<ChatId | undefined>(undefined),
  foundNames: new FoundNames(),
  playback: new Playback((x) => connection.chat.fileUrl(x)),
  linkPreviews: new LinkPreviews(),
});
