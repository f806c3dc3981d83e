// Decides which messages are news to the user of this element.
import { chatKey, type ChatMessage } from '@jindou/client';
import { useLayoutEffect, useRef } from 'preact/hooks';

import { isHiddenLine } from '../text/system_lines';
import { useSession } from './session';

/** This many messages can wait for the profiles of their chats. */
const waitingMax = 32;

/**
 * Calls `onNews` for the messages of others in the chats that the element shows. Of a muted chat,
 * only a mention counts, and an observed chat counts only while it is open. The returned function
 * offers a further message.
 */
export function useNews(onNews: (message: ChatMessage, isOpen: boolean) => void) {
  const session = useSession();
  const { chat, single, route, isListed, hasOwnFilter } = session;
  const waiting = useRef<ChatMessage[]>([]);
  const take = useRef((x: ChatMessage): void => void x);
  take.current = (x) => {
    const summary = chat.summary(x.chat);
    const isOpen = !!route.value.chat && chatKey(route.value.chat) === summary.key;
    if (chat.isLine(x) ? isHiddenLine(session, x) : x.mine || x.blocked || x.quiet) return;
    if (summary.observer ? !isOpen : summary.mute && !x.mentionsMe) return;
    if (isOpen || (!single && isListed(summary))) onNews(x, isOpen);
    else if (hasOwnFilter && chat.isProfileLoading(x.chat))
      waiting.current = [...waiting.current, x].slice(-waitingMax);
  };
  useLayoutEffect(() => chat.on('message', (x) => take.current(x)), [chat]);
  useLayoutEffect(
    () => chat.subscribe(() => waiting.current.splice(0).forEach((x) => take.current(x))),
    [chat],
  );
  return (x: ChatMessage) => take.current(x);
}
