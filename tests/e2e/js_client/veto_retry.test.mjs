// Checks that no message passes a veto that fails or is late, and that `@jindou/client` sends it again.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { chatNode, person, say } from '../support/adapter.mjs';
import { BackEnd } from '../support/back_end.mjs';
import { online } from '../support/js_client.mjs';

test('the client retries a message until the veto allows it', async (t) => {
  const back = await BackEnd.start(t);
  const node = await chatNode(`--webhook.veto-addr=${back.url}`, '--webhook.veto-timeout=2s');
  t.after(() => node.discard());
  const stored = async () => (await node.history('ann', 'ben', 1)).length;
  const [answers, storedAtQuestion] = [[500, 'hang'], []];
  back.answer = async () => {
    storedAtQuestion.push(await stored());
    return answers.shift() ?? [true];
  };
  await say(await online(t, node.url, 'ann'), person('ben'), 'Hello');
  assert.deepEqual(storedAtQuestion.slice(0, 3), [0, 0, 0]);
  assert.equal(await stored(), 1);
});
