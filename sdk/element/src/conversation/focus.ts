// Keeps the focus in the list of messages when a recall or scrolling removes its element.
import { useLayoutEffect, useRef } from 'preact/hooks';

import { useSession } from '../frame/session';
import { useChanges } from '../store';

export const focusMessage = (part: Element | null) =>
  part?.closest<HTMLElement>('.message')?.focus({ preventScroll: true });

/** Returns the handlers for the box around the list. With `toList`, the list gets the focus. */
export function useFocusKeeping(box: { current: HTMLElement | null }, toList = false) {
  const { root, dialog, mayFocus } = useSession();
  const last = useRef<{ element: HTMLElement; message: HTMLElement | null }>(undefined);
  useChanges(dialog);
  useLayoutEffect(() => {
    if (!last.current || last.current.element.isConnected || dialog.value) return;
    const { message } = last.current;
    last.current = undefined;
    // The frame has the focus only because nothing else has it, and a closed dialog loses it.
    if (!root.activeElement?.matches(':not(.frame, dialog:not([open]) *)') && mayFocus()) {
      const next = message?.isConnected
        ? message
        : box.current?.querySelector<HTMLElement>('.message[tabindex="0"]');
      (toList ? box.current : next)?.focus({ preventScroll: true });
    }
  });

  return {
    onFocusIn(event: FocusEvent) {
      const element = event.target as HTMLElement;
      last.current = { element, message: element.closest('.message') };
    },
    // Some browsers send this event just before they remove the element.
    onFocusOut: () =>
      queueMicrotask(() => {
        const element = last.current?.element;
        if (element?.isConnected && element !== root.activeElement && !dialog.value)
          last.current = undefined;
      }),
  };
}
