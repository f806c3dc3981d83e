// Tells a list of messages that the page is being printed.
import { createContext, options } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';

/** Is true around the messages of a printout. */
export const PrintContext = createContext(false);

/** Only the list of a chat is printed, and not that of a thread or of notes. */
export function usePrinting(box: () => Element | null): boolean {
  const [prints, setPrints] = useState(false);
  useLayoutEffect(() => {
    function set(on: boolean) {
      // `print()` lays out the pages before any microtask, so Preact must render at once.
      // eslint-disable-next-line @typescript-eslint/unbound-method -- It is only put back.
      const usual = options.debounceRendering;
      options.debounceRendering = (render) => render();
      setPrints(on && !box()?.closest('.thread'));
      options.debounceRendering = usual;
    }
    const control = new AbortController();
    const { signal } = control;
    addEventListener('beforeprint', () => set(true), { signal });
    addEventListener('afterprint', () => set(false), { signal });
    // Safari does not send these events for each way to print.
    matchMedia('print').addEventListener('change', (x) => set(x.matches), { signal });
    return () => control.abort();
    // eslint-disable-next-line react-hooks/exhaustive-deps -- `box` reads only a ref.
  }, []);
  return prints;
}
