// Finds out whether something lies over the messages: a picture, a dialog or a picker of the
// element, or anything of the host page.

/** Tests the middle of what the list and the window show of `x`, which is a list or is in one. */
export function isCovered(x: Element): boolean {
  const root = x.getRootNode() as ShadowRoot;
  const own = x.getBoundingClientRect();
  const list = (x.closest('.timeline') ?? x).getBoundingClientRect();
  if (!x.isConnected || !list.height || root.fullscreenElement) return true;
  const hit = root.elementFromPoint(
    (Math.max(0, own.left) + Math.min(innerWidth, own.right)) / 2,
    (Math.max(0, own.top, list.top) + Math.min(innerHeight - 1, own.bottom, list.bottom - 1)) / 2,
  );
  // The list's own buttons and a toast hide too little. A product's content is in a slot.
  if (hit?.closest('.timeline-frame, .toast') && root.contains(hit)) return !!hit.closest('.menu');
  if (hit !== root.host && root.host.contains(hit)) return false;
  // The test passes through an element that the page has made unclickable.
  return !hit?.contains(root.host) || getComputedStyle(x).pointerEvents !== 'none';
}
