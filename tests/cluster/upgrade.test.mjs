// Upgrades a cluster of the last release under load. JINDOU_OLD_BIN_DIR names
// the directory with the programs of that release. `make upgrade-test` sets it.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

import { Cluster } from '../e2e/support/cluster.mjs';
import { exportedText } from '../e2e/support/export.mjs';
import { publicOptions, readExpiring, readPublic, usePublic } from '../e2e/support/golden_public.mjs';
import { readSocial, useSocial } from '../e2e/support/golden_social.mjs';
import { formatOf } from '../e2e/support/golden_stores.mjs';
import { binFolder } from '../e2e/support/node_process.mjs';
import { PushProviders } from '../e2e/support/push_providers.mjs';
import { ask } from '../e2e/support/shell.mjs';
import { mayStop, membersAgree, order, replace, retry } from './operator.mjs';
import { groupsWith, lengthenDataLogs, scenario } from './scenario.mjs';

assert.ok(process.env.JINDOU_OLD_BIN_DIR, 'run `make upgrade-test`');
const [older, newer] = [process.env.JINDOU_OLD_BIN_DIR, binFolder]
  .map((x) => join(x, 'jindou-node'));

assert.match(execFileSync(older, ['--version']).toString(), / 0\.11\.0\b/);
const old = { level: 10, format: 16 };
const [newestLevel, newestFormat] = [11, 17];

process.env.JINDOU_SEARCH_ON = 'true';

const begin = (rig) => rig.nodes.forEach((x) => { x.program = older; });

const expectFormat = (rig, format) =>
  assert.deepEqual(rig.nodes.map(formatOf), rig.nodes.map(() => format));

/** Returns a step that restarts the nodes `ids` in turn with `program`. */
const roll = (program, ...ids) => async (rig) => {
  for (const node of ids.map((x) => rig.all[x - 1])) {
    await mayStop(node, node);
    await node.stop();
    node.program = program;
    await rig.heal();
  }
};

const chatOf = (uid) => ({ login_uid: uid, channel_id: 'reader', channel_type: 1 });
const payloadOf = (content) => Buffer.from(JSON.stringify({ content })).toString('base64');

async function hitsOf(node, content) {
  const found = await node.must('/plugins/wk.plugin.search/usersearch',
    { uid: 'reader', payload: { content } });
  return found.total;
}

/** Sends a message from `uid` to the reader. Its text is `uid` and `word`. */
const write = (node, uid, word) => node.must('/message/send',
  { ...chatOf(uid), from_uid: uid, payload: payloadOf(uid + word) });

const textsOf = async (node, uid) => (await node.history('reader', uid, 1))
  .map((x) => JSON.parse(Buffer.from(x.payload, 'base64')).content);

/** Edits the first message of `uid`, and deletes the second one. */
async function revise(node, uid) {
  const [first] = await node.history('reader', uid, 1);
  return [
    await node.post('/message/update', { ...chatOf(uid), message_id: first.message_idstr,
      expected_version: '0', expected_content_epoch: '0', request_id: 'r1',
      payload: payloadOf(`${uid}edited`) }),
    await node.post('/message/delete', { ...chatOf(uid), message_seqs: [2] })];
}

/** Checks that `node` shows the result of `useRevisions` with `uid`. */
async function expectRevised(node, uid) {
  assert.deepEqual(await textsOf(node, uid), [`${uid}edited`]);
  assert.deepEqual(await textsOf(node, `${uid}gone`), []);
  await retry(async () => assert.deepEqual(
    [await hitsOf(node, `${uid}first`), await hitsOf(node, `${uid}edited`)], [0, 1]));
}

/** Edits and deletes messages of `uid` at `node`, and erases another user. */
async function useRevisions(rig, node, uid) {
  const gone = { uid: `${uid}gone` };
  await write(node, uid, 'first');
  await write(node, uid, 'second');
  await write(node, gone.uid, 'first');
  await retry(async () =>
    assert.deepEqual((await revise(node, uid)).map((x) => x.status), [200, 200]));
  assert.ok((await node.post('/user/erase', gone)).status < 300);
  await retry(async () =>
    assert.equal((await node.must('/user/erase_status', gone)).state, 'done'));
  for (const x of rig.nodes)
    await expectRevised(x, uid);
}

/** Uses profiles, groups and marks at `node`, and checks that all nodes show the result. */
async function useSocialData(rig, node, uid) {
  await useSocial(node, uid);
  const [first, ...others] = await Promise.all(rig.nodes.map((x) => readSocial(x, uid)));
  assert.deepEqual(first.members, [[uid, 1], [`${uid}-ben`, 2], [`${uid}-dan`, 0]]);
  others.forEach((x) => assert.deepEqual(x, first));
}

async function useFeatures(rig, node, uid) {
  await useRevisions(rig, node, uid);
  await useSocialData(rig, node, uid);
}

/** Replaces the disk of the last node, which then runs `program`. */
async function copyToLastNode(rig, program) {
  const node = rig.nodes.at(-1);
  await mayStop(node, node);
  await node.kill();
  node.program = program;
  await replace(rig, node);
  assert.deepEqual(groupsWith(node, 'snapshot-installed'), [1, 2]);
  expectFormat(rig, old.format);
  await rig.heal();
}

// In a step whose name starts with "rolling", no client may get an error.
test('scenario 10: nodes go forward and back in any order until finalized', () =>
  scenario('upgrade', { begin }, {
    'rolling forward, two nodes': roll(newer, 1, 2),
    async 'too early'(rig) {
      await assert.rejects(ask(rig.nodes[0], 'upgrade finalize'),
        /node 3 still runs an older version/);
      await useFeatures(rig, rig.nodes[0], 'atnew');
      return useFeatures(rig, rig.nodes[2], 'atold');
    },
    'rolling forward, the last node': roll(newer, 3),
    'rolling back': roll(older, 2, 1, 3),
    'rolling forward again': roll(newer, 3, 1, 2),
    async 'rolling on to the new level'(rig) {
      expectFormat(rig, old.format);
      const status = await ask(rig.nodes[0], 'upgrade status');
      assert.deepEqual([status.level, status.step], [old.level, 'finalize']);
      await order(rig.nodes[1], 'upgrade finalize');
      await membersAgree(rig);
      await retry(() => expectFormat(rig, newestFormat));
      await useFeatures(rig, rig.nodes[0], 'late');
    },
    async 'rolling back too late'(rig) {
      const [node] = rig.nodes;
      await mayStop(node, node);
      await node.stop();
      node.program = older;
      await assert.rejects(rig.start(node), new RegExp(`schema ${newestFormat}`));
      assert.notEqual(node.exit.code, 0);
      Object.assign(node, { program: newer, exit: undefined });
      await rig.start(node);
    },
  }));

test('scenario 11: a disk is lost in the middle of an upgrade', () =>
  scenario('upgrade-lost-disk', { begin }, {
    fill: (rig) => lengthenDataLogs(rig.nodes[0]),
    'rolling forward, two nodes': roll(newer, 2, 3),
    async 'lose the last old node'(rig) {
      const [one, two] = rig.nodes;
      await one.kill();
      await retry(() =>
        assert.rejects(ask(two, 'upgrade finalize'), /--without 1/));
      await order(two, 'upgrade finalize --without 1');
      one.program = newer;
      await replace(rig, one);
      assert.deepEqual(groupsWith(one, 'snapshot-installed'), [1, 2]);
      expectFormat(rig, newestFormat);
    },
    'rolling restart': roll(newer, 2),
  }));

// It ends with both releases running, so the last check compares their digests.
test('members are replaced across releases before the upgrade is finalized', () =>
  scenario('upgrade-snapshots', { begin }, {
    async fill(rig) {
      await lengthenDataLogs(rig.nodes[0]);
      await useFeatures(rig, rig.nodes[0], 'one');
    },
    async 'from the old release to the new one'(rig) {
      await copyToLastNode(rig, newer);
      await expectRevised(rig.nodes[2], 'one');
    },
    'rolling back the new member': roll(older, 3),
    'rolling forward, the other nodes': roll(newer, 1, 2),
    async 'from the new release to the old one'(rig) {
      await useFeatures(rig, rig.nodes[0], 'two');
      await copyToLastNode(rig, older);
      await expectRevised(rig.nodes[2], 'one');
      await expectRevised(rig.nodes[2], 'two');
    },
  }));

test('a member that was left out is rejected until it is upgraded', () =>
  scenario('upgrade-left-out', { begin }, {
    'rolling forward, two nodes': roll(newer, 1, 2),
    async 'finalize without the last node'(rig) {
      const [one, , three] = rig.nodes;
      await mayStop(one, three);
      await three.stop();
      await order(one, 'upgrade finalize --without 3');
      await rig.start(three);
      await three.says(new RegExp(
        `node 3 has ${old.level}, and node \\d needs ${newestLevel}. Upgrade jindou on node 3`));
      assert.equal((await three.readiness()).status, 503);
      await three.stop();
      assert.equal(formatOf(three), old.format);
      three.program = newer;
      await rig.heal();
      await retry(() => expectFormat(rig, newestFormat));
    },
  }));

// The load of the scenarios breaks the rules of moderation, so this test has none.
test('both releases share the data of moderation, and finalize keeps it', async (t) => {
  const providers = await PushProviders.start();
  t.after(() => providers.close());
  const cluster = await Cluster.plan(['--cluster.groups=2', ...publicOptions(providers)]);
  t.after(() => cluster.discard());
  begin(cluster);
  await cluster.run();
  const owners = [];
  const readAll = (node) => Promise.all(owners.map(async (x) =>
    ({ ...await readPublic(node, x), ...await readExpiring(node, x) })));
  let expected = [];
  const writeAt = async (node) => {
    assert.deepEqual(await readAll(node), expected);
    owners.push(`owner${owners.length}`);
    await usePublic(node, owners.at(-1));
    expected = await readAll(node);
    const { silenced, blocks, rows, reports, devices } = expected.at(-1);
    assert.deepEqual([silenced, blocks, rows, reports, devices].map((x) => x.length), [1, 1, 3, 2, 1]);
    for (const other of cluster.nodes)
      assert.deepEqual(await readAll(other), expected);
  };
  for (const node of cluster.nodes) {
    await writeAt(node);
    node.program = newer;
    await cluster.restart(node.id);
    await writeAt(node);
  }
  await retry(() => ask(cluster.node(1), 'upgrade finalize'));
  await retry(() => expectFormat(cluster, newestFormat));
  await writeAt(cluster.node(2));
});

/** Waits until the saved states of all members are at the same entries, and compares their digests. */
async function expectEqualDigests({ nodes }) {
  const cutsOf = (node) => JSON.parse(execFileSync('sqlite3', ['-readonly', '-json', '-cmd', '.timeout 5000',
    join(node.dataFolder, 'store.db'),
    "SELECT grp, applied, printf('%x', digest) AS digest FROM replica JOIN cut USING (rep) ORDER BY grp"]));
  const { rows } = await ask(nodes[0], 'raft');
  const [first, ...others] = await retry(() => {
    const all = nodes.map(cutsOf);
    for (const { group, commit } of rows) {
      const applied = new Set(all.map((x) => x[group].applied));
      assert.ok(applied.size === 1 && all[0][group].applied >= commit, `group ${group} stands at ${[...applied]}`);
    }
    return all;
  });
  others.forEach((x) => assert.deepEqual(x, first));
}

test('read marks give equal digests before and after they go to the row journal', async (t) => {
  const cluster = await Cluster.plan(['--cluster.groups=2']);
  t.after(() => cluster.discard());
  begin(cluster);
  await cluster.run();
  const room = { channel_id: 'room', channel_type: 2 };
  const subscribers = Array.from({ length: 12 }, (_, i) => `reader${i}`);
  await retry(() => cluster.node(1).must('/channel', { ...room, subscribers }));
  let last = 0;
  const readAll = async () => {
    const client_msg_no = `n${++last}`;
    await retry(() => cluster.node(1).must('/message/send',
      { ...room, from_uid: 'reader0', client_msg_no, payload: payloadOf('text') }));
    await Promise.all(subscribers.map((uid, i) =>
      retry(() => cluster.nodes[i % 3].must('/message/readed', { ...room, uid, read_seq: last }))));
    for (const node of cluster.nodes) {
      const { receipts } = await retry(() => node.must('/channel/receipts', room));
      assert.deepEqual(receipts.map((x) => x.read_seq), subscribers.map(() => last));
    }
    await expectEqualDigests(cluster);
  };
  for (const node of cluster.nodes) {
    await readAll();
    await cluster.restart(Object.assign(node, { program: newer }).id);
  }
  await readAll();
  await order(cluster.node(1), 'upgrade finalize');
  const journalRowsOf = (node) => Number(execFileSync('sqlite3', ['-readonly', '-cmd', '.timeout 5000',
    join(node.dataFolder, 'store.db'), 'SELECT count(*) FROM row_journal']));
  await retry(async () => {
    await readAll();
    assert.ok(cluster.nodes.every((x) => journalRowsOf(x) > 0));
  });
  // The first node has compacted its journals, the second reads them at its start, and the third has them in memory.
  await exportedText(cluster.node(1), 'reader1');
  assert.equal(journalRowsOf(cluster.node(1)), 0);
  await cluster.kill(2);
  await cluster.restart(2);
  await readAll();
});
