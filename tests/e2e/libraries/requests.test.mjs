// The requests with which each library sets and lists groups.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';

import { Alerted } from '../support/alerted.mjs';
import { all, libraries } from '../support/libraries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';
import { NodeProcess } from '../support/node_process.mjs';

let node;
before(async () => { node = await NodeProcess.start('--cluster.groups=4'); });

after(() => {
  libraries.forEach((x) => x.close());
  return node.discard();
});

it('causes one push and one reminder for each user whom a change of a ticket concerns', async (t) => {
  const world = await Alerted.start();
  t.after(() => world.stop());
  const teamOf = ({ name }) => [`${name}-mara`, `${name}-omar`];
  await world.register(...libraries.flatMap(teamOf));
  /** Takes a step with each library, and checks the totals of both users. */
  const check = async (step, expected) => {
    await Promise.all(libraries.map(async (x) =>
      step(await x.open(`http://${world.node.http}`, { token: world.node.token, timeoutMs: 120_000 }), x.name, teamOf(x))));
    await world.settle();
    for (const x of libraries)
      assert.deepEqual(teamOf(x).map((uid) => world.of(uid).map((y) => y.length)), expected.map((n) => [n, n]), x.name);
  };
  const save = (agent, alertObservers) => (chat, group, team) => chat.groups.set(group,
    { members: ['rita', ...team.filter((_, i) => i === agent)], observers: team, notes: team, alertObservers, unread: agent >= 0 });
  await check(async (chat, group, team) => {
    await save(-1, true)(chat, group, team);
    await chat.send({ group, sender: 'rita', text: 'It is cold' });
  }, [1, 1]);
  await check(save(0, false), [2, 1]);
  await check(save(1, false), [2, 2]);
});

for (const library of libraries) describe(library.name, () => {
  async function setUp(t) {
    const proxy = await LossyProxy.start(t, node.http);
    const chat = await library.open(proxy.url, { token: node.token, timeoutMs: 120_000 });
    const group = `${library.name} ${t.name}`;
    return { chat, proxy, group };
  }

  it('sets a group with one write, and only reads if nothing differs', async (t) => {
    const { chat, proxy, group } = await setUp(t);
    const options = { name: 'A', members: ['ann'], labels: [], alertObservers: false, notes: ['ann'], readOnly: true };
    assert.deepEqual([await chat.groups.set(group, options), await chat.groups.set(group, options)], [true, false]);
    const body = { channel_id: group, channel_type: 2, name: 'A', members: ['ann'], labels: [], alert_observers: 0,
      notes: ['ann'], read_only: 1 };
    assert.deepEqual(proxy.requests.map((x) => [x.path, JSON.parse(x.text)]),
      [{ ...body, dry_run: 1 }, body, { ...body, dry_run: 1 }].map((x) => ['/channel/set', x]));
  });

  it('sets a group only at the expected version', async (t) => {
    const { chat, group } = await setUp(t);
    assert.equal(await chat.groups.set(group, { members: ['rita'], expectedVersion: 0 }), true);
    const { version } = await chat.groups.get(group);
    const take = (agent) => chat.groups.set(group, { members: ['rita', agent], expectedVersion: version });
    assert.deepEqual([await take('mara'), await take('mara')], [true, false]);
    await assert.rejects(take('omar'), { code: 'version_conflict', outcome: 'final', status: 409 });
    await assert.rejects(chat.groups.set(group, { expectedVersion: '1' }), { name: 'TypeError' });
    assert.deepEqual((await chat.groups.get(group)).members, ['mara', 'rita']);
  });

  it('reads all pages of a large group', async (t) => {
    const { chat, group } = await setUp(t);
    const members = Array.from({ length: 2001 }, (_, i) => `u${1000 + i}`);
    await chat.groups.set(group, { members });
    assert.deepEqual((await chat.groups.get(group)).members, members);
  });

  // A function does not reach Python from here, so python_only.py has this test.
  if (library.name === 'js') it('names the barred users also if it writes nothing', async (t) => {
    const { chat, group } = await setUp(t);
    await chat.groups.set(group, { publicRead: true });
    await chat.groups.bar(group, 'mal');
    const skipped = [];
    for (const writes of [true, false])
      assert.equal(await chat.groups.set(group, { members: ['ann', 'mal'], onSkipped: (x) => skipped.push(x) }), writes);
    assert.deepEqual(skipped, [['mal'], ['mal']]);
  });

  it('assigns more members than one request can name', async (t) => {
    const { chat, group } = await setUp(t);
    await chat.groups.add(group, Array.from({ length: 501 }, (_, i) => `u${i}`), { unread: true });
    assert.equal((await chat.groups.get(group)).members.length, 501);
  });

  it('lists all pages, also after an empty or a failed one', async (t) => {
    const { chat, proxy } = await setUp(t);
    const pages = [[200, { uids: ['a1'], more: 1, next: 'x' }], [503, { outcome: 'not_done' }],
      [200, { uids: [], more: 1, next: 'y' }], [200, { uids: ['a2'], more: 0 }]];
    proxy.rule = LossyProxy.first('/user/list', ...pages);
    assert.deepEqual(await all(chat.users.list('a')), ['a1', 'a2']);
    assert.deepEqual(proxy.requests.map((x) => JSON.parse(x.text).after), [undefined, 'x', 'x', 'y']);
  });
});
