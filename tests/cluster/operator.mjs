// The procedures that an operator follows with the shell to change the members.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { ask } from '../e2e/support/shell.mjs';

const patienceMs = 90_000;

/** Repeats `attempt` until it does not throw, and returns its result. */
export async function retry(attempt) {
  for (const end = Date.now() + patienceMs; ; await sleep(200)) {
    try {
      return await attempt();
    } catch (e) {
      if (Date.now() > end)
        throw e;
    }
  }
}

/**
 * Repeats a shell command until it succeeds. For example, a node that was just
 * killed still counts as running for a moment.
 */
export const order = (at, line) => retry(() => ask(at, line));

/** Waits until the member `at` says that `node` may stop. */
export const mayStop = (at, node) => order(at, `member can-stop ${node.id}`);

export const secretOf = (node, name) =>
  readFileSync(join(node.dataFolder, name), 'utf8').trim();

const otherThan = (rig, node) => rig.listening.find((x) => x !== node);

/** Waits until every running node lists exactly `rig.nodes`, all as voters. */
export async function membersAgree(rig) {
  for (const node of rig.listening) {
    await retry(async () => {
      const { rows } = await ask(node, 'member list');
      assert.deepEqual(rows.map((x) => `${x.node} ${x.state}`).sort(),
        rig.nodes.map((x) => `${x.id} active`).sort(),
        `node ${node.id} lists ${JSON.stringify(rows)}`);
    });
    node.token = secretOf(node, 'manager.token'); // a new member has fetched it
  }
}

/** Replaces a stopped member with an empty node. */
export async function replace(rig, node) {
  rig.wipe(node);
  await order(otherThan(rig, node), `member replace ${node.id}`);
  await rig.start(node);
  await membersAgree(rig);
}

/** Adds the nodes with empty data directories, all at the same time. */
export async function add(rig, ...nodes) {
  const [at] = rig.listening;
  for (const x of nodes) {
    rig.wipe(x);
    await order(at, `member add ${x.id} ${x.peerAddress}`);
  }
  await Promise.all(nodes.map((x) => rig.start(x)));
  rig.nodes.push(...nodes);
  await membersAgree(rig);
}

/** Removes a member. If it is running, it must exit by itself with code 0. */
export async function remove(rig, node) {
  const { running } = node;
  await order(otherThan(rig, node), `member remove ${node.id}`);
  rig.nodes = rig.nodes.filter((x) => x !== node);
  await membersAgree(rig);
  if (running)
    await retry(() => assert.equal(node.exit?.code, 0, `exit of ${node.id}`));
}
