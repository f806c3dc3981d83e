// A tap on a message opens its bar of actions. A tap on a control in that message does not.
import { useRef } from 'preact/hooks';

const controls =
  'a[href], button, input, select, textarea, label, summary, audio, video, [onclick], ' +
  '[contenteditable], [tabindex], [role=button], [role=link]';

const isControl = (x: Element) => x.matches(controls) || getComputedStyle(x).cursor === 'pointer';

/** Returns the handlers for the list. The styles hide the bar of a message with `data-in-use`. */
export function useTaps() {
  const isTouch = useRef(false);

  function mark(event: Event) {
    const path = event.composedPath().filter((x) => x instanceof Element);
    const at = path.findIndex((x) => x.matches('article.message[data-key]'));
    const inner = path.slice(0, at);
    const message = path[at];
    const isInUse =
      isTouch.current &&
      !inner.some((x) => x.matches('.bubble > .actions')) &&
      // A closed shadow root hides its controls, but not that one has taken the focus.
      (inner.some(isControl) || !!message?.matches(':focus-within:not(:focus)'));
    // A message gets the focus when its control disappears, and that must not open the bar.
    if (isInUse || event.type !== 'focusin') message?.toggleAttribute('data-in-use', isInUse);
  }

  return {
    onPointerDownCapture({ pointerType }: PointerEvent) {
      isTouch.current = pointerType !== 'mouse';
    },
    onKeyDownCapture(event: KeyboardEvent) {
      if (event.key !== 'Tab') return; // Other keys can come from the keyboard on the screen.
      isTouch.current = false;
      mark(event);
    },
    // A picture or a voice message is mostly a button, so a long press on that also opens the bar.
    onContextMenu(event: MouseEvent) {
      const message = (event.target as Element).closest('button')?.closest<HTMLElement>('.message');
      if (!isTouch.current || !message) return;
      event.preventDefault();
      message.focus({ preventScroll: true });
      message.removeAttribute('data-in-use');
    },
    onFocusInCapture: mark,
    onClickCapture: mark,
  };
}
