// Many calls at once, and calls that get in each other's way.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { all, libraries } from '../support/libraries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';
import { eventually, NodeProcess, retryIfLate } from '../support/node_process.mjs';

const callsMax = 32;
const sent = [200, { data: { message_idstr: '1' } }];
const times = (count, make) => Array.from({ length: count }, (_, i) => make(i));
let node;

before(async () => { node = await NodeProcess.start('--cluster.groups=4'); });

after(() => {
  libraries.forEach((x) => x.close());
  return node.discard();
});

for (const library of libraries) describe(library.name, () => {
  async function setUp(t, rule, timeoutMs = 120_000) {
    const proxy = Object.assign(await LossyProxy.start(t, node.http), { rule });
    const chat = await library.open(proxy.url, { token: node.token, timeoutMs });
    return { proxy, chat, group: `${library.name} ${t.name}` };
  }

  it('limits its sends, and lets a stream and other calls pass them', async (t) => {
    let open;
    const gate = new Promise((resolve) => { open = resolve; });
    const isMailing = ({ path, text }) => path === '/message/send' && JSON.parse(text).channel_id === 'mailing';
    const { chat, proxy, group } = await setUp(t, (x) => isMailing(x) ? gate.then(() => sent) : undefined);
    const arrived = () => proxy.requests.filter(isMailing).length;
    const sends = Promise.all(times(150, () => chat.send({ group: 'mailing', text: 'hi' })));
    await eventually(() => arrived() >= callsMax, 'the first sends');
    await chat.groups.set(group, { members: ['ann'] });
    const stream = await chat.stream({ group });
    await stream.write('passes');
    await stream.write('');
    assert.equal((await all(chat.history({ group })))[0].text, 'passes');
    assert.equal(arrived(), callsMax);
    open();
    await sends;
    assert.equal(arrived(), 150);
  });

  // Five rounds last longer than the timeout. A busy machine can need more than that for one round,
  // so each further attempt doubles all times.
  it('does not count the time in the queue while other calls complete', (t) => {
    let nextMs = 400;
    return retryIfLate(2000, async () => {
      const roundMs = nextMs;
      nextMs *= 2;
      const { chat } = await setUp(t, () => sleep(roundMs, [200, {}]), 4.5 * roundMs);
      await Promise.all(times(5 * callsMax, () => chat.call('/any', {})));
    });
  });

  it('fails the waiting calls too when the node does not respond, and works again afterwards', async (t) => {
    // On a busy machine, the calls can start so far apart that each one gets its turn. Each
    // further attempt doubles the timeout.
    let timeoutMs = 1000;
    const { chat, proxy } = await eventually(async () => {
      const x = await setUp(t, () => 'hang', timeoutMs);
      timeoutMs *= 2;
      const results = await Promise.allSettled(times(5 * callsMax, () => x.chat.call('/features', {})));
      const unsent = results.filter(({ reason }) => reason.outcome === 'not_done').length;
      const arrived = x.proxy.requests.length;
      assert.ok(unsent + arrived <= results.length, `${unsent} count as not sent, and ${arrived} have arrived`);
      return unsent > 0 && x;
    }, 'a call that fails in the queue');
    proxy.rule = () => undefined;
    await Promise.all(times(2 * callsMax, () => chat.call('/features', {}, { timeoutMs: 120_000 })));
  });

  it('leaves one of two simultaneous assignments, and no mix', async (t) => {
    const { chat, group } = await setUp(t, () => undefined);
    const team = ['mara', 'omar'];
    await Promise.all(times(10, async (i) => {
      await Promise.all(team.map((agent) => chat.groups.set(group + i,
        { members: ['rita', agent], observers: team, notes: team, unread: true, labels: [agent] })));
      const { members, observers, labels: [agent] } = await chat.groups.get(group + i);
      assert.deepEqual([members, observers], [[agent, 'rita'], team.filter((x) => x !== agent)]);
    }));
  });

  it('reports a role that is impossible', async (t) => {
    const { chat, group } = await setUp(t, () => undefined);
    await chat.groups.set(group, { owner: 'ann', succession: true });
    await assert.rejects(chat.groups.set(group, { owner: '' }), { outcome: 'final', code: 'invalid_request' });
    await assert.rejects(chat.groups.set(group, { admins: times(101, (i) => `admin-${i}`) }),
      { outcome: 'final', code: 'limit_reached' });
  });
});
