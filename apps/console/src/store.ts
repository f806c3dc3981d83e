// A value that several components share.
import { useEffect, useState } from 'preact/hooks';

export class Store<T> {
  private readonly listeners = new Set<() => void>();

  constructor(public value: T) {}

  set(value: T) {
    this.value = value;
    this.listeners.forEach((listener) => listener());
  }

  /** Returns a function that ends the subscription. */
  subscribe(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}

/** Returns the current value, and renders the component again when it changes. */
export function useStore<T>(store: Store<T>): T {
  const [, show] = useState(() => store.value);
  useEffect(() => {
    const update = () => show(() => store.value);
    update();
    return store.subscribe(update);
  }, [store]);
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
