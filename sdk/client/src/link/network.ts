/**
 * Calls `onChange` when a browser says that the network can have changed, and when a page comes
 * back from the background. The result ends that. Other platforms have no such events.
 */
export function watchNetwork(onChange: () => void): () => void {
  const { document, navigator } = globalThis as Partial<typeof globalThis>;
  const sources: [Partial<EventTarget> | undefined, string, () => void][] = [
    [globalThis, 'online', onChange],
    [globalThis, 'offline', onChange],
    [(navigator as { connection?: EventTarget } | undefined)?.connection, 'change', onChange],
    [document, 'visibilitychange', () => document?.hidden || onChange()],
  ];
  sources.forEach(([target, name, listener]) => target?.addEventListener?.(name, listener));
  return () =>
    sources.forEach(([target, name, listener]) => target?.removeEventListener?.(name, listener));
}
