// Keeps a menu, or a row of buttons, within the part of its list or pane that the user can see.

const margin = 4;

/** The host page can scroll a part of the element out of sight, and a keyboard can cover one. */
export function roomOf(box: Element) {
  const { offsetLeft: x, offsetTop: y, width, height } = visualViewport as VisualViewport;
  const all = [
    new DOMRect(x, y, width, height),
    ...['.timeline, .rows, .live-messages, .conversation', '.frame'].flatMap(
      (selector) => box.closest(selector)?.getBoundingClientRect() ?? [],
    ),
  ];
  const edges = (side: 'top' | 'bottom' | 'left' | 'right') => all.map((rect) => rect[side]);
  return {
    top: Math.max(...edges('top')) + margin,
    bottom: Math.min(...edges('bottom')) - margin,
    left: Math.max(...edges('left')) + margin,
    right: Math.min(...edges('right')) - margin,
  };
}

/** Moves `box` into its room. */
export function fit(box: HTMLElement) {
  const room = roomOf(box);
  const own = box.getBoundingClientRect();
  const x = Math.max(0, room.left - own.left) || Math.min(0, room.right - own.right);
  const y = Math.max(0, room.top - own.top) || Math.min(0, room.bottom - own.bottom);
  box.style.translate = `${x}px ${y}px`;
}
