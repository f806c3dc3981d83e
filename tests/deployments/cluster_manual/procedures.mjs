// Follows all procedures of docs/operate/cluster.md. scripts/checks/cluster-manual.sh starts it.
// This process is the client. It runs outside the machines' network namespaces, so it
// reaches only the ports that the page opens.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';

import { Ledger } from '../year/ledger.mjs';
import { until } from '../year/machine.mjs';
import { proceduresOf } from '../year/manual.mjs';
import { Host } from './host.mjs';

const procedures = new Map(proceduresOf('operate/cluster')
  .map((x) => [x.name.replace('cluster: ', ''), x.blocks]));
const unfollowed = new Set(procedures.keys());

/** The id of the operator's own computer. */
const desk = 99;
const hosts = new Map();
let ledger = new Ledger();
let lastOutput;

/**
 * Follows a section of the page. `plan` has one list of machines for each code block. A
 * function between the lists carries out a step that the page describes only in words.
 * `adapt` makes the replacements that the page asks for.
 */
async function follow(heading, plan, adapt = (text) => text) {
  const blocks = [...procedures.get(heading)];
  unfollowed.delete(heading);
  assert.equal(plan.filter(Array.isArray).length, blocks.length, `blocks of "${heading}"`);
  for (const step of plan) {
    if (!Array.isArray(step)) {
      await step();
      continue;
    }
    const { language, text } = blocks.shift();
    for (const id of step) {
      const lines = adapt(text, id);
      if (language === 'ini') {
        lines.split(/^(?=\[)/m).forEach((section) => hosts.get(id).configure(section));
      } else {
        lastOutput = await hosts.get(id).run(lines);
        console.log(`${lines.trimEnd().replace(/^/gm, `  ${id}# `)}\n${lastOutput}`.trimEnd());
      }
    }
  }
}

function copyFromDesk(name, id) {
  execFileSync('cp', ['-r', `${hosts.get(desk).root}/var/home/${name}`,
    `${hosts.get(id).root}/var/home`]);
}

/** Creates new machines. As after installing the package, each runs a single node. */
async function install(ids) {
  for (const id of ids) {
    await hosts.get(id)?.halt();
    hosts.set(id, await new Host(id).boot());
    await hosts.get(id).run('systemctl start jindou-node');
  }
}

async function prepare(ids) {
  ids.forEach((id) => copyFromDesk(`node-${id}`, id));
  const forNode = (text, id) => text.replace(/(node-|id = |10\.0\.0\.)1\b/g, `$1${id}`);
  await follow('Prepare a machine', [ids, ids], forNode);
  await follow('Open the ports for other clients', [ids], forNode);
}

const empty = (ids) => follow('Empty the data directory', [ids]);

async function newMachines(ids) {
  await install(ids);
  await prepare(ids);
  await empty(ids);
}

const get = (id, portAndPath) =>
  hosts.get(desk).run(`curl -fsS -m 10 ${hosts.get(id).address}${portAndPath}`);

async function memberList() {
  const csv = await hosts.get(1).run('jindou-shell -e "member list" -o csv');
  return csv.trim().split(/\r?\n/).slice(1).map((row) => row.split(','))
    .map(([node, , state, alive, votes]) => `${node} ${state} ${alive} ${votes}`).sort();
}

/** Waits until exactly these nodes are members, vote in all 33 groups and are ready. */
async function settled(ids) {
  await until(`the members ${ids}`, async () =>
    `${await memberList()}` === `${ids.map((id) => `${id} active yes 33`)}`);
  for (const id of ids)
    await until(`node ${id} to be ready`, async () =>
      (await get(id, ':5300/readyz')).trim() === '{"status":"ready","ready":true}');
}

/** Checks that each node accepts clients and has all acknowledged messages. */
async function check(ids) {
  await settled(ids);
  for (const id of ids) {
    const { address } = hosts.get(id);
    ledger.host = address;
    await ledger.send(20);
    await ledger.check();
    assert.equal(JSON.parse(await get(id, ':5001/route')).ws_addr, `ws://${address}:5200`);
    const socket = connect(5200, address);
    await once(socket, 'connect');
    socket.destroy();
  }
}

async function openLedger() {
  ledger = new Ledger();
  ledger.host = hosts.get(1).address;
  await ledger.open((await hosts.get(1).run('cat /var/lib/jindou/manager.token')).trim());
}

async function createACluster() {
  const all = [1, 2, 3];
  hosts.set(desk, await new Host(desk).boot());
  await follow('Create the certificates', [[desk]]);
  await newMachines(all);
  const secrets = ['manager.token', 'jwt.secret', 'web-push.key'];
  await follow('Create a cluster', [[desk],
    () => all.forEach((id) => secrets.forEach((name) => copyFromDesk(name, id))),
    all, all, [3, 1, 2], () => settled(all), [2], [desk]]);
  await openLedger();
  await check(all);
}

async function restartEachMember() {
  for (const id of [1, 2, 3])
    await follow('Restart a member', [[id], [id]]);
  await check([1, 2, 3]);
}

async function replaceALostDisk() {
  await newMachines([3]);
  await until('new leaders', () => hosts.get(1).run('jindou-shell -e "member can-stop 3"'));
  await follow('Replace a lost disk', [[1], [3], [3]]);
  await check([1, 2, 3]);
}

async function growToFive() {
  await newMachines([4, 5]);
  await follow('From three nodes to five', [[2], [1, 2, 3, 4, 5], [4, 5]]);
  await check([1, 2, 3, 4, 5]);
}

async function shrinkToThree() {
  for (const rest of [[1, 2, 3, 4], [1, 2, 3]]) {
    const id = rest.length + 1;
    const exits = () => until(`node ${id} to exit with code 0`, () =>
      hosts.get(id).run('grep -x 0 /var/unit/code && grep -F member-removed /var/unit/log'));
    await follow('Remove a member', [[1], () => settled(rest), exits, [id]],
      (text) => text.replace('5', id));
    await empty([id]);
    for (const other of rest)
      await hosts.get(other).run(`sed -i 's/, ${id}@[0-9.:]*//' /etc/jindou/node.conf`);
  }
  await check([1, 2, 3]);
}

async function cancelAJob() {
  await hosts.get(1).run('jindou-shell -e "member add 4 10.0.0.4:5400"');
  await follow('Watch or cancel a job',
    [[1], () => assert.match(lastOutput, /4 +10\.0\.0\.4:5400 +awaited/), [1]]);
  await check([1, 2, 3]);
}

async function changeAnAddress() {
  await follow('Change an address',
    [[3], [1], () => hosts.get(3).moveTo('10.0.0.13'), [1, 2, 3], [3]]);
  await check([1, 2, 3]);
}

async function loseTheMajority() {
  // A read on the survivor ensures that it has all acknowledged messages.
  ledger.host = hosts.get(1).address;
  await ledger.check();
  await install([2, 3]);
  await follow('Recover from a lost majority', [[1], [1], [1, 2, 3], () => prepare([2, 3]),
    [1, 2, 3], [1], () => ledger.send(20), () => empty([2, 3]), [2, 3]]);
  await check([1, 2, 3]);
}

async function growFromOneNode() {
  await install([1, 2, 3]);
  await prepare([1, 2, 3]);
  await empty([2, 3]);
  await hosts.get(1).run('systemctl restart jindou-node');
  await openLedger();
  // More than 1,024 entries in a Raft group make the new nodes receive snapshots.
  await ledger.send(11_000);
  let name;
  await follow('From one node to three', [[1],
    () => { [, name] = /cluster\.id\s+to\s+"(.+?)"/.exec(lastOutput); },
    [1, 2, 3], [1], () => ledger.send(20), [2, 3]], (text) => text.replace('NAME', name));
  await check([1, 2, 3]);
}

try {
  for (const event of [createACluster, restartEachMember, replaceALostDisk, growToFive,
    shrinkToThree, cancelAJob, changeAnAddress, loseTheMajority, growFromOneNode]) {
    console.log(`== ${event.name.replace(/[A-Z]/g, (c) => ` ${c.toLowerCase()}`)}`);
    await event();
    console.log(`   all ${ledger.size} messages are there (${process.uptime().toFixed()} s)`);
  }
  assert.deepEqual([...unfollowed], [], 'procedures that the test did not follow');
  console.log('== all procedures passed');
} catch (e) {
  console.error(e);
  process.exitCode = 1;
  for (const [id, host] of hosts)
    console.error(`-- node ${id}\n${await host.run(`tail -n 30 /var/unit/log || true
      jindou-shell -e "member list" || true`)}`);
}
// The end of the PID namespace kills the nodes and removes the machines.
process.exit();
