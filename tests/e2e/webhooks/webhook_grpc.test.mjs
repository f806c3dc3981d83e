// Tests the webhooks over gRPC against a real gRPC server.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer as createHttp2Server } from 'node:http2';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, it } from 'node:test';

import {
  BackEnd, inOrder, logIn, metricOf, nodeFor, say, textOf,
} from '../support/back_end.mjs';
import { Cluster } from '../support/cluster.mjs';
import { GrpcBackEnd } from '../support/grpc_back_end.mjs';
import { eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';

const notify = 'msg.notify';
const offline = 'msg.offline';
const status = 'user.onlinestatus';
const only = (event) => `--webhook.focus-events=${event}`;
const soon = (probe, what) => eventually(probe, what, 60_000);
const logged = (node, pattern) => soon(() => pattern.test(node.output), pattern);
const failures = (node) => metricOf(node, 'jindou_webhook_requests_failed_total');
const connectionsOf = (back) => new Set(back.requests.map((x) => x.peer)).size;
const numbered = (length, name) => Array.from({ length }, (_, i) => `${name}${i}`);

async function reported(node, count) {
  await settle(node, { timersOf: ['webhooks'] });
  assert.ok(await metricOf(node, 'jindou_webhook_reports_total') >= count);
}

function folderFor(t) {
  const res = mkdtempSync(join(tmpdir(), 'jindou-grpc-'));
  t.after(() => rmSync(res, { recursive: true, force: true }));
  return res;
}

/** Starts a TCP server, and returns its address. */
async function listen(t, onSocket) {
  const server = createServer((x) => onSocket(x.on('error', () => {})));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close());
  return `127.0.0.1:${server.address().port}`;
}

/** Connects the socket `near` to a back end, and returns the other socket. */
function forward(near, back) {
  const [host, port] = back.address.split(':');
  const far = connect(Number(port), host).on('error', () => near.destroy());
  near.on('close', () => far.destroy()).pipe(far).pipe(near);
  return far;
}

/** Returns an HTTP/2 frame with a payload of less than 256 bytes. */
const frame = (type, flags, stream, payload) => Buffer.concat([
  Buffer.from([0, 0, payload.length, type, flags, 0, 0, 0, stream]),
  Buffer.from(payload, 'latin1')]);

/** Calls `onType` with the type of each HTTP/2 frame that a server sends. */
function watchFrames(socket, onType) {
  let rest = Buffer.alloc(0);
  socket.on('data', (bytes) => {
    rest = Buffer.concat([rest, bytes]);
    while (rest.length >= 9 && rest.length >= 9 + rest.readUIntBE(0, 3)) {
      onType(rest[3]);
      rest = rest.subarray(9 + rest.readUIntBE(0, 3));
    }
  });
}

describe('webhooks over gRPC', { concurrency: 3 }, () => {
  it('have the three events, and leave the other requests to HTTP', async (t) => {
    const [back, web] = await Promise.all([GrpcBackEnd.start(t), BackEnd.start(t)]);
    web.answer = (x) => (x.event === 'msg.veto' ? [true] : []);
    const secretFile = join(folderFor(t), 'secret');
    const node = await nodeFor(t, [...back.options,
      `--webhook.http-addr=${web.url}`, `--webhook.agent-http-addr=${web.url}`,
      `--webhook.veto-addr=${web.url}`, `--datasource.addr=${web.url}`,
      `--webhook.secret-file=${secretFile}`,
      '--webhook.veto-timeout=4s']);
    await (await logIn(t, node, 'ann')).send('hello', 'ben');
    await say(node, 'for the agent', 'bot', 11);
    assert.equal((await back.hears(notify, 'hello'))[0].from_uid, 'ann');
    assert.deepEqual((await back.hears(offline, 'hello'))[0].to_uids, ['ben']);
    assert.match(await soon(() => back.taken(status)[0], status), /^ann-1-1-/);
    await web.hears(notify, 'for the agent');
    await soon(() => web.of(undefined).length && web.of('msg.veto').length, 'HTTP');
    await settle(node);
    assert.deepEqual(web.taken(notify).map(textOf), ['for the agent']);
    assert.deepEqual([...web.of(offline), ...web.of(status)], []);
    const secret = readFileSync(secretFile, 'utf8').trim();
    for (const { headers, text, seconds } of back.requests) {
      const [, time, mac] = /^t=(\d+),v1=(.*)$/.exec(headers['x-jindou-signature']);
      assert.equal(mac,
        createHmac('sha256', secret).update(`${time}.${text}`).digest('hex'));
      assert.ok(seconds < 60);
    }
    assert.ok(JSON.stringify(await ask(node, 'webhooks', 'look'))
      .includes(`grpc://${back.address}`));
  });

  it('are retried after each kind of failure', async (t) => {
    const back = await GrpcBackEnd.start(t);
    const node = await nodeFor(t, [...back.options, only(notify)]);
    const kinds = [['error', 'is not Success'], ['empty', 'is not Success'],
      [{}, 'without EventResp'],
      [{ code: 'UNKNOWN', text: 'private' }, 'gRPC status 2 (UNKNOWN)'],
      [{ code: 'INTERNAL', message: 'success' }, 'gRPC status 13 (INTERNAL)'],
      [{ code: 'UNIMPLEMENTED' }, 'gRPC status 12 (UNIMPLEMENTED)']];
    for (const [i, [how, shown]] of kinds.entries()) {
      const answers = [how];
      back.answer = () => answers.pop() ?? 'success';
      await say(node, `kind ${i}`);
      await reported(node, i + 1);
      assert.ok(JSON.stringify(await ask(node, 'webhooks', 'look')).includes(shown),
        shown);
    }
    assert.equal(await failures(node), kinds.length);
    assert.equal(back.requests.length, 2 * kinds.length);
    assert.doesNotMatch(node.output, /private/);
  });

  it('skip a rejected message, but none while the back end is unavailable', async (t) => {
    const back = await GrpcBackEnd.start(t);
    back.answer = () => ({ code: 'UNAVAILABLE' });
    const node = await nodeFor(t,
      [...back.options, only(notify), '--webhook.refusals-max=1']);
    await say(node, 'first');
    await soon(() => back.requests.length >= 4, 'the retries');
    back.answer = (x) =>
      (x.body.some((m) => textOf(m) === 'bad') ? { code: 'UNKNOWN' } : 'success');
    await say(node, 'bad');
    await say(node, 'later');
    await back.hears(notify, 'first', 'later');
    await logged(node, /webhook-rejected.*seq 2.: gRPC status 2 .UNKNOWN/);
    back.answer = () => 'success';
    await ask(node, 'webhooks resend all', 'operate');
    assert.deepEqual(back.taken(notify).map(textOf), ['first', 'later', 'bad']);
  });

  it('lose nothing if the server hangs or restarts', async (t) => {
    const back = await GrpcBackEnd.start(t);
    const node = await nodeFor(t, [...back.options, '--webhook.timeout=1s']);
    await say(node, 'before');
    await reported(node, 2);
    back.answer = () => 'hang';
    await say(node, 'hanging');
    await logged(node, /webhook-failed.*no answer in time/);
    await back.down();
    await say(node, 'meanwhile');
    await logIn(t, node, 'cat');
    back.answer = () => 'success';
    await back.up();
    for (const event of [notify, offline])
      await back.hears(event, 'hanging', 'meanwhile');
    await soon(() => back.taken(status).length, status);
    assert.ok(inOrder(back.taken(notify)));
  });

  it('keep a connection, and replace one that the server has closed', async (t) => {
    const back = await GrpcBackEnd.start(t);
    const node = await nodeFor(t, [...back.options, only(notify),
      '--webhook.msg-notify-event-count-per-push=1']);
    await Promise.all(numbered(50, 'm').map((x) => say(node, x)));
    await reported(node, 50);
    assert.equal(back.requests.length, 50);
    assert.equal(connectionsOf(back), 1);
    await back.down();
    await back.up();
    await say(node, 'after the restart');
    await reported(node, 51);
    assert.equal(await failures(node), 0);
  });

  it('continue without a failure after GOAWAY on an idle connection', async (t) => {
    const back = await GrpcBackEnd.start(t,
      { settings: { 'grpc.max_connection_idle_ms': 1000 } });
    const goaway = 7;
    const connections = [];
    const relay = await listen(t, (near) => {
      const types = [];
      connections.push(types);
      watchFrames(forward(near, back), (type) => types.push(type));
    });
    const node = await nodeFor(t, [`--webhook.grpc-addr=${relay}`, only(notify)]);
    await say(node, 'first');
    await reported(node, 1);
    await soon(() => connections.at(-1).includes(goaway), 'GOAWAY');
    const before = await failures(node);
    await say(node, 'second');
    await reported(node, 2);
    assert.equal(await failures(node), before);
    assert.ok(connectionsOf(back) > 1);
  });

  for (const limit of [4 << 20, 200_000]) {
    it(`stay below the limit of a server with ${limit} bytes`, async (t) => {
      const back = await GrpcBackEnd.start(t,
        { settings: { 'grpc.max_receive_message_length': limit } });
      const node = await nodeFor(t, [...back.options, '--webhook.timeout=1min']);
      // JSON needs six bytes for each of these characters.
      const subscribers = numbered(Math.ceil(limit / 5800), '\x01'.repeat(1000));
      await node.must('/channel', { channel_id: 'all', channel_type: 2 });
      for (let i = 0; i < subscribers.length; i += 250)
        await node.must('/channel/subscriber_add', { channel_id: 'all',
          channel_type: 2, subscribers: subscribers.slice(i, i + 250) });
      await node.must('/message/send',
        { channel_id: 'all', channel_type: 2, payload: btoa('for all') });
      await reported(node, 2);
      assert.deepEqual(back.taken(offline).flatMap((x) => x.to_uids).sort(),
        subscribers.sort());
      assert.equal(await failures(node) > 0, limit < 4 << 20);
    });
  }

  it('have fewer messages if the server rejects a batch as too large', async (t) => {
    const back = await GrpcBackEnd.start(t,
      { settings: { 'grpc.max_receive_message_length': 70_000 } });
    const node = await nodeFor(t, [...back.options, only(notify),
      '--webhook.refusals-max=1']);
    // The messages wait for the response to the first one, and form a batch.
    let release;
    const released = new Promise((done) => { release = done; });
    back.answer = () => released;
    await say(node, 'first');
    await soon(() => back.requests.length, 'the first request');
    const texts = numbered(8, 'x'.repeat(20_000));
    for (const text of texts)
      await say(node, text);
    release('success');
    await back.hears(notify, ...texts);
    assert.ok(inOrder(back.taken(notify)));
    assert.ok(await failures(node) > 0);
  });

  it('count as too large if the server resets them before it has read them', async (t) => {
    // A server in Go does this: SETTINGS, HEADERS with status 200, RST_STREAM.
    const field = (...both) =>
      `\0${both.map((x) => String.fromCharCode(x.length) + x).join('')}`;
    const headers = `\x88${field('grpc-status', '8')}${
      field('grpc-message', 'larger than max')}`;
    const address = await listen(t, (socket) => {
      let bytes = 0;
      socket.write(frame(4, 0, 0, ''));
      socket.on('data', ({ length }) => {
        if (bytes < 1000 && bytes + length >= 1000)
          socket.end(Buffer.concat([frame(1, 5, 1, headers), frame(3, 0, 1, '\0\0\0\0')]));
        bytes += length;
      });
    });
    const node = await nodeFor(t, [`--webhook.grpc-addr=${address}`, only(notify)]);
    await say(node, 'x'.repeat(200_000));
    await logged(node, /webhook-rejected.*too large/);
  });

  it('ask for responses without compression', async (t) => {
    const server = createHttp2Server();
    await once(server.listen(0, '127.0.0.1'), 'listening');
    t.after(() => server.close());
    const request = once(server, 'stream');
    await say(await nodeFor(t,
      [`--webhook.grpc-addr=127.0.0.1:${server.address().port}`, only(notify)]), 'hello');
    const [stream, headers] = await request;
    stream.close();
    assert.equal(headers['grpc-accept-encoding'], 'identity');
  });

  it('go to a Unix socket, or through the proxy', async (t) => {
    const backs = await Promise.all([GrpcBackEnd.start(t),
      GrpcBackEnd.start(t, { address: `unix:${join(folderFor(t), 'socket')}` })]);
    const tunnels = [];
    const proxy = await listen(t, (near) => near.once('data', (head) => {
      tunnels.push(`${head}`.split(' ', 2).join(' '));
      near.write('HTTP/1.1 200 OK\r\n\r\n');
      forward(near, backs[0]);
    }));
    await Promise.all(['dns:///back-end.test:6979', backs[1].address].map(async (x, i) => {
      const node = await nodeFor(t, [`--webhook.grpc-addr=${x}`, only(notify),
        `--webhook.proxy=http://${proxy}`,
        '--webhook.msg-notify-event-count-per-push=1']);
      await Promise.all([say(node, 'one'), say(node, 'two')]);
      await backs[i].hears(notify, 'one', 'two');
    }));
    assert.deepEqual(tunnels, ['CONNECT back-end.test:6979']);
  });

  it('name the mistake if an HTTP/1 server has the address', async (t) => {
    const web = await BackEnd.start(t);
    const node = await nodeFor(t, [`--webhook.grpc-addr=${web.address}`]);
    await say(node, 'lost');
    await logged(node, /webhook-failed.*grpc:.*no gRPC server.*webhook.http-addr/);
    assert.deepEqual(web.requests, []);
  });

  it('continue in a cluster that loses a node', async (t) => {
    const back = await GrpcBackEnd.start(t);
    back.answer = () => ({ code: 'UNAVAILABLE' });
    const cluster = await Cluster.start('--cluster.groups=3', ...back.options);
    t.after(() => cluster.discard());
    const texts = numbered(12, 'm');
    for (const [i, text] of texts.entries())
      await say(cluster.nodes[i % 3], text, `user${i % 4}`);
    await cluster.node(1).kill();
    back.answer = () => 'success';
    for (const event of [notify, offline])
      await back.hears(event, ...texts);
    assert.ok(inOrder(back.taken(notify)));
  });
});
