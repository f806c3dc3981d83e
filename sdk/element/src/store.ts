// Values that several components share.
import { useLayoutEffect, useReducer } from 'preact/hooks';

import { type Source, Store } from './plain_store';

export { Store };

/** Renders the component again whenever `source` changes. */
export function useChanges(source: Source) {
  const [, count] = useReducer((x: number) => x + 1, 0);
  useLayoutEffect(() => source.subscribe(() => count(undefined)), [source]);
}

export function useStore<T>(store: Store<T>): T {
  useChanges(store);
  return store.value;
}
