// Changes memberships at random by every route, and then asks every route that
// takes a user, as every user. Each response must equal that of a model.
// JINDOU_SEED repeats a run, and JINDOU_ACCESS_ROUNDS sets its length.
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { description } from '../../scripts/api-reference.mjs';
import { Cluster } from '../e2e/support/cluster.mjs';
import { NodeProcess } from '../e2e/support/node_process.mjs';
import { changes } from './changes.mjs';
import { channelProbes, listProbes } from './probes.mjs';
import { World } from './world.mjs';

const seed = process.env.JINDOU_SEED ?? randomInt(1e9);
const rounds = Number(process.env.JINDOU_ACCESS_ROUNDS ?? 2);
const options = ['--search.on=true', '--demo.on=true', '--storage.reserve-bytes=0'];

/** The routes that take a user and that the read rule does not concern. */
const exempt = {
  'return no messages': ['/user/token', '/user/device_quit', '/user/erase_status',
    '/user/systemuids_add', '/user/systemuids_remove', '/route', '/connz', '/varz',
    '/conn/kick', '/conn/remove'],
  'send as any user': ['/message/sendbatch', '/message/event', '/import/messages'],
  'serve the operator': ['/user/export', '/import/devices', '/import/state'],
  'end the run': ['/user/erase'],
};

/** Returns the names of all fields and parameters in a part of the description. */
function fieldsIn(x) {
  if (typeof x !== 'object' || x === null)
    return [];
  if (x.$ref)
    return fieldsIn(x.$ref.split('/').slice(1).reduce((at, name) => at[name], description));
  return [...Object.keys(x.properties ?? {}), ...x.in ? [x.name] : [],
    ...Object.values(x).flatMap(fieldsIn)];
}

test('every route that takes a user is covered', () => {
  const takesUser = ({ parameters, requestBody }) =>
    fieldsIn([parameters, requestBody]).some((x) => /uids?$|^subscribers$/.test(x));
  const described = Object.keys(description.paths)
    .filter((x) => Object.values(description.paths[x]).some(takesUser));
  const demo = readFileSync(new URL('../../actors/http/api/demo/demo_endpoints.cpp',
    import.meta.url), 'utf8').match(/(?<=", ")\/demo\/\w+/g);
  const covered = [...Object.keys({ ...changes, ...listProbes, ...channelProbes }),
    ...Object.values(exempt).flat()];
  assert.deepEqual([...described, ...demo].filter((x) => !covered.includes(x)), []);
  assert.deepEqual(covered.filter((x) => !description.paths[x] && !demo.includes(x)), []);
});

async function compare(t, nodes) {
  t.diagnostic(`seed ${seed}`);
  const w = new World(nodes, `${seed} on ${nodes.length}`);
  await w.setUp();
  for (let round = 0; round < rounds; ++round) {
    const joins = Array(6).fill('/channel/subscriber_add');
    for (const path of w.dice.shuffle([...Object.keys(changes), ...joins])) {
      await w.change(path);
      await w.askLists();
    }
    await w.askAll();
  }
  await w.erase('eve');
  await w.askAll();

  const chat = w.channel((x) => x.type === 1);
  await w.must('/channel/purge', { ...chat.key, login_uid: 'ben' });
  assert.deepEqual((await w.must('/channel/messagesync', { ...chat.key, limit: 9 })).messages, []);
}

test('one node equals the model', async (t) => {
  const node = await NodeProcess.start(...options);
  t.after(() => node.discard());
  await compare(t, [node]);
});

test('three nodes equal the model', async (t) => {
  const cluster = await Cluster.start(...options);
  t.after(() => cluster.discard());
  await compare(t, cluster.nodes);
});
