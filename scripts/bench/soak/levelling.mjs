// @ts-check
// The rule by which the soak decides that memory has levelled off.

/** Less than this for each new user cannot be told from the noise of the allocator. */
export const bytesPerUserMax = 100;

/** @typedef {{ users: number, bytes: number }} Sample the users so far, and the memory in use */

/** @param {number[]} all */
const median = (all) => all.toSorted((a, b) => a - b)[all.length >> 1];

/**
 * Returns the bytes by which memory grows for each new user, in the second half of the users. It is
 * the median of the slopes between all pairs of samples (Theil-Sen), so single peaks do not count.
 * @param {Sample[]} samples
 * @returns {number | undefined} undefined if there are too few samples
 */
export function growthPerUser(samples) {
  const late = samples.filter((x) => 2 * x.users >= (samples.at(-1)?.users ?? 0));
  return median(late.flatMap((a) => late.filter((b) => b.users > a.users)
    .map((b) => (b.bytes - a.bytes) / (b.users - a.users))));
}
