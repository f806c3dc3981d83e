// Checks the rules of access that need no option, and those that `node.v2-rules` keeps.
// Part of `make test`.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { base64, group } from '../support/api.mjs';
import { clientApiOn, clientCall, storedToken } from '../support/client_api.mjs';
import { httpCall } from '../support/http_call.mjs';
import { outcomeOf, tryLogin } from '../support/jwt.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { newGroup, statusLine } from '../support/raw_chat.mjs';
import { settle } from '../support/settle.mjs';

const tokenless = ['--http.manager-token-on=false', '--gateway.trusted-proxies=127.0.0.1', '--demo.on'];

test('without a manager token, foreign pages and public addresses get only the open calls', async (t) => {
  const node = await NodeProcess.startFor(t, ...tokenless, '--http.allowed-networks=198.51.100.0/24');
  const ask = (path, headers, address = node.http) => httpCall(address, path, { headers });
  const [page, stranger] = [{ origin: 'https://evil.example' }, { 'x-forwarded-for': '10.0.0.1, 203.0.113.7' }];
  for (const headers of [page, stranger, { 'x-real-ip': '203.0.113.7' }, { 'x-forwarded-for': 'unknown' },
    { host: 'evil.example', 'user-agent': 'Mozilla/5.0' }]) {
    const { status, text } = await ask('/connz', headers);
    assert.match(`${status} ${text}`, /^403 .*http\.allowed-networks/, JSON.stringify(headers));
    assert.equal((await ask('/backup', headers, node.monitor)).status, 403);
    for (const path of ['/route', '/health', '/readyz', '/demo/setup'])
      assert.equal((await ask(path, headers)).status, 200, path);
  }
  for (const headers of [{}, { host: 'im.example' }, { 'x-forwarded-for': '198.51.100.7' }])
    assert.equal((await ask('/connz', headers)).status, 200);
});

test('a manager token works from everywhere', async (t) => {
  const node = await NodeProcess.startFor(t, '--gateway.trusted-proxies=127.0.0.1');
  const headers = { token: node.token, origin: 'https://admin.example', 'x-forwarded-for': '203.0.113.7' };
  assert.equal((await httpCall(node.http, '/connz', { headers })).status, 200);
});

for (const v2 of [false, true])
  test(`visitors, login_uid and private events with node.v2-rules=${v2}`, async (t) => {
    const node = await NodeProcess.startFor(t, `--node.v2-rules=${v2}`, '--http.manager-token-on=false');
    assert.equal(await outcomeOf(node, '____manager', ''), 2);
    const visitor = await tryLogin(node, 'v___vstr', '');
    t.after(() => visitor.close());
    assert.equal(visitor.outcome, v2 ? 1 : 2);
    if (v2)
      assert.equal((await visitor.send('Hello', 'ann', 1)).reason, 11);

    await node.addUsers('ann');
    await node.must('/user/systemuids_add', { uids: ['robot'] });
    for (const channel_type of [2, 251]) {
      const chat = { channel_id: 'team', channel_type };
      await node.must('/channel/subscriber_add', { ...chat, subscribers: ['ann'] });
      await node.must('/message/send', { ...chat, from_uid: 'ann', payload: base64('Hello') });
      for (const uid of ['ann', '____system', 'robot', 'ben']) {
        const reads = uid !== 'ben' || (v2 && channel_type !== 2);
        assert.equal((await node.post('/channel/messagesync', { ...chat, login_uid: uid })).status, reads ? 200 : 403);
        assert.equal((await node.must('/conversation/syncByChannels', { uid, channels: [chat] })).length, +reads);
      }
    }

    const ann = await node.login('ann');
    t.after(() => ann.close());
    const stream = { ...group('team'), from_uid: 'ann', client_msg_no: 'stream' };
    await node.must('/message/send', { ...stream, is_stream: 1, payload: base64('{}') });
    for (const visibility of ['private', 'restricted', 'public'])
      await node.must('/message/event', { ...stream, visibility, event_id: visibility, event_key: visibility,
        event_type: 'stream.delta', payload: { kind: 'text', delta: 'x' } });
    await settle(node);
    assert.deepEqual(ann.events.map((x) => x.id), v2 ? ['private', 'restricted', 'public'] : ['public']);
  });

test('a user can forge no type of the back end, and keeps its extra, also without moderation', async (t) => {
  const node = await NodeProcess.startFor(t, clientApiOn, '--auth.strict-payloads=false');
  const { back, ann } = await newGroup(node);
  const own = await ann.send();
  for (const payload of [{ type: 99, cmd: 'messageEerase' }, { type: 1200 }, statusLine()]) {
    assert.equal((await ann.attempt(payload)).reason, 11);
    assert.match(await ann.edit(own, payload), /^40[03] /);
    await back.send(payload);
  }
  await ann.send('no JSON');
  const { cards, lines } = await node.must('/features', {});
  assert.deepEqual([cards, lines], [1, 1]);

  const profile = { channel_id: ann.uid, channel_type: 1 };
  const change = async (extra) =>
    (await clientCall(node, storedToken(ann.uid), '/channel/profile', { ...profile, name: 'Ann', extra })).status;
  assert.equal(await change({ plan: 'own' }), 200);
  await node.must('/channel/profile', { ...profile, extra: { plan: 'free', team: 7 } });
  assert.deepEqual([await change({ plan: 'gold' }), await change({}), await change({ team: 7, plan: 'free' })],
    [403, 403, 200]);
});
