// @ts-check
// Decides whether a run has held its rate, and which rate to try next.

/** @typedef {{ rate: number, seconds: number, ackMs: number, callMs: number, retries: number, faults: number }} Run */

/** On real cores, these medians would be 10 ms and 50 ms. */
const ackCoreMsMax = 10;
const callCoreMsMax = 50;
const retryShareMax = 0.01;

/** The search ends when the bounds are this close. The noise of a run is about as large. */
const precision = 1.15;
const growth = 1.5;

/** The load needs its groups, and has ten users for each message per second. */
const rateStep = 10;

/**
 * Returns why a run has not held its rate, or '' if it has. A missing figure is a failure.
 * @type {(run: Run, slowdown: number) => string}
 */
export function failureOf({ rate, seconds, ackMs, callMs, retries, faults }, slowdown) {
  return Object.entries({
    SENDACKs: ackMs > 0 && ackMs < ackCoreMsMax * slowdown,
    calls: callMs > 0 && callMs < callCoreMsMax * slowdown,
    retries: retries < retryShareMax * rate * seconds,
    faults: faults === 0,
  }).filter(([, isGood]) => !isGood).map(([name]) => name).join(', ');
}

/**
 * Returns the next rate, or undefined at the end of the search.
 * @param {number} held the highest rate that has held, or 0
 * @param {number} failed the lowest rate that has failed, or Infinity
 * @param {number} first
 * @returns {number | undefined}
 */
export function nextRate(held, failed, first) {
  if (failed <= held * precision)
    return undefined;
  const bounds = [held > 0, failed < Infinity];
  const wanted = bounds.every(Boolean) ? Math.sqrt(held * failed)
    : bounds[0] ? held * growth : Math.min(first, failed / growth);
  const rate = Math.round(wanted / rateStep) * rateStep;
  return held < rate && rate < failed ? rate : undefined;
}
