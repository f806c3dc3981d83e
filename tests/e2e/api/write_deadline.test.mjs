// A node that was frozen must not execute the calls that waited in its sockets.
// Time that a request spends at its sender must not count.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';

import { Machine } from '../../cluster/machine.mjs';
import { makeCertificates } from '../support/certificates.mjs';
import { clientApiOn, storedToken } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const beyondDeadlineMs = 6_000;
const team = { channel_id: 'team', channel_type: 2 };

function requestText(path, headers, body) {
  const text = JSON.stringify(body);
  const lines = Object.entries({ 'host': 'localhost', 'content-type': 'application/json',
    'content-length': text.length, ...headers }).map(([name, value]) => `${name}: ${value}\r\n`);
  return `POST ${path} HTTP/1.1\r\n${lines.join('')}\r\n${text}`;
}

const adding = (node, uid) =>
  requestText('/channel/subscriber_add', { token: node.token }, { ...team, subscribers: [uid] });

/** Opens a connection. `statuses(n)` resolves to the statuses of its first `n` responses. */
async function open(t, address, secure = false) {
  const { hostname, port } = new URL(`http://${address}`);
  const socket = secure
    ? connectTls(Number(port), hostname, { rejectUnauthorized: false }) : connect(port, hostname);
  t.after(() => socket.destroy());
  let text = '';
  socket.on('data', (more) => { text += more; });
  await once(socket, secure ? 'secureConnect' : 'connect');
  const seen = () => [...text.matchAll(/HTTP\/1\.1 (\d+)/g)].map((x) => Number(x[1]));
  return { write: (x) => socket.write(x),
    statuses: (n) => eventually(() => seen().length >= n && seen(), 'a response', 60_000) };
}

async function start(t, ...options) {
  const node = await NodeProcess.startFor(t, clientApiOn, ...options);
  await node.addUsers('ann');
  await node.must('/channel', { ...team, subscribers: ['ann'] });
  return node;
}

function tlsOptions(t) {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-tls-'));
  t.after(() => rmSync(folder, { recursive: true }));
  makeCertificates(folder, 'ca');
  return ['--client-api.tls-on=true', `--gateway.tls-cert-file=${folder}/ca-me.pem`,
    `--gateway.tls-key-file=${folder}/ca-me.key`];
}

const membersOf = async (node) =>
  (await node.must('/channel/members', team)).members.map((x) => x.uid).sort();

describe('the write deadline', { concurrency: true }, () => {
  test('counts the time in which a node was frozen', async (t) => {
    const node = await start(t);
    const manager = { token: node.token };
    const secret = readFileSync(join(node.dataFolder, 'operate.secret'), 'utf8').trim();
    const [kept, halfSent] = [await open(t, node.http), await open(t, node.http)];
    kept.write(requestText('/channel/members', manager, team));
    halfSent.write(adding(node, 'half').slice(0, -1));
    await kept.statuses(1);

    t.after(() => node.child.kill('SIGCONT'));
    await node.freeze();
    kept.write(adding(node, 'kept') + adding(node, 'pipelined'));
    halfSent.write('}');
    const fresh = await Promise.all([
      [node.http, adding(node, 'fresh')],
      [node.http, requestText('/user/token', manager, { uid: 'ann', token: 'x', device_flag: 1 })],
      [node.http, requestText('/message/send', manager, { ...team, payload: 'e30=' })],
      [node.clientApi,
        requestText('/conversation/settings', storedToken('ann'), { ...team, draft: 'old' })],
      [node.monitor, requestText('/console/api/shell', { authorization: `Bearer ${secret}` },
        { line: 'ban user:ann', confirm: true })],
    ].map(async ([address, text]) => {
      const connection = await open(t, address);
      connection.write(text);
      return connection;
    }));
    await sleep(beyondDeadlineMs);
    node.child.kill('SIGCONT');

    assert.deepEqual(await kept.statuses(3), [200, 400, 400]);
    assert.deepEqual(await halfSent.statuses(1), [400]);
    assert.deepEqual((await Promise.all(fresh.map((x) => x.statuses(1)))).flat().slice(0, 4),
      [400, 400, 400, 503]);
    assert.equal(await node.metric('jindou_proposals_late_total'), 8);
    assert.deepEqual(await membersOf(node), ['ann']);
    assert.deepEqual(await node.history('ann', 'team', 2), []);
    (await node.login('ann')).close();
    await eventually(async () =>
      (await node.post('/channel/subscriber_add', { ...team, subscribers: ['ben'] })).status === 200,
    'a write after the freeze');
  });

  test('is renewed for each wave of a batch, until the node is frozen', async (t) => {
    const node = new NodeProcess(['--cluster.groups=2']);
    const machine = new Machine(node);
    t.after(() => node.discard());
    t.after(() => machine.discard());
    node.env.ASAN_OPTIONS = `verify_asan_link_order=0:${process.env.ASAN_OPTIONS ?? ''}`;
    await node.run();
    // A wave takes about seven syncs, so the batch lasts twice as long as the wait for the freeze.
    machine.set({ syncMs: 80 });
    const subscribers = Array.from({ length: 9_000 }, (_, i) => i.toString(36));
    const began = Date.now();
    const response = node.must('/message/sendbatch',
      { from_uid: 'the-shop', subscribers, payload: 'e30=' });
    const arrived = async (uid) => (await node.history(uid, 'the-shop', 1)).length;

    // The body adds three seconds to the first deadline.
    await sleep(began + beyondDeadlineMs + 3_000 - Date.now());
    const sent = () => node.metric('jindou_messages_stored_total');
    const atFirstDeadline = await sent();
    await eventually(async () => await sent() > atFirstDeadline + 256, 'a further wave', 60_000);
    t.after(() => node.child.kill('SIGCONT'));
    await node.freeze();
    await sleep(beyondDeadlineMs);
    node.child.kill('SIGCONT');

    const { fail_uids: failed, reason } = await response;
    assert.deepEqual([failed.at(-1), reason.at(-1)], [subscribers.at(-1), 'not tried']);
    assert.deepEqual([await arrived(subscribers[0]), await arrived(failed.at(-1))], [1, 0]);
  });

  for (const secure of [false, true])
    test(`dates each pipelined request by its arrival${secure ? ', with TLS' : ''}`, async (t) => {
      const node = await start(t, ...secure ? tlsOptions(t) : []);
      const connection = await open(t, node.clientApi, secure);
      const saving = (n) =>
        requestText('/conversation/settings', storedToken('ann'), { ...team, draft: `${n}` });
      // Each write ends inside a request, so the connection is never without unread bytes.
      const count = 14;
      connection.write('P');
      for (let n = 1; n <= count; ++n) {
        await sleep(beyondDeadlineMs / (count - 2));
        connection.write(`${saving(n).slice(1)}P`);
      }
      assert.deepEqual(await connection.statuses(count), Array(count).fill(200));
    });

  test('does not count an idle connection or a slow upload', async (t) => {
    const node = await start(t);
    const [idle, slow] = [await open(t, node.http), await open(t, node.http)];
    slow.write(adding(node, 'slow').slice(0, -1));
    await sleep(beyondDeadlineMs);
    idle.write(adding(node, 'idle'));
    slow.write('}');
    assert.deepEqual([await idle.statuses(1), await slow.statuses(1)], [[200], [200]]);
    assert.deepEqual(await membersOf(node), ['ann', 'idle', 'slow']);
  });
});
