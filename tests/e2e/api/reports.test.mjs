// Tests the calls for reports, their evidence, and how long a node keeps it. The tests share one
// node, and run in order.
import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { Machine } from '../../cluster/machine.mjs';
import { BackEnd } from '../support/back_end.mjs';
import { unusedBucket } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { exportedText } from '../support/export.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask, run, toNode } from '../support/shell.mjs';
import { verb } from '../support/verbs.mjs';

const [hour, day] = [3_600, 86_400];
const untilNoon = 12 * hour - Math.floor(Date.now() / 1_000) % day;
const quick = ['--cluster.groups=4', '--retention.interval=100ms', '--storage.cut-age=20ms',
  '--storage.fold-age=100ms'];
const user = (channel_id) => ({ channel_id, channel_type: 1 });
const node = new NodeProcess();
const machine = new Machine(node);
const cleanUps = [];
let back;

const as = (uid) => new ClientApi(node, uid);
const file = async (uid, fields) =>
  (await as(uid).ok('/report/create', { reason: 'spam', ...fields })).report_id;
const outcome = (uid, fields) => as(uid).outcome('/report/create', { reason: 'spam', ...fields });
const get = (report_id) => node.must('/report/get', { report_id });
const statusOf = async (path, body) => (await node.post(path, body)).status;
const resolve = async (report_ids, actions, note) =>
  (await node.must('/report/resolve', { report_ids, actions, note })).resolved.map((x) => x.actions);
const textOf = (x) => Buffer.from(x.payload, 'base64').toString();
const onDisk = (text) => ['store.db-wal', 'store.db']
  .some((x) => readFileSync(join(node.dataFolder, x)).includes(text));
const leavesDisk = (text) => eventually(() => !onDisk(text), `the erasure of ${text}`, 60_000);
const alerts = async () => (await run([...toNode(node), '-e', 'alerts'])).out;

/** A membership covers the messages of its last millisecond. */
const nextMillisecond = () => sleep(2);

async function group(channel_id, ...subscribers) {
  await node.must('/channel', { channel_id, channel_type: 2, subscribers });
  return { channel_id, channel_type: 2 };
}

/** Sends the texts, and returns the id of the last one. */
async function say(from_uid, to, ...texts) {
  let last;
  for (const text of texts)
    last = await node.must('/message/send', { ...to, from_uid, payload: Buffer.from(text).toString('base64') });
  return last.data.message_idstr;
}

async function list(state, limit) {
  const res = [];
  for (let page = {}; page.next !== ''; res.push(...page.reports))
    page = await node.must('/report/list', { state, limit, after: page.next });
  return res;
}

/** Restarts the node, at `seconds` after noon. The daily limit must not meet midnight by chance. */
async function runAt(seconds) {
  if (node.child)
    await node.stop();
  machine.set({ clockSeconds: untilNoon + seconds, syncMs: 0 });
  rmSync(join(node.dataFolder, 'trusted-time'), { force: true });
  await node.run();
}

before(async () => {
  back = await BackEnd.start({ after: (x) => cleanUps.push(x) });
  node.options.push('--moderation.on=true', clientApiOn, '--client-api.calls-per-second=0',
    '--client-api.history=since-join', ...unusedBucket, ...back.options,
    '--webhook.focus-events=report.created', ...quick);
  await runAt(0);
  await node.addUsers('ann', 'ben', 'cem', 'dan', 'eve', 'max', 'zoe');
});

after(async () => {
  await node.discard();
  machine.discard();
  cleanUps.forEach((x) => x());
});

test('the evidence has the message, five earlier ones and the profile, also after a recall', async () => {
  const team = await group('team', 'ann', 'eve');
  await node.must('/channel/profile', { ...user('eve'), name: 'Eve', extra: { bio: 'rude' } });
  await say('ann', team, '1', '2', '3', '4', '5', `x${'é'.repeat(600)}`);
  const message_id = await say('eve', team, 'y'.repeat(9_000));
  await say('ann', team, 'later');
  const id = await file('ann', { ...team, message_id, reason: 'harassment', note: 'again' });
  await as('eve').ok('/message/delete', { ...team, message_ids: [message_id] });
  await node.must('/channel/profile', { ...user('eve'), name: 'Angel' });
  await node.must('/channel/purge', team);

  const { evidence, ...report } = await get(id);
  assert.deepEqual(report, { ...report, state: 'open', kind: 'message', reason: 'harassment',
    note: 'again', reporter_uid: 'ann', target_id: 'eve', target_type: 1, ...team, message_id,
    message_seq: 7 });
  assert.deepEqual([textOf(evidence.message), evidence.message.truncated], ['y'.repeat(8_192), 1]);
  assert.deepEqual(evidence.earlier.map(textOf), ['2', '3', '4', '5', `x${'é'.repeat(511)}`]);
  assert.deepEqual(evidence.profile, { name: 'Eve', logo: '', extra: '{"bio":"rude"}' });
  await node.says(new RegExp(`\\[report-read\\].*${id}`));
  assert.deepEqual(await list('open'), [report]);
  await eventually(() => back.taken('report.created').length > 0, 'the webhook');
  assert.deepEqual(back.taken('report.created')[0], report);
});

test('the evidence has the edited text, and none of a recalled or unreadable message', async () => {
  const club = await group('club', 'eve');
  const hidden = await say('eve', club, 'before the join');
  await node.must('/channel/subscriber_add', { ...club, subscribers: ['ben'] });
  const [recalled, edited] = [await say('eve', club, 'oops'), await say('eve', club, 'nice')];
  await node.must('/message/delete', { ...club, message_ids: [recalled] });
  await node.must('/message/update', { ...club, message_id: edited, expected_version: '0',
    expected_content_epoch: '0', request_id: 'r', payload: btoa('nasty') });
  assert.equal(await outcome('ben', { ...club, message_id: hidden }), '404 message_not_found');
  assert.equal(await statusOf('/report/create',
    { ...club, login_uid: 'ben', reason: 'spam', message_id: hidden }), 404);
  const { message } = (await get(await file('ben', { ...club, message_id: recalled }))).evidence;
  assert.deepEqual([message.from_uid, message.payload, message.recalled], ['eve', '', 1]);
  const { evidence } = await get(await file('ben', { ...club, message_id: edited }));
  assert.deepEqual([...evidence.earlier, evidence.message].map(textOf), ['nasty']);
});

test('only files of the reported chat get an address', async () => {
  const upload = async (to) => (await as('eve').ok('/file/upload', { ...to, size: 1 })).key;
  const [own, foreign, logo] = await Promise.all(['ben', 'zoe', 'eve'].map((x) => upload(user(x))));
  await as('eve').ok('/channel/profile', { ...user('eve'), logo });
  const message_id = await say('eve', user('ben'),
    JSON.stringify({ pad: 'x'.repeat(9_000), foreign, own }).replaceAll('/', '\\/'));
  const { files } = (await get(await file('ben', { ...user('eve'), message_id }))).evidence;
  assert.deepEqual(files.map((x) => x.key), [own, logo].sort());
  assert.ok(files.every((x) => x.url.includes(`${x.key}?`)));
});

test('wrong reports are rejected, and the client API has no call of the moderators', async () => {
  const room = await group('room', 'ann', 'ben', 'eve');
  const message_id = await say('eve', room, 'hi');
  await node.must('/channel/subscriber_remove', { ...room, subscribers: ['ben'] });
  await nextMillisecond();
  for (const [uid, fields, expected] of [
    ['cem', { ...room, message_id }, '403 channel_not_accessible'],
    ['ben', { ...room, message_id: await say('eve', room, 'after his removal') }, '404 message_not_found'],
    ['cem', user('ben@eve'), '403 channel_not_accessible'],
    ['ann', { ...room, channel_id: 'room____cmd' }, '403 channel_not_accessible'],
    ['ann', { ...user('eve'), message_id }, '404 message_not_found'],
    ['ann', user('ann'), '400 invalid_request'],
    ['ann', { ...room, reason: 'blocked' }, '400 invalid_request'],
    ['ann', { ...room, reason: undefined }, '400 invalid_request'],
    ['ann', { ...room, note: 'n'.repeat(1_025) }, '400 invalid_request']])
    assert.equal(await outcome(uid, fields), expected, JSON.stringify(fields));
  for (const call of ['list', 'get', 'resolve'])
    assert.equal(await as('ann').outcome(`/report/${call}`), '404 not_found');
  for (const [call, body, status] of [['list', { state: 'all' }, 400], ['list', { after: '1-x' }, 400],
    ['list', { limit: 101 }, 400], ['get', { report_id: 'f'.repeat(32) }, 404],
    ['resolve', { report_ids: [] }, 400], ['resolve', { report_ids: ['x'], actions: ['kick'] }, 400]])
    assert.equal(await statusOf(`/report/${call}`, body), status, JSON.stringify(body));
});

test('a repeat without new evidence changes nothing, and reopens a closed report', async () => {
  const message_id = await say('eve', user('dan'), 'threat');
  const id = await file('dan', { ...user('eve'), message_id, note: 'first' });
  const first = await get(id);
  assert.equal(await file('dan', { ...user('eve'), message_id, reason: 'other' }), id);
  assert.deepEqual(await get(id), first);
  assert.deepEqual(await resolve([id], [], 'harmless'), [[]]);
  assert.deepEqual((await list('closed')).map((x) => [x.report_id, x.moderator_note]), [[id, 'harmless']]);
  await node.must('/message/delete', { ...user('eve'), login_uid: 'dan', message_ids: [message_id] });
  assert.equal(await file('dan', { ...user('eve'), message_id, note: 'second' }), id);
  const second = await get(id);
  assert.deepEqual([second.state, second.note, textOf(second.evidence.message)], ['open', 'second', 'threat']);
  await eventually(() => back.taken('report.created').some((x) => x.note === 'second'), 'the webhook');
});

test('the 21st report of a day is rejected, and pages list the oldest first', async () => {
  const ids = await Promise.all(Array.from({ length: 20 }, (_, i) => file('cem', user(`u${i}`))));
  assert.equal(await outcome('cem', user('u20')), '409 limit_reached');
  assert.equal(await file('cem', user('u0')), ids[0]);
  assert.equal(await node.metric('jindou_reports_rejected_total'), 1);
  assert.equal((await node.post('/report/create', { ...user('u20'), login_uid: 'cem', reason: 'spam' })).body.outcome, 'not_done');
  const all = await list('open', 7);
  assert.deepEqual(all, (await list('open')).sort((x, y) => x.created_at_ms - y.created_at_ms));
  assert.deepEqual(all.filter((x) => x.reporter_uid === 'cem').map((x) => x.report_id).sort(), ids.sort());
});

test('a resolution runs the actions that fit, and keeps other flags', async () => {
  const den = await group('den', 'ann', 'max');
  const ofMessage = await file('ann', { ...den, message_id: await say('max', den, 'buy now') });
  const [ofGroup, ofSystem] = [await file('ann', den), await file('ann', user('____system'))];
  assert.equal(await statusOf('/report/resolve',
    { report_ids: [ofMessage, '0'.repeat(32)], actions: ['recall'] }), 404);
  assert.equal((await node.history('ann', 'den', 2)).length, 1);

  const max = await node.login('max');
  assert.deepEqual(await resolve([ofMessage, ofGroup, ofSystem], ['recall', 'mute']),
    [['recall', 'mute'], [], []]);
  assert.deepEqual(await node.history('ann', 'den', 2), []);
  assert.equal(await as('max').outcome('/file/upload', { ...den, size: 1 }), '403 not_allowed');
  for (let attempt = 0; attempt < 2; ++attempt)
    assert.deepEqual(await resolve([ofMessage, ofGroup, ofSystem], ['ban', 'disband']),
      [['ban', 'disband'], ['ban', 'disband'], []]);
  await eventually(() => max.socket.destroyed, 'the end of the session');
  assert.equal(await outcome('max', user('ann')), '403 user_banned');
  const [account, channel] = [await ask(node, 'user max'), await ask(node, 'channel den/2')];
  assert.deepEqual([account.ban, account.send_ban, channel.ban, channel.disband], Array(4).fill('yes'));
  assert.deepEqual((await get(ofMessage)).actions, ['recall', 'mute', 'ban', 'disband']);
});

test('only the export of the reporter has a report, and an erasure removes its user from it', async () => {
  await node.addUsers('kim');
  const pub = await group('pub', 'ann', 'kim', 'zoe');
  await node.must('/channel/profile', { ...user('zoe'), name: '<name of zoe>' });
  await say('ann', pub, 'witness');
  const id = await file('kim',
    { ...pub, message_id: await say('zoe', pub, '<text of zoe>'), note: '<note of kim>' });
  await resolve([id], [], '<note about zoe>');
  assert.match(await exportedText(node, 'kim'), new RegExp(`filed_report.*${id}.*<note of kim>`));
  assert.doesNotMatch(await exportedText(node, 'kim'), /of zoe|about zoe/);
  assert.doesNotMatch(await exportedText(node, 'zoe'), /report|kim/);

  await node.erase('kim');
  const left = await get(id);
  assert.deepEqual([left.reporter_uid, left.note, textOf(left.evidence.message)], ['', '', '<text of zoe>']);
  await node.erase('zoe');
  const last = await get(id);
  assert.doesNotMatch(JSON.stringify(last), /kim|zoe/);
  assert.deepEqual([last.evidence.message, last.evidence.earlier.map(textOf)], [null, ['witness']]);
  assert.deepEqual(await resolve([id], ['ban']), [[]]);
  for (const text of ['<note of kim>', '<text of zoe>', '<name of zoe>', '<note about zoe>'])
    await leavesDisk(text);
});

test('a restored backup has the reports, which moderators read without moderation.on', async (t) => {
  const copy = new NodeProcess(['--cluster.groups=4']);
  const folder = `${copy.dataFolder}.backup`;
  t.after(() => copy.discard().finally(() => rmSync(folder, { recursive: true, force: true })));
  assert.equal((await verb(`--node.data-dir=${node.dataFolder}`, `--monitor.addr=${node.monitor}`,
    '--backup-to', folder)).code, 0);
  assert.equal((await verb('--restore-from', folder, `--node.data-dir=${copy.dataFolder}`)).code, 0);
  await copy.run();
  const { reports } = await copy.must('/report/list', {});
  assert.deepEqual(reports, await list('open'));
  assert.deepEqual(await copy.must('/report/get', reports[0]), await get(reports[0].report_id));
  const { body } = await copy.post('/report/create', { ...user('eve'), login_uid: 'ann', reason: 'spam' });
  assert.equal(body.code, 'moderation_off');
});

test('an alert fires after 12 hours, and evidence leaves the disk after 30 or 90 days', async () => {
  const ids = {};
  for (const text of ['<closed>', '<open>']) {
    const message_id = await say('eve', user('ann'), text);
    ids[text] = await file('ann', { ...user('eve'), message_id });
    await node.must('/message/delete', { ...user('eve'), login_uid: 'ann', message_ids: [message_id] });
  }
  await resolve([ids['<closed>']], []);
  assert.doesNotMatch(await alerts(), /JindouReportsWaiting/);

  await runAt(13 * hour);
  await eventually(async () => /JindouReportsWaiting/.test(await alerts()), 'the alert');
  assert.equal(await node.metric('jindou_reports_open'), (await list('open')).length);
  assert.equal(await outcome('cem', user('u20')), '200');
  assert.ok(onDisk('<closed>'));

  await runAt(30 * day + hour);
  await leavesDisk('<closed>');
  assert.equal(await statusOf('/report/get', { report_id: ids['<closed>'] }), 404);
  assert.equal(textOf((await get(ids['<open>'])).evidence.message), '<open>');

  await runAt(91 * day);
  await leavesDisk('<open>');
  await eventually(async () => (await list('open')).length + (await list('closed')).length === 0, 'the expiry');
});
