// Tests that the number of appliers changes nothing that is stored or read.
// Part of `make test`.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { appliersOption } from '../support/appliers.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

const options = ['--cluster.groups=8', clientApiOn, '--client-api.calls-per-second=0'];
const numbers = (count) => Array.from({ length: count }, (_, i) => i + 1);
const forAll = (all, action) => Promise.all(all.map(action));
const group = (id) => ({ channel_id: id, channel_type: 2 });
const textsOf = (messages) => messages.map((x) => atob(x.payload));

const create = (node, id, subscribers) => node.must('/channel', { ...group(id), subscribers });
const send = (node, id, text, more) =>
  node.must('/message/send', { ...group(id), from_uid: 'bot', payload: btoa(text), ...more });
const mark = (node, uid, id, read_seq) => new ClientApi(node, uid).ok('/message/readed', { ...group(id), read_seq });

/** Returns [last message, read mark] for each chat of a user, by its id. */
async function positionsOf(node, uid) {
  const rows = await node.must('/conversation/sync', { uid, msg_count: 1 });
  return Object.fromEntries(rows.map((x) => [x.channel_id, [x.last_msg_seq, x.readed_to_msg_seq]]));
}

test('a store opens whole with another number of appliers, also after a kill', async (t) => {
  // No state checkpoint comes before a kill, so the next appliers must apply the log.
  const node = new NodeProcess([...options, '--storage.cut-age=60s', '--storage.fold-age=60s']);
  t.after(() => node.discard());
  const ids = numbers(16).map((i) => `team${i}`);
  const runs = [[4, 'stop'], [1, 'kill'], [4, 'kill'], [1, 'stop'], [4, 'stop']];
  for (const [written, [appliers, end]] of runs.entries()) {
    node.nextAppliers = () => appliers;
    await node.run();
    if (written === 0) {
      await node.addUsers('ann');
      await forAll(ids, (id) => create(node, id, ['ann', 'bot']));
    } else {
      assert.deepEqual(await positionsOf(node, 'ann'), Object.fromEntries(ids.map((id) => [id, [written, written]])));
    }
    await forAll(ids, async (id) => {
      assert.deepEqual(textsOf(await node.history('ann', id, 2)), numbers(written).map((i) => `${id} ${i}`));
      await send(node, id, `${id} ${written + 1}`);
      await mark(node, 'ann', id, written + 1);
    });
    await node[end]();
  }
});

for (const names of [['applier'], ['applier', 'applier-2', 'applier-3', 'applier-4']])
  test(`the shell and the metrics show ${names.join(', ')}`, async (t) => {
    const node = await NodeProcess.startFor(t, ...options, appliersOption(names.length));
    const parts = async () => (await ask(node, 'busy', 'look')).rows.map((x) => x.part);
    await eventually(async () => (await parts()).length > 0, 'the first measurement');
    assert.deepEqual((await parts()).filter((x) => x.startsWith('applier')), names);
    const page = await node.metrics();
    for (const metric of ['busy_seconds_total', 'busy_ratio'])
      assert.deepEqual(page.match(new RegExp(`(?<=^jindou_${metric}\\{part=")applier[^"]*`, 'gm')).sort(), names);
    for (const name of names) {
      await eventually(async () => await node.metric(`jindou_busy_seconds_total{part="${name}"}`) > 0, `work of ${name}`);
      assert.equal((await ask(node, `show ${name}`)).actor, name);
    }
    await assert.rejects(ask(node, `show applier-${names.length + 1}`));
  });

// The commands of a group are in a channel of their own, which often has another applier.
test('commands reach exactly the members, while these change', async (t) => {
  const node = await NodeProcess.startFor(t, ...options, appliersOption(4));
  const ids = numbers(8).map((i) => `crew${i}`);
  const guestsOf = (id) => [`${id}-ann`, `${id}-ben`];
  const rounds = numbers(4);
  await forAll(ids, async (id) => {
    await create(node, id, ['bot', `${id}-owner`]);
    await forAll(guestsOf(id), async (uid) => {
      for (const i of rounds)
        for (const change of ['add', 'remove']) {
          await node.must(`/channel/subscriber_${change}`, { ...group(id), subscribers: [uid] });
          await send(node, id, `${uid} ${change} ${i}`, { header: { sync_once: 1 } });
        }
    });
  });
  await settle(node);
  // A guest may or may not have been a member when the other guest's commands were sent.
  const commandsOf = async (uid, guest) => textsOf(await node.must('/message/sync', { uid, limit: 100 }))
    .filter((x) => x.startsWith(guest));
  await forAll(ids, (id) => forAll(guestsOf(id), async (guest) => {
    assert.deepEqual(await commandsOf(guest, guest), rounds.map((i) => `${guest} add ${i}`));
    assert.deepEqual(await commandsOf(`${id}-owner`, guest),
      rounds.flatMap((i) => [`${guest} add ${i}`, `${guest} remove ${i}`]));
  }));
  assert.deepEqual(await commandsOf('stranger', ''), []);
});

test('a read of several groups has each acknowledged message and mark, between state checkpoints', async (t) => {
  const node = await NodeProcess.startFor(t, ...options, appliersOption(4), '--storage.cut-age=10ms');
  const uids = ['ann', 'ben', 'cem'];
  await node.addUsers(...uids);
  await forAll(uids, async (uid) => {
    const ids = numbers(6).map((i) => `${uid}-chat${i}`);
    /** The same as `positionsOf`, by the responses so far. */
    const known = Object.fromEntries(ids.map((id) => [id, [0, 0]]));
    async function check() {
      const before = Object.entries(known).filter(([, [last]]) => last > 0);
      const shown = await positionsOf(node, uid);
      for (const [id, positions] of before)
        assert.ok(positions.every((x, i) => shown[id]?.[i] >= x), `${id} has ${shown[id]} after ${positions}`);
    }
    await forAll(ids, async (id) => {
      await create(node, id, [uid, 'bot']);
      for (const seq of numbers(10)) {
        await send(node, id, 'hello');
        known[id] = [seq, seq - 1];
        await check();
        await mark(node, uid, id, seq);
        known[id] = [seq, seq];
        await check();
      }
    });
    assert.deepEqual(await positionsOf(node, uid), known);
  });
});
