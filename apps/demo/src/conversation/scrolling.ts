// Keeps the reader's place while messages are added, removed and changed.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** The next page is loaded when the end of the loaded ones is this many pixels away. */
const loadDistance = 400;
const endDistance = 40;

interface Options {
  /** Is true if the last loaded message is the newest of the chat. */
  hasNewest: boolean;
  onNearStart(): void;
  onNearEnd(): void;
}

const distanceToEnd = (x: HTMLElement) => x.scrollHeight - x.scrollTop - x.clientHeight;

export function useScrolling(options: Options) {
  const box = useRef<HTMLDivElement>(null);
  const [atEnd, setAtEnd] = useState(true);
  const place = useRef({ options, follows: true, hidden: false, top: 0,
    anchor: undefined as HTMLElement | undefined, anchorTop: 0 }).current;
  place.options = options;

  function note(x: HTMLElement) {
    place.top = x.scrollTop;
    place.anchor = [...x.querySelectorAll<HTMLElement>('.message .bubble')]
      .find((bubble) => bubble.getBoundingClientRect().bottom > x.offsetTop);
    place.anchorTop = (place.anchor?.getBoundingClientRect().top ?? 0) + x.scrollTop;
    setAtEnd(place.follows);
    if (x.scrollTop < loadDistance)
      place.options.onNearStart();
    if (distanceToEnd(x) < loadDistance)
      place.options.onNearEnd();
  }

  function restore() {
    const x = box.current;
    const wasHidden = place.hidden;
    place.hidden = !x?.clientHeight;
    if (!x || place.hidden)
      return;
    // A browser can forget the position while another pane covers this one.
    if (wasHidden)
      x.scrollTop = place.top;
    // The user has scrolled up, and the event has yet to come. A shorter list ends at its end.
    if (x.scrollTop < place.top && distanceToEnd(x) > endDistance)
      place.follows = false;
    if (place.follows)
      x.scrollTop = x.scrollHeight;
    else if (place.anchor?.isConnected)
      x.scrollTop += place.anchor.getBoundingClientRect().top + x.scrollTop - place.anchorTop;
    place.follows = place.options.hasNewest && distanceToEnd(x) < endDistance;
    note(x);
  }

  function onScroll() {
    const x = box.current;
    if (!x?.clientHeight || x.scrollTop === place.top)
      return;
    place.follows = place.options.hasNewest && distanceToEnd(x) < endDistance;
    note(x);
  }

  function toEnd() {
    Object.assign(place, { follows: true, top: 0 });
    restore();
  }

  function toElement(element: Element) {
    element.scrollIntoView({ block: 'center' });
    Object.assign(place, { follows: false, anchor: undefined });
    restore();
  }

  useLayoutEffect(restore);
  useLayoutEffect(() => {
    // The keyboard of a phone, and a growing text field, change the height.
    const observer = new ResizeObserver(restore);
    observer.observe(box.current as HTMLElement);
    // So does a message that renders by itself, such as a picture that cannot be loaded.
    observer.observe(box.current?.firstElementChild as HTMLElement);
    return () => observer.disconnect();
  }, []);
  return { box, atEnd, onScroll, toEnd, toElement };
}
