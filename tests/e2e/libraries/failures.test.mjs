// When each library retries and what it then reports, and what it does with wrong input.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { after, before, describe, it } from 'node:test';

import { freeAddresses } from '../support/cluster.mjs';
import { nowInSeconds } from '../support/jwt.mjs';
import { all, libraries, printed } from '../support/libraries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';
import { NodeProcess, retryIfLate } from '../support/node_process.mjs';

const [jwtSecret, webhookSecret] = ['the-jwt-secret'.repeat(3), 'the-webhook-secret'];
const send = '/message/send';
let node;

before(async () => { node = await NodeProcess.start('--cluster.groups=4'); });

after(() => {
  libraries.forEach((x) => x.close());
  return node.discard();
});

const { first } = LossyProxy;

function signed(body, secret = webhookSecret, time = nowInSeconds()) {
  const mac = createHmac('sha256', secret).update(`${time}.${body}`).digest('hex');
  return [Buffer.from(body), { 'X-Jindou-Signature': `t=${time},v1=${mac}` }];
}

for (const library of libraries) describe(library.name, () => {
  let groups = 0;
  const open = (urls, more) =>
    library.open(urls, { token: `${node.token}\n`, jwtSecret, webhookSecret, timeoutMs: 120_000, ...more });

  async function setUp(t, rule, more) {
    const proxy = Object.assign(await LossyProxy.start(t, node.http), { rule });
    const group = `${library.name}-${groups++}`;
    await node.must('/channel', { channel_id: group, channel_type: 2, subscribers: ['ann'] });
    const stored = async () => (await node.history('ann', group, 2)).length;
    return { proxy, group, stored, chat: await open([proxy.url, proxy.url], more) };
  }

  it('sends no card or line that clients would not trust', async (t) => {
    const { chat, group, stored } = await setUp(t, ({ path }) => path === '/features' && [200, { cards: 0, lines: 0 }]);
    const id = await chat.send({ group, text: 'hi' });
    const card = { group, text: 'Refund?', buttons: [{ id: 'yes', label: 'Yes' }] };
    for (const call of [() => chat.send(card), () => chat.edit(id, card), () => chat.sendLine({ sender: 'ann', to: 'ben', text: 'Paid' })])
      await assert.rejects(call, { code: 'needs_option', outcome: 'final', message: /moderation.reserved-types/ });
    assert.equal(await stored(), 1);
  });

  it('repeats any call that has certainly done nothing', async (t) => {
    const [dead] = await freeAddresses(1);
    const { proxy, group, stored } = await setUp(t, first(send, [400, { msg: 'busy', outcome: 'not_done' }], [429, '']));
    const chat = await open([`http://${dead}`, `${proxy.url}/`]);
    const { data } = await chat.call(send, { channel_id: group, channel_type: 2, payload: 'aGk=' });
    assert.deepEqual([proxy.count(send), await stored()], [3, 1]);
    const alone = await open(`http://${dead}`, { timeoutMs: 300 });
    await assert.rejects(alone.call(send, {}), { code: 'no_response' });
    await assert.rejects(alone.send({ group, text: 'hi' }), { outcome: 'not_done', code: 'no_response' });
    if (library.name === 'js') // The driver passes the integers of Python as JSON.
      assert.equal(data.message_id, data.message_idstr);
  });

  it('repeats a general call with an unknown result only if that is allowed', async (t) => {
    const { chat, proxy } = await setUp(t, first('/features', 'lose', 'lose'));
    await assert.rejects(chat.call('/features', {}), { outcome: 'unknown', status: undefined });
    assert.equal((await chat.call('/features', {}, { repeatable: true })).once, 1);
    assert.equal(proxy.count('/features'), 3);
    assert.match(await chat.call('/user/export', { uid: 'ann' }), /"type":"(end|more)"/, 'a page comes as text');
  });

  it('repeats no final error, and does not forget an unknown result', async (t) => {
    const final = [503, { msg: 'needs `upgrade finalize`', code: 'needs_upgrade', outcome: 'final' }];
    const { chat, proxy, group } = await setUp(t, first(send, final, 'lose', final));
    await assert.rejects(chat.send({ group, text: 'a' }),
      { outcome: 'final', code: 'needs_upgrade', status: 503, message: /finalize/ });
    await assert.rejects(chat.send({ group, text: 'b' }), { outcome: 'unknown', status: 503 });
    assert.equal(proxy.count(send), 3);
  });

  it('obeys Retry-After, and gives up at its deadline', async (t) => {
    const busy = (seconds) => [503, { outcome: 'not_done' }, { 'retry-after': seconds }];
    const { chat, proxy, group } = await setUp(t, first(send, busy(1), busy(1), ...Array(4).fill(busy(600))));
    const start = performance.now();
    await assert.rejects(chat.send({ group, text: 'hi' }), { outcome: 'not_done', status: 503 });
    assert.ok(performance.now() - start > 990);
    assert.equal(proxy.count(send), 4);
    proxy.rule = first('/channel/subscriber_add', undefined, busy(600), busy(600));
    await assert.rejects(chat.groups.add(group, Array.from({ length: 1001 }, (_, i) => `u${i}`)), { outcome: 'unknown' });
  });

  // An attempt ends after a silence of a third of the timeout.
  it('leaves a frozen node for the next one', (t) => retryIfLate(500, async () => {
    const { proxy, group, stored } = await setUp(t, ({ path }) => path === send ? 'hang' : undefined);
    const chat = await open([proxy.url, `http://${node.http}`], { timeoutMs: 1500 });
    await chat.send({ group, text: 'one' });
    await chat.send({ group, text: 'two' });
    assert.deepEqual([proxy.count(send), await stored()], [1, 2]);
    await assert.rejects((await open(proxy.url)).call(send, {}, { timeoutMs: 200 }), { code: 'no_response' });
  }));

  it('delivers the piece of a failed write with the next one', async (t) => {
    const { chat, group } = await setUp(t, first('/message/event', undefined, 'lose', [400, { outcome: 'final' }]));
    const stream = await chat.stream({ group });
    await stream.write('a');
    await stream.write('');
    await stream.write('b');
    await assert.rejects(stream.write(''), { outcome: 'unknown' });
    await stream.write('c');
    await stream.write('d');
    await stream.close();
    assert.equal((await all(chat.history({ group })))[0].text, 'abcd');
    await assert.rejects(stream.write('e'), /has ended/);
  });

  it('takes no other server for a node, and follows no redirect', async (t) => {
    const other = await LossyProxy.start(t, node.http);
    const { chat } = await setUp(t, first('/channel/flags', [200, '<p>Welcome'], [307, '', { location: other.url }]));
    for (const status of [200, 307])
      await assert.rejects(chat.users.ban('ann'), { outcome: 'final', status });
    assert.deepEqual(other.requests, []);
  });

  it('prints no secret', async (t) => {
    const { chat, proxy } = await setUp(t, first(send, 'lose', [502, `token: ${node.token}`]));
    const wrong = await open(proxy.url, { token: 'the-wrong-token' });
    const errors = await Promise.all([chat.call(send, {}), chat.call(send, {}), wrong.users.get('ann'),
      open('http://ann:the-password@127.0.0.1'), open(proxy.url, { token: 'the-\0token' })]
      .map((x) => x.then(assert.fail, (error) => error)));
    assert.deepEqual([errors[2].status, errors[2].outcome], [401, 'final']);
    for (const x of [chat, ...errors])
      assert.doesNotMatch(printed(x), new RegExp(`${node.token}|the-(jwt|webhook|wrong|password|.{1,4}token)`));
  });

  it('rejects wrong arguments before any request', async (t) => {
    const { chat, proxy, group } = await setUp(t, () => undefined, { jwtSecret: undefined, webhookSecret: '' });
    const signer = await open(proxy.url);
    for (const [call, message] of [
      [() => chat.send({ to: 'ann', text: 'no list would show this' }), /needs a sender/],
      [() => chat.send({ group, text: 'hi', key: 'k' }), /unknown option key|argument 'key'/],
      [() => chat.groups.set(group, { readonly: true }), /readonly/],
      [() => chat.users.erase('ann', { keepban: true }), /keepban/],
      [() => chat.send({ group, sender: '', text: 'hi' }), /sender must/],
      [() => chat.send({ group, to: 'ann', sender: 'ben', text: 'hi' }), /either group or to/],
      [() => chat.send({ group }), /text, or a payload/],
      [() => chat.send({ group, payload: 'hi' }), /payload must/],
      [() => chat.groups.set(group, { members: 'ann' }), /list of uids/],
      [() => chat.groups.set(group, { members: [7] }), /must be a string/],
      [() => chat.users.erase(''), /uid must/],
      [() => all(chat.history({ between: 'ab' })), /two uids/],
      [() => chat.call('@a.example/'), /begin with/],
      [() => chat.token('ann'), /jwt_?secret/i],
      [() => chat.webhooks.parse(...signed('[]', ''), 'msg.notify'), /webhook_?secret/i],
      [() => signer.token('ann@a.example'), /cannot contain/],
    ])
      await assert.rejects(call, { name: /TypeError|ValueError/, message });
    assert.deepEqual(proxy.requests, []);
  });

  it('accepts only a webhook that has a fresh signature and fits its name', async () => {
    const { webhooks } = await open(`http://${node.http}`, { webhookSecret: ['new', `literal:${webhookSecret}\n`] });
    assert.deepEqual(await webhooks.parse(...signed('["ann-0-1-7-1-1"]'), 'user.onlinestatus'),
      { name: 'user.onlinestatus', messages: [], raw: ['ann-0-1-7-1-1'],
        ...library.name !== 'js' && { reminder: undefined, polls: undefined, finished: undefined } });
    assert.deepEqual((await webhooks.parse(...signed('[]', 'new'), 'msg.notify')).messages, []);
    for (const [body, headers, name = 'msg.notify'] of [
      signed('[]', 'wrong'), signed('[]', 'new', nowInSeconds() - 900), signed('[]', 'new', nowInSeconds() + 900),
      [Buffer.from('[ ]'), signed('[]')[1]], [Buffer.from('[]'), {}], [Buffer.from('[]'), { 'x-jindou-signature': 't=é' }],
      [...signed('[]'), 'msg.unread'], [...signed('[]'), ''], signed('[{"header":{},"device_id":"a veto"}]'),
    ])
      await assert.rejects(webhooks.parse(body, headers, name), { name: 'WebhookError' });
  });
});
