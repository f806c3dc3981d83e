// Tests the registrations for push notifications, and the key of Web Push. The providers are
// stand-ins on loopback, and no test sends a message.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster, freeAddresses, Member } from '../support/cluster.mjs';
import { binFolder, eventually, NodeProcess } from '../support/node_process.mjs';
import { PushProviders } from '../support/push_providers.mjs';
import { registrationsOf } from '../support/push_registrations.mjs';
import { ask } from '../support/shell.mjs';

const node = new NodeProcess();
const keyFileOf = (x) => join(x.dataFolder, 'web-push.key');
const program = (...options) => spawnSync(join(binFolder, 'jindou-node'), options, { encoding: 'utf8' });
const webKeyOf = async (x) => (await x.must('/push/info', {})).web_key;

let providers;
let tests = 0;

const withOwnKey = (x) => providers.options(['webpush', 'apns', 'fcm'],
  { 'web-key-file': keyFileOf(x), 'apns-topic': 'com.example.chat,com.example.driver' });

before(async () => {
  providers = await PushProviders.start();
  node.options = [clientApiOn, '--client-api.calls-per-second=0', '--log.level=debug', ...withOwnKey(node)];
  await node.run();
});

after(async () => {
  await node.discard();
  providers.close();
});

async function newUsers() {
  const uids = ['ann', 'ben'].map((x) => `${x}${tests}`);
  ++tests;
  await node.addUsers(...uids);
  return uids.map((uid) => new ClientApi(node, uid));
}

/** The export has no token, so these tests tell devices apart by their fallback text. */
const phone = (token, more) => ({ provider: 'fcm', token, fallback: token, ...more });
const phonesOf = async ({ uid }) => (await registrationsOf(node, uid)).map((x) => x.fallback).sort();

it('creates the web key, and names the providers that are on', async () => {
  const [ann] = await newUsers();
  const { providers: names, web_key } = await ann.ok('/push/info');
  assert.deepEqual(names, ['webpush', 'apns', 'fcm']);
  assert.equal(Buffer.from(web_key, 'base64url').length, 65);
  assert.equal(statSync(keyFileOf(node)).mode & 0o777, 0o600);
  assert.equal(await ann.outcome('/push/register', { provider: 'webhook', token: 't' }), '403 push_off');
  await ann.ok('/push/unregister', { provider: 'webhook', token: 't' });
});

it('rejects wrong fields with their cause', async () => {
  const [ann] = await newUsers();
  const browser = providers.device('webpush').registration;
  const offCurve = Buffer.from(browser.p256dh, 'base64url');
  offCurve[64] ^= 1;
  for (const [words, body] of [
    [/provider must be/, { provider: 'sms', token: 't' }],
    [/token is missing/, { provider: 'fcm' }],
    [/token/, phone('t', { token: 't'.repeat(2_049) })],
    [/printable ASCII/, phone('a\r\nb')],
    [/printable ASCII/, phone('ä')],
    [/instead of token/, phone('t', { fid: 'f' })],
    [/only for the provider fcm/, { provider: 'apns', fid: 'ab' }],
    [/hex digits/, { provider: 'apns', token: 'abc' }],
    [/hex digits/, { provider: 'apns', token: '../x' }],
    [/device_flag/, phone('t', { device_flag: 3 })],
    [/fallback/, phone('t', { fallback: 'x'.repeat(129) })],
    [/getDevicePushTokenAsync/, phone('ExponentPushToken[abc]')],
    [/getDevicePushTokenAsync/, { provider: 'apns', token: 'ExpoPushToken[abc]' }],
    [/format must be/, phone('t', { format: 'flutter' })],
    [/push.apns-topic/, { provider: 'apns', token: 'ab', topic: 'com.example' }],
    [/push.apns-topic/, { provider: 'apns', token: 'ab', topic: 'com.example.chat\r\nx: y' }],
    ...['javascript:alert(1)', '/chat', 'https://a.example/#x', 'https://bank.example@a.example/',
      'https://a.example\\.b.example/', 'https://a.example/a b', `https://a.example/${'a'.repeat(495)}`]
      .map((page) => [/page/, { ...browser, page }]),
    [/on P-256/, { ...browser, p256dh: offCurve.toString('base64url') }],
    [/on P-256/, { ...browser, p256dh: undefined }],
    [/16 bytes/, { ...browser, auth: 'c2hvcnQ' }],
    [/the endpoint/, { ...browser, token: browser.token.replace('https', 'http') }],
    [/the endpoint/, { ...browser, token: browser.token.replace('//', '//user@') }],
    [/the endpoint/, { ...browser, token: `${browser.token}#part` }],
    [/the endpoint/, { ...browser, token: `${providers.apns.url}/not-listed` }]]) {
    const { status, body: { msg } } = await ann.call('/push/register', body);
    assert.equal(status, 400, JSON.stringify(body));
    assert.match(msg, words);
  }
  assert.deepEqual(await phonesOf(ann), []);
});

it('gives a token to its latest user, however it is spelled', async () => {
  const [ann, ben] = await newUsers();
  await ann.ok('/push/register', { provider: 'apns', token: 'ABCD', fallback: 'shared' });
  await ben.ok('/push/unregister', { provider: 'apns', token: 'ABCD' });
  assert.deepEqual(await phonesOf(ann), ['shared']);
  await ben.ok('/push/register', { provider: 'apns', token: 'abcd' });
  assert.deepEqual([await phonesOf(ann), await phonesOf(ben)], [[], ['New message']]);
  await ann.ok('/push/unregister', { provider: 'apns', token: 'abcd' });
  assert.equal((await phonesOf(ben)).length, 1);
  await ben.ok('/push/unregister', { provider: 'apns', token: 'ABCD' });
  assert.deepEqual(await phonesOf(ben), []);
});

it('keeps ten registrations, and allows 30 changes an hour', async () => {
  const [ann] = await newUsers();
  const written = () => node.metric('jindou_push_registrations_written_total');
  const earlier = await written();
  for (let i = 10; i < 40; ++i)
    await ann.ok('/push/register', phone(`t${i}`));
  await ann.ok('/push/register', phone('t39'));
  assert.equal(await written() - earlier, 30);
  const { status, headers } = await ann.call('/push/register', phone('t40'));
  assert.equal(status, 429);
  assert.ok(headers['retry-after'] > 1 && headers['retry-after'] <= 3_600, headers['retry-after']);
  assert.equal(await node.metric('jindou_push_registrations_rejected_total'), 1);
  assert.equal((await phonesOf(ann)).length, 10);
  await ann.ok('/push/unregister', { provider: 'fcm', token: 't39' });
  assert.equal((await phonesOf(ann)).length, 9);
});

it('removes the registrations of a flag at a logout', async () => {
  const [ann] = await newUsers();
  await ann.ok('/push/register', phone('of the caller'));
  await ann.ok('/push/register', phone('pc', { device_flag: 2 }));
  await node.must('/push/register', { uid: ann.uid, provider: 'fcm', fid: 'app', fallback: 'app' });
  await node.must('/user/device_quit', { uid: ann.uid, device_flag: 1 });
  assert.deepEqual(await phonesOf(ann), ['app', 'pc']);
  await node.must('/user/device_quit', { uid: ann.uid, device_flag: -1 });
  assert.deepEqual(await phonesOf(ann), []);
});

it('removes the registrations of a flag with a new token, but only on request', async () => {
  const [ann, ben] = await newUsers();
  await ann.ok('/push/register', phone('old phone', { device_flag: 0 }));
  await ann.ok('/push/register', phone('browser'));
  await ben.ok('/push/register', phone('of ben', { device_flag: 0 }));
  const fresh = { uid: ann.uid, device_flag: 0, device_level: 1 };
  await node.must('/user/token', { ...fresh, token: 'rotated' });
  assert.deepEqual(await phonesOf(ann), ['browser', 'old phone']);
  await node.must('/user/token', { ...fresh, token: 'of the new phone', end_push: 1 });
  assert.deepEqual([await phonesOf(ann), await phonesOf(ben)], [['browser'], ['of ben']]);
});

it('shows support the registrations, without a secret', async () => {
  const [ann] = await newUsers();
  const browser = providers.device('webpush', { page: 'http://localhost:5173/secret?secret' }).registration;
  const apple = providers.device('apns', { topic: 'com.example.driver', sandbox: 1, format: 'expo' }).registration;
  await ann.ok('/push/register', browser);
  await ann.ok('/push/register', apple);
  const { rows } = await ask(node, `user ${ann.uid} push`, 'look');
  assert.deepEqual(rows.map((x) => [x.provider, x.service, x.app, x.options].join()).sort(),
    ['apns,,com.example.driver,sandbox expo', 'webpush,127.0.0.1,localhost,']);
  assert.doesNotMatch(JSON.stringify(rows), /secret|\w{20}/);
  assert.equal((await ask(node, `user ${ann.uid}`, 'look')).push_devices, 2);
});

it('exports and logs no secret, and erases all rows of a user', async () => {
  const [ann] = await newUsers();
  const browser = providers.device('webpush').registration;
  const page = 'https://a.example/inbox';
  await ann.ok('/push/register', { ...browser, page, auth: Buffer.from(browser.auth, 'base64url').toString('base64') });
  const [row] = await registrationsOf(node, ann.uid);
  assert.deepEqual(Object.keys(row).sort(), ['data_only', 'device_flag', 'fallback', 'is_fid', 'provider',
    'registered_at', 'registration_id', 'sandbox', 'type', 'uid']);
  const secrets = [browser.token.split('/').at(-1), browser.auth, readFileSync(keyFileOf(node), 'utf8').trim()];
  assert.deepEqual(secrets.filter((x) => node.output.includes(x)), []);
  const pages = async () => (await registrationsOf(node, ann.uid, 'push_options')).map((x) => x.page);
  assert.deepEqual(await pages(), [page]);
  await node.erase(ann.uid);
  assert.deepEqual([await phonesOf(ann), await pages()], [[], []]);
});

it('keeps its web key at a reload, and restores it with the registrations', async (t) => {
  const [ann] = await newUsers();
  await ann.ok('/push/register', phone('saved', { format: 'expo' }));
  const [key, dir, restored] = [await webKeyOf(node), providers.path('backup'), new NodeProcess()];
  t.after(() => restored.discard());
  assert.equal(program(`--node.data-dir=${node.dataFolder}`, `--monitor.addr=${node.monitor}`,
    '--backup-to', dir).status, 0);
  writeFileSync(keyFileOf(node), readFileSync(providers.path('web.key')));
  node.child.kill('SIGHUP');
  await node.says(/\[web-key-changed\].*has the fingerprint/);
  assert.equal(await webKeyOf(node), key);

  restored.options = withOwnKey(restored);
  assert.equal(program(`--node.data-dir=${restored.dataFolder}`, '--restore-from', dir).status, 0);
  await restored.run();
  assert.equal(await webKeyOf(restored), key);
  assert.equal((await registrationsOf(restored, ann.uid))[0].fallback, 'saved');
  assert.equal((await registrationsOf(restored, ann.uid, 'push_options'))[0].expo, 1);
});

it('names the cause of a wrong configuration', () => {
  writeFileSync(providers.path('public.key'), readFileSync(providers.path('web.key')));
  chmodSync(providers.path('public.key'), 0o644);
  writeFileSync(providers.path('empty.key'), '', { mode: 0o600 });
  for (const [words, changes] of [
    [/push.web-key-file.*readable by others/, { 'web-key-file': providers.path('public.key') }],
    [/push.web-key-file.*no private P-256 key/, { 'web-key-file': providers.path('empty.key') }],
    [/push.web-key-file.*No such file/, { 'web-key-file': providers.path('no/web.key') }],
    [/push.web-contact.*mailto:/, { 'web-contact': 'ops@chat.example' }],
    [/push.apns-key-file.*cannot be read/, { 'apns-key-file': providers.path('no.p8') }]]) {
    const { status, stderr } = program('--check-config', `--node.data-dir=${providers.path('data')}`,
      ...providers.options(['webpush', 'apns'], changes));
    assert.notEqual(status, 0);
    assert.match(stderr, words);
  }
});

it('passes the web key to a new member, and names a member with another key', async (t) => {
  const cluster = await Cluster.plan(['--cluster.groups=2', ...providers.options(['webpush'])], 1);
  t.after(() => cluster.discard());
  const [first] = (await cluster.run()).nodes;
  const second = new Member(2, [...cluster.addresses, ...await freeAddresses(1)], ['--cluster.groups=2']);
  second.more.push(...providers.options(['webpush'], { 'web-key-file': keyFileOf(second) }));
  cluster.nodes.push(second);
  await eventually(() => ask(first, `member add 2 ${second.peerAddress}`).catch(() => false), 'the command');
  await second.run();
  await second.says(/\[secrets-fetched\][^]*\[member-restarts\]/);
  await cluster.ready();
  assert.equal(await webKeyOf(second), await webKeyOf(first));

  writeFileSync(keyFileOf(second), readFileSync(providers.path('apns.p8')));
  await cluster.restart(2);
  await first.says(/JindouOptionsDiffer.*fingerprint \w{16} on this node, and .*\w{16} on node 2/);
});
