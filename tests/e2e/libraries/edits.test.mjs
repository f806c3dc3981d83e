// Each library finds the version and the content epoch that an edit needs.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';

import { all, libraries } from '../support/libraries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';
import { NodeProcess, retryIfLate } from '../support/node_process.mjs';
import { verb } from '../support/verbs.mjs';

const node = new NodeProcess(['--cluster.groups=2']);

// Only a restored node has another content epoch than 0.
before(async () => {
  const old = await NodeProcess.start('--cluster.groups=2');
  const backup = join(old.dataFolder, 'backup');
  await verb(`--node.data-dir=${old.dataFolder}`, `--monitor.addr=${old.monitor}`, '--backup-to', backup);
  const { code, err } = await verb(`--node.data-dir=${node.dataFolder}`, '--restore-from', backup);
  await old.discard();
  assert.equal(code, 0, err);
  await node.run();
});

after(() => {
  libraries.forEach((x) => x.close());
  return node.discard();
});

for (const library of libraries) describe(library.name, () => {
  async function setUp(t, timeoutMs = 120_000) {
    const [proxy, group] = [await LossyProxy.start(t, node.http), `${library.name} ${t.name}`];
    const other = await library.open(`http://${node.http}`, { token: node.token, timeoutMs: 120_000 });
    const chat = await library.open(proxy.url, { token: node.token, timeoutMs });
    await other.groups.set(group);
    return { chat, other, proxy, group, id: await other.send({ group, text: 'Open' }) };
  }

  it('keeps the fields of an edit that comes between its read and its write', async (t) => {
    const { chat, other, proxy, group, id } = await setUp(t);
    proxy.rule = ({ path }) => path === '/message/update' && proxy.count(path) === 1
      ? other.edit(id, { group, text: 'Open', payload: { order: 7 } }) : undefined;
    await chat.edit(id, { group, text: 'Paid' });
    assert.deepEqual((await all(other.history({ group })))[0].payload, { type: 1, content: 'Paid', order: 7 });
  });

  it('does not undo a later edit when it repeats its request', async (t) => {
    const { chat, other, proxy, group, id } = await setUp(t);
    proxy.rule = ({ path }) => path === '/message/update'
      && (proxy.count(path) === 1 ? 'lose' : other.edit(id, { group, text: 'Shipped' }));
    await chat.edit(id, { group, text: 'Paid' });
    assert.deepEqual((await all(other.history({ group }))).map((x) => [x.text, x.raw.version]), [['Shipped', '2']]);
  });

  // The last conflict must arrive within the library's `timeout`.
  it('ends at its timeout if the conflicts do not end', (t) => retryIfLate(1000, async () => {
    const { chat, proxy, group, id } = await setUp(t, 1000);
    proxy.rule = ({ path }) => path === '/message/update' && [409, { code: 'version_conflict', outcome: 'final' }];
    await assert.rejects(chat.edit(id, { group, text: 'Paid' }), { code: 'version_conflict', outcome: 'not_done' });
  }));
});
