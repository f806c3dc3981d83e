// Runs the example bot between a node and a mock of a model server.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { it } from 'node:test';

import { becomes, chatNode, online, person, repository, say } from '../support/adapter.mjs';
import { closeServer } from '../support/close_server.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';

const chunk = (content) =>
  Buffer.from(`data: ${JSON.stringify({ choices: [{ delta: { content } }] })}\r\n\r\n`);

it('turns the stream of a model into a streamed answer', async (t) => {
  const calls = [];
  const model = createServer(async (request, response) => calls.push(
    { url: request.url, key: request.headers.authorization, body: await json(request), response }));
  await once(model.listen(0, '127.0.0.1'), 'listening');
  t.after(() => closeServer(model));
  const [address] = await freeAddresses(1);
  const node = await chatNode(`--webhook.http-addr=http://${address}/`,
    '--webhook.msg-notify-event-push-interval=20ms');
  t.after(() => node.discard());
  const bot = spawn(process.execPath, [join(repository, 'examples/stream-bot/bot.mjs')], { env: {
    MODEL_URL: `http://127.0.0.1:${model.address().port}/v1`, MODEL: 'm', MODEL_KEY: 'k',
    BOT_ADDR: address, JINDOU_API: `http://${node.http}`,
    JINDOU_TOKEN_FILE: join(node.dataFolder, 'manager.token') } });
  t.after(() => bot.kill());
  await once(bot.stdout, 'data');

  const ann = await online(t, node.url, 'ann');
  const id = person('bot');
  await ann.open(id);
  const answers = () =>
    ann.timeline(id).messages.filter((x) => !x.mine).map((x) => [x.text, x.stream]);
  await say(ann, person('ben'), 'not for the bot');
  const question = await say(ann, id, 'hello');
  const first = await eventually(() => calls[0], 'the first call', 30_000);
  assert.deepEqual([first.url, first.key, first.body], ['/v1/chat/completions', 'Bearer k',
    { model: 'm', stream: true, messages: [{ role: 'user', content: 'hello' }] }]);
  const second = chunk('世界');
  const cut = second.indexOf('界') + 1; // inside a character
  first.response.write(Buffer.concat([Buffer.from(': a comment\n\n'), chunk(null),
    chunk('你好, '), second.subarray(0, cut)]));
  await becomes(answers, [['你好, ', 'open']]);
  first.response.end(Buffer.concat([second.subarray(cut), Buffer.from('data: [DONE]\n\n')]));
  await becomes(answers, [['你好, 世界', 'closed']]);

  const repeated = { channel_id: 'bot', channel_type: 1, from_uid: 'ann', message_seq: 1,
    message_idstr: question.id, payload: btoa(JSON.stringify(question.payload)) };
  await fetch(`http://${address}/?event=msg.notify`,
    { method: 'POST', body: JSON.stringify([repeated]) });
  await say(ann, id, 'more');
  const next = await eventually(() => calls[1], 'the second call', 30_000);
  assert.deepEqual(next.body.messages.map((x) => `${x.role}: ${x.content}`),
    ['user: hello', 'assistant: 你好, 世界', 'user: more']);
  next.response.end(chunk('half'));
  await becomes(answers, [['你好, 世界', 'closed'], ['half', 'error']]);
});
