// Keeps the element usable in a modal dialog of the page, such as that of Radix, MUI or Bootstrap.
// These listen at the document, where the target of each event is the element as a whole.
import { isComposing } from './shortcuts';
import { followTab } from './tab_key';

const scrolls = (x: Element) =>
  (x.scrollHeight > x.clientHeight || x.scrollWidth > x.clientWidth) &&
  /auto|scroll/.test(getComputedStyle(x).overflow);

/** A dialog cancels a gesture unless it finds a box that can scroll, or a slider. */
function keepGesture(event: Event) {
  const path = event.composedPath();
  const inner = path.slice(0, path.indexOf(event.currentTarget as Node));
  if (inner.some((x) => x instanceof Element && (x.matches('input, audio, video') || scrolls(x))))
    event.stopPropagation();
}

/**
 * Radix closes its dialog before the key reaches its target. So the element gets a copy first,
 * which stays in the shadow root. The page gets the key only if the copy was not used.
 */
function offerEscape(root: ShadowRoot, event: KeyboardEvent) {
  const { key } = event;
  if (key !== 'Escape') return;
  // A dialog loses the focus when its focused button disappears.
  const target =
    root.activeElement ?? (event.target === document.body && root.querySelector('dialog[open]'));
  if (!target) return;
  if (!isComposing(event)) {
    const copy = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true });
    if (target.dispatchEvent(copy)) return;
    event.preventDefault();
  }
  event.stopPropagation();
}

/** Listens until `signal` aborts. */
export function adaptToDialogs(root: ShadowRoot, signal: AbortSignal): void {
  for (const name of ['wheel', 'touchmove'])
    root.addEventListener(name, keepGesture, { passive: true, signal });
  addEventListener('keydown', (e) => offerEscape(root, e), { capture: true, signal });
  followTab(root.host as HTMLElement, root, signal);
}
