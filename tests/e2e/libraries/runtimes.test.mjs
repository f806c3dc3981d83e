// What only one of the libraries has, and how both read the webhooks of a real node.
// Part of `make test`.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { after, before, it } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import { Jindou, WebhookError } from '../../../sdk/server/build/index.js';
import { BackEnd } from '../support/back_end.mjs';
import { nowInSeconds } from '../support/jwt.mjs';
import { all, libraries, python, pythonEnv } from '../support/libraries.mjs';
import { LossyProxy } from '../support/lossy_proxy.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-runtimes-'));
const secretFile = join(folder, 'webhook.secret');
let node, back, closeBackEnd, chat;

before(async () => {
  back = await BackEnd.start({ after: (close) => { closeBackEnd = close; } });
  node = await NodeProcess.start(...back.options, `--webhook.secret-file=${secretFile}`, '--cluster.groups=4',
    '--webhook.focus-events=msg.notify,msg.unread', '--webhook.unread-delay=1s');
  chat = new Jindou(`http://${node.http}`, { token: node.token, webhookSecret: 's' });
});

after(async () => {
  libraries.forEach((x) => x.close());
  await node.discard().finally(closeBackEnd);
  rmSync(folder, { recursive: true });
});

it('parses the messages and the reminders of a node', async () => {
  await chat.users.set('ann', { name: 'Ann Lee' });
  await chat.groups.set('team', { name: 'Team', members: ['ann', 'ben'], labels: ['open'], extra: { ticket: 7 } });
  const ids = { ann: await chat.send({ sender: 'ann', to: 'ben', text: '你好' }),
    team: await chat.send({ group: 'team', sender: 'ann', text: 'Look', payload: { mention: { uids: ['ben'] } } }) };
  await eventually(() => back.taken('msg.notify').length === 2
    && back.taken('msg.unread').flatMap((x) => x.chats).length === 2, 'the webhooks');
  for (const library of libraries) {
    const { webhooks } = await library.open('http://127.0.0.1', { webhookSecret: readFileSync(secretFile, 'utf8') });
    const events = await Promise.all(back.requests.map((x) => webhooks.parse(Buffer.from(x.text), x.headers, x.event)));
    assert.deepEqual(events.flatMap((x) => x.messages).map((x) => [x.text, x.id, x.sender, x.to, x.group]).sort(),
      [['Look', ids.team, 'ann', undefined, 'team'], ['你好', ids.ann, 'ann', 'ben', undefined]]);
    const reminders = events.flatMap((x) => x.reminder ?? []);
    assert.deepEqual(reminders.map((x) => [x.id, x.uid]), back.taken('msg.unread').map((x) => [x.id, 'ben']));
    assert.deepEqual(reminders.flatMap((x) => x.chats).map(({ messages: [y], ...x }) =>
      [x.name, x.person, x.group, x.unread, x.mentioned, y.id, y.senderName, y.text, y.payload.type, x.labels, x.extra]).sort(), [
      ['Ann Lee', 'ann', undefined, 1, false, ids.ann, 'Ann Lee', '你好', 1, [], {}],
      ['Team', undefined, 'team', 1, true, ids.team, 'Ann Lee', 'Look', 1, ['open'], { ticket: 7 }]]);
  }
});

it('parses each kind of request in JavaScript, with exact ids', async () => {
  const [time, text, url] = [nowInSeconds(), '[{"message_id":2136559095711272961,"n":1.5,"t":"\\"12345678901234567"}]', '/?event=msg.deleted'];
  const headers = { 'x-jindou-signature': `t=${time},v1=${createHmac('sha256', 's').update(`${time}.${text}`).digest('hex')}` };
  const body = Buffer.from(text);
  const streamOf = (...parts) => Object.assign(Readable.from(parts), { url, headers });
  for (const request of [new Request(`http://127.0.0.1${url}`, { method: 'POST', headers, body }),
    streamOf(body.subarray(0, 9), body.subarray(9)), { url, headers, body }, { url, headers, body: [], rawBody: text },
    { url, headers, req: streamOf(body) }])
    assert.deepEqual((await chat.webhooks.parse(request)).raw, [{ message_id: '2136559095711272961', n: 1.5, t: '"12345678901234567' }]);

  const parsed = streamOf(body);
  parsed.body = JSON.parse(Buffer.concat(await parsed.toArray()));
  await assert.rejects(chat.webhooks.parse(parsed), /needs the raw body/);
  await assert.rejects(chat.webhooks.parse(streamOf(...Array(17).fill(Buffer.alloc(2 ** 20)))),
    (x) => x instanceof WebhookError && /too large/.test(x.message));
});

it('keeps the order of writes that JavaScript does not await, and the halves of an emoji', async () => {
  await chat.groups.set('halves');
  const stream = await chat.stream({ group: 'halves' });
  await stream.write('\ud83d');
  await Promise.all([...'\udeb2 by bike'.split('').map((x) => stream.write(x)), stream.close()]);
  assert.equal((await all(chat.history({ group: 'halves' })))[0].text, '🚲 by bike');
});

it('starts the waiting sends of JavaScript in their order', async (t) => {
  const proxy = await LossyProxy.start(t, node.http);
  const held = [];
  proxy.rule = ({ path, text }) => path !== '/message/send' ? undefined
    : new Promise((pass) => { held.push({ group: JSON.parse(text).channel_id, pass }); });
  const queued = new Jindou(proxy.url, { token: node.token, timeoutMs: 120_000 });
  const groups = Array.from({ length: 40 }, (_, i) => `queue${i}`);
  await Promise.all(groups.map((x) => chat.groups.set(x)));
  const sends = Promise.all(groups.map((group) => queued.send({ group, text: 'hi' })));
  for (let arrived = 32; arrived <= groups.length; ++arrived) {
    await eventually(() => held.length >= arrived, `${arrived} sends`);
    held[arrived - 32].pass();
  }
  assert.deepEqual(held.slice(32).map((x) => x.group), groups.slice(32));
  held.forEach((x) => x.pass());
  await sends;
});

it('passes the tests of python_only.py', () => promisify(execFile)(python,
  [fileURLToPath(new URL('python_only.py', import.meta.url))],
  { env: { ...pythonEnv, NODE_URL: `http://${node.http}`, NODE_TOKEN: node.token } }));
