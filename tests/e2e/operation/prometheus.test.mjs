// Checks the metrics of a node and the alert rules with promtool.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';

import { makeCertificates } from '../support/certificates.mjs';
import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';

const run = promisify(execFile);
const promtool = new URL('../../../scripts/checks/promtool.sh', import.meta.url).pathname;
const file = (path) => new URL(path, import.meta.url).pathname;

let node;
const clients = [];

// Returns the value of the first sample of `name` that has all of `labels`.
function value(text, name, labels = []) {
  const line = text.split('\n').find((x) => x.match(`^${name}[{ ]`)
    && labels.every((y) => x.includes(y)));
  assert.ok(line, `${name} ${labels}`);
  return Number(line.split(' ').at(-1));
}

before(async () => {
  node = await NodeProcess.start();
  for (const uid of ['a', 'b']) {
    await node.must('/user/token', { uid, token: uid });
    const c = new Client(uid, uid);
    clients.push(c);
    assert.equal((await c.login(node.tcp)).reason, 1);
  }
});

after(async () => {
  for (const c of clients)
    c.close();
  await node.discard();
});

test('metrics are clean for promtool', async () => {
  const text = await node.metrics();
  const tool = spawn(promtool, ['check', 'metrics']);
  let said = '';
  for (const out of [tool.stdout, tool.stderr])
    out.on('data', (x) => { said += x; });
  tool.stdin.end(text);
  const [code] = await once(tool, 'close');
  assert.equal(said, '');
  assert.equal(code, 0);
});

test("the rules, the console's texts and the manual's table follow alerts.def", () =>
  run(process.execPath, [file('../../../scripts/docs/alert-texts.mjs'), '--check']));

test('each alert rule fires in its intended situation', async () => {
  await run(promtool, ['check', 'rules', file('../../../configs/alerts.rules.yml')]);
  await run(promtool, ['test', 'rules', file('../prometheus/alerts.test.yml')]);
});

test('each alert rule fires at a scrape interval of one minute', async () => {
  const slow = file('../prometheus/slow_scrapes.test.yml');
  const tested = await readFile(slow, 'utf8');
  const rules = await readFile(file('../../../configs/alerts.rules.yml'), 'utf8');
  for (const [, name] of rules.matchAll(/alert: (\w+)/g))
    assert.ok(tested.includes(`"${name}"`), `${name} is not tested`);
  await run(promtool, ['test', 'rules', slow]);
});

test('rules and dashboard ask for metrics that exist', async (t) => {
  // The files use metrics that only a cluster member with TLS has.
  const at = (name) => join(node.dataFolder, name);
  makeCertificates(node.dataFolder, 'ca');
  const cluster = await Cluster.start(`--cluster.tls-ca-file=${at('ca.pem')}`,
    `--cluster.tls-cert-file=${at('ca-me.pem')}`, `--cluster.tls-key-file=${at('ca-me.key')}`);
  t.after(() => cluster.discard());
  const text = await eventually(async () => {
    const now = await cluster.node(1).metrics();
    return now.includes('jindou_member_outages_total') && now;
  }, 'the first sample of the members');
  const known = new Set(text.match(/^[a-z]\w*/gm));
  for (const path of ['alerts.rules.yml', 'grafana.json']) {
    const asked = (await readFile(file(`../../../configs/${path}`), 'utf8'))
      .match(/\bjindou_\w+/g);
    assert.ok(asked.length > 5);
    for (const name of asked)
      assert.ok(known.has(name), `${path}: ${name}`);
  }
});

test('event durations cover the time from queue to response', async () => {
  const [a, b] = clients;
  assert.equal((await a.send('hi', 'b')).reason, 1);
  await eventually(() => b.recvs.length === 1, 'the RECV');
  const times = async (event) => {
    const text = await node.metrics();
    const labels = [`event="${event}"`];
    return [value(text, 'jindou_event_duration_seconds_count', labels),
      value(text, 'jindou_event_duration_seconds_sum', labels)];
  };
  for (const event of ['Connect', 'OnConnect', 'OnSend', 'SendAck',
    'Distribute', 'PushOnline', 'PushAck'])
    await eventually(async () => {
      const [count, sum] = await times(event);
      return count > 0 && sum > 0;
    }, event);
  const [sends, took] = await times('OnSend');
  const [, stored] = await times('Distribute');
  assert.equal(sends, 1);
  assert.ok(took >= stored, 'the channel is a part of the way');
});
