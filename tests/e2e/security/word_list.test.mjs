// Tests the word list. The tests share one node and run in order.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { outcomeOf, secretFile, signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-whole-words-'));
const wordsFile = join(folder, 'words.txt');
const { secret, option } = secretFile(folder);
const peer = (uid) => ({ channel_id: uid, channel_type: 1 });
let node, ann;

const send = async (more) => (await ann.send(JSON.stringify({ type: 1, ...more }), 'ben')).reason;
const lines = async (uid) => (await ask(node, `events ${uid} --cause forbidden_word`, 'look'))
  .rows.map((x) => x.reason).reverse();

before(async () => {
  writeFileSync(wordsFile, '# list\nhell\ncasino, poker\nfree money\nscam*\n!scampi\n');
  node = await NodeProcess.start(clientApiOn, option,
    `--moderation.words-file=${wordsFile}`);
  await node.addUsers('ann', 'ben');
  ann = await node.login('ann');
});

after(async () => {
  await node.discard();
  rmSync(folder, { recursive: true });
});

it('starts with an unclear line, and names it', () => node.says(/\[words-unclear\].*line 3 has a comma/));

it('rejects whole words in texts, Markdown and file names, and shows the line', async () => {
  for (const content of ['Hello', 'money for free', 'scampi', 'casino'])
    assert.equal(await send({ content }), 1, content);
  for (const payload of [{ content: 'Go to hell!' }, { type: 8, name: 'free_money.pdf' },
    { content: 's**c**&#97;mmer', format: 'markdown' }])
    assert.equal(await send(payload), 11, JSON.stringify(payload));
  const { status, body } = await new ClientApi(node, 'ann')
    .call('/channel/profile', { ...peer('ann'), name: 'Hell' });
  assert.equal(status, 403);
  assert.doesNotMatch(JSON.stringify(body), /line|\b2\b/, 'a user does not learn the line');
  assert.deepEqual(await lines('ann'), ['line 2', 'line 4', 'line 5', 'line 2']);
  assert.doesNotMatch(node.output, /to hell|free.money|casino/i);
});

it('rejects words in a quote without a parent, and in the extra of a profile', async () => {
  const reply = (payload, more) => ({ content: 'hi', reply: { payload: { type: 1, ...payload }, ...more } });
  for (const x of [reply({ content: 'h**e**ll' }), reply({ name: 'hell.pdf' }), reply({}, { from_name: 'Hell' }),
    reply(reply({ content: 'hell' }))])
    assert.equal(await send(x), 11, JSON.stringify(x));
  assert.equal(await send({ ...reply({ content: 'free' }, { from_uid: 'hell' }), content: 'money' }), 1);
  const put = (extra) => new ClientApi(node, 'ann').outcome('/channel/profile', { ...peer('ann'), extra });
  assert.equal(await put({ about: [{ text: 'go\nto\nhell' }] }), '403 not_allowed');
  assert.equal(await put({ hell: 'free', b: 'money' }), '200');
  await node.must('/channel/profile', { ...peer('ben'), extra: { about: 'hell' } });
});

it('empties the quote of a real reply, also in an edit, and stores a retry once', async () => {
  const { data } = await node.must('/message/send', { ...peer('ann'), from_uid: 'ben', payload: btoa('Beware of scams') });
  const { message_seq } = (await node.history('ann', 'ben', 1)).at(-1);
  const payloadOf = (content) => JSON.stringify({ type: 1, content,
    reply: { message_id: data.message_idstr, message_seq, payload: { type: 1, content: 'Beware of scams' } } });
  const stored = async () => (await node.history('ann', 'ben', 1)).filter((x) => x.message_seq > message_seq);
  const texts = async () => (await stored()).map((x) => JSON.parse(atob(x.payload)))
    .map(({ content, reply }) => [content, reply.message_seq, reply.payload.content]);
  for (const content of ['thanks', 'thanks', 'hell'])
    assert.equal((await ann.send(payloadOf(content), 'ben', 1, { clientMsgNo: 'reply' })).reason, content === 'hell' ? 11 : 1);
  assert.deepEqual(await texts(), [['thanks', message_seq, '']]);
  await new ClientApi(node, 'ann').ok('/message/update', { ...peer('ben'), message_id: (await stored())[0].message_idstr,
    expected_version: '0', expected_content_epoch: '0', request_id: 'r', payload: btoa(payloadOf('thank you')) });
  assert.deepEqual(await texts(), [['thank you', message_seq, '']]);
});

it('keeps the previous name if a JWT has a listed one', async () => {
  const token = (name, more) => signJwt(secret, { sub: 'cem', name, ...more });
  const profile = async (by) => (await new ClientApi(node, 'cem', { authorization: `Bearer ${by}` })
    .ok('/channel/get', { channels: [peer('cem')] })).channels[0];
  assert.equal((await profile(token('Hella'))).name, 'Hella');
  assert.equal((await profile(token('Scam desk'))).name, 'Hella');
  const picture = 'https://example.com/cem.png';
  assert.equal(await outcomeOf(node, 'cem', token('Scam desk', { picture })), 1);
  await eventually(async () => (await profile(token())).logo === picture, 'the picture of the login');
  assert.equal((await profile(token())).name, 'Hella');
  assert.deepEqual(await lines('cem'), ['line 5']);
});

it('loads 100,000 keywords in JSON at SIGHUP, and keeps them if the next file is broken', async () => {
  const all = JSON.stringify(Array.from({ length: 100_000 }, (_, i) => `word${i}`), null, 1);
  for (const [words, event] of [[all, /\[words-loaded\].* 100000 keywords/],
    ['["hell",]', /\[node-reload-failed\].*line 1 is not valid JSON/]]) {
    writeFileSync(wordsFile, words);
    node.child.kill('SIGHUP');
    await node.says(event);
    assert.deepEqual([await send({ content: 'hell' }), await send({ content: 'word99999' })], [1, 11]);
  }
  assert.equal((await lines('ann')).at(-1), 'line 100001');
});
