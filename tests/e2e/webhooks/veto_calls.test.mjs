// Checks that a veto handler can call the API about the sender before it
// responds.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';

const person = (channel_id) => ({ channel_id, channel_type: 1 });

/** Each function returns the path and body of a call about the sender `uid`. */
const calls = [
  (uid) => ['/channel/info', { ...person(uid), ban: 1 }],
  (uid) => ['/channel/info', { ...person(uid), send_ban: 1 }],
  (uid) => ['/user/device_quit', { uid, device_flag: -1 }],
  (uid) => ['/user/token', { uid, token: 'x', device_flag: 0, device_level: 1 }],
  (uid) => ['/user/onlinestatus', [uid]],
  (uid) => ['/conn/kick', { uid, conn_id: 1 }],
  (uid) => ['/channel/blacklist_add', { ...person('ben'), uids: [uid] }],
  (uid) => ['/message/send', { ...person('ben'), from_uid: uid, payload: 'aGk=' }],
  (uid) => ['/message/send', { ...person(uid), from_uid: 'ben', payload: 'aGk=' }],
  (uid) => ['/conversation/sync', { uid }],
  (uid) => ['/conversations/clearUnread', { uid, ...person('ben') }],
  (uid) => ['/conversations/delete', { uid, ...person('ben') }],
];

/** Starts a veto handler that leaves its responses to the test. */
async function startHandler(t) {
  const waiting = [];
  const server = createServer((request, response) => {
    request.resume().on('end', () => waiting.push(response));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close().closeAllConnections());
  return { waiting, options: ['--auth.token-auth-on=false',
    '--webhook.veto-timeout=4s',
    `--webhook.veto-addr=http://127.0.0.1:${server.address().port}/`] };
}

/** The senders connect to the first node, and the handler calls each node. */
async function callWhileDeciding(t, { waiting }, nodes) {
  let count = 0;
  for (const [call, node] of calls.flatMap((x) => nodes.map((y) => [x, y]))) {
    const sender = new Client(`sender${++count}`, 't');
    t.after(() => sender.close());
    await sender.login(nodes[0].tcp);
    sender.socket.write(sender.sendFrame('spam', 'ben', 1));
    const response = await eventually(() => waiting.shift(), 'the question');
    await node.must(...call(sender.uid));
    response.end('[false]');
  }
  const metric = async (name) => Number(
    new RegExp(`^jindou_sends_${name}_total (\\S+)`, 'm').exec(
      await nodes[0].metrics())[1]);
  assert.equal(await metric('unjudged'), 0);
  await eventually(async () => await metric('vetoed') === count, 'all vetoes');
}

test('no call about a sender waits for the veto', async (t) => {
  const handler = await startHandler(t);
  const node = await NodeProcess.startFor(t, ...handler.options);
  await callWhileDeciding(t, handler, [node]);
});

test('no call waits for the veto in a cluster', async (t) => {
  const handler = await startHandler(t);
  const cluster = await Cluster.plan([...handler.options, '--cluster.groups=4']);
  t.after(() => cluster.discard());
  await cluster.run();
  await callWhileDeciding(t, handler, cluster.nodes.slice(0, 2));
});
