// Chooses the users whose presence the page shows.
import type { ChatId, Watch } from '@jindou/client';
import { useEffect } from 'preact/hooks';

import { shownChats } from '../list/shown_chats';
import { useStore } from '../store';
import { useSession } from './session';

/** The client watches 200 users. The rest is for the members of a group. */
const peersMax = 100;

export function useWatching(open?: ChatId) {
  const session = useSession();
  const { chat, can, single, shownGroup, filter, tab } = session;
  useStore(filter);
  useStore(tab);
  const group = useStore(shownGroup);
  useEffect(() => {
    if (!can.profiles) return;
    const peers = [
      ...(open ? [open] : []),
      ...(single ? [] : shownChats(session).map((x) => x.chat)),
    ]
      .filter((x) => x.type === 1)
      .slice(0, peersMax)
      .map((x): Watch => ({ uid: x.id }));
    const members = group ? chat.members(group).map(({ uid }) => ({ uid, chat: group })) : [];
    chat.watch([...peers, ...members].filter((x) => x.uid !== chat.uid));
  });
}
