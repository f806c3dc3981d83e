// Checks what the service `webhooks` still knows after it has failed and restarted.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { BackEnd, logIn, say, textOf } from '../support/back_end.mjs';
import { binFolder, eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

const rowOf = async (node, name) => (await ask(node, 'services')).rows.find((x) => x.name === name);

test('a node without webhooks and pushes runs neither service', async (t) => {
  const node = await NodeProcess.startFor(t, '--cluster.groups=2');
  for (const name of ['webhooks', 'push'])
    assert.equal((await rowOf(node, name)).state, 'off');
});

test('after a failure, the webhooks know who is online, and the alert is posted', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-webhooks-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const back = await BackEnd.start(t);
  const node = new NodeProcess(['--cluster.groups=2', ...back.options,
    '--webhook.focus-events=msg.notify,msg.offline,user.onlinestatus,msg.push',
    `--alerts.webhook-url=${back.url}?event=alert`]);
  node.program = join(binFolder, '../tests/failing_services');
  node.env = { JINDOU_MUTANT: 'service-throws', JINDOU_TEST_FAULT: `${folder}/` };
  t.after(() => node.discard());
  await node.run();
  const ben = await logIn(t, node, 'ben', 1);
  await logIn(t, node, 'ann', 1);

  back.answer = (x) => (x.event === 'msg.notify' ? 503 : 200);
  await say(node, 'before', 'ben');
  writeFileSync(join(folder, 'webhooks'), '');
  await node.says(/\[service-failed\].*webhooks/);
  back.answer = () => 200;
  await say(node, 'to ben', 'ben');
  await say(node, 'to cat', 'cat');
  await back.hears('msg.notify', 'before', 'to ben', 'to cat');
  await back.hears('msg.offline', 'to cat');

  ben.close();
  await eventually(() => back.taken('user.onlinestatus').some((x) => /^ben-0-0-\d+-0-0$/.test(x)), 'the logout');
  await eventually(() => back.taken('alert').some((x) => /JindouServiceFailed.*webhooks/.test(x.text)),
    'the alert', 60_000);
  await settle(node);
  assert.deepEqual([...new Set(back.taken('msg.offline').map(textOf))], ['to cat']);
  assert.ok(!back.taken('user.onlinestatus').some((x) => x.startsWith('ann-0-0')));
  const [webhooks, push] = [await rowOf(node, 'webhooks'), await rowOf(node, 'push')];
  assert.deepEqual([webhooks.restarts, push.state, push.restarts], [1, 'running', 0]);
});
