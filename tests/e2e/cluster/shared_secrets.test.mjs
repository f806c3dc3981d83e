// Tests the secrets that the members of a cluster pass to each other.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { Cluster, freeAddresses, Member } from '../support/cluster.mjs';
import { outcomeOf, secretFile, signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask, makeLeader } from '../support/shell.mjs';

const contentOf = (node, name) => readFileSync(join(node.dataFolder, name), 'utf8');
const logOut = (node, uid) => node.must('/user/device_quit', { uid, device_flag: -1 });
const earlier = (secret, sub) => signJwt(secret, { sub, iat: Math.floor(Date.now() / 1000) - 5 });

test('a joining member gets the JWT secrets and the key of Web Push', async (t) => {
  const options = ['--cluster.groups=1', '--node.public-url=https://chat.example.com',
    '--client-api.addr=127.0.0.1:0', '--backup.dir=', '--files.dir='];
  const cluster = await Cluster.plan(options, 1);
  t.after(() => cluster.discard());
  const [first] = cluster.nodes;
  const secrets = ['a', 'b'].map((x) => x.repeat(40));
  writeFileSync(join(first.dataFolder, 'jwt.secret'), `${secrets.join('\n')}\n`, { mode: 0o600 });
  await cluster.run();
  const second = new Member(2, [...cluster.addresses, ...await freeAddresses(1)], options);
  cluster.nodes.push(second);
  await eventually(() => ask(first, `member add 2 ${second.peerAddress}`).catch(() => false), 'the command');
  await second.run();
  await second.says(/\[secrets-fetched\][^]*\[member-restarts\]/);
  await cluster.ready();
  for (const name of ['jwt.secret', 'web-push.key']) {
    assert.equal(contentOf(second, name), contentOf(first, name), name);
    assert.equal(statSync(join(second.dataFolder, name)).mode & 0o777, 0o600);
  }
  assert.deepEqual(await second.must('/push/info', {}), await first.must('/push/info', {}));
  for (const secret of secrets)
    assert.equal(await outcomeOf(second, 'ann', earlier(secret, 'ann')), 1);
  await logOut(second, 'ann');
  assert.equal(await outcomeOf(first, 'ann', earlier(secrets[0], 'ann')), 2);
});

test('a logout on a node without JWT login still revokes the JWTs', async (t) => {
  const node = await NodeProcess.startFor(t, '--cluster.groups=1');
  const { secret, option } = secretFile(node.dataFolder);
  await logOut(node, 'ann');
  await node.stop();
  node.options.push(option);
  await node.run();
  const tokenOf = (sub) => signJwt(secret, { sub, iat: Math.floor(Date.now() / 1000) - 600 });
  assert.deepEqual([await outcomeOf(node, 'ann', tokenOf('ann')), await outcomeOf(node, 'ben', tokenOf('ben'))], [2, 1]);
});

test('all members sign their webhooks with one secret, without an option', async (t) => {
  const back = await BackEnd.start(t);
  const cluster = await (await Cluster.plan(['--cluster.groups=2', ...back.options], 2)).run();
  t.after(() => cluster.discard());
  const [first, second] = cluster.nodes;
  await second.says(/\[webhook-secret-fetched\]/);
  const secret = contentOf(first, 'webhook.secret').trim();
  assert.equal(contentOf(second, 'webhook.secret').trim(), secret);
  await makeLeader(second, 1);
  await makeLeader(second, 2);
  await second.must('/message/send', { from_uid: 'ann', channel_id: 'ben', channel_type: 1, payload: btoa('hi') });
  await back.hears('msg.notify', 'hi');
  for (const { headers, text } of back.of('msg.notify')) {
    const [, time, mac] = /^t=(\d+),v1=(\w+)$/.exec(headers['x-jindou-signature']);
    assert.equal(mac, createHmac('sha256', secret).update(`${time}.${text}`).digest('hex'));
  }
});
