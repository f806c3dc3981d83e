// The keys for the search and for the next chat. They work while the focus is in the element.
import { useLayoutEffect, useRef } from 'preact/hooks';

import { keyOf } from '../frame/navigation';
import { type Route, useSession } from '../frame/session';
import { shortcutOf } from '../frame/shortcuts';
import { SeenOrder } from './seen_order';
import { shownChats } from './shown_chats';

/** `view` names the tab and the filter of the list. */
export function useListKeys(view: string) {
  const session = useSession();
  const { root, route, openChat, dialog, fieldGuard } = session;
  const chats = shownChats(session);
  const listed = chats.map((x) => x.key);
  const open = keyOf(route.value.chat);
  const state = useRef({
    order: new SeenOrder(),
    view,
    /** The chat that is open, or that has left the list while it was open. */
    from: '',
    /** The route that the order was taken for, or that a key has led to. */
    route: undefined as Route | undefined,
  }).current;
  // A quote or a pin leads to a message of the same chat, so the user has not chosen again.
  const isChosen = state.route !== route.value && !(open === state.from && route.value.at);
  if (view !== state.view || (open ? isChosen : listed.includes(state.from))) {
    state.order.restart(listed);
    state.from = '';
  }
  state.order.add(listed);
  Object.assign(state, { view, route: route.value, from: open ?? state.from });

  useLayoutEffect(() => {
    function openNeighbour(step: number, isWriting: boolean) {
      const key = state.order.neighbour(listed, state.from, step);
      const next = chats.find((x) => x.key === key);
      if (!next) return;
      if (!isWriting) fieldGuard.release();
      openChat(next.chat);
      Object.assign(state, { route: route.value, from: key });
    }
    function onKey(event: KeyboardEvent) {
      const target = event.composedPath()[0] as HTMLInputElement;
      const hasText = target.matches(':read-write') && !!(target.value ?? target.textContent);
      const wanted = shortcutOf(event, hasText && /^(Mac|iP)/.test(navigator.platform));
      if (!wanted || dialog.value) return;
      event.preventDefault();
      event.stopPropagation();
      if (wanted === 'search') root.querySelector<HTMLInputElement>('#search')?.select();
      else openNeighbour(wanted, hasText);
    }
    root.host.addEventListener('keydown', onKey as EventListener);
    return () => root.host.removeEventListener('keydown', onKey as EventListener);
  });
}
