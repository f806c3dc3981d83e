/**
 * Returns the seed in the environment `variable`, or else `usual`, which is random by default.
 * It prints the seed at once, because `t.diagnostic` prints nothing while a test hangs.
 */
export function chooseSeed(usual = Math.floor(Math.random() * 1e9), variable = 'JINDOU_SEED') {
  const seed = Number(process.env[variable] ?? usual);
  if (!Number.isSafeInteger(seed))
    throw new Error(`${variable} must be an integer`);
  console.log(`${variable}=${seed}`);
  return seed;
}
