// Keeps the reader's place while messages are added, removed and changed.
import type { Chat, ChatMessage } from '@jindou/client';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { type Range, sliceAround } from './slice';

/** More messages are shown when the end of the rendered ones is this many pixels away. */
const loadDistance = 400;
const endDistance = 40;
const holdSteps = 20;

/** The room above the first unread message, for its line and the end of the message before. */
const unreadDistance = 90;

export interface Screen extends Range {
  nearStart: boolean;
  nearEnd: boolean;
}

/** The first message on the screen, and how far its bubble is below the top. */
export interface Spot {
  at: number;
  offset: number;
}

interface Options {
  /** Is true if the last rendered message is the newest of the chat. */
  hasNewest: boolean;
  /** The sequence number of the first unread message. Following the end stops there. */
  unreadSeq?: number;
  /** A printout has another layout, which must neither move the list nor load messages. */
  prints: boolean;
  onStopAtUnread?: () => void;
  onScreen: (x: Screen) => void;
}

const distanceToEnd = (x: HTMLElement) => x.scrollHeight - x.scrollTop - x.clientHeight;

/** The position in the list. It does not change when the list or the page scrolls. */
const topIn = (x: HTMLElement, element: Element) =>
  element.getBoundingClientRect().top - x.getBoundingClientRect().top + x.scrollTop;

const keyOf = (bubble?: Element) => bubble?.closest<HTMLElement>('.message')?.dataset.key;

function bubblesOnScreen(x: HTMLElement): Element[] {
  const { top, bottom } = x.getBoundingClientRect();
  const all = [...x.querySelectorAll('.message > .bubble')];
  const first = all.findIndex((y) => y.getBoundingClientRect().bottom > top);
  const after = all.findIndex((y, i) => i > first && y.getBoundingClientRect().top >= bottom);
  return all.slice(first, after < 0 ? undefined : after);
}

/** Says which messages to render: those around `view.range`, which follows the screen. */
export function useSlice(messages: readonly ChatMessage[], view: { range: Range }) {
  const [, render] = useState({});
  const [lastOnScreen, setLastOnScreen] = useState<string>();
  const [start, end] = sliceAround(messages, view.range);
  /** Returns true if the screen needs further loaded messages, which are then rendered. */
  function growFor(screen: Screen): boolean {
    setLastOnScreen(screen.last);
    const [from, to] = sliceAround(messages, screen);
    const grows = (screen.nearStart && from < start) || (screen.nearEnd && to > end);
    // Without a message of its own, the range would move with the end of the chat.
    if (grows || !messages.some((x) => x.key === view.range.first)) view.range = screen;
    if (grows) render({});
    return grows;
  }
  return { start, end, lastOnScreen, growFor };
}

/** Calls `onSend` when the user sends the message `last`, but not if that was waiting before. */
export function useSending(chat: Chat, last: ChatMessage | undefined, onSend: () => void) {
  const openedAt = chat.nodeTime(useRef(Date.now()).current);
  const key = last && last.state !== 'sent' && last.time >= openedAt ? last.key : undefined;
  useLayoutEffect(() => {
    if (key) onSend();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- It runs once for each sent message.
  }, [key]);
}

export function useScrolling(options: Options) {
  const box = useRef<HTMLDivElement>(null);
  const [atEnd, setAtEnd] = useState(true);
  const place = useRef({
    options,
    follows: true,
    hidden: false,
    top: 0,
    anchor: undefined as Element | undefined,
    anchorTop: 0,
    held: null as Element | null,
    heldTop: 0,
  }).current;
  place.options = options;
  const isAtEnd = (x: HTMLElement) => place.options.hasNewest && distanceToEnd(x) < endDistance;

  /** Keeps a button in its place while a finger or the mouse is on it. */
  function hold(button: Element | null) {
    place.held = button;
    place.heldTop = button?.getBoundingClientRect().top ?? 0;
  }

  function note(x: HTMLElement) {
    hold(place.held);
    const bubbles = bubblesOnScreen(x);
    place.top = x.scrollTop;
    place.anchor = bubbles[0];
    place.anchorTop = place.anchor ? topIn(x, place.anchor) : 0;
    setAtEnd(place.follows);
    place.options.onScreen({
      first: keyOf(bubbles[0]),
      last: keyOf(bubbles.at(-1)),
      nearStart: x.scrollTop < loadDistance,
      nearEnd: distanceToEnd(x) < loadDistance,
    });
  }

  /** Scrolls toward the end, but lets no unread message leave the screen at the top. */
  function follow(x: HTMLElement) {
    const unread = x.querySelector(`[data-seq="${place.options.unreadSeq}"] > .bubble`);
    const room = Math.min(unreadDistance, x.clientHeight / 3);
    x.scrollTop = unread ? Math.max(x.scrollTop, topIn(x, unread) - room) : x.scrollHeight;
    place.follows = distanceToEnd(x) < endDistance;
    if (!place.follows) place.options.onStopAtUnread?.();
  }

  function restore() {
    const x = box.current;
    const wasHidden = place.hidden;
    place.hidden = place.options.prints || !x?.clientHeight;
    if (!x || place.hidden) return;
    // A browser can forget the position while another pane covers this one.
    if (wasHidden) x.scrollTop = place.top;
    // The browser has shortened the position if the list has become too short for it.
    const top = place.top > x.scrollTop && distanceToEnd(x) < 1 ? place.top : x.scrollTop;
    // The user has scrolled up, and the event has yet to come.
    if (top < place.top && distanceToEnd(x) > endDistance) place.follows = false;
    const shift = place.anchor?.isConnected ? topIn(x, place.anchor) - place.anchorTop : 0;
    if (Math.abs(shift) > 0.1) x.scrollTop = top + shift;
    if (place.follows) follow(x);
    else place.follows = isAtEnd(x);
    // A sticky button shows only a part of the distance that it was pushed, so this takes steps.
    for (let i = 0; i < holdSteps && place.held?.isConnected; i += 1) {
      x.scrollTop += place.held.getBoundingClientRect().top - place.heldTop;
      place.follows = isAtEnd(x);
    }
    note(x);
  }

  function onScroll() {
    const x = box.current;
    if (place.options.prints || !x?.clientHeight || x.scrollTop === place.top) return;
    place.follows = isAtEnd(x);
    note(x);
  }

  /**
   * Shows `element` at `offset` below the top, or else in the middle. Without one, shows the first
   * unread message or the end.
   */
  function jump(element?: Element | null, offset?: number) {
    const x = box.current as HTMLElement;
    x.scrollTop = element
      ? topIn(x, element) - (offset ?? Math.max(0, x.clientHeight - element.clientHeight) / 2)
      : 0;
    Object.assign(place, { follows: !element, anchor: undefined, top: x.scrollTop });
    restore();
  }

  useLayoutEffect(() => {
    // The keyboard of a phone, and a growing text field, change the height.
    const observer = new ResizeObserver(restore);
    observer.observe(box.current as HTMLElement);
    // So does a message that renders by itself, such as a picture that cannot be loaded.
    observer.observe(box.current?.firstElementChild as HTMLElement);
    return () => observer.disconnect();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `restore` reads only refs and lasting state.
  }, []);
  return {
    box,
    atEnd,
    onScroll,
    hold,
    jump,
    restore,
    /** Returns where the list stands, unless it follows the end. */
    spot: (): Spot | undefined => {
      const at = Number(place.anchor?.closest<HTMLElement>('.message')?.dataset.seq ?? 0);
      return at > 0 && !place.follows ? { at, offset: place.anchorTop - place.top } : undefined;
    },
    /** Keeps the reader at the fold of a text that is about to grow. */
    stay: () => {
      place.follows = false;
    },
    /** Is true while the list has not yet reached the place where following stops. */
    isMoving: () => place.follows && !place.options.hasNewest,
  };
}
