// Tests what the shell and the console say about streamed answers and presses.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { words } from '../support/api.mjs';
import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { cardWith, chatOptions, newGroup, pressOf, replyTo } from '../support/raw_chat.mjs';
import { ask, run, toNode } from '../support/shell.mjs';

let node, browser;

const channelOf = ({ chat }) => `${chat.channel_id}/2`;
const look = (back, { seq }) => ask(back.node, `message ${channelOf(back)} ${seq}`, 'look');
const read = (back, { seq }, more = '', role) => ask(back.node, `payload ${channelOf(back)} ${seq} ${more}`, role);
const sees = (page, where, text) => page.locator(where).filter({ hasText: text }).first().waitFor();

async function openMessage(back, { seq }, role) {
  const page = await (await browser.newContext({ locale: 'en-US' })).newPage();
  await logIn(page, node, role);
  await page.goto(pageOf(node, 'message', { channel: channelOf(back), seq }));
  return page;
}

async function confirm(page, name) {
  await page.getByRole('button', { name }).click();
  await page.getByRole('button', { name: 'Confirm' }).click();
  await page.waitForSelector('dialog', { state: 'detached' });
}

before(async () => { [node, browser] = await Promise.all([NodeProcess.start(...chatOptions), launchBrowser()]); });
after(() => Promise.all([browser?.close(), node?.discard()]));

test('the look role gets the state of an answer, and only the operate role its text', async () => {
  const { back, ann } = await newGroup(node);
  const ends = [
    ['open', () => {}],
    ['finished', (x) => x.event('close')],
    ['finished', (x) => x.event('finish')],
    ['cancelled', (x) => x.event('cancel')],
    ['stopped', (x) => ann.ok('/message/stop', { message_id: x.id })],
    ['failed', (x) => x.event('error', { error: 'secret cause' }), 'secret cause'],
  ];
  for (const [state, end, error] of ends) {
    const stream = await back.stream([ann.uid]);
    assert.equal((await look(back, stream)).stream, 'open');
    await stream.event('delta', words('secret text'));
    await end(stream);
    const seen = await look(back, stream);
    assert.deepEqual([seen.stream, seen.stream_size_bytes, !seen.stream_ended], [state, 11, state === 'open']);
    assert.doesNotMatch(JSON.stringify(seen), /secret/);
    await assert.rejects(read(back, stream, '--stream 1', 'look'), /needs operate/);
    const all = await read(back, stream);
    assert.deepEqual([all.stream, all.stream_text, all.stream_error || undefined], [state, 'secret text', error]);
  }
  assert.doesNotMatch(node.output, /secret (text|cause)/);
  assert.equal((await look(back, await back.send())).stream, undefined);
});

test('each part of each stream can be read, and each read is logged', async () => {
  const { back } = await newGroup(node);
  const stream = await back.stream();
  const long = 'ä'.repeat(100_000);
  await stream.event('snapshot', { calls: 2 }, { event_key: 'a tool', visibility: 'private' });
  await stream.event('delta', words(long));
  const first = await read(back, stream);
  const rest = await read(back, stream, `--stream 1 --offset ${first.stream_next}`);
  assert.ok(first.stream_text + rest.stream_text === long && !rest.stream_next);
  for (const wrong of ['--stream 3', '--stream 2 --offset 99'])
    await assert.rejects(read(back, stream, wrong), /no such stream|after the end/);
  const tool = await read(back, stream, '--stream 2');
  assert.deepEqual([tool.stream_key, tool.stream_private, tool.stream_text], ['a tool', 'yes', '{"calls":2}']);
  const logged = new RegExp(`\\[payload-read\\] .* in channel ${channelOf(back)}`, 'g');
  await eventually(() => node.output.match(logged)?.length === 3, 'the log lines');

  assert.equal(await back.recall(stream), '200');
  const gone = await read(back, stream, '--stream 1');
  assert.deepEqual([gone.state, gone.stream_text], ['deleted', undefined]);
});

test('without inspection.payloads-on, only the state is shown', async (t) => {
  const { back } = await newGroup(await NodeProcess.startFor(t, ...chatOptions, '--inspection.payloads-on=false'));
  const stream = await back.stream();
  await stream.event('delta', words('secret text'));
  assert.equal((await look(back, stream)).stream, 'open');
  await assert.rejects(read(back, stream, '--stream 1'), /payloads-on is false/);
});

test('the console shows the state of an answer, and its text on request', async () => {
  const { back } = await newGroup(node);
  const stream = await back.stream();
  await stream.event('delta', words('<b>half an answer'));
  await stream.event('delta', words('the tool'), { event_key: 'tool' });
  await stream.event('error', { error: 'no capacity' });
  const support = await openMessage(back, stream, 'look');
  await sees(support, '#stream .badge', 'Failed');
  assert.ok(await support.getByRole('button', { name: 'Show payload' }).isDisabled());

  const page = await openMessage(back, stream, 'operate');
  await confirm(page, 'Show payload');
  await sees(page, '#streamed-text pre', '<b>half an answer');
  await sees(page, '#streamed-text [data-fact=stream_error]', 'no capacity');
  await assertAccessible(page);
  await confirm(page, 'Show more streamed text');
  await sees(page, '#streamed-text pre', 'the tool');
  await page.getByRole('button', { name: 'Hide' }).click();
  await page.waitForSelector('#streamed-text', { state: 'detached' });
});

test('the shell and the console say why a press was first, late or invalid', async () => {
  const { back, ann, ben } = await newGroup(node);
  const card = await back.send(cardWith('refund', 'keep'));
  const hidden = await (await back.add()).send(pressOf(card, 'refund'));
  const first = await ann.send(pressOf(card, 'refund'));
  const late = await ben.send(pressOf(card, 'keep'));
  const forged = await ben.send(pressOf(card, 'forged'));
  const factsOf = async (press) => {
    const x = await look(back, press);
    assert.doesNotMatch(JSON.stringify(x), /refund|keep"|forged/i);
    return [x.press, x.press_cause, x.press_counts, x.press_card];
  };
  assert.deepEqual(await Promise.all([hidden, first, late, forged].map(factsOf)), [
    ['invalid', 'hidden_card', 'no', card.seq], ['first', 'first', 'yes', card.seq],
    ['late', 'late', 'yes', card.seq], ['invalid', 'no_button', 'no', card.seq]]);
  assert.equal((await look(back, await ann.send(replyTo(card, 'Why?')))).press, undefined);

  const page = await openMessage(back, late, 'look');
  await sees(page, '#press [data-fact=press]', 'Another valid press came first');
  await assertAccessible(page);
  await page.click('#press [data-fact=press_first] a');
  await sees(page, '#press .badge', 'First');

  assert.equal(await back.edit(card, cardWith()), '200');
  assert.deepEqual(await factsOf(first), ['first', 'first', 'no', card.seq]);
  const { out } = await run([...toNode(node, 'look'), '-e', `message ${channelOf(back)} ${first.seq}`]);
  assert.match(out, /It no longer counts/);
});

test('the console says who has removed a message, and that the messages of a group are final', async () => {
  const { back, ann, ben } = await newGroup(node);
  await back.ok('/channel/role', { member_uid: ben.uid, role: 2 });
  const message = await ann.send();
  assert.equal(await ben.recall(message), '200');
  await back.ok('/channel/settings', { final_messages: 1 });
  const page = await openMessage(back, message, 'look');
  await sees(page, '[data-fact=changed_by]', 'An administrator');
  await sees(page, '[data-fact=operator_uid] a', ben.uid);
  await page.click(`a:has-text("${back.chat.channel_id}")`);
  await sees(page, '[data-fact=final_messages]', 'Yes');
});

test('the console explains each cause of a press', () => {
  const source = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
  const causes = [...source('messages/basics/press_verdict.hpp').matchAll(/^ {2}(\w+) = \d+,/gm)];
  assert.ok(causes.length > 5);
  for (const [, name] of causes)
    assert.ok(source('apps/console/src/text/answers.ts').includes(`  ${name}: [`), name);
});
