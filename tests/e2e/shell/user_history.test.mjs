// The user history on three nodes, in the shell and in Chromium. Clients use nodes 2 and 3, and
// support asks node 1 with the look role. The tests share the nodes and run in order.
import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';

import { base64 } from '../support/api.mjs';
import { BackEnd } from '../support/back_end.mjs';
import { ClientApi, clientApiOn, storedToken } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { nowInSeconds, outcomeOf, secretFile, signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { ask, askFresh } from '../support/shell.mjs';

const markup = '<img src=x onerror="window.run=1">';
const group = { channel_id: 'team', channel_type: 2 };
const web = { deviceFlag: 1 };
const parties = { iss: 'us', aud: 'chat' };
const cleanUps = [];
let one, two, three, page, secret;

const look = (line) => askFresh(one, line);
const cells = async (line, ...names) =>
  (await look(line)).rows.map((x) => names.map((name) => x[name]).join(' ').trim());
const expired = (sub) =>
  signJwt(secret, { ...parties, sub, iat: nowInSeconds() - 900, exp: nowInSeconds() - 600 });
const send = (from, to, type, clientMsgNo, text = 'private') =>
  from.send(JSON.stringify({ type: 1, content: text }), to, type, { clientMsgNo });

const sees = (where, text) => page.locator(where).filter({ hasText: text }).first().waitFor();

async function search(text) {
  await page.fill('#search', text);
  await page.press('#search', 'Enter');
  await sees('h1', text);
}

before(async () => {
  const back = await BackEnd.start({ after: (f) => cleanUps.push(f) });
  back.answer = ({ body }) =>
    body.map((x) => !atob(x.payload).includes('casino') || { allow: false, reason: 200 });
  const cluster = await Cluster.plan(['--cluster.groups=3', clientApiOn, '--retention.interval=100ms',
    '--auth.whitelist-off-of-person=false', '--client-api.groups-on=true']);
  [one, two, three] = cluster.nodes;
  const file = secretFile(one.dataFolder);
  secret = file.secret;
  const key = generateKeyPairSync('ec',
    { namedCurve: 'P-256', publicKeyEncoding: { format: 'jwk' } }).publicKey;
  const keySet = `${one.dataFolder}/keys.json`;
  writeFileSync(keySet, JSON.stringify({ keys: [{ ...key, kid: 'current' }] }));
  for (const x of cluster.nodes) {
    x.more.push(file.option, `--webhook.veto-addr=${back.url}`, '--webhook.veto-timeout=4s',
      '--rates.user-per-second=1', '--rates.user-burst=10', `--jwt.jwks-file=${keySet}`,
      '--jwt.issuer=us', '--jwt.audience=chat', `--webhook.http-addr=${back.url}`,
      '--webhook.focus-events=msg.push');
  }
  const browser = await launchBrowser();
  cleanUps.push(() => browser.close(), () => cluster.discard());
  await cluster.run();
  await one.addUsers('nina', 'ann', 'bob', 'vera', 'fred', 'dora', 'carl');
  await one.must('/channel', { ...group, subscribers: ['ann', 'vera', 'fred'] });
  page = await browser.newPage({ locale: 'en-US', timezoneId: 'Asia/Shanghai' });
  await logIn(page, one, 'look');
});

after(() => Promise.all(cleanUps.map((f) => f())));

test('a rejected login has its exact cause', async () => {
  for (const node of [two, two, three])
    assert.equal(await outcomeOf(node, 'nina', 'private', web), 2);
  await outcomeOf(two, 'nina', 'nina-token', { deviceFlag: 2 });
  await outcomeOf(two, 'nina', '', web);
  await one.must('/user/device_quit', { uid: 'nina', device_flag: 1 });
  await outcomeOf(two, 'nina', 'nina-token', web);
  assert.deepEqual((await cells('events nina', 'node', 'cause', 'flag', 'count')).sort(), [
    '2 logged_out 1 1', '2 no_token 1 1', '2 wrong_device_flag 2 1', '2 wrong_token 1 2',
    '3 wrong_token 1 1']);
  for (const [uid, token, cause] of [
    ['jane', expired('jane'), 'jwt_expired'],
    ['kim', signJwt(secret, { ...parties, sub: 'kim' }, { alg: 'ES256', kid: 'old' }),
      'jwt_unknown_key'],
    [markup, 'private', 'unknown_user'],
    ['me@example.com', 'private', 'invalid_name'],
  ]) {
    await outcomeOf(three, uid, token);
    assert.deepEqual(await cells(`events '${uid}'`, 'event', 'cause'), [`login_rejected ${cause}`]);
  }
});

test('each connection has a login, and a disconnect with its reason', async () => {
  const ends = (cause) => eventually(async () =>
    (await look(`events dora --event disconnect --cause ${cause}`)).rows.length === 1, cause);
  const logInAs = (node, deviceId) => node.login('dora', { deviceId });
  (await logInAs(two, 'a')).socket.end();
  await ends('closed_by_client');
  (await logInAs(two, 'b')).socket.resetAndDestroy();
  await ends('connection_lost');
  await logInAs(two, 'c');
  await logInAs(two, 'c');
  await ends('same_device');
  await one.must('/user/token',
    { uid: 'dora', token: 'dora-token', device_flag: 1, device_level: 1 });
  await ends('token_replaced');
  await logInAs(two, 'd');
  await logInAs(three, 'e');
  await ends('other_device');
  await ask(one, 'kick user:dora');
  await ends('kicked');
  await logInAs(three, 'f');
  await ask(one, 'ban user:dora');
  await ends('user_banned');
  await outcomeOf(two, 'dora', 'dora-token', web);
  assert.deepEqual(await cells('events dora --event rejected', 'cause', 'code'), ['user_banned 19']);
  for (const event of ['login', 'disconnect'])
    assert.equal((await cells(`events dora --event ${event}`, 'device')).sort().join(''), 'abccdef');
});

test('rejected SENDs are found, and a flood is counted exactly', async () => {
  const [ann, vera, fred] = await Promise.all(['ann', 'vera', 'fred'].map((x) => two.login(x)));
  assert.equal((await send(ann, 'bob', 1, 'first')).reason, 13);
  await send(vera, 'team', 2, 'bet', 'private casino');
  await send(fred, 'other', 2, 'early');
  const acks
    = await Promise.all(Array.from({ length: 150 }, (_, i) => send(fred, 'team', 2, `f${i}`)));
  assert.deepEqual(await cells('events vera --event rejected', 'cause', 'code', 'channel'),
    ['vetoed 200 team/2']);
  for (const text of ['early', ...await cells('find early', 'message_id')])
    assert.deepEqual(await cells(`find ${text}`, 'kind', 'cause'), ['rejected not_a_member']);
  assert.equal((await look('events fred --cause rate_limited')).rows.length, 16);
  assert.deepEqual(await cells('rejections --limit 2', 'cause', 'count'),
    [`rate_limited ${acks.filter((x) => x.reason === 22).length}`, 'wrong_token 3']);
});

test('rejected client calls have their cause', async () => {
  const path = '/channel/messagesync';
  for (const headers of [storedToken('carl'), storedToken('carl', 'private'),
    { authorization: `Bearer ${expired('carl')}` }])
    await new ClientApi(three, 'carl', headers).call(path, group);
  await new ClientApi(three, 'carl').ok('/conversation/sync');
  assert.deepEqual(await cells('events carl', 'code', 'cause'),
    ['401 jwt_expired', '401 wrong_token', '403 channel_not_accessible']);
  assert.equal((await cells('events carl', 'call'))[0], path);
});

test('the pages have every event once, and no token or payload', async () => {
  await settle([one, two, three]);
  const { rows } = await look('events --limit 1000');
  assert.doesNotMatch(JSON.stringify(rows), /private|-token|eyJ/);
  const paged = [];
  for (let x; !x || x.next; paged.push(...x.rows))
    x = await look(`events --limit 11 ${x ? `--after ${x.next}` : ''}`);
  assert.deepEqual(paged, rows);
  assert.ok(await two.metric('jindou_user_history_bytes') > 0);
  await assert.rejects(look('events --event typo'), /--event must be/);
});

test('find takes a sender, a receiver and a time', async () => {
  const post = (from, no) => one.must('/message/send',
    { ...group, from_uid: from, client_msg_no: no, payload: base64('x') });
  await post('ann', 'old');
  for (let i = 0; i < 300; i += 50) // More than one page lies between the two.
    await Promise.all(Array.from({ length: 50 }, (_, k) => post('vera', `v${i + k}`)));
  await post('ann', 'new');
  const numbers = (more) => cells(`find ann --to team${more}`, 'number');
  assert.deepEqual(await numbers('/2'), ['new', 'old']);
  const [newer, older] = (await look('find ann --to team')).rows;
  const at = (x, ms = 0) => ` --at ${new Date(x.time).getTime() + ms}`;
  assert.deepEqual(await numbers(at(older)), ['old', 'new']);
  assert.deepEqual(await numbers(at(newer)), ['new', 'old']);
  assert.deepEqual(await numbers(at(newer, 3_600_000)), ['new']);
  assert.deepEqual(await numbers(`${at(older, -5_000)} --within 5s`), ['old']);
  await one.must('/message/delete', { ...group, message_seqs: [newer.seq] });
  assert.deepEqual(await cells('find ann --to team', 'cause'), ['deleted', '']);
  assert.deepEqual(await cells('find bob --to ann', 'number'), []);
  await assert.rejects(numbers(' --at noon'), /--at must be/);
});

test('one search in the console explains each ticket', async () => {
  const inShanghai = new Date(Date.now() + 8 * 3_600_000).toISOString().slice(11, 16);
  for (const [text, panel, explanation] of [
    ['nina', '#events', /Login rejected.*Wrong token.*fetch the current token/],
    ['jane', '#events', /Login rejected.*Expired JWT.*fetch a new token/],
    ['ann', '#events', /Message rejected.*Not on the allow list.*first contact.*bob/],
    ['fred', '#events', /Message rejected.*Rate limit of the sender.*retry later/],
    ['vera', '#events', /Reason code 200.*Veto of the back end.*word filter.*team/],
    ['bet', '#results', /Veto of the back end.*vera/],
    [`from:ann to:bob at:${inShanghai}`, '#results', /Not on the allow list/],
    ['to：bob from：ann', '#results', /Not on the allow list/],
    [markup, '#events', /Unknown user/],
  ]) {
    await search(text);
    await sees(`${panel} tr`, explanation);
  }
  assert.equal(await page.evaluate('window.run'), undefined);
  await search('from:ann to:bob at:noon');
  await sees('[role=alert]', 'Write the time');
  await page.fill('#sent [name=to]', 'team');
  await page.fill('#sent [name=at]', '');
  await page.click('#sent button');
  await page.click('#results >> text="old"');
  await sees('h1', 'Message #');
});

test('a one-to-one chat leads to the lists of its users', async () => {
  await page.goto(pageOf(one, 'channel', { name: 'ann@bob/1' }));
  await page.click('#chat-lists >> text=bob');
  await page.waitForURL(/uid=bob.*tab=deny/);
});

test('the error chart leads to the rejections by reason, and to their users', async () => {
  await page.goto(pageOf(one));
  await page.click('.chart.linked .plot');
  await sees('#rejections tr', 'Rate limit of the sender');
  await page.click('#rejections >> text=Veto of the back end');
  await sees('#events tr', 'vera');
});

test('the page of a user lists the devices for pushes', async () => {
  await two.must('/push/register', { uid: 'pia', provider: 'webhook', token: 'private', updates: 1 });
  await page.goto(pageOf(one, 'user', { uid: 'pia' }));
  await sees('#user', /Push devices\s*1/);
  await page.getByText('Push devices').last().click();
  await sees('#push tr', /webhook.*updates/);
  assert.doesNotMatch(await page.content(), /private/);
});

test('an erasure removes the events of a user on all nodes', async () => {
  await Promise.all([two, three].map((x, i) => x.login('bob', { deviceId: `d${i}` })));
  const { body } = await new ClientApi(two, 'carl').call('/channel/create',
    { request_id: 'r1', subscribers: ['bob'] });
  assert.match(body.msg, /bob/);
  const everything = async () =>
    JSON.stringify(await cells('events --limit 1000', 'uid', 'channel', 'call'));
  assert.match(await everything(), /"ann [^"]*bob/);
  await one.must('/message/send', { ...group, from_uid: 'bob', payload: base64('x') });
  await one.post('/user/erase', { uid: 'bob' });
  await eventually(async () =>
    (await one.must('/user/erase_status', { uid: 'bob' })).state === 'done', 'the erasure', 90_000);
  assert.doesNotMatch(await everything(), /bob/);
  assert.match(await everything(), /"ann"/);
  assert.deepEqual(await cells('find bob --to team', 'seq'), []);
});

test('a node that is down is named', async () => {
  await three.kill();
  for (const line of ['events nina', 'rejections'])
    assert.equal((await ask(one, line, 'look')).silent, '3', line);
});

test('a limit of 0 turns the history off', async (t) => {
  const node = await NodeProcess.startFor(t, '--inspection.user-history-bytes-max=0');
  await outcomeOf(node, 'nina', 'wrong');
  const { rows, nodes_off: off } = await ask(node, 'events');
  assert.deepEqual([rows, off, await node.metric('jindou_user_history_bytes')], [[], 1, 0]);
});
