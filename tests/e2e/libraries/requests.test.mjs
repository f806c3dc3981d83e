// The requests with which each library sets and lists groups, and their order.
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

const reads = ['get', 'subscribers', 'observers', 'notes', 'features'];

/** Returns a request as its last word and its own values, such as `observer_add mara`. */
function summaryOf({ path, text }) {
  const fields = Object.entries(JSON.parse(text)).filter(([name]) => !name.startsWith('channel'));
  const values = fields.map(([name, x]) => typeof x === 'number' ? `${name}=${x}` : x);
  return [path.split('/').at(-1), ...values].join(' ');
}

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
    const requestsOf = async (options) => {
      proxy.requests = [];
      await chat.groups.set(group, options);
      return proxy.requests.map(summaryOf);
    };
    const writesOf = async (options) => (await requestsOf(options)).filter((x) => !reads.includes(x));
    return { chat, proxy, group, requestsOf, writesOf };
  }

  it('makes no further request for a plain group', async (t) => {
    const { requestsOf } = await setUp(t);
    assert.deepEqual(await requestsOf({ name: 'A', members: ['ann'], labels: [], frozen: false,
      alertObservers: false, notes: [], unread: false }), ['get', 'subscribers', 'channel', 'profile A', 'subscriber_add ann']);
    assert.deepEqual(await requestsOf({ name: 'A', members: ['ann'] }), ['get', 'subscribers']);
  });

  it('freezes first, hides observers before it adds members, and lifts the freeze last', async (t) => {
    const { writesOf } = await setUp(t);
    assert.deepEqual(await writesOf({ name: 'A', members: ['rita'], admins: ['mara'], observers: ['omar', 'pia'],
      labels: ['closed'], frozen: true }), ['channel', 'settings frozen=1', 'profile A', 'settings closed',
      'observer_add omar,pia', 'subscriber_add rita,mara', 'role mara role=2']);
    assert.deepEqual(await writesOf({ members: ['ron'], admins: ['omar'], observers: ['mara', 'omar'],
      labels: ['open'], frozen: false }), ['settings open', 'observer_remove pia', 'subscriber_add omar',
      'observer_add mara', 'subscriber_add ron', 'role omar role=2', 'subscriber_remove rita', 'settings frozen=0']);
  });

  it('gives a group its new owner before the old one becomes an observer', async (t) => {
    const { chat, group, writesOf } = await setUp(t);
    await chat.groups.set(group, { members: ['rita'], owner: 'mara', succession: true });
    assert.deepEqual(await writesOf({ members: ['rita'], owner: 'omar', observers: ['mara'] }),
      ['subscriber_add omar', 'role omar role=1', 'role mara role=0', 'observer_add mara']);
    assert.deepEqual(await writesOf({ members: ['rita', 'mara'] }), ['subscriber_add mara', 'subscriber_remove omar']);
  });

  it('alerts only those who stay or become observers, and assigns without an alert', async (t) => {
    const { writesOf } = await setUp(t);
    const team = { observers: ['mara', 'omar'], notes: ['mara', 'omar'] };
    assert.deepEqual(await writesOf({ ...team, members: ['rita'], labels: ['waiting'], alertObservers: true }), ['channel',
      'settings waiting', 'settings alert_observers=1', 'observer_add mara,omar', 'subscriber_add rita', 'notes_set mara,omar']);
    const taken = { ...team, members: ['rita', 'mara', 'pia'], labels: ['open'], alertObservers: false, unread: true };
    assert.deepEqual(await writesOf(taken),
      ['settings alert_observers=0 open', 'subscriber_add mara unread=1', 'subscriber_add pia unread=1']);
    assert.deepEqual(await writesOf(taken), []);
    await writesOf({ observers: ['omar', 'quinn'] });
    assert.deepEqual(await writesOf({ members: ['rita', 'pia', 'omar'], observers: ['mara'], alertObservers: true }),
      ['observer_remove quinn', 'subscriber_add omar', 'settings alert_observers=1', 'observer_add mara']);
  });

  it('assigns more members than one request can name', async (t) => {
    const { chat, group } = await setUp(t);
    await chat.groups.add(group, Array.from({ length: 501 }, (_, i) => `u${i}`), { unread: true });
    assert.equal((await chat.groups.get(group)).members.length, 501);
  });

  it('takes the notes away before it adds members, and grants them after it removes members', async (t) => {
    const { chat, group, writesOf, requestsOf } = await setUp(t);
    await chat.groups.set(group, { members: ['mara', 'pia'], notes: ['mara', 'omar'] });
    // Neither Omar nor Pia may read the notes, before or after this call.
    assert.deepEqual(await writesOf({ members: ['mara', 'omar'], notes: ['mara', 'pia'] }),
      ['notes_set mara', 'subscriber_add omar', 'subscriber_remove pia', 'notes_set mara,pia']);
    assert.deepEqual(await writesOf({ notes: ['pia', 'mara'] }), []);
    assert.deepEqual(await requestsOf({ members: ['mara', 'omar'] }), ['get', 'subscribers']);
    assert.deepEqual(await writesOf({ notes: [] }), ['notes_set ']);
  });

  it('writes nothing that a node of 0.8.0 would ignore', async (t) => {
    const { chat, proxy, group } = await setUp(t);
    proxy.rule = ({ path }) => path === '/features' ? [200, { threads: 1 }] : undefined;
    const missing = { code: 'needs_upgrade', outcome: 'final' };
    for (const options of [{ alertObservers: true }, { notes: ['mara'] }, { unread: true }])
      await assert.rejects(chat.groups.set(group, { members: ['mara'], ...options }), missing);
    await assert.rejects(chat.groups.add(group, ['mara'], { unread: true }), missing);
    assert.equal(await chat.groups.get(group), undefined);
  });

  it('writes nothing that a node of 0.7.0 would ignore', async (t) => {
    const { chat, proxy, group } = await setUp(t);
    proxy.rule = ({ path }) => /^.channel.(observer|erase)/.test(path) ? [404, ''] : undefined;
    await assert.rejects(chat.groups.erase(group), { code: 'needs_upgrade', outcome: 'final' });
    for (const options of [{ frozen: true }, { labels: ['open'] }, { observers: ['mara'] }])
      await assert.rejects(chat.groups.set(group, options), { code: 'needs_upgrade', outcome: 'final' });
    assert.equal(await chat.groups.get(group), undefined);
    await chat.groups.set(group, { members: ['ann'], observers: [], labels: [], frozen: false });
    const { members, observers, labels, frozen } = await chat.groups.get(group);
    assert.deepEqual([members, observers, labels, frozen], [['ann'], [], [], false]);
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
