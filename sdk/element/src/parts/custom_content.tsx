// Shows what the host page has drawn for a message, or for the row of a chat.
import type { Chat } from '@jindou/client';
import { useLayoutEffect, useMemo } from 'preact/hooks';

import type { RenderedMessage, RenderOptions } from '../frame/host';
import { useSession } from '../frame/session';

type Result = Node | RenderedMessage | string | null | undefined;

export interface CustomContent {
  /** The child of the element that has the node. A slot with the name `box.slot` shows it. */
  box?: HTMLElement;
  /** Is true if the host page wants no bubble. */
  bare?: boolean;
  text?: string;
}

function contentOf(result: Result, slot: string, host: Element): CustomContent {
  if (typeof result === 'string') return { text: result };
  const { node, bubble } = result instanceof Node ? { node: result } : { ...result };
  if (!(node instanceof Node)) return {};
  // A page can keep one node for each message. A thread must not take it out of the timeline.
  const former = node.parentElement;
  if (former?.parentNode === host && former.slot !== slot && slot.startsWith('thread')) return {};
  const box = Object.assign(document.createElement('div'), { slot });
  box.append(node);
  return { box, bare: bubble === false };
}

/**
 * Calls `hook` for each new `subject`. Its node becomes a child of the element, outside of the
 * shadow root, so that the styles of the host page apply. A hook that throws gets the default.
 */
export function useCustomContent<T extends { key: string }>(
  place: 'message' | 'thread' | 'note' | 'row',
  hook?: (subject: T, chat: Chat, options: RenderOptions) => Result,
  subject?: T,
): CustomContent | undefined {
  const { chat, root } = useSession();
  const content = useMemo((): (CustomContent & { control: AbortController }) | undefined => {
    if (!hook || !subject) return undefined;
    const control = new AbortController();
    try {
      const result = hook(subject, chat, { signal: control.signal });
      return { ...contentOf(result, `${place} ${subject.key}`, root.host), control };
    } catch (error) {
      reportError(error);
      return { control };
    }
  }, [place, hook, subject, chat, root]);
  useLayoutEffect(() => {
    if (content?.box) root.host.append(content.box);
    return () => {
      content?.box?.remove();
      content?.control.abort();
    };
  }, [content, root]);
  return content;
}
