// Shows what the host page has drawn for a message.
import type { ChatMessage } from '@jindou/client';
import { useLayoutEffect, useMemo } from 'preact/hooks';

import { type Session, useSession } from '../frame/session';

/** Returns a box for a slot. A hook that throws must not stop the other messages. */
function draw({ renderMessage, chat }: Session, message: ChatMessage): HTMLElement | undefined {
  try {
    const node = message.recalled ? undefined : renderMessage?.(message, chat);
    if (!(node instanceof Node)) return undefined;
    const box = Object.assign(document.createElement('div'), { slot: `message ${message.key}` });
    box.append(node);
    return box;
  } catch (error) {
    reportError(error);
    return undefined;
  }
}

/**
 * Returns the name of a slot with the node that `renderMessage` returns, if any. The node becomes
 * a child of the element, outside of the shadow root, so that the styles of the host page apply.
 */
export function useCustomSlot(message?: ChatMessage): string | undefined {
  const session = useSession();
  // eslint-disable-next-line react-hooks/exhaustive-deps -- The node of the host page must outlast other changes of the session.
  const box = useMemo(() => message && draw(session, message), [session.renderMessage, message]);
  useLayoutEffect(() => {
    if (box) session.root.host.append(box);
    return () => box?.remove();
  }, [box, session.root]);
  return box?.slot;
}
