// What lies over a chat, such as a dialog or the details. `back()` closes the topmost layer.
import { useLayoutEffect, useRef } from 'preact/hooks';

import { useSession } from './session';

/**
 * Makes `back()` call `close` while `isOpen` is true. The layer that opened last is on top. A layer
 * that hides messages has `giveWay`, which is called when a chat or a message is opened.
 */
export function useLayer(isOpen: boolean, close: () => void, giveWay?: () => void) {
  const { layers, route } = useSession();
  const latest = useRef(close);
  latest.current = close;
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    const layer = () => latest.current();
    layers.set([...layers.value, layer]);
    return () => layers.set(layers.value.filter((x) => x !== layer));
  }, [isOpen, layers]);
  useLayoutEffect(() => (isOpen && giveWay ? route.subscribe(giveWay) : undefined));
}
