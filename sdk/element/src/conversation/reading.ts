// Marks the messages as read that the user has seen, and no others.
import type { Chat, ChatId, ChatMessage } from '@jindou/client';
import type { Thread } from '@jindou/client/threads';
import { useLayoutEffect, useRef } from 'preact/hooks';

import { useSession } from '../frame/session';
import { Attention } from './attention';
import { ownUnread } from './source';
import { isGrowing } from './streams';

/** A message counts as seen when its end is on the screen. */
const ends = '.message .marks, .message:is(.folded, .broken, .system-line) .bubble';

const seqOf = (end: Element) => Number(end.closest<HTMLElement>('.message')?.dataset.seq ?? 0);

/** A streamed answer is marked at its end. That tells the node that it needs no push. */
function lastToMark(chat: Chat, messages: readonly ChatMessage[]): number {
  const last = messages.at(-1);
  return last && isGrowing(chat, last) ? last.seq - 1 : Infinity;
}

interface Options {
  messages: readonly ChatMessage[];
  /** Is false until the list has its position. */
  isPlaced: () => boolean;
  /** The message that a search or a quote has led to. */
  at?: number;
  /** Is set if the list shows a thread. */
  thread?: Thread;
}

export function useReading(id: ChatId, box: { current: HTMLElement | null }, options: Options) {
  const { chat, active } = useSession();
  const state = useRef({
    options,
    active,
    hasRead: false,
    attention: undefined as Attention | undefined,
    observed: new Set<Element>(),
    seen: new Set<Element>(),
    observer: undefined as IntersectionObserver | undefined,
  }).current;
  Object.assign(state, { options, active });

  function mark() {
    const { messages, isPlaced, at = 0, thread } = state.options;
    if (state.active === false || !state.attention?.isPresent(!!state.active)) return;
    const seqs = [...state.seen]
      .filter((x) => seqOf(x) <= chat.summary(id).readTo || state.attention?.sees(x))
      .map(seqOf)
      .filter((x) => x > 0);
    if (!isPlaced() || (seqs.length === 0 && messages.length > 0)) return;
    if (thread) return thread.markRead(seqs.filter((x) => x <= lastToMark(chat, messages)));
    // Opening the chat has ended its unread mark. One that the user has set since then stays.
    const summary = chat.summary(id);
    if (state.hasRead && summary.markedUnread && ownUnread(summary) === 0) return;
    state.hasRead = true;
    const now = chat.timeline(id);
    const newest = Math.min(Math.max(0, ...seqs), lastToMark(chat, messages));
    // Commands have no row. They are read together with the last message.
    if (now.messages === messages && !now.hasNewer && newest === (messages.at(-1)?.seq ?? 0))
      chat.markRead(id);
    // A mark covers all earlier messages, so it waits if a jump has skipped unread ones.
    else if (Math.min(at, ...seqs) <= chat.summary(id).readTo + 1) chat.markRead(id, newest);
  }

  useLayoutEffect(() => {
    // Its root is the window, because the page can scroll the whole element out of sight.
    const observer = new IntersectionObserver((entries) => {
      for (const x of entries)
        state.seen[x.isIntersecting && x.target.isConnected ? 'add' : 'delete'](x.target);
      mark();
    });
    const attention = new Attention(mark);
    Object.assign(state, { observer, attention });
    return () => {
      observer.disconnect();
      attention.stop();
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `mark` reads its current options from `state`.
  }, []);

  useLayoutEffect(() => {
    const placed = options.isPlaced();
    const current = new Set(placed ? box.current?.querySelectorAll(ends) : []);
    for (const x of [...state.observed].filter((y) => !current.has(y))) {
      state.observer?.unobserve(x);
      state.seen.delete(x);
    }
    current.forEach((x) => state.observer?.observe(x));
    state.observed = current;
    mark();
  });
}
