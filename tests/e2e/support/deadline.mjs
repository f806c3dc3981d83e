// The deadline of a single call, such as a request or the stop of a node.

// Tests that mock the timers must not move a deadline.
const { setTimeout, clearTimeout } = globalThis;

/** It only ends a hang, so it is longer than any timeout of the product that a call can meet. */
export const callLimitMs = 180_000;

const pending = new Set();

const describe = ({ what, begin, place }) =>
  `${what}, for ${Math.round(process.uptime() - begin)} s\n${place.stack.split('\n').slice(2).join('\n')}`;

/** Describes the calls of `within` that have not ended, with their stacks. */
export const pendingCalls = () => [...pending].map(describe);

/**
 * Settles as `promise` does, or rejects after `ms`. The process then fails even if the caller
 * catches the error: many tests allow a call to fail, but none allows it to hang.
 */
export function within(promise, what, ms = callLimitMs) {
  const call = { what, begin: process.uptime(), place: new Error() };
  pending.add(call);
  let timer;
  return new Promise((resolve, reject) => {
    timer = setTimeout(() => {
      const error = new Error(`a call hangs: ${describe(call)}`);
      console.error(error.message);
      process.exitCode = 1;
      reject(error);
    }, Math.min(ms, 2 ** 31 - 1)).unref();
    Promise.resolve(promise).then(resolve, reject);
  }).finally(() => {
    clearTimeout(timer);
    pending.delete(call);
  });
}
