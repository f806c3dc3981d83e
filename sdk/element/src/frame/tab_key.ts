// Leads the Tab key into, through and out of the element, also in a dialog that traps the focus.
//
// Such a dialog looks for its first and last control, and cannot see into a shadow root. So during
// a press of Tab that can enter or leave the element, two empty children stand for its two ends.

/** The names of the slots before and after all content of the element. */
export const endSlots = ['tab start', 'tab end'] as const;

/** Returns `x` and what it shows, in the order of the screen. */
function shownIn(x: Element): Element[] {
  const children =
    x instanceof HTMLSlotElement ? x.assignedElements() : (x.shadowRoot ?? x).children;
  return [x, ...[...children].flatMap(shownIn)];
}

const isStop = (x: Element): x is HTMLElement =>
  (x as HTMLElement).tabIndex >= 0 &&
  !x.matches(':disabled, a:not([href]), [type=radio]:not(:checked), [slot^="tab "]') &&
  x.getClientRects().length > 0 &&
  getComputedStyle(x).visibility === 'visible';

export function followTab(host: HTMLElement, root: ShadowRoot, signal: AbortSignal): void {
  const stops = () => shownIn(host).slice(1).filter(isStop);
  const enter = (side: number) => stops().at(-side)?.focus();
  let leaves = false;
  const ends = endSlots.map((slot, side) => {
    const x = Object.assign(document.createElement('span'), { slot, tabIndex: 0 });
    x.style.position = 'fixed';
    x.onfocus = () => leaves || enter(side);
    return x;
  }) as [HTMLElement, HTMLElement];

  function showEnds() {
    host.prepend(ends[0]);
    host.append(ends[1]);
    setTimeout(() =>
      ends.forEach((x, side) => {
        if (x.matches(':focus')) enter(side);
        x.remove();
      }),
    );
  }

  function onKeyInPage({ key }: KeyboardEvent) {
    if (key === 'Tab' && !host.matches(':focus-within') && stops().length > 0) showEnds();
  }

  function onKeyInside(event: KeyboardEvent) {
    if (event.key !== 'Tab' || event.ctrlKey || event.altKey || event.metaKey) return;
    const all = shownIn(host).slice(1);
    if (event.shiftKey) all.reverse();
    const ahead = all.slice(all.indexOf(event.composedPath()[0] as Element) + 1);
    if (event.defaultPrevented || root.querySelector('dialog[open]') || ahead.some(isStop)) {
      event.stopPropagation();
      return;
    }
    // The browser, or the dialog, goes on from that end.
    showEnds();
    leaves = true;
    ends[event.shiftKey ? 0 : 1].focus({ preventScroll: true });
    leaves = false;
  }

  addEventListener('keydown', onKeyInPage, { capture: true, signal });
  root.addEventListener('keydown', onKeyInside as EventListener, { signal });
}
