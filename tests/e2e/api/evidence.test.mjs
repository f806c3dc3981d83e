// Tests that an offender cannot decide what a moderator sees: by edits, padding, removing the
// victim from a group, or deleting the account.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { isStored, putFile } from '../support/file_store.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

const user = (channel_id) => ({ channel_id, channel_type: 1 });
const textOf = (x) => Buffer.from(x.payload, 'base64').toString();
let node;

const as = (uid) => new ClientApi(node, uid);
const get = (report_id) => node.must('/report/get', { report_id });
const report = async (uid, fields) =>
  get((await as(uid).ok('/report/create', { reason: 'harassment', ...fields })).report_id);
const close = ({ report_id }, ...actions) => node.must('/report/resolve', { report_ids: [report_id], actions });

/** Returns the fields that report the message. It is alone in its millisecond. */
async function say(from_uid, to, text) {
  await sleep(2);
  const { data } = await node.must('/message/send', { ...to, from_uid, payload: btoa(text) });
  await sleep(2);
  return { message_id: data.message_idstr };
}

const edit = (uid, to, { message_id }, text) => as(uid).ok('/message/update', { ...to, message_id,
  expected_version: '0', expected_content_epoch: '0', request_id: 'r', payload: btoa(`{"type":1,"content":"${text}"}`) });

async function createGroup(owner, request_id, ...subscribers) {
  const { channel_id } = await as(owner).ok('/channel/create', { request_id, subscribers });
  return { channel_id, channel_type: 2 };
}

async function upload(uid, to) {
  const asked = await as(uid).ok('/file/upload', { ...to, size: 1, content_type: 'image/png', tracked: 1 });
  await putFile(asked, 'x');
  return asked.key;
}

before(async () => {
  node = await NodeProcess.start('--cluster.groups=4', '--moderation.on=true', clientApiOn,
    '--client-api.groups-on=true', '--client-api.calls-per-second=0', '--files.dir=files');
  await node.addUsers('ann', 'ben', 'cem', 'dan', 'eve', 'max', 'rex');
});

after(() => node?.discard());

test('a report says when its message was edited or recalled', async () => {
  const [edited, recalled] = [await say('rex', user('ann'), 'a'), await say('rex', user('ann'), 'b')];
  const { data } = await edit('rex', user('ann'), edited, 'kind');
  await as('rex').ok('/message/delete', { ...user('ann'), message_ids: [recalled.message_id] });
  const first = (await report('ann', { ...user('rex'), ...edited })).evidence.message;
  assert.deepEqual([first.edited_at_ms, first.recalled_at_ms], [data.updated_at_ms, 0]);
  const { message, earlier } = (await report('ann', { ...user('rex'), ...recalled })).evidence;
  assert.deepEqual([message.payload, earlier[0].edited_at_ms], ['', data.updated_at_ms]);
  assert.ok(message.recalled_at_ms >= data.updated_at_ms);
});

test('a later filing adds its evidence, whether the report is open or closed', async () => {
  const insult = await say('rex', user('ben'), 'insult');
  const fields = { ...user('rex'), ...insult };
  await close(await report('ben', fields));
  await edit('rex', user('ben'), insult, 'kind');
  const { evidence } = await report('ben', fields);
  assert.deepEqual([evidence.message, ...evidence.filings.map((x) => x.message)].map(textOf),
    ['insult', 'insult', '{"type":1,"content":"kind"}']);

  let last;
  for (let n = 1; n <= 10; ++n) {
    await say('rex', user('cem'), `threat ${n}`);
    await report('cem', user('rex'));
    last = await report('cem', user('rex'));
  }
  assert.deepEqual(last.evidence.filings.map((x) => textOf(x.earlier.at(-1))),
    [1, 2, 3, 4, 5, 6, 7, 8].map((n) => `threat ${n}`));
});

test('a moderator cannot close a report that has got evidence since the read', async () => {
  await say('max', user('ann'), 'rude');
  const { report_id: id } = await report('ann', user('max'));
  const { filing } = await ask(node, `report ${id}`);
  await say('max', user('ann'), 'threat');
  await report('ann', user('max'));
  for (const action of ['dismiss', 'mute'])
    await assert.rejects(ask(node, `resolve ${action} ${id}:${filing}`), /more evidence/);
  const again = await ask(node, `report ${id}`);
  assert.deepEqual([again.state, again.muted_by || ''], ['open', '']);
  await ask(node, `resolve dismiss ${id}:${again.filing}`);
  assert.equal((await get(id)).state, 'closed');
});

test('padding and other keys hide neither the text nor the picture', async () => {
  const hash = (text) => createHash('sha256').update(text).digest('hex').slice(0, 32);
  const invented = Array.from({ length: 300 }, (_, i) =>
    `${hash('user/rex')}/${hash('channel/1/dan@rex')}/${hash(`${i}`)}.png`);
  const harmless = await Promise.all(Array.from({ length: 12 }, () => upload('rex', user('dan'))));
  const url = await upload('rex', user('dan'));
  const content = `${'lorem '.repeat(2_000)}insult`;
  await say('rex', user('dan'), JSON.stringify({ pad: 'x'.repeat(2_000), content: 'before' }));
  const padded = await say('rex', user('dan'), JSON.stringify({ invented, harmless, type: 2, content, url }));
  const { message, earlier, files } = (await report('dan', { ...user('rex'), ...padded })).evidence;
  assert.deepEqual([message.truncated, message.shown_text, earlier[0].shown_text], [1, content, 'before']);
  assert.ok(await isStored(files.find((x) => x.key === url).url));
});

test('other keys do not hide the cover of a video', async () => {
  const [url, cover] = [await upload('rex', user('dan')), await upload('rex', user('dan'))];
  // These are more keys than a report reads.
  const invented = Array.from({ length: 300 }, (_, i) =>
    `${url.slice(0, 33)}${'f'.repeat(32)}/${`${i}`.padStart(32, '0')}`);
  const video = await say('rex', user('dan'), JSON.stringify({ invented, type: 8, url, cover }));
  const { files } = (await report('dan', { ...user('rex'), ...video })).evidence;
  assert.ok(files.some((x) => x.key === cover));
});

test('a removed member reports what was sent during her membership, and reads nothing', async () => {
  const club = await createGroup('rex', 'club', 'max');
  const change = (path) => as('rex').ok(`/channel/subscriber_${path}`, { ...club, subscribers: ['eve'] });
  const earlier = await say('rex', club, 'before');
  await change('add');
  const insult = await say('rex', club, 'insult');
  await change('remove');
  const later = await say('rex', club, 'between');
  await change('add');
  await say('rex', club, 'again');
  await change('remove');
  for (let n = 0; n < 20; ++n)
    await say('rex', club, 'after');
  await as('rex').ok('/channel/role', { ...club, member_uid: 'max', role: 1 });

  const ofMessage = await report('eve', { ...club, ...insult });
  assert.deepEqual([ofMessage.target_id, textOf(ofMessage.evidence.message), ofMessage.evidence.earlier],
    ['rex', 'insult', []]);
  const ofGroup = await report('eve', club);
  assert.deepEqual([ofGroup.creator_uid, ofGroup.evidence.earlier.map(textOf)], ['rex', ['insult', 'again']]);
  const outcome = (uid, more) => as(uid).outcome('/report/create', { ...club, reason: 'spam', ...more });
  for (const other of [earlier, later, { message_id: '7' }])
    assert.equal(await outcome('eve', other), '404 message_not_found');
  assert.equal(await outcome('ann', insult), '403 channel_not_accessible');
  assert.equal(await as('eve').outcome('/channel/messagesync', club), '403 channel_not_accessible');
});

test('an open report keeps an erased offender until it is closed', async () => {
  await node.addUsers('zed');
  const park = await createGroup('ann', 'park', 'zed');
  await as('ann').ok('/channel/settings', { ...park, open: 1 });
  await as('ann').ok('/channel/subscriber_remove', { ...park, subscribers: ['zed'] });
  const key = await upload('zed', user('max'));
  const { report_id } = await report('max', { ...user('zed'), ...await say('zed', user('max'), key) });
  await node.post('/user/erase', { uid: 'zed', keep_ban: 1, keep_reports: 1 });
  await eventually(async () => (await node.must('/user/erase_status', { uid: 'zed' })).state === 'done'
    || sleep(200, false), 'the erasure', 120_000);
  const kept = await get(report_id);
  assert.deepEqual([kept.target_id, kept.target_erased, textOf(kept.evidence.message)], ['zed', 1, key]);
  const { url } = kept.evidence.files[0];
  assert.ok(await isStored(url));
  await node.addUsers('zed');
  assert.equal(await as('zed').outcome('/channel/join', park), '403 not_allowed');

  await close(kept, 'ban');
  assert.equal(await as('zed').outcome('/features'), '403 user_banned');
  assert.doesNotMatch(JSON.stringify(await get(report_id)), new RegExp(`zed|${key}`));
  await eventually(async () => !await isStored(url) || sleep(200, false), 'the deletion', 120_000);
});
