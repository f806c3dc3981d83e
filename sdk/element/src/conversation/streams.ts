// Recognises a streamed answer that its back end has abandoned. A node can keep it open for ever.
import type { Chat, ChatMessage } from '@jindou/client';
import { useEffect, useRef, useState } from 'preact/hooks';

/** The node waits so long for the end of a stream. */
const streamWaitMs = 3_600_000;

/** An answer that was not expected to grow counts as written for this time after it has grown. */
const quietMs = 10_000;

/** Is true for an open stream, unless it is old or its chat has ended. */
export function isGrowing(chat: Chat, x: ChatMessage): boolean {
  if (x.stream !== 'open') return false;
  const { frozen, disbanded } = chat.summary(x.chat);
  return !frozen && !disbanded && chat.nodeTime() - x.time < streamWaitMs;
}

/** Returns the state to show. A back end can also write in a frozen chat. */
export function useStreamState(chat: Chat, x: ChatMessage): ChatMessage['stream'] {
  const [, render] = useState({});
  const quietText = useRef(x.text);
  const isOverdue = x.stream === 'open' && !isGrowing(chat, x);
  if (!isOverdue) quietText.current = x.text;
  useEffect(() => {
    if (!isOverdue) return undefined;
    const timer = setTimeout(() => {
      quietText.current = x.text;
      render({});
    }, quietMs);
    return () => clearTimeout(timer);
  }, [isOverdue, x.text]);
  return isOverdue && quietText.current === x.text ? 'error' : x.stream;
}
