// Each new feature fails with the code `needs_upgrade` in a cluster whose upgrade is not finalized.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';
import { fileURLToPath } from 'node:url';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { loadStore } from '../support/golden_stores.mjs';
import { all, libraries } from '../support/libraries.mjs';
import { eventually } from '../support/node_process.mjs';

const group = 'not-finalized';
const channel = { channel_id: group, channel_type: 2 };
const missing = { code: 'needs_upgrade', outcome: 'final' };
let cluster;
let node;
let message;

before(async () => {
  cluster = await Cluster.plan(['--cluster.groups=2', clientApiOn, '--moderation.reserved-types=1000-2000']);
  // These stores have level 6.
  for (const x of cluster.nodes)
    loadStore(fileURLToPath(new URL(`../../golden/data-v12/member-${x.id}`, import.meta.url)), x);
  await cluster.run();
  node = cluster.node(1);
  await eventually(async () => (await node.post('/channel', { ...channel, subscribers: ['uma'] })).status === 200,
    'the group');
  await node.addUsers('uma');
  const { data } = await node.must('/message/send', { ...channel, from_uid: 'uma', payload: btoa('{"type":1}') });
  message = { message_id: data.message_idstr };
});

after(() => {
  libraries.forEach((x) => x.close());
  return cluster.discard();
});

it('in the manager API', async () => {
  for (const [path, fields] of [
    ['/channel/settings', { labels: ['open'] }], ['/channel/settings', { frozen: 1 }], ['/channel/settings', { final_messages: 1 }],
    ['/channel/observer_add', { observers: ['omar'] }], ['/channel/erase', {}], ['/message/thread', { message_seq: 1 }],
    ['/message/stop', message], ['/message/choice', { ...message, choice: 'yes', uid: 'uma' }]]) {
    const { status, code, outcome, msg } = (await node.post(path, { ...channel, ...fields })).body;
    assert.deepEqual({ status, code, outcome }, { status: 503, ...missing }, `${path}: ${msg}`);
    assert.match(msg, /upgrade finalize/);
  }
});

it('sets a group in steps, and writes nothing if one of them needs the upgrade', async () => {
  const set = async (fields) => (await node.post('/channel/set', { channel_id: 'in-steps', ...fields })).body;
  const wanted = { name: 'Class', members: ['ann'], admins: ['tess'], read_only: 1, labels: [], observers: [], frozen: 0 };
  const { changed, atomic, group: made } = await set(wanted);
  assert.deepEqual([changed, atomic, made.version, made.members, made.admins, made.read_only],
    [1, 0, undefined, ['ann', 'tess'], ['tess'], 1]);
  for (const more of [{ frozen: 1 }, { final_messages: 1 }, { notes: ['ann'] }, { expected_version: 0 }])
    assert.equal((await set({ name: 'Other', ...more })).code, 'needs_upgrade');
  assert.deepEqual(await set(wanted), { changed: 0, atomic: 0, group: made });
});

it('for a card that names who may answer', async () => {
  const payload = btoa('{"type":1200,"content":"Refund?","buttons":[],"pressable_by":["uma"]}');
  const edit = { ...message, request_id: 'r', expected_version: '0', expected_content_epoch: '0' };
  for (const [path, fields] of [['/message/send', {}], ['/message/update', edit],
    ['/message/sendbatch', { from_uid: 'shop', subscribers: ['uma'] }]]) {
    const { code, outcome } = (await node.post(path, { ...channel, payload, ...fields })).body;
    assert.deepEqual({ code, outcome }, missing, path);
  }
});

it('in the client API', async () => {
  const uma = new ClientApi(node, 'uma');
  assert.equal(await uma.outcome('/message/thread', { ...channel, message_seq: 1 }), '503 needs_upgrade');
  assert.equal(await uma.outcome('/message/stop', { ...channel, ...message }), '503 needs_upgrade');
});

for (const library of libraries)
  it(`in ${library.name}`, async () => {
    const chat = await library.open(`http://${node.http}`, { token: node.token, timeoutMs: 120_000 });
    for (const call of [
      ...[{ labels: ['open'] }, { frozen: true }, { observers: ['omar'] }].map((x) => () => chat.groups.set(group, x)),
      ...[{ alertObservers: true }, { notes: ['omar'] }, { unread: true }].map((x) => () => chat.groups.set(group, x)),
      ...[{ alertAgain: true }, { expectedVersion: 1 }].map((x) => () => chat.groups.set(group, x)),
      () => chat.groups.add(group, ['omar'], { unread: true }),
      () => chat.groups.erase(group),
      () => chat.send({ group, text: 'Refund?', buttons: [{ id: 'yes', label: 'Yes' }] }),
      () => chat.send({ group, payload: { type: 1200, buttons: [], pressable_by: ['uma'] } }),
      () => chat.edit(message.message_id, { group, keepPresses: false }),
      () => chat.sendLine({ sender: 'uma', to: 'omar', text: 'Paid' }),
      () => chat.stream({ group, stoppableBy: ['uma'] }),
      () => all(chat.thread(message.message_id, { group }))])
      await assert.rejects(call, missing, String(call));
  });
