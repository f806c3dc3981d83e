/**
 * Returns the milliseconds to wait after `failures` failures in a row. The random part keeps
 * the clients of a failed node from returning all at once.
 */
export function backoff(failures: number, random = Math.random()): number {
  return Math.min(250 * 2 ** (failures - 1), 10_000) * (0.5 + random / 2);
}

/** Returns the wait of a header `Retry-After`, which has seconds or a date. It is at most a day. */
export function retryAfterMs(header: string | null, now: number): number {
  const ms = Number(header) * 1000 || (/GMT$/.test(header ?? '') && Date.parse(header ?? '') - now);
  return Math.min(Math.max(ms || 0, 0), 86_400_000);
}
