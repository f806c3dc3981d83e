// Changes the members of real clusters under load. README.md lists the reports
// from other systems that the scenario numbers refer to.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { freeAddresses, membersAt } from '../e2e/support/cluster.mjs';
import { NodeProcess } from '../e2e/support/node_process.mjs';
import { ask } from '../e2e/support/shell.mjs';
import { add, mayStop, membersAgree, order, remove, replace, retry, secretOf }
  from './operator.mjs';
import { query } from './rig.mjs';
import { dataGroups, Filler, groupsWith, lengthenDataLogs, scenario }
  from './scenario.mjs';

const maintain = (node, ...args) => promisify(execFile)(node.program,
  [`--node.data-dir=${node.dataFolder}`, ...args]);

const bootOf = (node) =>
  query(node, "SELECT value FROM store_meta WHERE name = 'boot_id'")[0].value;

/** Kills `node` and shows that the other members accept writes without it. */
async function lose(rig, node) {
  await mayStop(node, node);
  await node.kill();
  await Promise.all(rig.listening.flatMap((x) =>
    [...'abcdef'].map((uid) => retry(() => x.addUsers(uid)))));
}

/** Restores a backup of `node` as a single node and passes that to `check`. */
async function withRestoredCopy(node, check) {
  const backup = join(node.dataFolder, 'backup');
  await maintain(node, `--monitor.addr=${node.monitor}`, '--backup-to', backup);
  const copy = new NodeProcess([`--cluster.groups=${dataGroups}`]);
  try {
    await maintain(copy, '--restore-from', backup, '--alone');
    await copy.run();
    await check(copy);
  } finally {
    await copy.discard();
  }
}

describe('member changes', { concurrency: 3 }, () => {
  it('scenario 1: a wiped node is replaced, and then another fails', () =>
    scenario('replace', {}, {
      async replace(rig) {
        const [one, two] = rig.nodes;
        await lengthenDataLogs(two);
        await one.kill();
        const boot = bootOf(one);
        await replace(rig, one);
        assert.deepEqual(groupsWith(one, 'snapshot-installed'), [1, 2]);
        assert.ok(bootOf(one) > boot, 'the boot number is higher');
        for (const name of ['manager.token', 'look.secret', 'operate.secret', 'moderate.secret'])
          assert.ok(rig.nodes.slice(1).some((x) =>
            secretOf(x, name) === secretOf(one, name)), name);
      },
      lose: (rig) => lose(rig, rig.nodes[1]),
    }));

  it('scenario 7: a slow copy with retention needs one snapshot per group', () =>
    scenario('slow-copy', { options: ['--retention.interval=100ms'] }, {
      async replace(rig) {
        const [one, , three] = rig.nodes;
        const filler = await Filler.open(one, { max_count: 20 });
        await filler.lengthenLogs();
        await three.kill();
        three.more.push('--cluster.snapshot-rate=65536');
        let done = false;
        const replaced = replace(rig, three).finally(() => { done = true; });
        const sending = async () => {
          for (; !done; await sleep(100))
            await filler.send(1);
        };
        await Promise.all([replaced, sending()]);
        filler.session.close();
        assert.deepEqual(groupsWith(three, 'snapshot-installed'), [1, 2]);
        assert.deepEqual(groupsWith(three, 'snapshot-started'), [1, 2]);
        await retry(async () =>
          assert.equal((await filler.channels[0].all(three)).length, 20));
      },
    }));

  it('scenario 13: three grow to five, then a living and a dead node go', () =>
    scenario('five', { spares: 2 }, {
      grow: (rig) => add(rig, ...rig.all.slice(3)),
      living: (rig) => remove(rig, rig.all[0]),
      async dead(rig) {
        await rig.all[1].kill();
        await remove(rig, rig.all[1]);
      },
      lose: (rig) => lose(rig, rig.all[2]),
    }));

  it('scenario 14: each node restarts at a new address', () =>
    scenario('addresses', {}, {
      async move(rig) {
        const addresses = [...rig.cluster.addresses];
        for (const [i, address] of (await freeAddresses(3)).entries()) {
          const node = rig.nodes[i];
          await mayStop(node, node);
          await order(node, `member set-address ${node.id} ${address}`);
          await node.stop();
          // Only the node's own entry changes, so the list must supply the rest.
          node.members = membersAt(addresses.map((x, k) => k === i ? address : x));
          node.peerAddress = address;
          await rig.heal();
          await membersAgree(rig);
        }
      },
    }));

  it('scenario 15: a single node grows to three, and is then lost', () =>
    scenario('grow', { size: 1, spares: 2 }, {
      async grow(rig) {
        await lengthenDataLogs(rig.nodes[0]);
        await add(rig, ...rig.all.slice(1));
      },
      async lose(rig) {
        await lose(rig, rig.all[0]);
        // With only its own entry, the empty node would start as a single node.
        rig.all[0].members = membersAt(rig.cluster.addresses);
        await replace(rig, rig.all[0]);
      },
    }));

  it('scenario 5: removed members stay away after a restart and a restore', () =>
    scenario('restore', { spares: 1 }, {
      add: (rig) => add(rig, rig.all[3]),
      remove: (rig) => remove(rig, rig.all[1]),
      kill: (rig) => Promise.all(rig.nodes.map((x) => x.kill())),
      async restore(rig) {
        await membersAgree(rig);
        const before = await rig.all[3].history('ann', 'g0', 2);
        await withRestoredCopy(rig.all[3], async (copy) => {
          assert.deepEqual((await ask(copy, 'member list')).rows, []);
          const { rows } = await ask(copy, 'raft');
          assert.deepEqual(rows.map((x) => x.voters), [1, 1, 1]);
          const after = await copy.history('ann', 'g0', 2);
          assert.deepEqual(after.slice(0, before.length), before);
          await copy.addUsers('newcomer');
        });
      },
    }));
});
