// Tests what the metrics, the shell and the console show of the parts that can use only one core.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

test('each I/O thread, the store and each service have a busy share', async (t) => {
  const node = await NodeProcess.startFor(t, '--cluster.groups=2', '--gateway.io-threads=3',
    '--scheduler.max-threads=2', '--client-api.addr=127.0.0.1:0');
  await node.must('/channel', { channel_id: 'team', channel_type: 2, subscribers: ['ann'] });
  const fixed = ['io-thread-1', 'io-thread-2', 'io-thread-3', 'raft-host', 'applier', 'log-writer', 'log-writer-cpu'];
  for (const part of [...fixed, 'service-repairs', 'client-api-1-cpu', 'manager-api-cpu'])
    await eventually(async () => await node.metric(`jindou_busy_seconds_total{part="${part}"}`) > 0, `work of ${part}`);
  assert.equal(await node.metric('jindou_busy_seconds_total{part="service-search"}'), 0);
  await eventually(async () => {
    const share = await node.metric('jindou_busy_ratio{part="io-thread-3"}');
    return share > 0 && share < 0.5;
  }, 'the share of a thread that mostly waits');

  const services = (await ask(node, 'services', 'look')).rows.map((x) => `service-${x.name}`);
  const { rows } = await ask(node, 'busy', 'look');
  assert.deepEqual(rows.map((x) => x.part), [...fixed, ...services,
    'client-api-1-cpu', 'manager-api-cpu', 'webhook-http-cpu', 'push-http-1-cpu']);
  assert.deepEqual(Object.keys(rows[0]), ['part', 'busy_percent', 'last_minute_percent']);

  const browser = await launchBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage();
  await logIn(page, node, 'look', '');
  await page.goto(pageOf(node, 'pools'));
  assert.match(await page.innerText('#threads tbody tr'), /^[a-z]+(-\w+)*\s.*%.*%/s);
});
