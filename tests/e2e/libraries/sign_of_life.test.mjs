// An open stream keeps its answer alive, but neither itself nor its process.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { it } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { promisify } from 'node:util';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

import { Jindou } from '../../../sdk/server/build/index.js';
import { all, python, pythonEnv } from '../support/libraries.mjs';
import { NodeProcess } from '../support/node_process.mjs';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc');

/** Returns a client without a node, with a clock that only `pass` moves. */
function setUp(t) {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const events = [];
  const state = { status: 'open' };
  const chat = new Jindou('http://127.0.0.1', { async fetch(url, { body }) {
    if (url.endsWith('/message/event'))
      events.push(JSON.parse(body));
    const text = JSON.stringify({ data: { message_idstr: '7', stream_status: state.status } });
    return { ok: true, headers: new Headers({ 'content-type': 'application/json' }), text: async () => text };
  } });
  const pass = async (ms) => {
    t.mock.timers.tick(ms);
    await nextTurn();
    return events.splice(0).map((x) => [x.offset, x.payload.delta]);
  };
  return { chat, pass, state };
}

it('sends an empty delta after each two minutes without an event, until the end', async (t) => {
  const { chat, pass } = setUp(t);
  const stream = await chat.stream({ group: 'team' });
  assert.deepEqual([await pass(120_000), await pass(100_000)], [[[0, '']], []]);
  await stream.write('é');
  assert.deepEqual([await pass(0), await pass(119_000), await pass(1000)], [[[0, 'é']], [], [[2, '']]]);
  await stream.close();
  assert.deepEqual([(await pass(0)).length, await pass(600_000)], [1, []]);
});

it('learns of a stop and of the timeout from that delta', async (t) => {
  const { chat, pass, state } = setUp(t);
  for (const [status, code] of [['cancelled', 'stream_stopped'], ['error', 'stream_timeout']]) {
    const stream = await chat.stream({ group: 'team' });
    state.status = status;
    assert.deepEqual([(await pass(120_000)).length, await pass(600_000)], [1, []]);
    assert.deepEqual([stream.signal.reason.code, stream.stopped], [code, status === 'cancelled']);
    await assert.rejects(stream.write('a'), { code });
  }
});

it('sends nothing for a stream that was dropped', async (t) => {
  const { chat, pass } = setUp(t);
  await chat.stream({ group: 'team' }).then((x) => x.write('a'));
  assert.equal((await pass(0)).length, 1);
  collectGarbage();
  assert.deepEqual(await pass(600_000), []);
});

it('lets a process with an open stream end, after it has sent all pieces', async (t) => {
  const node = await NodeProcess.startFor(t, '--cluster.groups=2');
  const chat = new Jindou(`http://${node.http}`, { token: node.token });
  const programs = {
    python: [python, '-c', `import jindou
stream = jindou.Jindou("http://${node.http}", token="${node.token}").stream(to="python", sender="bot")
for piece in ["a", "", "b", "c"]:
    stream.write(piece)`],
    js: [process.execPath, '--input-type=module', '-e', `
      import { Jindou } from '${new URL('../../../sdk/server/build/index.js', import.meta.url)}';
      globalThis.stream = await new Jindou('http://${node.http}', { token: '${node.token}' }).stream({ to: 'js', sender: 'bot' });
      for (const piece of ['a', '', 'b', 'c']) await stream.write(piece);`],
  };
  for (const [name, [program, ...args]] of Object.entries(programs)) {
    await promisify(execFile)(program, args, { env: pythonEnv, timeout: 110_000 });
    assert.deepEqual((await all(chat.history({ between: ['bot', name] }))).map((x) => [x.text, x.streaming]), [['abc', true]]);
  }
});
