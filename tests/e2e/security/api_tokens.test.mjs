// Tests named manager tokens on a single node. api_cluster.test.mjs tests them
// on three nodes.
// Part of `make test`.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Api } from '../support/api.mjs';
import { Client } from '../support/client5.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

let node, api;

before(async () => {
  node = await NodeProcess.start('--log.level=debug');
  api = await Api.of(node);
});

after(() => node.discard());

const make = async (name) => (await api.ok('/tokens/set', { name })).data.token;
const statuses = (...tokens) => Promise.all(tokens.map(async (x) =>
  (await api.as(x).call('/user/systemuids')).status));

test('tokens come, change and go at once, and stay so over restarts', async () => {
  const tokens = [await make('shop'), await make('shop'), await make('old'), ''];
  assert.deepEqual(await statuses(...tokens), [401, 200, 200, 401]);
  await api.refuses(/no token has that name/, '/tokens/remove', { name: 'Old' });
  await api.ok('/tokens/remove', { name: 'old' });
  for (const end of ['kill', 'stop']) {
    assert.deepEqual(await statuses(...tokens), [401, 200, 401, 401]);
    await node[end]();
    await node.run();
  }
  assert.deepEqual(await statuses(...tokens), [401, 200, 401, 401]);
  assert.deepEqual(await api.ok('/tokens'), ['shop']);
});

test('log and store have the name, not the token', async () => {
  const token = await make('billing');
  await statuses(token);
  await eventually(() =>
    /token billing called GET \/user\/systemuids, status 200/
      .test(node.output), 'a line');
  const kept = ['store.db', 'store.db-wal']
    .map((x) => readFileSync(join(node.dataFolder, x), 'latin1')).join();
  assert.ok(kept.includes('billing'));
  assert.ok(!(kept + node.output).includes(token));
});

test('only sensitive calls log their token name at level info', async () => {
  const named = api.as(await make('audit'));
  const crew = { channel_id: 'crew', channel_type: 2 };
  await named.ok('/retention/set', { ...crew, max_count: 5 });
  await named.ok('/retention/clear', { all_channels: 1, channel_type: 2 });
  await named.ok('/message/send', { ...crew, payload: 'aGk=' });
  await named.ok('/channel/purge', crew);
  await named.ok('/user/systemuids_add', { uids: ['bot', 'notice'] });
  await named.ok('/user/systemuids_remove', { uids: ['bot'] });
  await named.call('/tokens/set', { name: 'mine' });
  await fetch(`http://${node.monitor}/backup`,
    { method: 'POST', headers: { token: node.token }, body: '{"dir":"here"}' });
  await eventually(() => /admin request: back up to here, token "file", status 400/
    .test(node.output), 'the last line');
  const lines = node.output.match(/(?<= info .*)admin request: .*token "audit".*/g);
  assert.deepEqual(lines, [
    ['set retention to max_age 0 and max_count 5 for channel crew (type 2)', 200],
    ['clear the retention policy of channel type 2', 200],
    ['purge channel crew (type 2)', 200],
    ['add system account bot and 1 more', 200],
    ['remove system account bot', 200],
    ['set manager token mine', 400],
  ].map(([what, status]) =>
    `admin request: ${what}, token "audit", status ${status}`));
});

test('only the token of the file manages them, and it stays', async () => {
  const named = api.as(await make('shop'));
  await named.refuses(/token-file only/, '/tokens');
  for (const path of ['/tokens/set', '/tokens/remove']) {
    await named.refuses(/token-file only/, path, { name: 'billing' });
    await api.refuses(/replacing its file/, path, { name: 'file' });
    for (const name of ['', 'a\nb', 'x'.repeat(65)])
      await api.refuses(/name/, path, { name });
  }
});

test('the manager logs in with one until it is removed', async (t) => {
  const token = await make('console');
  const [early, late] = [1, 2].map(() => new Client('____manager', token));
  t.after(() => [early, late].forEach((x) => x.close()));
  assert.equal((await early.login(node.tcp)).reason, 1);
  await api.ok('/tokens/remove', { name: 'console' });
  await eventually(() => early.closed, 'the end of the session');
  assert.equal((await late.login(node.tcp)).reason, 2);
});

test('beyond 100 none is added, but each can be renewed', async () => {
  const { length } = await api.ok('/tokens');
  await Promise.all(Array.from({ length: 100 - length }, (_, i) => make(`t${i}`)));
  await api.refuses(/100 tokens/, '/tokens/set', { name: 'more' });
  await make('t0');
});
