// Decides whether a user sits in front of the page. A read mark ends the notifications on the
// user's phone, so a window that is only open must not make one.
import { isCovered } from './cover';

/** After this time without a key, a touch or a move of the mouse, the user counts as away. */
const idleMs = 180_000;

/** A frame cannot see the focus of a page of another origin. Its own input counts this long. */
const framedInputMs = 10_000;

/** No event says that a dialog of the host page has closed. */
const coverCheckMs = 250;

const inputs = ['pointerdown', 'pointermove', 'keydown', 'wheel'];

/** Returns this window and those around it, as far as they have the same origin. */
function ownWindows(): Window[] {
  const all: Window[] = [window];
  for (let x = window.frameElement; x?.ownerDocument.defaultView;) {
    all.push(x.ownerDocument.defaultView);
    x = x.ownerDocument.defaultView.frameElement;
  }
  return all;
}

export class Attention {
  private readonly windows = ownWindows();
  private readonly control = new AbortController();
  private readonly openedAt = Date.now();
  private lastInput = 0;
  private wasMissed = false;
  private timer?: ReturnType<typeof setTimeout>;

  /** Calls `onReturn` when the user may be back, after `isPresent` has returned false. */
  constructor(private readonly onReturn: () => void) {
    const options = { signal: this.control.signal, capture: true, passive: true };
    for (const x of this.windows) {
      for (const name of [...inputs, 'focus', 'visibilitychange'])
        x.addEventListener(name, (e) => this.onEvent(e), options);
    }
  }

  /** With `isVouched`, the host says that the user is there. */
  isPresent(isVouched: boolean): boolean {
    const isIdle = Date.now() - Math.max(this.openedAt, this.lastInput) >= idleMs;
    this.wasMissed = document.hidden || (!isVouched && (isIdle || !this.hasFocus()));
    return !this.wasMissed;
  }

  /** Returns false if something lies over `x`, and then calls `onReturn` soon. */
  sees(x: Element): boolean {
    if (!isCovered(x)) return true;
    clearTimeout(this.timer);
    this.timer = setTimeout(this.onReturn, coverCheckMs);
    return false;
  }

  stop(): void {
    clearTimeout(this.timer);
    this.control.abort();
  }

  /** A script can move the focus within the page. Only that of a window shows a user. */
  private onEvent({ type, target, currentTarget }: Event): void {
    if (type === 'focus' && target !== currentTarget) return;
    this.lastInput = Date.now();
    if (this.wasMissed) this.onReturn();
  }

  private hasFocus(): boolean {
    const outermost = this.windows.at(-1) as Window;
    // A phone shows one app at a time, and a WebView has no focus before the first touch.
    if (outermost.document.hasFocus() || matchMedia('(pointer: coarse)').matches) return true;
    return outermost !== window.top && Date.now() - this.lastInput < framedInputMs;
  }
}
