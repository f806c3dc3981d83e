// Decides which messages are news to the user of this element.
import { type Chat, type ChatId, chatKey, type ChatMessage } from '@jindou/client';
import { useLayoutEffect, useRef } from 'preact/hooks';

import { onlyObserves, rowOf } from '../conversation/source';
import { isHiddenLine } from '../text/system_lines';
import { useSession } from './session';

/** This many messages can wait for the profiles of their chats. */
const waitingMax = 32;

/** The client mutes new notes of a muted ticket only after their first message. */
export function isMuted(chat: Chat, id: ChatId): boolean {
  const row = rowOf(chat, id);
  return chat.summary(id).mute || (row.mute && !onlyObserves(row));
}

/**
 * Calls `onNews` for the messages of others in the chats that the element shows. Of a muted chat,
 * only a mention counts, and a chat that is only observed counts while it is open. Notes go with
 * their ticket. The returned function offers a further message.
 */
export function useNews(onNews: (message: ChatMessage, isOpen: boolean) => void) {
  const session = useSession();
  const { chat, single, route, isListed, hasOwnFilter } = session;
  const waiting = useRef<ChatMessage[]>([]);
  const take = useRef((x: ChatMessage): void => void x);
  take.current = (x) => {
    const summary = chat.summary(x.chat);
    const row = rowOf(chat, x.chat);
    const isOpen = !!route.value.chat && [row.key, summary.key].includes(chatKey(route.value.chat));
    if (chat.isLine(x) ? isHiddenLine(session, x) : x.mine || x.blocked || x.quiet) return;
    if (onlyObserves(summary) ? !isOpen : isMuted(chat, x.chat) && !x.mentionsMe) return;
    if (isOpen || (!single && isListed(row))) onNews(x, isOpen);
    else if (hasOwnFilter && chat.isProfileLoading(row.chat))
      waiting.current = [...waiting.current, x].slice(-waitingMax);
  };
  useLayoutEffect(() => chat.on('message', (x) => take.current(x)), [chat]);
  useLayoutEffect(
    () => chat.subscribe(() => waiting.current.splice(0).forEach((x) => take.current(x))),
    [chat],
  );
  return (x: ChatMessage) => take.current(x);
}
