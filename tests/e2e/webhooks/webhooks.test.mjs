// Checks that webhooks have the same bodies as in v2, and that none is lost
// when the node or the receiver fails.
// Part of `make test`.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { gunzipSync } from 'node:zlib';

import {
  BackEnd, inOrder, logIn, metricOf, nodeFor, say, textOf,
} from '../support/back_end.mjs';
import { eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

const recorded = JSON.parse(
  readFileSync(new URL('../../golden/webhooks.json', import.meta.url)));
const events = ['msg.notify', 'msg.offline'];

/**
 * Splits webhook bodies into one JSON text per message, and masks the values
 * that differ between runs.
 */
const masked = (bodies) => bodies
  .flatMap((x) => x.replace(/^\[|\]$/g, '').split(/,(?=\{"header)/))
  .map((x) => x
    .replace(/"message_id":(\d{15,}),"message_idstr":"\1"/, 'ID')
    .replace(/"client_msg_no":"[^"]+"/, 'NUMBER')
    .replace(/"message_seq":[1-9]\d*/, 'SEQ')
    .replace(/"timestamp":\d{10}/, 'TIME')
    .replace(/(?<="to_uids":\[)[^\]]*/, (uids) => uids.split(',').sort()))
  .sort();

async function pair(t, ...options) {
  const back = await BackEnd.start(t);
  return [back, await nodeFor(t, [...back.options, ...options])];
}

describe('webhooks', { concurrency: 4 }, () => {
  it('have the bodies that v2 has sent', async (t) => {
    const [back, node] = await pair(t, '--node.v2-rules=true');
    for (const [id, type, subscribers] of [
      ['team', 2, ['alice', 'ben', 'carol', 'dave']], ['alice|shop', 3, ['carol']],
      ['alice', 10, ['carol']], ['show', 9, ['alice', 'carol']]])
      await node.must('/channel',
        { channel_id: id, channel_type: type, subscribers });
    for (const x of recorded.cases) {
      back.requests = [];
      const clients = await Promise.all([...x.masters, ...x.slaves].sort()
        .map((uid) => logIn(t, node, uid, Number(x.masters.includes(uid)))));
      for (const send of x.sends)
        assert.equal((await clients[0].send(...send, { flags: 2 })).reason, 1);
      for (const call of x.calls)
        await node.must(...call);
      await settle(node);
      for (const event of events) {
        assert.deepEqual(masked(back.of(event).map((r) => r.text)), masked(x[event]), x.about);
        for (const { url, headers } of back.of(event))
          assert.deepEqual([url, headers['content-type']], [`/v2/webhook?event=${event}`, 'application/json']);
      }
      clients.forEach((client) => client.close());
      await settle(node);
      assert.equal(back.taken('user.onlinestatus').length, 2 * clients.length);
    }
  });

  it('lose nothing to a bad receiver or to kills of the node', async (t) => {
    const [back, node] = await pair(t, '--webhook.timeout=300ms');
    const sent = [];
    const talk = async () => {
      for (const to of ['ben', 'cat', 'dan', 'ben', 'eve']) {
        sent.push(`m${sent.length}`);
        await say(node, sent.at(-1), to);
      }
    };
    back.down();
    await talk();
    await eventually(() => /webhook-failed.*refused/.test(node.output), 'a line');
    await back.up();
    for (const hows of [['hang', 500], ['reset', 404], [200], ['garbage', 302]]) {
      await node.kill();
      back.answer = (x) => hows[back.of(x.event).length % hows.length];
      const before = back.of('msg.notify').length;
      await node.run();
      await talk();
      await eventually(() => back.of('msg.notify').length > before + 1
        || hows[0] === 200, 'two tries');
    }
    back.answer = () => 200;
    await back.hears('msg.offline', ...sent);
    assert.ok(inOrder(await back.hears('msg.notify', ...sent)));
    assert.deepEqual(back.of(undefined), [], 'no redirect is followed');
  });

  it('report each message once, and none from while they were off', async (t) => {
    const back = await BackEnd.start(t);
    const node = await nodeFor(t, []);
    for (const [i, on] of [true, true, false, true].entries()) {
      await say(node, `before ${i}`);
      // A stop does not wait for this webhook, and a start without webhooks drops it.
      if (!on)
        await settle(node);
      await node.stop();
      node.options = on ? back.options : ['--webhook.http-addr='];
      await node.run();
      if (on)
        await say(node, `on ${i}`).then(() => back.hears(events[0], `on ${i}`));
    }
    const ann = await logIn(t, node, 'ann');
    await ann.send('twice', 'ben', 1, { clientMsgNo: 'n' });
    await ann.send('twice', 'ben', 1, { clientMsgNo: 'n' });
    assert.equal((await ann.send('refused', 'strangers', 2)).reason, 3);
    const ack = await ann.send('last', 'ben');
    const [last] = await back.hears('msg.notify', 'last');
    assert.deepEqual([last.message_idstr, last.message_seq], [`${ack.id}`, ack.seq]);
    assert.deepEqual(back.taken('msg.notify').map(textOf),
      ['on 0', 'before 1', 'on 1', 'before 2', 'on 3', 'twice', 'last']);
  });

  it('report logins despite a hanging batch, and logouts at a stop', async (t) => {
    const [back, node] = await pair(t, '--webhook.timeout=60s',
      '--webhook.focus-events=user.onlinestatus');
    let release;
    back.answer = () => new Promise((done) => { release = done; });
    await logIn(t, node, 'bob');
    await eventually(() => release, 'the first batch');
    back.answer = () => 200;
    await logIn(t, node, 'alice-x', 1);
    (await logIn(t, node, 'alice-x')).close();
    await say(node, 'not in focus');
    const entries = () => back.taken('user.onlinestatus');
    await eventually(() => entries().length === 3, 'later logins');
    release(500);
    await node.stop();
    const of = (uid) => entries().filter((x) => x.startsWith(uid)).join(' ');
    assert.match(of('bob'), /^bob-1-1-(\d+)-1-1 bob-1-0-\1-0-0$/);
    assert.match(of('alice').replaceAll('alice-x', ''),
      /^-0-1-(\d+)-1-1 -1-1-(\d+)-1-2 -1-0-\2-0-1 -0-0-\1-0-0$/);
    assert.ok(Number.isSafeInteger(Number(of('bob').split('-')[3])));
    assert.equal(back.of('user.onlinestatus').length, back.requests.length);
  });

  it('name who was offline at a message, unless it is purged', async (t) => {
    const [back, node] = await pair(t, '--webhook.timeout=60s');
    const [team, gone] = ['team', 'gone']
      .map((id) => ({ channel_id: id, channel_type: 2 }));
    for (const x of [team, gone])
      await node.must('/channel', { ...x, subscribers: ['ben', 'cat', 'dan'] });
    const ben = await logIn(t, node, 'ben', 1);
    // The first requests have no response yet, so that no later one is on its
    // way during the changes.
    const release = [];
    back.answer = (x) => (x.event === 'msg.offline'
      ? new Promise((done) => { release.push(done); }) : 200);
    await say(node, 'secret', 'gone', 2);
    await say(node, 'hello', 'team', 2);
    await eventually(() => release.length === 2, 'the first attempts');
    ben.close();
    await logIn(t, node, 'cat', 1);
    await node.must('/channel/subscriber_remove', { ...team, subscribers: ['dan'] });
    await node.must('/channel/subscriber_add', { ...team, subscribers: ['eve'] });
    await node.must('/channel/purge', gone);
    await eventually(() => back.taken('user.onlinestatus').length === 3, 'logout');
    back.answer = () => 200;
    release.forEach((done) => done(503));
    const [hello] = await back.hears('msg.offline', 'hello');
    assert.deepEqual(hello.to_uids.sort(), ['cat', 'dan']);
    await settle(node, { timersOf: ['webhooks'] });
    assert.deepEqual(back.taken('msg.offline').map(textOf), ['hello']);
  });

  it('report the sessions lost in a crash after the next start', async (t) => {
    const [back, node] = await pair(t);
    await logIn(t, node, 'ann');
    const entries = () => back.taken('user.onlinestatus');
    await eventually(() => entries().length === 1, 'the login');
    await node.kill();
    await node.run();
    await eventually(() => entries().length === 2, 'the logout');
    assert.match(entries().join(' '), /^ann-1-1-(\d+)-1-1 ann-1-0-\1-0-0$/);
  });

  it('compress long lists, and have an address for agents', async (t) => {
    const agents = await BackEnd.start(t);
    const [back, node] = await pair(t, '--channel.subscriber-compress-of-count=1',
      `--webhook.agent-http-addr=${agents.url}`);
    const subscribers = Array.from({ length: 600 }, (_, i) => `u${i}`).sort();
    await node.must('/channel', { channel_id: 'g', channel_type: 2, subscribers });
    await say(node, 'agent', 'bot', 11);
    await say(node, 'all', 'g', 2);
    await say(node, 'one');
    const [all] = await back.hears('msg.offline', 'all');
    assert.deepEqual([all.to_uids, all.compress], [[], 'gzip']);
    assert.deepEqual(subscribers,
      JSON.parse(gunzipSync(Buffer.from(all.compress_to_uids, 'base64'))));
    assert.deepEqual((await back.hears('msg.offline', 'one'))[0].to_uids, ['ben']);
    await agents.hears('msg.notify', 'agent');
    await back.hears('msg.notify', 'all', 'one');
    await settle(node);
    assert.deepEqual([agents, back].map((x) => x.taken('msg.notify').length), [1, 2]);
  });

  it('show a receiver that lags, and what is dropped', async (t) => {
    const [back, node] = await pair(t, '--webhook.retry-time=1s');
    back.answer = () => 503;
    await say(node, 'late');
    const lag = () => metricOf(node, 'jindou_webhook_lag_seconds{event="msg.notify"}');
    const dropped = () => metricOf(node, 'jindou_webhook_offline_dropped_total');
    await eventually(() => back.of('msg.notify').length > 4, 'tries');
    await eventually(async () => await dropped() === 1 && await lag() > 1, 'lag');
    assert.match(JSON.stringify(await ask(node, 'webhooks', 'look')),
      /msg.notify[^}]*status 503, not 2xx/);
    back.answer = () => 200;
    await back.hears('msg.notify', 'late');
    await eventually(async () => await lag() === 0, 'no lag');
    assert.deepEqual(back.taken('msg.offline'), []);
  });
});
