// A value with listeners. It needs no Preact, so a part can use it too.

export interface Source {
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
