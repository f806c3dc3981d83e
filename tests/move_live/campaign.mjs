// Moves a real WuKongIM v2 to jindou and compares both as a black box.
// README.md describes the steps and the options.
import assert from 'node:assert/strict';
import { parseArgs } from 'node:util';

import { collector, conversationsMax, seed, sizes } from './cases.mjs';
import { differences, printUnnamed } from './compare.mjs';
import { call, must, sleep } from './http.mjs';
import { Observer } from './observe.mjs';
import { restartJindou, Rig, say } from './rig.mjs';
import { World } from './world.mjs';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    v2: { type: 'string' },
    nodes: { type: 'string', default: '1' },
    size: { type: 'string', default: 'full' },
    show: { type: 'string', default: '3' },
    hold: { type: 'string' },
  },
});
const size = sizes[options.size];
assert.ok(options.v2 && size && ['1', '3'].includes(options.nodes),
  'usage: campaign.mjs --v2 PROGRAM [--nodes 1|3] [--size small|full]');
const moveOptions = positionals.length ? positionals : ['--skip-unstorable'];
const grows = options.nodes === '3';

// With two replicas of each slot, the third node replaces some replicas, as the
// fourth node does in a cluster with v2's default of three replicas.
const rig = new Rig(options.v2, {
  WK_CLUSTER_SLOTREPLICACOUNT: grows ? 2 : 1,
  WK_CLUSTER_CHANNELREPLICACOUNT: grows ? 2 : 1,
  WK_CLUSTER_SLOTCOUNT: 12,
  WK_CONVERSATION_USERMAXCOUNT: conversationsMax,
  WK_CONVERSATION_SYNCINTERVAL: '200ms',
  // With a token, some calls between the nodes of v2 fail.
  WK_MANAGERTOKEN: grows ? '' : 'manager-token-of-v2',
});
const { v2 } = rig;
const world = new World(v2);

/** Returns the number of revoked tokens that some node of v2 still stores. */
async function staleTokens() {
  const stale = new Set();
  for (const node of v2.nodes) {
    const { data } = await must(node,
      `/cluster/devices?limit=100000&node_id=${node.id}`);
    for (const { uid, token, device_flag } of data)
      if (token && token !== world.users.get(uid)
        .findLast((x) => x.flag === device_flag).token)
        stale.add(token);
  }
  return stale.size;
}

async function prepareV2() {
  await v2.start(grows ? 2 : 1);
  await seed(world, 'early', size);
  // From here on, new conversations stay in the memory of v2.
  await v2.restart({ WK_CONVERSATION_SYNCINTERVAL: '24h' });
  if (grows)
    await v2.grow();
  await seed(world, 'late', size);
  say(`v2 has ${world.sent - world.dropped} of ${world.sent} messages, `
    + `${world.users.size} users and ${world.channels.size} channels`);
  if (grows) {
    const count = await staleTokens();
    say(`former replicas hold ${count} revoked tokens`);
    say(`calls that v2 failed: ${JSON.stringify(world.failed)}`);
    assert.ok(count > 0, 'the growth of v2 left no stale rows');
  }
}

/** Keeps the servers running, so that a developer can call them. */
async function hold(targets) {
  for (const { from, nodes } of targets)
    console.log('jindou-move', ...rig.moveArguments(from, nodes[0]));
  say(`process ${process.pid} waits for ${options.hold} s or SIGTERM`);
  await sleep(options.hold * 1000);
}

async function moveAll(targets, more) {
  for (const x of targets) {
    const move = async () => Object.assign(x,
      await rig.move(x.from, x.nodes[0], [...moveOptions, ...more]));
    // Exit code 5 asks the operator to run again when v2 is healthy.
    if ((await move()).code === 5)
      await v2.recover(x.report).then(move);
    say(`jindou-move ${more} from node ${x.from.id}: exit code ${x.code}`);
    assert.doesNotMatch(x.report, /^stopped: /m);
  }
}

/**
 * Restarts all servers with settings that reveal more of the stored data: the
 * conversations beyond userMaxCount, and the allow lists of users.
 */
async function revealMore(targets) {
  await v2.restart({ WK_CONVERSATION_USERMAXCOUNT: 1000,
    WK_WHITELISTOFFOFPERSON: 'false' });
  for (const { nodes } of targets)
    await restartJindou(nodes, {}, ['--auth.whitelist-off-of-person=false']);
}

/** Lets clients in. A failed move is accepted by hand, to see what it lost. */
async function switchOver(targets) {
  for (const { nodes, code } of targets) {
    if (code !== 0)
      await call(nodes[0], '/import/complete', {});
    await restartJindou(nodes);
  }
}

/** Returns the facts of v2, followed by those of each target. */
async function observeAll(targets) {
  const all = [v2, ...targets].map((x) => new Observer(x.nodes, world));
  const onAll = (step) => Promise.all(all.map(step));
  await onAll((x) => x.stored());
  await onAll((x) => x.logins());
  await onAll((x) => x.permissions());
  await onAll((x) => x.permissionsWithoutBans());
  await revealMore(targets);
  await onAll((x) => x.conversations(collector));
  await onAll((x) =>
    x.permissions('friends only', (y) => y.channel_type === 1));
  await onAll((x) => x.nextSeqs());
  for (const x of await all[0].subtractLateMessages())
    say(`v2 shows ${x.client_msg_no} in ${x.channel_id} only after the move`);
  return all.map((x) => x.facts);
}

/** Fails if v2 did not show a case, because the comparison would be empty. */
function checkCoverage(facts) {
  const counts = {};
  for (const { kind, value } of facts.values()) {
    const name = ['send', 'login', 'device level'].includes(kind)
      ? `${kind} ${value}` : kind;
    counts[name] = (counts[name] ?? 0) + 1;
  }
  say(`v2 shows ${JSON.stringify(counts)}`);
  assert.ok(counts.message >= size.messages, 'v2 shows too few messages');
  for (const name of ['conversation', 'command', 'login true', 'login false',
    'device level true', 'device level false', 'next seq',
    ...[1, 3, 4, 13, 19, 24, 25].map((x) => `send ${x}`)])
    assert.ok(counts[name], `v2 shows no ${name}`);
}

async function main() {
  await prepareV2();
  // Each node of v2 is the --from of one move. The first moves to a cluster.
  const targets = [];
  for (const from of v2.nodes)
    targets.push({ from,
      nodes: await rig.startJindou(from.id === 1 ? v2.nodes.length : 1) });
  if (options.hold)
    return hold(targets).then(() => true);
  await moveAll(targets, []);
  await seed(world, 'between', size);
  await moveAll(targets, ['--final']);
  console.log(targets[0].report);
  await switchOver(targets);
  const [old, ...moved] = await observeAll(targets);
  checkCoverage(old);
  return targets.map((x, i) => {
    say(`from node ${x.from.id} to ${x.nodes.length} node(s), `
      + `exit code ${x.code}:`);
    return printUnnamed(differences(old, moved[i]), x.report,
      Number(options.show)) === 0 && x.code === 0;
  }).every(Boolean);
}

const passed = await main();
say(passed ? 'passed' : 'FAILED');
process.exit(passed ? 0 : 1);
