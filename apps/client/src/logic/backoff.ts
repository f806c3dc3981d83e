/**
 * Returns the milliseconds to wait after `failures` failures in a row. The random part keeps
 * the clients of a failed node from returning all at once.
 */
export function backoff(failures: number, random = Math.random()): number {
  return Math.min(250 * 2 ** (failures - 1), 10_000) * (0.5 + random / 2);
}
