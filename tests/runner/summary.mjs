// The line for each job, and the last lines of a run.

/**
 * @typedef {object} Result
 * @property {number} passed The tests that have passed.
 * @property {number} failed The failed tests, or 1 for a job that has failed in another way.
 * @property {number} [seconds]
 * @property {number} [processorSeconds]
 * @property {number} [retries] The attempts that `retryIfLate` has repeated.
 * @property {boolean} [hangs]
 * @property {string} [output] What explains a failure.
 * @property {string} [problem]
 * @property {string[]} [repeats] The commands that repeat a failure.
 * @typedef {Result & { name: string, logs?: string, missing?: string }} Row
 *   `missing` names the failed job because of which this one has not run.
 */

const dearestMax = 10;

const sumOf = (rows, field) => rows.reduce((sum, x) => sum + (x[field] ?? 0), 0);

/** @type {(row: Row) => string} */
export const timesOf = ({ seconds, processorSeconds, name, passed }) =>
  `${seconds.toFixed(1).padStart(6)} s ${processorSeconds.toFixed(1).padStart(6)} s CPU  ${name}${
    passed > 0 ? ` (${passed})` : ''}`;

/** @type {(rows: Row[], seconds: number) => string[]} */
function timeTable(rows, seconds) {
  const dearest = rows.filter((x) => !x.missing).sort((a, b) => b.processorSeconds - a.processorSeconds);
  return dearest.length < 2 ? [] : ['', 'The most processor time:', ...dearest.slice(0, dearestMax).map(timesOf),
    timesOf({ name: 'in all', seconds, processorSeconds: sumOf(rows, 'processorSeconds') }), ''];
}

/**
 * A job that has not run counts as one failure.
 * @type {(rows: Row[], seconds: number) => { text: string, isGood: boolean }}
 */
export function summaryOf(rows, seconds) {
  const [passed, failed, retries] = ['passed', 'failed', 'retries'].map((x) => sumOf(rows, x));
  const late = rows.filter((x) => x.retries > 0).map((x) => `${x.name} (${x.retries})`);
  const lines = [
    ...timeTable(rows, seconds),
    ...retries > 0 ? [`Late attempts that were repeated: ${retries}, in ${late.join(', ')}`] : [],
    ...[...new Set(rows.map((x) => x.missing))].filter(Boolean).map((name) =>
      `Not run without ${name}: ${rows.filter((x) => x.missing === name).length}`),
    ...rows.filter((x) => x.failed > 0 && !x.missing)
      .flatMap((x) => [`Logs: ${x.logs}`, ...x.repeats.map((line) => `Repeat: ${line}`)]),
    ...passed + failed === 0 ? ['No test has run.'] : [],
    `${passed} passed, ${failed} failed`,
  ];
  return { text: lines.join('\n'), isGood: failed === 0 && passed > 0 };
}
