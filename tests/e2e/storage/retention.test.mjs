// Tests retention policies, purges and message expiry on a single node and on
// three nodes.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { damage, erased, say } from '../support/verbs.mjs';

const quick = ['--cluster.groups=2', '--retention.interval=100ms',
  '--storage.cut-age=20ms', '--storage.fold-age=100ms'];
const until = (probe) => eventually(probe, String(probe), 60_000);
const group = (id) => ({ channel_id: id, channel_type: 2 });

async function send(node, id, count, more = {}) {
  await node.must('/channel', { ...group(id), subscribers: ['ann', 'ben'] });
  const payload = Buffer.from(`words of ${id} `.repeat(400)).toString('base64');
  const ids = [];
  for (let n = 0; n < count; ++n)
    ids.push((await node.must('/message/send',
      { ...group(id), from_uid: 'ann', payload, ...more })).data.client_msg_no);
  return ids;
}

const seqs = async (node, id) =>
  (await node.history('ann', id, 2)).map((x) => x.message_seq);

const removed = async (node, id) =>
  (await node.must('/retention/get', group(id))).removed_to_seq;

const shrink = (node) => spawnSync(node.program,
  [`--node.data-dir=${node.dataFolder}`, '--shrink'], { encoding: 'utf8' });

const file = (node) => readFileSync(join(node.dataFolder, 'store.db'));

describe('retention', { concurrency: true }, () => {
  test('a node keeps what policies say, and gives space back', async (t) => {
    const node = await NodeProcess.startFor(t, ...quick);
    const numbers = await send(node, 'a', 70);
    for (const id of ['b', 'c', 'd', 'kept', 'secret'])
      await send(node, id, 3);
    for (const body of [{ channel_type: 2 }, { ...group('a'), max_age: -1 },
      { ...group('a'), all_channels: 1 }, { channel_id: 'a', channel_type: 1 }])
      assert.equal((await node.post('/retention/set', { max_count: 0, ...body }))
        .status, 400);
    assert.equal((await node.post('/retention/set',
      { ...group('a'), 'max-count': 5 })).status, 400);
    await node.must('/retention/set', { ...group('kept'), max_count: 0 });
    await node.must('/retention/set',
      { all_channels: 1, channel_type: 2, max_count: 2 });
    await node.must('/channel/purge', group('secret'));
    assert.deepEqual(await seqs(node, 'secret'), []);
    await until(async () => await node.metric('jindou_messages_removed_total') === 74);
    const found = await node.must('/messages', { ...group('a'),
      message_seqs: [68, 69], client_msg_nos: [numbers[0], numbers[69]] });
    assert.deepEqual(found.messages.map((x) => x.message_seq), [69, 70]);
    const chats = await node.must('/conversation/sync',
      { uid: 'ben', msg_count: 1 });
    assert.deepEqual(chats.map((x) => `${x.channel_id} ${x.unread}`).sort(),
      ['a 2', 'b 2', 'c 2', 'd 2', 'kept 3']);
    assert.equal(await node.metric('jindou_messages_damaged'), 0);

    assert.match(shrink(node).stderr, /Stop the other process/);
    await node.stop();
    await node.run();
    await send(node, 'kept', 1);
    await node.kill();
    const before = file(node).length;
    assert.equal(shrink(node).status, 0);
    assert.ok(file(node).length < before - 200_000);
    assert.ok(!file(node).includes('words of secret'));
    await node.run();
    assert.deepEqual(await seqs(node, 'a'), [69, 70]);
    assert.deepEqual(await seqs(node, 'kept'), [1, 2, 3, 4]);
  });

  test('a one-to-one chat is found by each of its names', async (t) => {
    const node = await NodeProcess.startFor(t, ...quick);
    for (const id of ['ben', 'ann@ben', 'ben@ann']) {
      await say(node, 'hi');
      await node.must('/channel/purge',
        { channel_id: id, channel_type: 1, login_uid: 'ann' });
      assert.deepEqual(await node.history('ann', 'ben', 1), [], id);
    }
    await node.must('/retention/set',
      { channel_id: 'bot', channel_type: 11, login_uid: 'ann', max_count: 7 });
    assert.equal((await node.must('/retention/get',
      { channel_id: 'ann@bot', channel_type: 11 })).max_count, 7);
  });

  test('options turn on expiry and age for what is stored', async (t) => {
    const node = await NodeProcess.startFor(t, ...quick);
    const choose = async (option) => {
      await node.stop();
      node.options = [...quick, option];
      await node.run();
    };
    for (const expire of [0, 1, 3600])
      await send(node, 'a', 1, { expire });
    await choose('--retention.expire-on=true');
    await until(async () => String(await seqs(node, 'a')) === '1,3');
    assert.equal(await node.metric('jindou_messages_damaged'), 0);
    await choose('--retention.max-age=1s');
    await until(async () => await removed(node, 'a') === 3);
  });

  test('a corrupt page of purged messages does not stop the node', async (t) => {
    // A step that meets a corrupt page erases nothing. At this rate, the rows take several.
    const node = await NodeProcess.startFor(t, ...quick, '--retention.rate=2000');
    const messages = Array.from({ length: 200 }, (_, i) => ({
      message_seq: i + 1, message_id: i + 1, timestamp: 1,
      payload: btoa(`<${i + 1}>`.padEnd(900)) }));
    await node.must('/import/messages',
      { channels: [{ ...group('a'), messages }] });
    await send(node, 'kept', 5);
    await node.stop();
    for (const text of ['<30>', '<190>'])
      damage(node.dataFolder, text, true);
    await node.run();
    await node.must('/channel/purge', group('a'));
    await until(async () => await removed(node, 'a') === 200);
    await erased(node);
    assert.deepEqual(await seqs(node, 'kept'), [1, 2, 3, 4, 5]);
    await node.stop();
    assert.match(node.output, /erasure-damaged.* in a corrupt page/);
    assert.match(node.output, /erasure-damaged.* next to a corrupt page/);
    assert.ok(file(node).toString('latin1').match(/<\d+> {99}/g).length < 150);
    assert.equal(String(spawnSync('sqlite3', [join(node.dataFolder, 'store.db'),
      'SELECT count(*) FROM erasure']).stdout), '0\n');
  });

  test('three nodes remove nothing while one is away', async (t) => {
    const cluster = await Cluster.start(...quick);
    t.after(() => cluster.discard());
    const [one, two, three] = cluster.nodes;
    await three.stop();
    await send(one, 'secret', 70);
    await two.must('/channel/purge', group('secret'));
    assert.deepEqual(await seqs(one, 'secret'), []);
    await until(async () => await one.metric('jindou_retention_held_groups')
      + await two.metric('jindou_retention_held_groups') > 0);
    assert.equal(await removed(one, 'secret'), 0);
    await cluster.restart(3);
    await until(async () => await removed(three, 'secret') === 70);
    await three.kill();
    await send(two, 'later', 2);
    await cluster.restart(3);
    for (const node of cluster.nodes) {
      assert.deepEqual(await seqs(node, 'later'), [1, 2]);
      assert.equal(await node.metric('jindou_messages_damaged'), 0);
    }
    await Promise.all(cluster.nodes.map((x) => x.stop()));
    for (const node of cluster.nodes) {
      assert.equal(shrink(node).status, 0);
      assert.ok(!file(node).includes('words of secret'));
    }
  });
});
