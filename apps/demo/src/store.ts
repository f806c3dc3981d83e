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

/** Returns a store for one of `choices`. The browser remembers it, if it allows storage. */
export function preference<T extends string>(key: string, choices: T[], initial: T): Store<T> {
  const store = new Store(initial);
  try {
    const saved = localStorage.getItem(`jindou.${key}`);
    store.value = choices.find((x) => x === saved) ?? initial;
    store.subscribe(() => localStorage.setItem(`jindou.${key}`, store.value));
  } catch {
    // The choice then lasts until the page is loaded again.
  }
  return store;
}
