// Containers with empty volumes form a cluster from host names, without TLS.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { say } from '../support/back_end.mjs';
import { Container, enterPrivateNetwork, publishName }
  from '../support/containers.mjs';
import { eventually } from '../support/node_process.mjs';

enterPrivateNetwork();

const token = 'the-same-token-on-all-nodes';
const entry = (id) => `${id}@im${id}:5400`;
const secretOf = (box, name) => readFileSync(join(box.home, 'data', name), 'utf8');

async function start(t, id, members, ...more) {
  const box = new Container(t);
  box.token = token;
  await box.run(['jindou-node', `--node.id=${id}`, '--cluster.id=chat',
    `--cluster.members=${members.map(entry)}`, '--cluster.groups=2',
    '--cluster.private-network=true', '--http.addr=0.0.0.0:5001',
    '--monitor.addr=0.0.0.0:5300', ...more]);
  return box;
}

test('a cluster in a private network', async (t) => {
  const given = `--http.manager-token=${token}`;
  const all = [await start(t, 1, [1, 2, 3], given),
    await start(t, 2, [1, 2, 3], given, '--cluster.listen-addr=0.0.0.0:5400'),
    await start(t, 3, [1, 2, 3])];

  await t.test('forms when the names begin to resolve', async () => {
    assert.match((await all[0].readiness()).text, /port is not open yet/);
    all.forEach((box, i) => publishName(`im${i + 1}`, box.ip));
    for (const box of all)
      await box.ready(true);
    await say(all[0], 'hello');
    assert.equal((await all[1].history('ben', 'ann', 1)).length, 1);
    for (const box of all)
      assert.equal(box.output.match(/cluster\.private-network is on/g).length, 1);
  });

  await t.test('warns on the node that has generated its own token', async () => {
    await all[2].says(/\[secrets-not-shared\].*manager\.token/);
    assert.doesNotMatch(all[0].output, /secrets-not-shared/);
  });

  await t.test('shows all nodes in a shell, although its secrets differ', async () => {
    await eventually(async () => (await all[0].exec('jindou-shell -e nodes'))
      .output.match(/ready$/gm)?.length === 3, 'three ready nodes', 60_000);
  });

  await t.test('adds a member, and sends it the secrets that have files', async () => {
    // A new cluster rejects the command until it has stored its member list.
    await eventually(async () =>
      (await all[0].exec('jindou-shell -e "member add 4 im4:5400"')).code === 0,
    'the member to be added', 60_000);
    const fresh = await start(t, 4, [1, 2, 3, 4], given);
    publishName('im4', fresh.ip);
    await fresh.says(/\[secrets-fetched\][^]*\[member-restarts\]/);
    await fresh.ready();
    assert.ok(all.map((box) => secretOf(box, 'operate.secret'))
      .includes(secretOf(fresh, 'operate.secret')));
    assert.ok(!existsSync(join(fresh.home, 'data/manager.token')));
    assert.equal((await fresh.history('ben', 'ann', 1)).length, 1);
  });
});
