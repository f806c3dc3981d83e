// Runs the code of the page about bots against a real node.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { it } from 'node:test';
import { promisify } from 'node:util';

import { startNode } from '../../../sdk/server/build/testing.js';
import { becomes } from '../support/adapter.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { codeBlock } from '../support/documented_node.mjs';
import { jindou } from '../support/js_client.mjs';
import { all, nodeProgram as program, python, pythonEnv } from '../support/libraries.mjs';
import { eventually } from '../support/node_process.mjs';

const block = (text) => codeBlock('docs/back-end/bots.md', text);
const group = 'team';

async function setUp(t, flags = []) {
  const node = await startNode({ program, flags: ['--cluster.groups=2', ...flags] });
  t.after(node.stop);
  const { chat } = node;
  await chat.groups.set(group, { members: ['ann', 'coder', 'tester'] });
  const [questions, errors] = [[], []];
  const given = { chat, createServer, connectChat: jindou.connectChat, console: { error: (x) => errors.push(x) },
    async *askModel(text) {
      questions.push(text);
      yield* ['Re: ', text];
    } };
  const run = (code) => new Function(...Object.keys(given),
    `return (async () => { ${code.replace(/^import .*/gm, '')} })();`)(...Object.values(given));
  return { node, chat, run, questions, errors,
    ask: (text, more) => chat.send({ group, sender: 'ann', text, payload: { mention: { uids: ['coder'] } }, ...more }),
    answers: async () => (await all(chat.history({ group }))).filter((x) => x.sender !== 'ann' && !x.streaming) };
}

const textsOf = (messages) => messages.map((x) => x.text);

/** Lets the page's bot answer a person, and then the bot `tester`, who has used four hops. */
async function converse({ chat, ask, answers, questions, errors }) {
  await ask('ignored', { payload: { mention: { uids: 'coder' } } });
  await ask('one');
  await becomes(async () => textsOf(await answers()), ['Re: one']);
  for (const hops of [5, 4]) {
    const stream = await chat.stream({ group, sender: 'tester', payload: { mention: { uids: ['coder'] }, hops } });
    await stream.close(`hop ${hops}`);
  }
  await becomes(async () => textsOf(await answers()), ['Re: one', 'hop 5', 'hop 4', 'Re: hop 4']);
  assert.deepEqual((await answers()).map((x) => [x.payload.hops, ...x.payload.mention.uids]),
    [[1, 'ann'], [5, 'coder'], [4, 'coder'], [5, 'tester']]);
  assert.deepEqual([questions, errors], [['one', 'hop 4'], []]);
}

it('writes an answer with a step, in both languages', async (t) => {
  const { node, run, answers } = await setUp(t);
  await run(block('await answer.step'));
  await promisify(execFile)(python, ['-c', `import jindou
chat = jindou.Jindou("${node.managerUrl}", token="${node.managerToken}")
${block('with chat.stream')}`], { env: pythonEnv });
  const expected = ['I found three pages.', { key: 'search', title: 'Searching the wiki', state: 'done', position: 0 }];
  assert.deepEqual((await answers()).map((x) => [x.text, ...x.steps]), [expected, expected]);
});

it('answers through the webhook, and counts the hops', async (t) => {
  const [address] = await freeAddresses(1);
  const flags = [...block('[webhook]').replace('127.0.0.1:8000', address).matchAll(/^(\S+) = "?([^"\n]+)/gm)];
  const context = await setUp(t, flags.map(([, name, value]) => `--webhook.${name}=${value}`));
  const [host, port] = address.split(':');
  const server = await context.run(
    `${block('function reply')}${block('createServer').replace("8000, '127.0.0.1'", `${port}, '${host}'`)}return server;`);
  t.after(() => server.close().closeAllConnections());
  if (!server.listening)
    await once(server, 'listening');
  await converse(context);
  assert.equal((await fetch(`http://${address}/webhook?event=msg.notify`, { method: 'POST', body: '[]' })).status, 401);
});

it('answers through a connection, and counts the hops', async (t) => {
  const context = await setUp(t);
  const connection = await context.run(
    `${block('function reply')}${block('connectChat').replace('http://127.0.0.1:5002', context.node.publicUrl)}return connection;`);
  t.after(() => connection.close());
  await becomes(() => connection.status, 'online');
  await converse(context);
});

it('answers each question once after a restart, in the message that was begun', async (t) => {
  const { chat, run, ask, answers, questions, errors } = await setUp(t);
  const begin = async (text) => chat.stream({ group, sender: 'coder', idempotencyKey: `coder:${await ask(text)}` });
  await (await begin('done')).close('Old');
  const half = await begin('half');
  await half.write('Wrong');
  await half.write('');
  await ask('new');
  const busy = await run(`${block('function reply')}${block('newestFirst')}return busy;`);
  await eventually(() => busy.size === 0, 'the answers');
  assert.deepEqual([textsOf(await answers()), (await answers())[1].id, questions.sort(), errors],
    [['Old', 'Re: half', 'Re: new'], half.id, ['half', 'new'], []]);
});
