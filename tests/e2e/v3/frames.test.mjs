// Checks which sessions get the frames of WuKongIM v3, on a normal node and with v3's rules.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { becomes, chatNode, person } from '../support/adapter.mjs';
import { online } from '../support/js_client.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const hello = { type: 1, content: 'hello' };
const inBase64 = (x) => btoa(JSON.stringify(x));

let normal, v3;

before(async () => {
  normal = await chatNode();
  v3 = await chatNode('--node.v3-rules', '--auth.strict-payloads=false');
  for (const node of [normal, v3]) {
    await node.addUsers('ann', 'ben', 'cem');
    await node.must('/channel', { channel_id: 'club', channel_type: 2, subscribers: ['ann', 'ben'] });
    await settle(node);
  }
});

after(() => Promise.all([normal.discard(), v3.discard()]));

async function jsonLogin(t, url, uid) {
  const client = new JsonClient(url, uid, `${uid}-token`);
  t.after(() => client.close());
  client.result = await client.connect();
  return client;
}

const firstRecvOf = (client) => eventually(() => client.recvs[0], `the message for ${client.uid}`);

it('gives each session of one group its own form of a message', async (t) => {
  const [plain, asking] = [await jsonLogin(t, `ws://${normal.ws}`, 'ben'), await jsonLogin(t, `ws://${normal.ws}/v3`, 'ben')];
  assert.deepEqual([plain.result.serverVersion, asking.result.server_version], [5, 6]);
  const ann = await jsonLogin(t, `ws://${normal.ws}`, 'ann');
  await ann.request('send', { channelId: 'club', channelType: 2, payload: hello });
  assert.equal((await firstRecvOf(plain)).payload, inBase64(hello));
  assert.deepEqual((await firstRecvOf(asking)).payload, hello);
  assert.deepEqual([await plain.ping(), await asking.ping()], [{}, null]);
});

it('names the system account for a session with the forms of v3', async (t) => {
  const sessions = [await jsonLogin(t, `ws://${normal.ws}/v3`, 'ben'), await jsonLogin(t, `ws://${normal.ws}`, 'ben')];
  await normal.must('/message/send', { subscribers: ['ben'], header: { sync_once: 1 }, payload: inBase64(hello) });
  const [asking, plain] = await Promise.all(sessions.map((x) => eventually(() => x.recvs.find((m) => m.channelType === 8), 'the command')));
  assert.deepEqual([asking.fromUid, `${asking.channelId}____cmd`], ['____system', plain.channelId]);
  assert.equal(plain.fromUid, '');
});

it('has those forms at each address with the rules of v3', async (t) => {
  for (const url of [`ws://${v3.ws}/any`, `tcp://${v3.tcp}`]) {
    const cem = await jsonLogin(t, url, 'cem');
    await assert.rejects(cem.send('club', 2, hello), { code: 3, message: 'ReasonSubscriberNotExist' });
  }
});

it('keeps the forms of its own client with the rules of v3', async (t) => {
  const dan = await online(t, v3.url, 'dan');
  const cem = await jsonLogin(t, `ws://${v3.ws}`, 'cem');
  await cem.send('dan', 1, hello);
  await becomes(() => dan.heard.map((x) => x.text), ['hello']);
  await dan.send(person('cem'), 'back');
  await eventually(() => cem.recvs.some((x) => x.payload.content === 'back'), 'the reply');
  assert.deepEqual(dan.errors, []);
});

it('passes on a command of a client only with the rules of v3', async (t) => {
  const ring = async (node) => (await jsonLogin(t, `ws://${node.ws}/v3`, 'ann'))
    .send('ben', 1, { type: 99, cmd: 'ring' }, { header: { noPersist: true } });
  await assert.rejects(ring(normal), { code: 11 });
  assert.equal((await ring(v3)).reasonCode, 1);
});

it('speaks version 6 with one client and version 5 with another', async () => {
  const [ann, ben, old] = [await normal.login('ann', { version: 7 }),
    await normal.login('ben', { version: 6 }), await normal.login('ben')];
  assert.deepEqual([ann, ben, old].map((x) => x.connack.serverVersion), [6, 6, 5]);
  const send = (to, type, clientMsgNo, text = JSON.stringify(hello)) => ann.send(text, to, type, { clientMsgNo });
  const stored = await send('ben', 1, 'n1');
  assert.deepEqual([stored.reason, stored.seq, stored.clientMsgNo], [1, 1, 'n1']);
  for (const client of [ben, old]) {
    const x = await eventually(() => client.recvs.find((m) => m.clientMsgNo === 'n1'), 'the message');
    assert.deepEqual([x.id, x.seq, x.keyIsRight, JSON.parse(x.text)], [stored.id, 1, true, hello]);
  }
  const rejected = [await send('others', 2, 'n2'), await send('ben', 1, 'n3', 'no JSON')];
  assert.deepEqual(rejected.map((x) => [x.reason, x.clientMsgNo]), [[3, 'n2'], [11, 'n3']]);
  assert.equal((await old.send(JSON.stringify(hello), 'ann')).clientMsgNo, undefined);
});
