// @ts-check
// Helper for turns.sh. It prints the median and the range of each figure, and of the ratios within
// the rounds. It fails if a report has a fault.
// usage: node scripts/bench/turns.mjs FOLDER ROUNDS SERVER ...
import { readFileSync } from 'node:fs';

/**
 * @typedef {{ figures: { name: string, unit: string, median: number }[],
 *   faults: Record<string, number> }} Report
 */

const [folder, rounds, ...servers] = process.argv.slice(2);

/** @type {Report[][]} the rounds of each server */
const reports = servers.map((server) => Array.from({ length: Number(rounds) },
  (_, i) => JSON.parse(readFileSync(`${folder}/${server}.${i + 1}`, 'utf8'))));

/** @param {number[]} values */
function summary(values) {
  const all = values.filter(Number.isFinite).sort((a, b) => a - b);
  if (all.length === 0)
    return '';
  const [median, min, max] = [(all[all.length >> 1] + all[(all.length - 1) >> 1]) / 2,
    Math.min(...all), Math.max(...all)].map((x) => Number(x.toPrecision(3)));
  return min === max ? `${median}` : `${median} (${min} to ${max})`;
}

const rows = [['', ...servers, ...servers.slice(1).map((x) => `${servers[0]} / ${x}`)]];
for (const { name, unit } of reports[0][0].figures) {
  const values = reports.map((all) => all.map((x) => x.figures.find((y) => y.name === name)?.median ?? NaN));
  const ratios = values.slice(1).map((other) => other.map((x, i) => values[0][i] / x));
  rows.push([`${name}, ${unit}`, ...[...values, ...ratios].map(summary)]);
}
const widths = rows[0].map((_, i) => Math.max(...rows.map((x) => x[i].length)));
for (const row of rows)
  console.log(row.map((x, i) => x.padEnd(widths[i])).join('  ').trimEnd());

reports.forEach((all, server) => all.forEach(({ faults }, round) => {
  for (const [name, count] of Object.entries(faults).filter((x) => x[1] > 0)) {
    console.log(`FAULT: ${servers[server]}, round ${round + 1}: ${count} ${name}`);
    process.exitCode = 1;
  }
}));
