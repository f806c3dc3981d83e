// Tests what the shell, the metrics, the alerts and the console show of the background services.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { binFolder, eventually, NodeProcess } from '../support/node_process.mjs';
import { ask, askFresh, run, toNode } from '../support/shell.mjs';

const rowOf = async (node, name) =>
  (await ask(node, 'services', 'look')).rows.find((x) => x.name === name);

/** Starts a node whose service `admin-actions` has thrown once, and has restarted. */
async function nodeAfterFailure(t) {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-services-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const node = new NodeProcess(['--cluster.groups=2']);
  node.program = join(binFolder, '../tests/failing_services');
  node.env = { JINDOU_MUTANT: 'service-throws', JINDOU_TEST_FAULT: `${folder}/` };
  t.after(() => node.discard());
  await node.run();
  writeFileSync(join(folder, 'admin-actions'), '');
  await ask(node, 'log level actors=info');
  await eventually(async () => {
    const { state, restarts, last_success: success } = await rowOf(node, 'admin-actions');
    return state === 'running' && restarts === 1 && success;
  }, 'the restart');
  return node;
}

test('services lists each service, and the gauges agree', async (t) => {
  const node = await NodeProcess.startFor(t, '--cluster.groups=2');
  const { rows } = await ask(node, 'services', 'look');
  assert.deepEqual(Object.keys(rows[0]), ['name', 'state', 'backlog', 'last_success', 'restarts',
    'failed_at', 'last_error', 'purpose']);
  assert.deepEqual(['search', 'repairs'].map((name) => rows.find((x) => x.name === name).state),
    ['off', 'running']);
  assert.deepEqual(rows.filter((x) => x.restarts || x.last_error), []);
  const metrics = await node.metrics();
  for (const { name, state } of rows)
    for (const gauge of ['on', 'up'])
      assert.ok(metrics.includes(`jindou_service_${gauge}{name="${name}"} ${state === 'off' ? 0 : 1}\n`), name);
  assert.equal((await run([...toNode(node, 'moderate'), '-e', 'services'])).code, 4);
});

test('a failure shows in the shell, the gauges, the alerts and the console', async (t) => {
  const node = await nodeAfterFailure(t);
  const row = await rowOf(node, 'admin-actions');
  assert.match(row.last_error, /a test has asked for this exception/);
  assert.ok(row.failed_at);
  for (const name of ['up', 'failed_recently', 'restarts_total'])
    assert.equal(await node.metric(`jindou_service_${name}{name="admin-actions"}`), 1, name);
  assert.equal(await node.metric('jindou_service_failed_recently{name="repairs"}'), 0);
  await node.says(/JindouServiceFailed.*service admin-actions/);

  const browser = await launchBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage();
  await logIn(page, node, 'look', '');
  await page.goto(pageOf(node, 'overview'));
  await page.click('[data-alert=JindouServiceFailed] a.cause');
  assert.match(await page.innerText('#services tbody tr'),
    /^admin-actions.*Running.*a test has asked for this exception/s);
});

test('services --node all lists the services of each member', async (t) => {
  const cluster = await Cluster.start('--cluster.groups=2');
  t.after(() => cluster.discard());
  const { rows } = await askFresh(cluster.node(2), 'services --node all');
  assert.deepEqual(rows.filter((x) => x.name === 'repairs').map((x) => [x.node, x.state]),
    [1, 2, 3].map((id) => [id, 'running']));
  assert.equal(rows.length, 3 * (await ask(cluster.node(1), 'services')).rows.length);
});
