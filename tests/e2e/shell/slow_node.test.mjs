// Tests that a slow node only delays the shell, and that each failure to connect names its cause.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { makeCertificates } from '../support/certificates.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { run, shellAddress, start, toNode } from '../support/shell.mjs';

/** The shell and the node accept 10 s of silence. */
const [pauseMs, longerThanSilenceMs] = [4_000, 12_000];

/** The size of a header of CAF's network protocol, and some values of its first byte. */
const basp = { headerBytes: 32, handshake: 0, message: 2 };

const folder = mkdtempSync(join(tmpdir(), 'jindou-slow-node-'));
const [cert, key, ca] = ['ca-me.pem', 'ca-me.key', 'ca.pem'].map((x) => join(folder, x));
const withTls = ['--cert', cert, '--key', key, '--ca', ca];
const startNode = (...options) => NodeProcess.start('--cluster.groups=2', ...options);
const never = new Promise(() => {});
let plain;
let secure;

before(async () => {
  makeCertificates(folder, 'ca');
  [plain, secure] = await Promise.all([startNode(), startNode(`--inspection.cert-file=${cert}`,
    `--inspection.key-file=${key}`, `--inspection.ca-file=${ca}`)]);
});

after(async () => {
  await Promise.all([plain?.discard(), secure?.discard()]);
  rmSync(folder, { recursive: true });
});

/**
 * Starts a proxy for the shell port of `node`, and returns the arguments of a shell that uses it.
 * `relay(fromNode, toShell, isProbe)` passes on what the node sends. The shell's first connection
 * is only a probe.
 */
async function throughProxy(t, node, relay) {
  const [host, port] = shellAddress(node).split(':');
  const sockets = [];
  const server = createServer((shell) => {
    const upstream = connect(Number(port), host);
    const isProbe = sockets.length === 0;
    sockets.push(shell, upstream);
    shell.on('error', () => {}).pipe(upstream).on('error', () => {});
    relay(upstream, shell, isProbe).catch(() => {}).finally(() => shell.end());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => {
    server.close();
    sockets.forEach((x) => x.destroy());
  });
  return [`127.0.0.1:${server.address().port}`, ...toNode(node).slice(1), ...node === secure ? withTls : []];
}

/** Returns a relay that passes nothing on until the promise of `wait(isProbe)` has resolved. */
const heldBack = (wait) => async (from, to, isProbe) => {
  await wait(isProbe);
  for await (const bytes of from)
    to.write(bytes);
};

/** Returns a relay that calls `pass(frame, toShell)` for each frame of the node, except for the probe. */
const byFrames = (pass) => async (from, to, isProbe) => {
  let rest = Buffer.alloc(0);
  const size = () => basp.headerBytes + (rest.length < basp.headerBytes ? 0 : rest.readUInt32BE(4));
  for await (const bytes of from)
    for (rest = Buffer.concat([rest, bytes]); rest.length >= size();) {
      const frame = rest.subarray(0, size());
      rest = rest.subarray(frame.length);
      await (isProbe ? to.write(frame) : pass(frame, to));
    }
};

/** Returns a relay that replaces a text in the node's handshake with one of the same length. */
const replacing = (old, other) => byFrames((frame, to) => to.write(frame[0] !== basp.handshake ? frame
  : Buffer.from(frame.toString('latin1').replace(old, other), 'latin1')));

const version = (args) => run([...args, '-e', 'version']);

function assertResponse({ code, out, err }) {
  assert.equal(code, 0, err);
  assert.match(out, /node +1/);
}

function assertFailure({ code, err }, expectedCode, cause) {
  assert.equal(code, expectedCode, err);
  assert.match(err, cause);
  assert.doesNotMatch(err, /version/);
}

async function pause(node) {
  await node.freeze();
  await sleep(pauseMs);
  node.child.kill('SIGCONT');
}

// The tests run in parallel, because they mostly wait.
describe('the shell', { concurrency: true }, () => {
  test('waits for a node that is frozen, before it connects and during a command', async (t) => {
    const node = await NodeProcess.startFor(t, '--cluster.groups=2');
    await node.freeze();
    const shell = start([...toNode(node), '--json', '-e', 'version', '--watch', '100ms']);
    t.after(() => shell.child.kill());
    const goesOn = async () => {
      // One response can still be from before the pause.
      const wanted = shell.out.split('\n').length + 2;
      await eventually(() => shell.out.split('\n').length >= wanted || shell.err, 'the responses');
      assert.equal(shell.err, '');
    };
    await sleep(pauseMs);
    node.child.kill('SIGCONT');
    await goesOn();
    await pause(node);
    await goesOn();
  });

  for (const [name, nodeOf] of [['without TLS', () => plain], ['with TLS', () => secure]]) {
    test(`waits for a late handshake ${name}`, async (t) =>
      assertResponse(await version(await throughProxy(t, nodeOf(), heldBack(() => sleep(pauseMs))))));

    test(`names a node that is silent in the handshake ${name}`, async (t) => {
      const args = await throughProxy(t, nodeOf(), heldBack((isProbe) => isProbe || never));
      assertFailure(await version(args), 3, /sends nothing for 10 s during the handshake/);
    });
  }

  test('waits for a long command while the node sends heartbeats', async (t) => {
    let responses = 0;
    const args = await throughProxy(t, plain, byFrames((frame, to) => {
      const isHeld = frame.includes('"version"') && responses++ === 0;
      return isHeld ? setTimeout(() => to.write(frame), longerThanSilenceMs) : to.write(frame);
    }));
    const got = await version(args);
    assertResponse(got);
    assert.ok(got.ms >= longerThanSilenceMs);
  });

  test('names a node that falls silent during a command', async (t) => {
    const args = await throughProxy(t, plain, byFrames((frame, to) =>
      frame[0] === basp.message ? never : to.write(frame)));
    assertFailure(await version(args), 1, /does not answer, and has sent nothing for 10 s/);
  });

  test('names a node that closes the connection in the handshake', async (t) => {
    const args = await throughProxy(t, plain, byFrames((_, to) => to.end()));
    assertFailure(await version(args), 3, /closed the connection during the handshake/);
  });

  test('names versions only if the protocols of the shell differ', async (t) => {
    const newer = await version(await throughProxy(t, plain, replacing('@str', '@u64')));
    assert.equal(newer.code, 3);
    assert.match(newer.err, /another version/);
    assertFailure(await version(await throughProxy(t, plain, replacing('jindou/', 'others/'))), 3,
      /another program/);
  });

  test('stops waiting on Ctrl-C, and blames nothing', async (t) => {
    for (const passesProbe of [false, true]) {
      let waits = false;
      const shell = start([...await throughProxy(t, plain, heldBack((isProbe) => {
        waits = !isProbe || !passesProbe;
        return waits && never;
      })), '-e', 'version']);
      await eventually(() => waits, 'the connection');
      shell.child.kill('SIGINT');
      const { code, err } = await shell.ended;
      assert.deepEqual([code, err], [130, '']);
    }
  });
});
