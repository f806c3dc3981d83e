// Values that several components share.
import { useLayoutEffect, useReducer } from 'preact/hooks';

interface Source {
  subscribe(listener: () => void): () => void;
}

export class Store<T> implements Source {
  private readonly listeners = new Set<() => void>();

  constructor(public value: T) {}

  set(value: T) {
    this.value = value;
    this.listeners.forEach((listener) => listener());
  }

  subscribe(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}

/** Renders the component again whenever `source` changes. */
export function useChanges(source: Source) {
  const [, count] = useReducer((x: number) => x + 1, 0);
  useLayoutEffect(() => source.subscribe(() => count(undefined)), [source]);
}

export function useStore<T>(store: Store<T>): T {
  useChanges(store);
  return store.value;
}
