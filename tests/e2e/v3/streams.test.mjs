// Tests the events of streamed messages with the rules of WuKongIM v3.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Api, group, plain, words } from '../support/api.mjs';
import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const options = ['--node.v3-rules', '--auth.token-auth-on=false'];

let node, api;

before(async () => {
  node = await NodeProcess.start(...options);
  api = await Api.of(node);
});

after(() => node.discard());

async function logIn(t, uid) {
  const client = new Client(uid, 't', { deviceFlag: 1 });
  t.after(() => client.close());
  await client.login(node.tcp);
  return client;
}

async function newGroup(id, at = api) {
  await at.ok('/channel', { ...group(id), subscribers: ['bot', 'ann', 'ben'] });
  return group(id);
}

const dataOf = (client) => client.events.map((x) => JSON.parse(x.data));
const textOf = async (at, chat) => plain((await at.last(chat)).stream_data);

test("the events of a client's message name it, and the peer of each reader", async (t) => {
  const [bot, ann] = [await logIn(t, 'bot'), await logIn(t, 'ann')];
  const ack = await bot.send('{"type":1}', 'ann', 1, { setting: 2, clientMsgNo: 'reply' });
  await ann.send('{"type":1}', 'bot', 1, { setting: 2, clientMsgNo: 'reply' });
  const delta = { channel_id: 'ann', channel_type: 1, from_uid: 'bot', client_msg_no: 'reply', event_id: 'e',
    event_type: 'stream.delta', payload: words('one') };
  await api.ok('/message/event', delta);
  await api.ok('/message/event', delta);
  await settle(node);
  const namesOf = (client) => dataOf(client).map((x) => [x.channel_id, x.message_id, x.message_seq]);
  assert.deepEqual(namesOf(ann), [['bot', String(ack.id), '1']]);
  assert.deepEqual(namesOf(bot), [['ann', String(ack.id), '1']]);
});

test('each member of a group gets the form of its address, also without those rules', async (t) => {
  const own = await NodeProcess.startFor(t, '--auth.token-auth-on=false');
  const at = await Api.of(own);
  const all = [['ann', ''], ['ann', '/v3'], ['ben', '/v3'], ['ben', '']]
    .map(([uid, path]) => new JsonClient(`ws://${own.ws}${path}`, uid, 't'));
  t.after(() => all.forEach((x) => x.close()));
  await Promise.all(all.map((x) => x.connect()));
  const event = await at.stream(await newGroup('forms', at), 'forms');
  await at.ok(...event('delta', words('one')));
  await settle(own);
  assert.deepEqual(all.map((x) => typeof dataOf(x)[0].message_id), ['number', 'string', 'string', 'number']);
});

test('an event that does not fit its message stores nothing', async () => {
  const chat = await newGroup('misfit');
  const event = await api.stream(chat, 'misfit');
  const deleted = await api.stream(chat, 'deleted');
  await api.ok('/message/delete', { ...chat, message_seqs: [2] });
  await api.appends(0, async () => {
    for (const more of [{ from_uid: 'ann' }, { message_id: 1 }, group('unknown')])
      await api.refuses(/^message not found/, ...event('open', {}, more));
    await api.refuses(/^message not found/, ...deleted('open'));
    await api.refuses(/__finish__/, ...event('snapshot', {}, { event_key: '__finish__' }));
    for (const more of [{ wake_uids: ['ann'] }, { wake_all: true }, { headers: { a: 'b' } }])
      await api.refuses(/not supported/, ...event('finish', {}, more));
  });
  assert.equal((await api.ok(...event('open'))).data.from_uid, 'bot');
});

test('a retry changes nothing after a kill and after a stop of the node', async () => {
  const chat = await newGroup('restart');
  const event = await api.stream(chat, 'restart');
  const first = event('delta', words('one'));
  await api.ok(...first);
  for (const end of ['kill', 'stop']) {
    await api.ok(...event('delta', words(` ${end}`)));
    await node[end]();
    await node.run();
    await api.ok(...first);
  }
  assert.equal(await textOf(api, chat), 'one kill stop');
});

test('a retry changes nothing at another node', async (t) => {
  const cluster = await Cluster.start(...options);
  t.after(() => cluster.discard());
  const all = await Promise.all(cluster.nodes.map((x) => Api.of(x)));
  const chat = await newGroup('cluster', all[0]);
  const event = await all[0].stream(chat, 'cluster');
  const deltas = ['a', 'b', 'c'].map((x) => event('delta', words(x)));
  for (const [i, delta] of deltas.entries())
    await all[i].ok(...delta);
  await Promise.all(all.flatMap((at) => deltas.map((x) => at.ok(...x))));
  assert.deepEqual(await Promise.all(all.map((at) => textOf(at, chat))), ['abc', 'abc', 'abc']);
});
