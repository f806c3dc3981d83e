import { JindouError } from './errors.js';

/** This many calls keep a node busy. More would only wait there, and use up their timeouts. */
const callsMax = 32;

/** A call stops waiting while it still has time for a request. */
const waitShare = 0.9;

/**
 * Limits how many calls run at once. The others wait in their order.
 *
 * The timeout of a waiting call begins again each time that another call completes. So a long queue
 * fails no call while the node works, and all calls fail in time when it does not.
 */
export class Lane {
  readonly #waiting = new Set<() => void>();
  #free = callsMax;
  #progressAt = 0;

  /** Waits for a turn, and returns the deadline of the call. `leave` must follow. */
  async enter(timeoutMs: number): Promise<number> {
    const start = performance.now();
    const since = () => Math.max(start, this.#progressAt);
    if (this.#free > 0) this.#free -= 1;
    else await this.#wait(() => since() + timeoutMs * waitShare - performance.now());
    return since() + timeoutMs;
  }

  /** `isComplete` is false after a temporary failure. */
  leave(isComplete: boolean): void {
    if (isComplete) this.#progressAt = performance.now();
    const [next] = this.#waiting;
    if (next) next();
    else this.#free += 1;
  }

  #wait(leftMs: () => number): Promise<void> {
    return new Promise((resolve, reject) => {
      const admit = () => {
        this.#waiting.delete(admit);
        clearTimeout(timer);
        resolve();
      };
      const check = () => {
        if (leftMs() > 0) {
          timer = setTimeout(check, leftMs());
          return;
        }
        this.#waiting.delete(admit);
        reject(new JindouError('no response to the earlier calls', 'not_done', 'no_response'));
      };
      let timer = setTimeout(check, leftMs());
      this.#waiting.add(admit);
    });
  }
}
