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

/** Returns nothing if the load has failed. @param {string} load */
function attempt(load) {
  const { nodes, tokens, run } = loads[load];
  return withServers({ kind, program, work, tokens }, nodes, run).catch((error) => {
    console.error(error);
    return undefined;
  });
}

/** @type {{ figures: { name: string, unit: string, median: number }[], faults: Record<string, number> }} */
const report = { figures: [], faults: {} };
for (const load of chosen.length > 0 ? chosen : Object.keys(loads)) {
  console.error(load);
  // One load that fails must not cost the results of the others.
  const { figures, faults = {} } = await attempt(load) ?? await attempt(load) ?? { figures: [], faults: { failure: 1 } };
  report.figures.push(...figures.map(([name, unit, median]) => ({ name: `${load}: ${name}`, unit, median })));
  for (const [name, count] of Object.entries(faults))
    report.faults[`${name} in ${load}`] = count;
}
console.log(JSON.stringify(report));
