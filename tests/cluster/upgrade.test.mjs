// Upgrades a cluster of release 0.2.0 under load. JINDOU_OLD_BIN_DIR names the
// directory with the programs of that release. `make upgrade-test` sets it.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';

import { binFolder } from '../e2e/support/node_process.mjs';
import { ask } from '../e2e/support/shell.mjs';
import { mayStop, membersAgree, order, replace, retry } from './operator.mjs';
import { query } from './rig.mjs';
import { groupsWith, lengthenDataLogs, scenario } from './scenario.mjs';

assert.ok(process.env.JINDOU_OLD_BIN_DIR, 'run `make upgrade-test`');
const [older, newer] = [process.env.JINDOU_OLD_BIN_DIR, binFolder]
  .map((x) => join(x, 'jindou-node'));

// Release 0.2.0 ignores this variable.
process.env.JINDOU_SEARCH_ON = 'true';

const begin = (rig) => rig.nodes.forEach((x) => { x.program = older; });

const formats = (rig) =>
  rig.nodes.map((x) => query(x, 'PRAGMA user_version')[0].user_version);

/** Returns a step that restarts the nodes `ids` in turn with `program`. */
const roll = (program, ...ids) => async (rig) => {
  for (const node of ids.map((x) => rig.all[x - 1])) {
    // Release 0.2.0 does not have `member can-stop`.
    const upgraded = rig.nodes.find((x) => x.program === newer);
    if (upgraded)
      await mayStop(upgraded, node);
    await node.stop();
    node.program = program;
    await rig.heal();
  }
};

const chat = { login_uid: 'editor', channel_id: 'reader', channel_type: 1 };
const payloadOf = (content) => Buffer.from(JSON.stringify({ content })).toString('base64');

async function hitsOf(node, content) {
  const found = await node.must('/plugins/wk.plugin.search/usersearch',
    { uid: 'reader', payload: { content } });
  return found.total;
}

/** Edits the first message of the chat. */
async function edit(node) {
  const { messages } = await node.must('/channel/messagesync', { ...chat, limit: 1 });
  return node.post('/message/update', { ...chat, message_id: messages[0].message_idstr,
    expected_version: '0', expected_content_epoch: '0', request_id: 'r1',
    payload: payloadOf('second') });
}

async function onlySearchWorks([node]) {
  await node.must('/message/send', { ...chat, from_uid: 'editor', payload: payloadOf('first') });
  await retry(async () => assert.equal(await hitsOf(node, 'first'), 1));
  for (const res of [await edit(node), await node.post('/user/erase', { uid: 'editor' }),
    await node.post('/message/delete', { ...chat, message_seqs: [1] })])
    assert.match(res.body.msg, /upgrade finalize/);
}

async function editingWorks(nodes) {
  await retry(async () => assert.equal((await edit(nodes[0])).status, 200));
  for (const node of nodes)
    assert.deepEqual([await hitsOf(node, 'first'), await hitsOf(node, 'second')], [0, 1]);
}

// In a step whose name starts with "rolling", no client may get an error.
test('scenario 10: nodes go forward and back in any order until finalized', () =>
  scenario('upgrade', { begin }, {
    'rolling forward, two nodes': roll(newer, 1, 2),
    async 'too early'(rig) {
      await assert.rejects(ask(rig.nodes[0], 'upgrade finalize'),
        /node 3 still runs an older version/);
      await assert.rejects(ask(rig.nodes[0], 'member remove 3'),
        /only after the upgrade is finalized/);
      await onlySearchWorks(rig.nodes);
    },
    'rolling forward, the last node': roll(newer, 3),
    'rolling back': roll(older, 2, 1, 3),
    'rolling forward again': roll(newer, 3, 1, 2),
    async 'rolling on to the new level'(rig) {
      assert.deepEqual(formats(rig), [6, 6, 6]);
      await ask(rig.nodes[1], 'upgrade finalize');
      await membersAgree(rig);
      await retry(() => assert.deepEqual(formats(rig), [8, 8, 8]));
      await editingWorks(rig.nodes);
    },
    async 'rolling back too late'(rig) {
      const [node] = rig.nodes;
      await mayStop(node, node);
      await node.stop();
      node.program = older;
      await assert.rejects(rig.start(node), /schema 8/);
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
      assert.deepEqual(formats(rig), [8, 8, 8]);
    },
    'rolling restart': roll(newer, 2),
  }));
