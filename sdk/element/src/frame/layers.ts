// What lies over a chat, such as a dialog or the details. `back()` closes the topmost layer.
import { useLayoutEffect, useRef } from 'preact/hooks';

import { useSession } from './session';

/** Makes `back()` call `close` while `isOpen` is true. The layer that opened last is on top. */
export function useLayer(isOpen: boolean, close: () => void) {
  const { layers } = useSession();
  const latest = useRef(close);
  latest.current = close;
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    const layer = () => latest.current();
    layers.set([...layers.value, layer]);
    return () => layers.set(layers.value.filter((x) => x !== layer));
  }, [isOpen, layers]);
}
