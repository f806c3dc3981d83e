// The manager token as a value: it works wherever the token in the file works,
// and the node writes it nowhere.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { Api } from '../support/api.mjs';
import { nodeFor } from '../support/back_end.mjs';
import { Client } from '../support/client5.mjs';
import { eventually } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';
import { verb } from '../support/verbs.mjs';

async function managerLogin(t, node, token) {
  const client = new Client('____manager', token);
  t.after(() => client.close());
  return (await client.login(node.tcp)).reason;
}

test('http.manager-token replaces the file, and is written nowhere', async (t) => {
  const token = 'hush "#;$ short';
  const option = `--http.manager-token=${token}`;
  const node = await nodeFor(t, [option, '--log.level=trace']);
  assert.ok(!readdirSync(node.dataFolder).includes('manager.token'));
  await node.stop();
  writeFileSync(join(node.dataFolder, 'manager.token'), 'former', { mode: 0o600 });
  await node.run();
  node.token = token;
  const api = await Api.of(node);
  for (const wrong of ['', 'former', 'hush'])
    assert.equal((await api.as(wrong).unchecked('/varz')).status, 401);
  const named = await api.ok('/tokens/set', { name: 'billing' });
  await api.as(named.data.token).ok('/varz');
  assert.equal(await managerLogin(t, node, token), 1);
  assert.equal(await managerLogin(t, node, 'former'), 2);

  const same = [option, `--node.data-dir=${node.dataFolder}`];
  const backup = await verb(...same, `--monitor.addr=${node.monitor}`,
    '--backup-to', join(node.dataFolder, 'copy'));
  assert.equal(backup.code, 0, backup.err);
  const check = await verb(...same, '--check-config');
  assert.equal(check.code, 0, check.err);
  assert.match(check.err, /http\.manager-token is shorter/);
  const shown = JSON.stringify(await ask(node, 'config --limit 500'));
  node.child.kill('SIGHUP');
  await eventually(() => node.output.includes('[node-reloaded]'), 'the reload');
  await node.stop();
  assert.equal(node.output.match(/manager-token is shorter/g).length, 1);
  for (const text of [node.output, shown, check.out, check.err, backup.out])
    assert.doesNotMatch(text, /hush/);
  for (const folder of [node.dataFolder, join(node.dataFolder, 'copy')])
    for (const file of readdirSync(folder).map((x) => join(folder, x)))
      if (statSync(file).isFile() && !file.endsWith('reserve'))
        assert.ok(!readFileSync(file).includes('hush'), file);
});
