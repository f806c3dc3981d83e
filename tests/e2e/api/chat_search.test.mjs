// Finds the chats of a user by their names, and never by a name that the user may not see.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { peer, say } from '../support/pushes.mjs';

const path = '/conversation/search';
const group = (id) => ({ channel_id: id, channel_type: 2 });

async function started(t, ...options) {
  const node = await NodeProcess.startFor(t, clientApiOn, '--cluster.groups=2',
    '--client-api.calls-per-second=0', ...options);
  await node.addUsers('ann', 'mal');
  const ann = new ClientApi(node, 'ann');
  const rows = async (keyword) => (await ann.ok(path, { keyword })).conversations;
  const ids = async (keyword) => (await rows(keyword)).map((x) => x.channel_id).sort();
  const call = (channel, name) => node.must('/channel/profile', { ...channel, name });
  return { node, ann, rows, ids, call };
}

test('a call scans 1,000 chats, and the cursor passes each match once', async (t) => {
  const { node, ann, call } = await started(t);
  const all = Array.from({ length: 1_020 }, (_, i) => `g${1_000 + i}`);
  for (let i = 0; i < all.length; i += 60)
    await Promise.all(all.slice(i, i + 60).map((x) => node.must('/channel', { ...group(x), subscribers: ['ann'] })));
  await call(group(all.at(-1)), 'Zoë Müller');
  async function pages(keyword) {
    const res = [];
    for (let page = { more: 1 }; page.more; res.push(page.conversations))
      page = await ann.ok(path, { keyword, after: page.next });
    return res;
  }
  assert.deepEqual(await pages('muller ZOE'), [[], [{ ...group('g2019'), name: 'Zoë Müller' }]]);
  assert.deepEqual(await pages('zoé'), [[], []]);
  assert.deepEqual((await pages('g')).flat().map((x) => x.channel_id), all.slice(0, -1));
  for (const body of [{}, { keyword: 'g', after: 'g1' }, { keyword: 'g', limit: 101 }, { keyword: 'g', uid: 'mal' }])
    assert.equal((await ann.call(path, body)).status, 400, JSON.stringify(body));
});

test('a stranger, a member of a group, and a chat that has gone are not found', async (t) => {
  const { node, ann, ids, call } = await started(t);
  for (const x of ['kept', 'deleted', 'erased', 'stranger', 'member'])
    await call(peer(x), 'Zora');
  for (const x of ['kept', 'deleted', 'erased'])
    await say(node, x, peer('ann'), 'Hello');
  for (const x of ['left', 'class'])
    await node.must('/channel', { ...group(x), subscribers: ['ann', 'member'] });
  await call(group('left'), 'Zora and friends');
  await eventually(async () => (await ids('zora')).length === 4, 'the chats');
  assert.deepEqual((await new ClientApi(node, 'mal').ok(path, { keyword: 'zora' })).conversations, []);

  await say(node, 'member', group('left'), 'Hello');
  for (const x of [peer('deleted'), group('left')])
    await ann.ok('/conversations/delete', x);
  const { conversations } = await ann.ok(path, { keyword: 'zora and' });
  assert.deepEqual(conversations.map((x) => [x.channel_id, x.deleted]), [['left', 1]], 'a member finds a deleted group');
  await node.must('/channel/subscriber_remove', { ...group('left'), subscribers: ['ann'] });
  await node.erase('erased');
  await eventually(async () => (await ids('zora')).join() === 'kept', 'the end of the erasure');
  await call(peer('kept'), 'Nora');
  assert.deepEqual([await ids('zora'), await ids('nora')], [[], ['kept']]);
});

test('a closed service does not match a hidden name', async (t) => {
  const { node, rows, ids, call } = await started(t, '--client-api.closed-on');
  for (const x of ['silent', 'writer'])
    await call(peer(x), 'Zora');
  await say(node, 'ann', peer('silent'), 'Hello');
  await say(node, 'writer', peer('ann'), 'Hello');
  await eventually(async () => (await ids('silent')).length + (await ids('writer')).length === 2, 'the chats');
  assert.deepEqual([await ids('zora'), await rows('silent')], [['writer'], [{ ...peer('silent'), name: '' }]]);
  await node.must('/channel/whitelist_add', { ...peer('silent'), uids: ['ann'] });
  assert.deepEqual(await ids('zora'), ['silent', 'writer']);
});
