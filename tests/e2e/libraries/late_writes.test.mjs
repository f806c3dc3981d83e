// After a write has succeeded, none of its earlier attempts can undo a later call.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, describe, it } from 'node:test';
import { fileURLToPath } from 'node:url';

import { all, libraries } from '../support/libraries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';
import { NodeProcess, retryIfLate } from '../support/node_process.mjs';

const { first } = LossyProxy;

/** A node can write for this long after a small request has arrived. */
const writeMs = 5500;
/** Each call must end within this `timeout`, and each attempt within a third of it. */
const tooShort = { timeoutMs: 5000 };
let node;
let ids = 0;

before(async () => { node = await NodeProcess.start('--cluster.groups=4'); });

after(() => {
  libraries.forEach((x) => x.close());
  return node.discard();
});

it("the libraries' lists of harmless calls follow openapi.json", () => {
  const script = new URL('../../../scripts/docs/late-writes.mjs', import.meta.url);
  execFileSync(process.execPath, [fileURLToPath(script), '--check']);
});

/** Returns a stream whose first piece is stored. */
async function streamWith(chat, group, piece) {
  const stream = await chat.stream({ group });
  await stream.write(piece);
  await stream.write('');
  return stream;
}

/** Each write, and the request whose response gets lost. `id` is a group of Ann, or a uid. */
const writes = [
  ['/channel/subscriber_add', (chat, id) => chat.groups.add(id, ['eve'])],
  ['/channel/subscriber_remove', (chat, id) => chat.groups.remove(id, ['ann'])],
  ['/channel/set', (chat, id) => chat.groups.set(id, { admins: ['ann'], name: `${performance.now()}` }), undefined],
  ['/channel/silence', (chat, id) => chat.groups.unsilence(id, 'ann')],
  ['/channel/delete', (chat, id) => chat.groups.disband(id)],
  ['/channel/profile', (chat, id) => chat.users.set(id, { name: 'Eve' })],
  ['/channel/flags', (chat, id) => chat.users.unban(id)],
  ['/channel/blacklist_remove', (chat, id) => chat.users.unblock(id, 'ann')],
  ['/user/device_quit', (chat, id) => chat.users.logOut(id)],
  ['/user/erase', (chat, id) => chat.users.erase(`${id}-gone`)],
  ['/channel/whitelist_add', (chat, id) => chat.contacts.add(id, 'ann')],
  ['/message/event', async (chat, group) => (await streamWith(chat, group, 'a')).replace('b'), undefined],
  ['/message/pin', async (chat, group) => chat.pin(await chat.send({ group, text: 'hi' }), { group })],
  ['/user/token', (chat, uid) => chat.call('/user/token', { uid, token: 't' }, { repeatable: true })],
];

describe('the libraries', { concurrency: true }, () => libraries.forEach((library) => describe(library.name, { concurrency: true }, () => {
  async function setUp(t, rule, more) {
    const id = `id-${ids++}`;
    await node.must('/channel/subscriber_add', { channel_id: id, subscribers: ['ann'] });
    const times = [];
    const proxy = await LossyProxy.start(t, node.http);
    proxy.rule = (x) => {
      const how = rule(x);
      times.push({ ...x, how, at: performance.now() });
      return how;
    };
    const chat = await library.open([proxy.url, proxy.url], { token: node.token, timeoutMs: 120_000, ...more });
    return { chat, id, times, failedAt: () => times.find((x) => x.how).at };
  }

  for (const [path, write, ...passed] of writes) {
    it(`${path} returns only when its failed attempt can no longer write`, async (t) => {
      const { chat, id, failedAt } = await setUp(t, first(path, ...passed, 'lose'));
      await write(chat, id);
      assert.ok(performance.now() - failedAt() > writeMs);
    });
  }

  it('reports an unknown outcome if the timeout is too short for that', async (t) => {
    for (const [path, write, ...passed] of writes) {
      await retryIfLate(1500, async () => {
        const { chat, id } = await setUp(t, first(path, ...passed, [503, { outcome: 'unknown' }]), tooShort);
        await assert.rejects(write(chat, id), { outcome: 'unknown', message: /timeout is too short/ }, path);
      });
    }
  });

  it('waits longer after a large request', async (t) => {
    const { chat, id, failedAt } = await setUp(t, first('/channel/subscriber_remove', 'lose'));
    await chat.groups.remove(id, Array.from({ length: 50 }, (_, i) => `${i}`.padEnd(1000, 'x')));
    assert.ok(performance.now() - failedAt() > writeMs + 3 * 1100);
  });

  it('needs no time after an attempt that can undo nothing', async (t) => {
    const harmless = [
      ['/channel/subscriber_add', [503, { outcome: 'not_done' }], (chat, id) => chat.groups.add(id, ['eve'])],
      ['/channel/set', 'lose', (chat, id) => chat.groups.set(id, { name: 'New' })],
      ['/message/send', 'lose', (chat, group) => chat.send({ group, text: 'hi' })],
      ['/message/event', 'lose', (chat, group) => streamWith(chat, group, 'a')],
      ['/message/update', 'lose', async (chat, group) => chat.edit(await chat.send({ group, text: 'a' }), { group, text: 'b' })],
      ['/message/delete', 'lose', (chat, group) => chat.recall('7', { group })],
      ['/conversation/sync', 'lose', (chat) => chat.call('/conversation/sync', { uid: 'ben' }, { repeatable: true })],
    ];
    for (const [path, way, call] of harmless) {
      await retryIfLate(1500, async () => {
        const { chat, id, failedAt } = await setUp(t, first(path, way), tooShort);
        await call(chat, id);
        assert.ok(failedAt());
      });
    }
  });

  it('replaces the text of a stream only when no earlier piece can arrive', async (t) => {
    const { chat, id: group, times, failedAt } = await setUp(t, first('/message/event', 'lose'));
    const stream = await streamWith(chat, group, 'taken back');
    await stream.replace('');
    assert.ok(times.find((x) => x.text.includes('stream.snapshot')).at - failedAt() > writeMs);
    assert.equal((await all(chat.history({ group })))[0].text, '');
  });
})));
