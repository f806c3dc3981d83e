import { callLimitMs, within } from './deadline.mjs';

/** The limit of a wait. It only ends a test that hangs. */
export const patienceMs = 60_000;

/** Waits until `probe` gives something, at most `ms`. A last probe that hangs also ends. */
export const eventually = (probe, what, ms = patienceMs) =>
  within(poll(probe, what, ms), `the wait for ${what}`, ms + callLimitMs);

async function poll(probe, what, ms) {
  const end = Date.now() + ms;
  for (;;) {
    const res = await probe();
    if (res)
      return res;
    if (Date.now() > end)
      throw new Error(`timed out waiting for ${what}`);
    await new Promise((done) => setTimeout(done, 10));
  }
}

/** More failures than these are no accident, unless `make pauses-test` delays the node on purpose. */
const attemptsMax = process.env.TEST_PAUSES ? 30 : 5;

/**
 * Runs an `attempt` that must beat a deadline of the manual, which lasts `ms`. If it fails after
 * that time, the machine may have been too slow, so it is repeated. An earlier failure counts.
 * The runner counts the printed lines.
 */
export async function retryIfLate(ms, attempt) {
  for (let attempts = 1; ; ++attempts) {
    const begin = Date.now();
    try {
      return await attempt();
    } catch (e) {
      if (Date.now() < begin + ms || attempts === attemptsMax)
        throw e;
      console.log(`A late attempt is repeated: after ${Date.now() - begin} ms, ${e.stack}`);
    }
  }
}
