// @ts-check
// Helper for webhooks.sh. It runs the webhook receiver or prints the
// summary.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const kinds = ['without', 'notify', 'good', 'dead'];
const [verb, folder, rounds] = process.argv.slice(2);

/**
 * Starts the webhook receiver and prints its port. It resets the connection for
 * /dead, and accepts the requests for any other path.
 */
function receive() {
  const server = createServer((req, res) => {
    if (req.url?.startsWith('/dead'))
      req.socket.resetAndDestroy();
    else
      req.resume().on('end', () => res.end());
  }).listen(0, '127.0.0.1', () => {
    const at = /** @type {import('node:net').AddressInfo} */ (server.address());
    console.log(String(at.port));
  });
}

/** @typedef {(file: string) => number} Reader reads one value of a run */

/** @type {(ending: string) => Reader} */
const figure = (ending) => (file) => {
  /** @type {{figures: {name: string, runs: number[]}[]}} */
  const report = JSON.parse(readFileSync(`${file}.json`, 'utf8'));
  return report.figures.find((x) => x.name.endsWith(ending))?.runs[0] ?? NaN;
};

/** @type {(name: string, path: string) => number} */
const metricIn = (name, path) =>
  Number(new RegExp(`^${name} (.*)`, 'm').exec(readFileSync(path, 'utf8'))?.[1]);

/** @type {(name: string, unit?: number) => Reader} */
const metric = (name, unit = 1) => (file) =>
  metricIn(name, `${file}.metrics`) / unit;

/** @type {(name: string, unit: number) => Reader} */
const perMessage = (name, unit) => (file) => {
  /** @type {(x: string) => number} */
  const growth = (x) => metric(x)(file) - metricIn(x, `${file}.before`);
  return growth(name) / growth('jindou_messages_stored_total') / unit;
};

const processorTime = perMessage('process_cpu_seconds_total', 1e-6);

/**
 * Prints how much more processor time a message takes with a working receiver.
 * It compares the runs of each round, because they are close in time.
 * @param {string} kind
 */
function judgeProcessorTime(kind) {
  const ratios = Array.from({ length: Number(rounds) }, (_, i) =>
    processorTime(`${folder}/${kind}.flood.${i + 1}`)
    / processorTime(`${folder}/without.flood.${i + 1}`)).sort((a, b) => a - b);
  const median = ratios[ratios.length >> 1];
  console.log(`flood, processor time per message, ${kind} / without:`,
    `${median.toFixed(2)} (${ratios[0].toFixed(2)} to`,
    `${ratios[ratios.length - 1].toFixed(2)}), target at most 1.25:`,
    median <= 1.25 ? 'met' : 'MISSED');
}

/**
 * Prints the median and the spread (maximum minus minimum) for each receiver.
 * @param {string} load
 * @param {string} title
 * @param {Reader} read
 * @param {boolean} judged if true, reports whether any result differs from the
 *   one without a receiver by more than the spread
 */
function row(load, title, read, judged) {
  const digits = /ms$|message$/.test(title) ? 2 : 0;
  const cells = kinds.map((kind) => {
    const runs = Array.from({ length: Number(rounds) },
      (_, i) => read(`${folder}/${kind}.${load}.${i + 1}`))
      .map((x) => Number(x.toFixed(digits)))
      .sort((a, b) => a - b);
    return { kind, median: runs[runs.length >> 1],
      spread: runs[runs.length - 1] - runs[0] };
  });
  const [base] = cells;
  const apart = cells.filter((x) =>
    !(Math.abs(x.median - base.median) <= Math.max(x.spread, base.spread)));
  const verdict = apart.length === 0 ? 'within the spread'
    : `APART: ${apart.map((x) => x.kind).join(', ')}`;
  console.log(`${load}, ${title}`.padEnd(28), ...cells.map((x) =>
    `${x.median.toFixed(digits)} (${x.spread.toFixed(digits)})`.padStart(18)),
  judged ? verdict : '');
}

function compare() {
  console.log('median (spread)'.padEnd(28), ...kinds.map((x) => x.padStart(18)));
  for (const load of ['paced', 'flood']) {
    row(load, 'messages/s', figure('.delivered'), true);
    row(load, 'ack P50, ms', figure('.ack.p50'), true);
    row(load, 'CPU µs per message', processorTime, false);
    row(load, 'reports per message',
      perMessage('jindou_webhook_reports_total', 1), false);
    row(load, 'memory, MB', metric('process_resident_memory_bytes', 1e6), false);
  }
  judgeProcessorTime('notify');
  judgeProcessorTime('good');
}

if (verb === 'receive')
  receive();
else
  compare();
