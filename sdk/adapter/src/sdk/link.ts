import type * as Library from 'wukongimjssdk';

import type { Link } from '../../../client/src/link/link.js';
import type { Session } from '../../../client/src/session.js';
import { summaryOf } from '../../../client/src/summary.js';
import { SdkConnection } from './connection.js';
import { Patches } from './patches.js';
import { Provider } from './provider.js';
import { Receiver } from './receiver.js';
import { SdkSender } from './sender.js';

/** Connects a session through the SDK, and keeps the SDK current. */
export function sdkLink(library: typeof Library, session: Session): Link {
  const { api, list, directory } = session;
  const patches = new Patches();
  const provider = new Provider(library, {
    api,
    list,
    directory,
    summary: (chat) => summaryOf(session, chat),
    markRead: (chat, seq) => session.markRead(chat, seq),
    presence: (uid) => session.presence(uid),
    onError: (error) => session.failed(error),
  });
  const connection = new SdkConnection(library, session);
  const sender = new SdkSender(library, connection, session);
  for (const part of [connection, sender, new Receiver(library, session), provider])
    part.install(patches);
  return { connection, sender, mirror: provider, close: () => patches.undo() };
}
