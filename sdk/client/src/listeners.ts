import type { Events } from './types.js';

type Listener = (value: never) => void;

/** The listeners of the application. An exception in one of them does not stop the client. */
export class Listeners {
  private readonly byName = new Map<keyof Events | 'change', Set<Listener>>();

  add(name: keyof Events | 'change', listener: Listener): () => void {
    const all = this.byName.get(name) ?? new Set();
    this.byName.set(name, all.add(listener));
    return () => {
      all.delete(listener);
    };
  }

  emit<Name extends keyof Events>(name: Name, value: Events[Name]): void {
    this.callAll(name, value);
  }

  emitChange(): void {
    this.callAll('change', undefined);
  }

  /** Runs code that calls the application. */
  guard(work: () => void): void {
    try {
      work();
    } catch (error) {
      console.error(error);
    }
  }

  private callAll(name: keyof Events | 'change', value: unknown): void {
    for (const listener of [...(this.byName.get(name) ?? [])])
      this.guard(() => listener(value as never));
  }
}
