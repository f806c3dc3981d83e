// @ts-check
// Helper for beside.sh. It runs the loads on one kind of server, and prints a report for turns.mjs.
// usage: node scripts/bench/beside/main.mjs jindou|v3 PROGRAM FOLDER [LOAD ...]
import { loads } from './loads.mjs';
import { withServers } from './servers.mjs';

const [kind, program, work, ...chosen] = process.argv.slice(2);
if (chosen.some((x) => !Object.hasOwn(loads, x))) {
  console.error(`The loads are ${Object.keys(loads).join(', ')}.`);
  process.exit(2);
}

/** @type {{ figures: { name: string, unit: string, median: number }[], faults: Record<string, number> }} */
const report = { figures: [], faults: {} };
for (const load of chosen.length > 0 ? chosen : Object.keys(loads)) {
  console.error(load);
  const { figures, faults = {} } = await withServers({ kind, program, work }, loads[load].nodes, loads[load].run);
  report.figures.push(...figures.map(([name, unit, median]) => ({ name: `${load}: ${name}`, unit, median })));
  for (const [name, count] of Object.entries(faults))
    report.faults[`${name} in ${load}`] = count;
}
console.log(JSON.stringify(report));
