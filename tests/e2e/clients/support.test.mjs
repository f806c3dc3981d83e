// Runs examples/support with its own command, in Chromium and against a stand-in model.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, it } from 'node:test';
import { fileURLToPath } from 'node:url';
import axe from 'axe-core';

import { HourlyLimit } from '../../../examples/support/limit.mjs';
import { Answer } from '../../../examples/support/thinking.mjs';
import { ChatTab, becomes, phone, sendAs } from '../support/chat_page.mjs';
import { ClientApi } from '../support/client_api.mjs';
import { Client } from '../support/client5.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { launchBrowser } from '../support/console.mjs';
import { NodeProcess, binFolder, eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { StandInModel, lastPiece, piece } from '../support/stand_in_model.mjs';

const example = fileURLToPath(new URL('../../../examples/support', import.meta.url));
const note = 'I have passed this chat to our team. A person will answer here.';
const apology = 'Sorry, I cannot answer this.';

let node, browser, model, site, backEnd;

before(async () => {
  const [address, api, clientApi] = await freeAddresses(3);
  site = `http://${address}`;
  node = new NodeProcess([`--http.addr=${api}`, `--client-api.addr=${clientApi}`,
    `--client-api.origins=${site}`, `--webhook.http-addr=${site}/webhook`]);
  node.program = join(example, 'start.sh');
  node.env = { JINDOU_BIN_DIR: binFolder, JINDOU_DATA: node.dataFolder, ADDRESS: address,
    JINDOU_API: `http://${api}`, JINDOU_CLIENT_API: `http://${clientApi}`, MODEL_URL: '' };
  [browser, model] = await Promise.all([launchBrowser(), StandInModel.start(), node.run()]);
  await node.says(/Inbox: /);
});

after(async () => {
  backEnd?.kill();
  model.close();
  await browser.close();
  await node.discard();
});

const secret = (name) => readFileSync(join(node.dataFolder, name), 'utf8').trim();
const isUp = () => fetch(site).then(() => true, () => false);

/** Ends the back end as a crash would. The first one is a child of start.sh. */
async function crash() {
  const { pid } = node.child;
  const first = () => readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ')[0];
  if (await isUp())
    process.kill(backEnd?.pid ?? Number(first()), 'SIGKILL');
  await eventually(async () => !await isUp(), 'the end of the back end');
}

async function start(env) {
  backEnd = spawn(process.execPath, [join(example, 'server.mjs')], { env: { ...node.env,
    MODEL_URL: model.url, MODEL: 'small', MODEL_KEY: 'the-key', MODEL_SILENCE_SECONDS: 100, ...env } });
  const child = Object.assign(backEnd, { output: '' });
  for (const x of [child.stdout, child.stderr])
    x.on('data', (text) => { child.output += text; });
  await eventually(() => child.output.includes('Inbox: '), 'the back end');
}

/** This also resets the limits of the back end. */
const restart = (env) => crash().then(() => start(env));

const group = (id) => ({ channel_id: id, channel_type: 2 });
const membersOf = async (chat) =>
  (await node.must('/channel/members', group(chat))).members.map((x) => x.uid);
const admit = (cookie = '') => fetch(`${site}/visitor`, { method: 'PUT', headers: { cookie } });

/** A visitor without a browser. */
async function newVisitor() {
  const response = await admit();
  const chat = await response.text();
  const uid = chat.replace('help', 'visitor');
  const send = (payload, more) => sendAs(node, uid, chat, payload, { channel_type: 2, ...more });
  return { chat, uid, send, cookie: response.headers.get('set-cookie').split(';')[0],
    say: (content, more) => send(JSON.stringify({ type: 1, content }), more) };
}

/** Returns the texts of the bot after its greeting. An open stream ends with three dots. */
const answersIn = async ({ chat, uid }) => (await node.history(uid, chat, 2))
  .filter((x) => x.from_uid === 'assistant').slice(1).map((x) => (x.setting & 2
    ? Buffer.from(x.stream_data ?? '', 'base64') + (x.end ? '' : '...')
    : JSON.parse(atob(x.payload)).content));

const gets = (visitor, ...answers) => becomes(() => answersIn(visitor), answers);

async function isHandedOver(visitor, ...answers) {
  await becomes(() => membersOf(visitor.chat), ['team', visitor.uid]);
  assert.deepEqual(await answersIn(visitor), [...answers, note]);
}

function postWebhook(messages, key = secret('webhook.secret'), time = Math.floor(Date.now() / 1000)) {
  const body = JSON.stringify(messages);
  const mac = createHmac('sha256', key).update(`${time}.${body}`).digest('hex');
  return fetch(`${site}/webhook?event=msg.notify`, { method: 'POST', body,
    headers: key ? { 'x-jindou-signature': `t=${time},v1=${mac}` } : {} }).then((x) => x.status);
}

async function open(t, path, options) {
  const tab = await ChatTab.open(t, browser, options);
  await tab.page.goto(site + path);
  return tab;
}

/** Asserts that axe-core finds nothing in either theme, and saves a picture of each. */
async function check(tab, name) {
  await tab.page.evaluate(axe.source);
  for (const colorScheme of ['dark', 'light']) {
    await tab.page.emulateMedia({ colorScheme });
    await tab.page.waitForSelector(`[data-theme=${colorScheme}]`, { state: 'attached' });
    await tab.view(`support-${name}-${colorScheme}`);
    const { violations } = await tab.page.evaluate((only) =>
      globalThis.axe.run({ ...only, resultTypes: ['violations'], preload: false }),
    colorScheme === 'dark' ? { runOnly: ['color-contrast'] } : {});
    assert.deepEqual(violations.flatMap(({ id, nodes }) =>
      nodes.map((x) => `${name} ${colorScheme} ${id} ${x.target}: ${x.failureSummary}`)), []);
  }
}

it('starts with one command, and hands over at once without a model', async () => {
  const visitor = await newVisitor();
  await visitor.say('Is anybody there?');
  await isHandedOver(visitor);
  assert.doesNotMatch(node.output, /is not an option/);
});

it('streams an answer into the pop-up, and hands over to an inbox that names each visitor', async (t) => {
  await restart();
  const chats = async () => (await node.must('/conversation/page', { uid: 'assistant' })).conversations;
  const ann = await open(t, '/');
  await ann.page.getByRole('button', { name: 'Open chat' }).waitFor();
  assert.deepEqual([await chats(), await ann.page.context().cookies()], [[], []]);
  await ann.click('Open chat');
  await ann.shows('.conversation', 'Hello! Ask me, or talk to a person.');
  await ann.say('When are you open?');

  const { url, key, body, response } = await model.asked('When are you open?');
  assert.deepEqual([url, key, body], ['/v1/chat/completions', 'Bearer the-key', { model: 'small',
    stream: true, messages: [{ role: 'system', content: readFileSync(join(example, 'prompt.txt'), 'utf8') },
      { role: 'user', content: 'When are you open?' }] }]);
  await ann.shows('[data-step=running]', 'Reading your question');
  const rest = Buffer.from(lastPiece('9:00 to 18:00. 🚲'));
  const cut = rest.indexOf('🚲') + 1;
  response.write(`: a comment\n\n${piece(null)}${piece('From Monday to Saturday, ')}`);
  response.write(rest.subarray(0, cut));
  await ann.shows('.message', 'From Monday to Saturday,');
  await ann.shows('[data-step=done]', 'Reading your question');
  response.end(rest.subarray(cut));
  await ann.endsWith('From Monday to Saturday, 9:00 to 18:00. 🚲');

  await ann.say('Tell me all about bikes.');
  const long = (await model.asked('Tell me all about bikes.')).response;
  long.write(piece('The first bike'));
  await ann.shows('.message', 'The first bike');
  await ann.view('support-stop');
  await ann.click('Stop');
  await ann.page.locator('[data-stream=cancelled]').waitFor();
  await eventually(() => long.destroyed, 'the end of the request to the model');

  const team = await open(t, '/inbox',
    { httpCredentials: { username: 'team', password: secret('inbox.password') } });
  const rows = () => team.page.locator('.chats .name').allTextContents();
  await becomes(async () => (await rows()).length, 1); // The chat of the first test.
  await ann.click('Talk to a person');
  await ann.endsWith(note);
  await ann.shows('.card-result', 'Talk to a person');
  const offersPerson = () => ann.page.locator('.card-buttons button').isVisible();
  await becomes(offersPerson, false);
  const chat = await ann.page.locator('jindou-chat').getAttribute('group');
  const [{ name }] = (await node.must('/channel/get', { channels: [group(chat)] })).channels;
  assert.match(name, /^[A-Z][a-z]+ [A-Z][a-z]+ \d+$/);
  await team.page.locator('.chats .row', { hasText: name }).getByLabel('1 unread').waitFor();
  assert.equal(new Set(await rows()).size, 2);
  await team.openChat(name);
  await team.shows('.message', 'When are you open?');

  // The visitor comes back, and the launcher shows the answer of the team.
  await ann.page.locator('[part~=launcher]').click();
  await ann.page.reload();
  await team.say('Hello! What can I do for you?');
  await becomes(() => ann.page.locator('jindou-chat').evaluate((x) => x.unread > 0), true);
  await check(ann, 'launcher');
  await ann.page.locator('[part~=launcher]').click();
  await ann.say('Can I try a bike first?');
  await team.endsWith('Hello! What can I do for you?', 'Can I try a bike first?');
  await becomes(offersPerson, false);

  await ann.shows('.conversation h2', 'Support');
  for (const sender of ['AI assistant', 'Support team'])
    await ann.shows('.conversation', sender);
  await ann.act('What can I do for you?', 'More');
  await ann.page.getByText('Copy the text').waitFor();
  const shown = await ann.page.locator('[part~=panel]').ariaSnapshot();
  assert.match(shown, /What can I do for you/);
  assert.doesNotMatch(shown, /[0-9a-f]{32}|@|Report|Details|members/);
  await ann.page.keyboard.press('Escape');
  for (const [tab, page] of [[ann, 'visitor'], [team, 'inbox']]) {
    await check(tab, `${page}-desktop`);
    await tab.page.setViewportSize(phone.viewport);
    await check(tab, `${page}-phone`);
  }
  await team.click('Back to the chats');
  await check(team, 'list-phone');
  assert.deepEqual([ann, team].flatMap((x) => [...x.problems, ...x.printed]), []);
  assert.equal(model.calls.length, 2);

  // The element must not blame a word for a type that moderation.channel-types lacks.
  await team.page.locator('jindou-chat').evaluate((x) => x.open({ id: 'team|desk', type: 3 }));
  await team.shows('.barrier', 'moderation.channel-types lacks type 3');
});

it('answers each question once, also after a crash before or during the answer', async () => {
  await restart();
  const [half, late, done] = [await newVisitor(), await newVisitor(), await newVisitor()];
  await done.say('done');
  await model.answer('done', 'Done.');
  await gets(done, 'Done.');
  await half.say('half');
  (await model.asked('half')).response.write(piece('第一'));
  await gets(half, '第一...');
  // The back end accepts all these webhooks, so the node will not repeat them.
  await half.say('next');
  await becomes(() => node.metric('jindou_webhook_waiting{event="msg.notify"}'), 0);

  await crash();
  await late.say('late 1');
  await late.say('late 2');
  await start();
  const { response } = await model.asked('half', 1);
  response.write(piece('Second'));
  await gets(half, 'Second...');
  response.end(lastPiece(' try.'));
  await model.answer('next', 'Next.');
  await model.answer('late 1\nlate 2', 'Both.');
  await gets(half, 'Second try.', 'Next.');
  await gets(late, 'Both.');
  assert.deepEqual(model.callsFor('next')[0].body.messages.slice(1).map((x) => `${x.role}: ${x.content}`),
    ['user: half', 'assistant: Second try.', 'user: next']);

  // A chat is served in order, so a second answer would come before that to the last question.
  const count = model.calls.length;
  await restart();
  for (const [visitor, ...earlier] of [[half, 'Second try.', 'Next.'], [late, 'Both.'], [done, 'Done.']]) {
    assert.equal(await postWebhook(await node.history(visitor.uid, visitor.chat, 2)), 200);
    await visitor.say(visitor.uid);
    await model.answer(visitor.uid, 'Last.');
    await gets(visitor, ...earlier, 'Last.');
  }
  assert.equal(model.calls.length, count + 3);
});

it('neither retries nor hands over after a stop, also after a crash', async () => {
  await restart();
  const stopperOf = async ({ chat, uid, cookie }) => {
    const token = await (await fetch(`${site}/token`, { headers: { cookie } })).text();
    return async () => new ClientApi(node, uid, { authorization: `Bearer ${token}` }).ok('/message/stop',
      { ...group(chat), message_id: (await node.history(uid, chat, 2)).at(-1).message_idstr });
  };
  const begin = async (name) => {
    const visitor = await newVisitor();
    await visitor.say(`stopped ${name}`);
    const { response } = await model.asked(`stopped ${name}`);
    response.write(piece('Half'));
    await gets(visitor, 'Half...');
    return { ...visitor, name, response, stop: await stopperOf(visitor) };
  };
  // A chat is served in order, so a retry or a handover would come before this answer.
  const goesOn = async (x) => {
    await x.say(`after ${x.name}`);
    await model.answer(`after ${x.name}`, 'Next.');
    await gets(x, 'Half', 'Next.');
    assert.deepEqual([model.callsFor(`stopped ${x.name}`).length, await membersOf(x.chat)], [1, ['assistant', x.uid]]);
  };
  const ways = { writes: (x) => x.write(piece(' more')), ends: (x) => x.end(lastPiece(' more')),
    asks: (x) => x.end(lastPiece('HANDOVER')), breaks: (x) => x.destroy(), fails: (x) => x.end('data: no\n\n') };
  await Promise.all(Object.entries(ways).map(async ([name, act]) => {
    const visitor = await begin(name);
    await visitor.stop();
    act(visitor.response);
    await goesOn(visitor);
  }));

  const visitor = await begin('crash');
  await crash();
  await visitor.stop();
  await start();
  await goesOn(visitor);
});

it('hands over at a press, while the model writes, thinks or is busy', async () => {
  await restart();
  const states = {
    writes: ['Half', (x) => x.write(piece('Half'))],
    thinks: ['', (x) => x.write(piece('<think>'))],
    waits: ['', (x) => x.writeHead(429, { 'retry-after': '100' }).end()],
  };
  await Promise.all(Object.entries(states).map(async ([name, [text, act]]) => {
    const visitor = await newVisitor();
    await visitor.say(`it ${name}`);
    const { response } = await model.asked(`it ${name}`);
    act(response);
    await gets(visitor, `${text}...`);
    if (name === 'waits')
      await eventually(() => backEnd.output.includes('status 429'), 'the pause');
    const [{ message_idstr: message_id, message_seq }] = await node.history(visitor.uid, visitor.chat, 2);
    await visitor.send(JSON.stringify({ type: 1, content: 'Talk to a person', choice: 'person', card_version: 0,
      reply: { message_id, message_seq } }));
    await isHandedOver(visitor, text || '…');
    await eventually(() => response.closed, 'the end of the request');
    assert.equal(model.callsFor(`it ${name}`).length, 1);
  }));
});

it('completes a handover that a crash has interrupted', async () => {
  await restart();
  const visitor = await newVisitor();
  await visitor.say('interrupted');
  await model.asked('interrupted');
  await crash();
  await node.must('/channel/subscriber_add', { ...group(visitor.chat), subscribers: ['team'] });
  await start();
  await isHandedOver(visitor, apology);
  assert.equal(model.callsFor('interrupted').length, 1);
});

it('hands over if the model asks for it or fails, and logs no text', async () => {
  await restart();
  const failures = {
    asks: (x) => x.end(piece('Sorry. ') + lastPiece('HANDOVER')),
    status: (x) => x.writeHead(401).end('private'),
    overloaded: (x) => x.writeHead(429, { 'retry-after': 3600 }).end('private'),
    empty: (x) => x.end(lastPiece(' ')),
    unclosed: (x) => x.end(lastPiece('<think>private')),
    garbage: (x) => x.end('data: private\n\n'),
    endless: (x) => x.write(piece('private '.repeat(600))),
  };
  await Promise.all(Object.entries(failures).map(async ([name, fail]) => {
    const visitor = await newVisitor();
    await visitor.say(`private ${name}`);
    fail((await model.asked(`private ${name}`)).response);
    await isHandedOver(visitor, apology);
  }));
  await becomes(() => backEnd.output.match(/the answer has failed/g).length, 6);
  assert.doesNotMatch(backEnd.output, /private|the-key/);
});

it('asks again after a passing failure, and stays in the chat', async () => {
  await restart();
  const failures = {
    busy: (x) => x.writeHead(429, { 'retry-after': 2 }).end(),
    status: (x) => x.writeHead(500).end(),
    reset: (x) => x.destroy(),
    early: (x) => x.end(piece('Half')),
    error: (x) => x.end('data: {"error":{"message":"overloaded"}}\n\n'),
  };
  await Promise.all(Object.entries(failures).map(async ([name, fail]) => {
    const visitor = await newVisitor();
    await visitor.say(`passing ${name}`);
    const { response } = await model.asked(`passing ${name}`);
    const failedAt = Date.now();
    fail(response);
    await model.answer(`passing ${name}`, 'Whole.', 1);
    assert.ok(name !== 'busy' || Date.now() - failedAt > 1900, 'it obeys Retry-After');
    await gets(visitor, 'Whole.');
    assert.deepEqual(await membersOf(visitor.chat), ['assistant', visitor.uid]);
  }));
});

it('finds the answer beside the thinking, wherever a piece ends', () => {
  for (const [written, expected, lacksOpening = false] of [
    ['<think>secret</think>\n\nYes.', 'Yes.'], ['A <THINKING>secret</THINKING>b<think>secret', 'A b'],
    ['1 < 2, <b> and <thin', '1 < 2, <b> and <thin'], ['<think>secret</thi', ''],
    ['secret</think>Yes.', 'Yes.', true], ['No thinking.', 'No thinking.', true]]) {
    for (let size = 1; size <= written.length; size += 1) {
      const answer = new Answer(lacksOpening);
      for (let at = 0; at < written.length; at += size) {
        answer.add(written.slice(at, at + size));
        assert.ok(expected.startsWith(answer.text), answer.text);
      }
      answer.end();
      assert.equal(answer.text, expected);
    }
  }
});

it('shows no thinking, and reads content that is an array', async () => {
  await restart();
  const visitor = await newVisitor();
  await visitor.say('parts');
  (await model.asked('parts')).response.end(piece('<thi') + piece(`nk>HANDOVER? ${'hm '.repeat(2000)}</think>`)
    + piece([{ type: 'thinking', thinking: [{ type: 'text', text: 'hm' }] }, { type: 'reasoning', text: 'hm' }])
    + lastPiece([{ type: 'text', text: 'One' }, ' two.']));
  await gets(visitor, 'One two.');

  // The first answer without an opening tag is taken back, and the later ones wait for the tag.
  await visitor.say('first');
  const { response } = await model.asked('first');
  response.write(piece('Hm.'));
  await gets(visitor, 'One two.', 'Hm....');
  response.write(piece(' No HANDOVER.') + piece('</think>'));
  await gets(visitor, 'One two.', '…...');
  response.end(lastPiece('Three.'));
  await visitor.say('second');
  (await model.asked('second')).response.end(piece('hm '.repeat(2000)) + lastPiece('</think>Four.'));
  await gets(visitor, 'One two.', 'Three.', 'Four.');
});

it('hands over if the model hangs four times', async (t) => {
  // It sends comments for ever, which must not count as an answer.
  model.server.prependOnceListener('request', (_, response) => {
    const timer = setInterval(() => response.write(': wait\n\n'), 50);
    t.after(() => clearInterval(timer));
  });
  await restart({ MODEL_SILENCE_SECONDS: 0.3 });
  const visitor = await newVisitor();
  await visitor.say('hang');
  await eventually(() => backEnd.output.match(/the time is over/g)?.length === 4, 'four attempts', 60_000);
  await isHandedOver(visitor, apology);
});

it('rejects a wrong signature, cookie or password', async () => {
  assert.deepEqual([await postWebhook([]), await postWebhook([], ''), await postWebhook([], 'wrong'),
    await postWebhook([], undefined, Math.floor(Date.now() / 1000) - 400)], [200, 401, 401, 401]);
  const statusOf = async (path, headers) => (await fetch(site + path, { headers })).status;
  const [ann, ben] = [await newVisitor(), await newVisitor()];
  const forged = `${ben.cookie.split('.')[0]}.${ann.cookie.split('.')[1]}`;
  assert.deepEqual(await Promise.all([ann.cookie, '', forged].map((cookie) =>
    statusOf('/token', { cookie }))), [200, 401, 401]);
  for (const path of ['/inbox', '/inbox/token']) {
    for (const headers of [{}, { cookie: ann.cookie }, { authorization: `Basic ${btoa('team:')}` }])
      assert.equal(await statusOf(path, headers), 401);
  }
});

it('keeps a rude visitor in its own chat', async () => {
  await restart();
  const [eve, ann] = [await newVisitor(), await newVisitor()];
  const tokenOf = async ({ cookie }) => (await fetch(`${site}/token`, { headers: { cookie } })).text();
  const token = await tokenOf(eve);
  const [client, other] = [new Client(eve.uid, token), new Client(ann.uid, await tokenOf(ann))];
  node.clients.push(client, other);
  for (const x of [client, other])
    assert.equal((await x.login(node.tcp)).reason, 1);
  const reasons = [];
  for (const [id, type] of [[ann.chat, 2], [ann.uid, 1], ['team', 1], [ann.uid, 3], [ann.uid, 10], [ann.uid, 11]])
    reasons.push((await client.send('{"type":1,"content":"hi"}', id, type)).reason);
  assert.deepEqual(reasons, [3, 13, 13, 11, 11, 11]);

  const api = new ClientApi(node, eve.uid, { authorization: `Bearer ${token}` });
  assert.deepEqual((await api.ok('/features')).channel_types, [1, 2]);
  const user = (uid) => ({ channel_id: uid, channel_type: 1 });
  for (const [path, body] of [['/channel/messagesync', group(ann.chat)], ['/channel/members', group(ann.chat)],
    ['/channel/profile', { ...user(eve.uid), name: 'Support team' }],
    ['/channel/profile', { ...group(eve.chat), name: 'Boss' }],
    ['/channel/subscriber_add', { ...group(eve.chat), subscribers: [ann.uid] }]])
    assert.match(await api.outcome(path, body), /^403/, path);
  const { channels } = await api.ok('/channel/get', { channels: [user(ann.uid), group(ann.chat)] });
  assert.deepEqual(channels.map((x) => x.name), ['']);

  // Neither odd payloads, a recalled question, a forged press nor the number of an answer confuse the bot.
  await crash();
  for (const payload of ['null', '\xff', '{"type":1,"content":7}'])
    await eve.send(payload);
  await eve.say('recalled');
  await api.ok('/message/delete', { ...group(eve.chat), message_seqs: [5] });
  await eve.send('{"type":1,"content":"rude","choice":"person"}', { client_msg_no: `${eve.chat}:6` });
  await start();
  await model.answer('rude', 'Polite.');
  await gets(eve, 'Polite.');

  // The visitor gets no part of the handover word, and the other one gets nothing of this chat.
  await eve.say('more');
  (await model.asked('more')).response.end(piece('HAND') + lastPiece('OVER'));
  await eventually(() => client.events.some((x) => x.data.includes(apology)), 'the apology');
  assert.equal((await other.send('{"type":0}', ann.chat, 2)).reason, 1);
  await settle(node);
  assert.ok(!client.events.some((x) => x.data.includes('HAND')));
  const isForeign = (x) => x.fromUid !== '' || x.text.includes(eve.chat.slice(5));
  assert.deepEqual([other.events, other.recvs.filter(isForeign)], [[], []]);

  await node.erase(eve.uid);
  assert.notEqual(await (await admit(eve.cookie)).text(), eve.chat);
});

it('limits the model calls of a visitor, and the new visitors of an address', async (t) => {
  await restart();
  const visitor = await newVisitor();
  for (let i = 0; i < 20; ++i) {
    await visitor.say(`question ${i}`);
    await model.answer(`question ${i}`, 'Yes.');
  }
  assert.equal(model.calls.at(-1).body.messages.length, 12);
  await visitor.say('one too many');
  await isHandedOver(visitor, ...Array(20).fill('Yes.'));

  const statuses = await Promise.all(Array.from({ length: 12 }, async () => (await admit()).status));
  assert.deepEqual(statuses.sort(), [...Array(9).fill(200), 429, 429, 429]);
  assert.equal(await (await admit(visitor.cookie)).text(), visitor.chat);
  const tab = await open(t, '/');
  await tab.click('Open chat');
  await tab.shows('[role=alert]', 'The chat is not available now.');
});

it('limits all keys together, and begins again after an hour', () => {
  const limit = new HourlyLimit(2, 3);
  assert.deepEqual([...'aaabc'].map((x) => limit.take(x, 0)), [true, true, false, true, false]);
  assert.deepEqual([limit.take('c', 3_599_999), limit.take('a', 3_600_000)], [false, true]);
});

it('answers after an outage of the node', async () => {
  await restart();
  const visitor = await newVisitor();
  await visitor.say('outage');
  await model.asked('outage');
  await node.stop();
  await model.answer('outage', 'Lost.');
  await eventually(() => backEnd.output.includes('The bot tries again.'), 'the failure');
  await node.run();
  await node.says(/EADDRINUSE/); // start.sh has begun a second back end.
  await model.answer('outage', 'Kept.', 1);
  await gets(visitor, 'Kept.');
});

it('starts again with the same visitors, and stops both programs at Ctrl-C', async () => {
  const { cookie, chat } = await newVisitor();
  await crash();
  await node.stop();
  await node.run();
  await node.says(/Inbox: /);
  assert.equal(await (await admit(cookie)).text(), chat);
  await node.stop('SIGINT');
  assert.equal(await isUp(), false);
});
