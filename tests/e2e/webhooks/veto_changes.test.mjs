// Tests a veto that chooses the reason code or replaces the payload.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { BackEnd, logIn, nodeFor, textOf } from '../support/back_end.mjs';
import { eventually } from '../support/node_process.mjs';

const vetoAt = (url) => [`--webhook.veto-addr=${url}`, '--webhook.veto-timeout=4s'];

/** Starts examples/word-filter.mjs, and returns its URL. */
async function startFilter(t, words) {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-e2e-'));
  writeFileSync(join(folder, 'words.txt'), words);
  const filter = spawn(process.execPath, [
    fileURLToPath(new URL('../../../examples/word-filter.mjs', import.meta.url)),
    join(folder, 'words.txt'), '0'], { stdio: ['ignore', 'pipe', 'inherit'] });
  t.after(() => {
    filter.kill();
    rmSync(folder, { recursive: true });
  });
  return (await once(createInterface(filter.stdout), 'line'))[0];
}

test('the example masks words and rejects messages', async (t) => {
  const node = await nodeFor(t, vetoAt(await startFilter(t, 'darn\r\n笨蛋\na.c\n\n!casino\n')));
  const [ann, ben] = [await logIn(t, node, 'ann'), await logIn(t, node, 'ben')];
  assert.equal((await ann.send('{"content":"darn Casino"}', 'ben')).reason, 200);
  const poll = (option) => `{"type":1,"poll":{"options":["[a]: {",${JSON.stringify(option)}]},"url":"darn","content":"?"}`;
  assert.equal((await ann.send(poll('the casino'), 'ben')).reason, 200);
  const cases = [
    [poll('darn it'), poll('**** it')],
    ['{"id":9007199254740993,"url":"darn","content":"DARN \\u7b28\\u86cb!"}',
      '{"id":9007199254740993,"url":"darn","content":"**** **!"}'],
    ['{ "content" : "abc" }', '{ "content" : "abc" }'],
    ['plain darn', 'plain ****']];
  for (const [sent] of cases)
    assert.equal((await ann.send(sent, 'ben')).reason, 1);
  await eventually(() => ben.recvs.length >= cases.length, 'all messages');
  assert.deepEqual(ben.recvs.map((x) => x.text), cases.map((x) => x[1]));
});

test('a retry is a duplicate by the payload that was sent', async (t) => {
  const back = await BackEnd.start(t);
  const node = await nodeFor(t, vetoAt(back.url));
  let ann = await logIn(t, node, 'ann', 1);
  const send = async (text, replacement) => {
    back.answer = () => [replacement ? { allow: true, payload: btoa(replacement) } : true];
    return (await ann.send(text, 'ben', 1, { clientMsgNo: 'same' })).seq;
  };
  assert.equal(await send('one', 'first'), 1);
  const [asked] = back.requests[0].body;
  assert.deepEqual([asked.device_id, asked.device_flag, asked.device_level],
    [ann.deviceId, 0, 1]);
  assert.equal(await send('one', 'second'), 1);
  assert.equal(await send('two', 'first'), 2);
  await node.stop();
  await node.run();
  ann = await logIn(t, node, 'ann', 1);
  assert.equal(await send('one'), 1);
  assert.equal(await send('first'), 3);
  assert.deepEqual((await node.history('ann', 'ben', 1)).map(textOf),
    ['first', 'first', 'first']);
});

test('a replacement that is too large never lets the original pass', async (t) => {
  const back = await BackEnd.start(t);
  const node = await nodeFor(t, vetoAt(back.url));
  const ann = await logIn(t, node, 'ann');
  // The second size exceeds the limit of a response.
  for (const bytes of [800_000, 4 << 20]) {
    back.answer = () => [{ allow: true, payload: btoa('x'.repeat(bytes)) }];
    assert.equal((await ann.send('original', 'ben')).reason, 15);
  }
  assert.deepEqual(await node.history('ann', 'ben', 1), []);
});
