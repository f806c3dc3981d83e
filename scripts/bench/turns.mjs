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

// A name can have several parts, as in `build:store`. The two servers of a ratio differ in one
// part, which the numerator has in common with the first server.
const parts = servers.map((x) => x.split(':'));
const pairs = parts.flatMap((upper, a) => parts.flatMap((lower, b) => {
  const differing = [...upper.keys()].filter((i) => upper[i] !== lower[i]);
  return differing.length === 1 && upper[differing[0]] === parts[0][differing[0]] ? [[a, b]] : [];
}));

const rows = [['', ...servers, ...pairs.map(([a, b]) =>
  parts[a].map((x, i) => x === parts[b][i] ? x : `${x} / ${parts[b][i]}`).join(':'))]];
for (const { name, unit } of reports[0][0].figures) {
  const values = reports.map((all) =>
    all.map((x) => x.figures.find((y) => y.name === name)?.median ?? NaN));
  const ratios = pairs.map(([a, b]) => values[b].map((x, i) => values[a][i] / x));
  rows.push([`${name}, ${unit}`, ...[...values, ...ratios].map(summary)]);
}
rows.push(['faults', ...reports.map((all) =>
  String(all.flatMap((x) => Object.values(x.faults)).reduce((a, b) => a + b, 0)))]);
const widths = rows[0].map((_, i) => Math.max(...rows.map((x) => x[i]?.length ?? 0)));
for (const row of rows)
  console.log(row.map((x, i) => x.padEnd(widths[i])).join('  ').trimEnd());

reports.forEach((all, server) => all.forEach(({ faults }, round) => {
  for (const [name, count] of Object.entries(faults).filter((x) => x[1] > 0)) {
    console.log(`FAULT: ${servers[server]}, round ${round + 1}: ${count} ${name}`);
    process.exitCode = 1;
  }
}));
