// Tests the addresses for files against botocore, and with a bucket and three
// nodes. JINDOU_TEST_BUCKET="URL KEY_ID SECRET [REGION]" selects a real bucket.
// Part of `make test`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, it, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { Bucket, bucketOptions } from '../support/bucket.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { exportedText } from '../support/export.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { python, pythonEnv } from '../support/python.mjs';

const team = { channel_id: 'team', channel_type: 2 };
const user = (uid) => ({ channel_id: uid, channel_type: 1 });
const picture = { size: 5, content_type: 'image/png' };

const presign = (requests) => JSON.parse(execFileSync(python,
  [fileURLToPath(new URL('../support/presign.py', import.meta.url))],
  { env: pythonEnv, input: JSON.stringify(requests) }));

function partsOf(url) {
  const { origin, pathname, searchParams } = new URL(url);
  return { origin, pathname, ...Object.fromEntries(searchParams) };
}

test('addresses equal those of botocore, with each reloaded bucket', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-files-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'node.conf');
  writeFileSync(file, '');
  const node = await NodeProcess.startFor(t, `--config-file=${file}`);
  const chat = { ...user('本'), login_uid: 'ann' };
  assert.equal((await node.must('/file/limits', {})).enabled, 0);
  for (const path of ['/file/upload', '/file/link'])
    assert.equal((await node.post(path, { ...chat, ...picture })).body.code, 'files_off');

  const all = [];
  for (const [i, base] of ['https://chat.s3.eu-west-1.example', 'https://S3.example:443/chat/',
    'http://[::1]:8333/chat/A_b~c', 'http://s3.example:443/chat'].entries()) {
    const account = { id: `id+/${i}`, secret: `hush/+=${i}`, region: `region-${i}` };
    writeFileSync(file, `[files]\nbucket-url = "${base}"\ndelete-url = ""\nregion = ${account.region}\n`
      + `access-key-id = "${account.id}"\nsecret-access-key = "${account.secret}"\n`);
    node.child.kill('SIGHUP');
    await eventually(() => node.output.split('[node-reloaded]').length > i + 1, 'the reload');
    for (const [content_type, name, type, disposition] of [
      ['image/png', '', 'image/png', 'inline'],
      [' Video/WebM;  codecs="vp8,opus" ', 'a b', 'video/webm', 'inline; filename*=UTF-8\'\'a%20b'],
      ['image/svg+xml', '图"\r\n', 'application/octet-stream',
        'attachment; filename*=UTF-8\'\'%E5%9B%BE%22%0D%0A']]) {
      const { key, url } = await node.must('/file/upload', { ...chat, size: i, content_type });
      const { files } = await node.must('/file/link',
        { ...chat, keys: [key], names: { [key]: name } });
      const common = { ...account, url: `${base.replace(/\/$/, '')}/${key}` };
      all.push({ ...common, got: url, method: 'PUT', life: 600, query: {}, headers:
        { 'Content-Length': `${i}`, 'Content-Type': content_type, 'If-None-Match': '*' } });
      all.push({ ...common, got: files[0].url, method: 'GET', life: 7_200, headers: {}, query:
        { 'response-content-type': type, 'response-content-disposition': disposition,
          'response-cache-control': 'private, max-age=3600' } });
    }
  }
  const expected = presign(all.map((x) => ({ ...x, time: partsOf(x.got)['X-Amz-Date'] })));
  assert.deepEqual(all.map((x) => partsOf(x.got)), expected.map(partsOf));
  assert.doesNotMatch(node.output, /hush/);
});

describe('files on three nodes', () => {
  let bucket, cluster;
  let turn = 0;
  /** Consecutive calls go to different nodes. */
  const node = () => cluster.nodes[++turn % 3];
  const as = (uid) => new ClientApi(node(), uid);

  async function put({ url, method, headers }, body, more) {
    const sent = { ...headers, 'Content-Length': `${body.length}`, ...more };
    const res = await fetch(url, { method, body,
      headers: Object.entries(sent).filter(([, value]) => value !== null) });
    await res.arrayBuffer();
    return res.status;
  }

  async function download(uid, channel, key) {
    const res = await fetch((await as(uid).ok('/file/link', { ...channel, keys: [key] }))
      .files[0].url);
    return [res.headers.get('content-type'), res.headers.get('content-disposition'),
      await res.text()];
  }

  before(async () => {
    const [url, id, secret, region = 'us-east-1'] = process.env.JINDOU_TEST_BUCKET?.split(' ') ?? [];
    bucket = await Bucket.start();
    cluster = await Cluster.start('--cluster.groups=4', clientApiOn, '--files.bytes-max=100',
      '--files.daily-bytes-max=450', '--moderation.on=true', `--files.region=${region}`,
      ...url ? bucketOptions(url, id, secret) : bucket.options);
    await node().addUsers('ann', 'ben', 'cem', 'dan', 'eve', 'fay', 'gus');
    await node().must('/channel', { ...team, subscribers: ['ann', 'ben', 'cem'] });
  });

  after(() => Promise.all([cluster?.discard(), bucket.stop()]));

  it('accepts only the announced file, and only once', async () => {
    const upload = await as('ann').ok('/file/upload', { ...user('ben'), ...picture });
    for (const [body, headers] of [['longer'], ['less'], ['other', { 'Content-Type': 'text/html' }],
      ['other', { 'If-None-Match': null }]])
      assert.match(`${await put(upload, body, headers)}`, /^40[03]$/, JSON.stringify(headers));
    assert.equal(await put(upload, 'first'), 200);
    assert.equal(await put(upload, 'again'), 412);
    assert.deepEqual(await download('ben', user('ann'), upload.key),
      ['image/png', 'inline', 'first']);
    assert.equal((await fetch(upload.url.split('?')[0])).status, 403, 'the bucket is private');
  });

  it('serves no file with a type that can run a script', async () => {
    const saved = ['application/octet-stream', 'attachment'];
    for (const [content_type, served] of [['image/svg+xml', saved], ['text/html', saved],
      ['', saved], ['image/png; a=b, text/html', ['image/png', 'inline']]]) {
      const upload = await as('ann').ok('/file/upload', { ...team, size: 3, content_type });
      assert.equal(await put(upload, '<a>'), 200);
      assert.deepEqual(await download('ben', team, upload.key), [...served, '<a>']);
    }
  });

  it('signs no key of another channel', async () => {
    const [own, other] = await Promise.all([user('eve'), team].map(async (x) =>
      (await as('ann').ok('/file/upload', { ...x, ...picture })).key));
    const res = await as('eve').ok('/file/link', { ...user('ann'), keys: [other, own, '../x'] });
    assert.deepEqual([res.files.map((x) => x.key), res.rejected_keys], [[own], [other, '../x']]);
    assert.equal(await as('eve').outcome('/file/link', { ...team, keys: [other] }),
      '403 channel_not_accessible');
  });

  const forward = (key, from, to) =>
    ({ ...to, key, from_channel_id: from.channel_id, from_channel_type: from.channel_type });
  const linked = async (uid, channel, key) =>
    (await as(uid).ok('/file/link', { ...channel, keys: [key] })).files.length === 1;

  it('gives the same address on all nodes until the next full hour', async () => {
    const { key } = await as('eve').ok('/file/upload', { ...user('eve'), ...picture });
    await as('eve').ok('/channel/profile', { ...user('eve'), logo: key });
    const logoUrl = async () =>
      (await as('eve').ok('/channel/get', { channels: [user('eve')] })).channels[0].logo_url;
    const fileUrl = async () =>
      (await as('eve').ok('/file/link', { ...user('eve'), keys: [key] })).files[0].url;
    // The hour can end between two calls.
    await eventually(async () => new Set(await Promise.all(
      [logoUrl(), logoUrl(), logoUrl(), fileUrl()])).size === 1, 'equal addresses');
    assert.match(await logoUrl(), /X-Amz-Date=\d{8}T\d\d0000Z&X-Amz-Expires=7200&/);
  });

  it('forwards a file from chat to chat, and to nobody else', async () => {
    const upload = await as('ann').ok('/file/upload', { ...team, ...picture });
    const { key } = upload;
    assert.equal(await put(upload, 'first'), 200);
    assert.equal(await linked('fay', user('ben'), key), false);
    assert.deepEqual(await as('ben').ok('/file/forward', forward(key, team, user('fay'))), { key });
    assert.deepEqual(await download('fay', user('ben'), key), ['image/png', 'inline', 'first']);
    assert.equal(await linked('fay', user('ann'), key), false);
    await as('fay').ok('/file/forward', { ...forward(key, user('ben'), user('gus')), tracked: 1 });
    await node().must('/message/send', { ...user('gus'), from_uid: 'fay', payload: btoa(key) });
    assert.equal(await linked('gus', user('fay'), key), true);

    assert.equal((await node().post('/user/erase', { uid: 'fay' })).status < 300, true);
    await eventually(async () => (await node().must('/file/link',
      { ...user('fay@gus'), keys: [key] })).files.length === 0, 'the erasure');
  });

  it('forwards only what the user may read, to where the user may send', async () => {
    const club = { channel_id: 'club', channel_type: 2 };
    await node().must('/channel', { ...club, subscribers: ['ann', 'ben', 'cem'] });
    const { key } = await as('ann').ok('/file/upload', { ...club, ...picture });
    await node().must('/channel/subscriber_remove', { ...club, subscribers: ['cem'] });
    await node().must('/channel/blacklist_add', { ...user('gus'), uids: ['ben'] });
    for (const [uid, from, to, outcome] of [
      ['eve', club, user('eve'), '403 channel_not_accessible'],
      ['cem', club, user('cem'), '403 channel_not_accessible'],
      ['eve', user('ann@ben'), user('eve'), '403 channel_not_accessible'],
      ['eve', user('ann'), user('eve'), '404 file_not_found'],
      ['ben', club, user('ann@eve'), '403 channel_not_accessible'],
      ['ben', club, user('gus'), '403 not_allowed'],
      ['ben', user(''), user('ann'), '400 invalid_request'],
      ['ben', user('x'.repeat(1_025)), user('ann'), '400 invalid_request'],
      ['ben', club, user('x'.repeat(1_025)), '400 invalid_request']])
      assert.equal(await as(uid).outcome('/file/forward', forward(key, from, to)), outcome, uid);
    assert.equal(await linked('gus', user('ben'), key), false);
  });

  it('shows a moderator a forwarded file, but no other foreign one', async () => {
    const [key, other] = await Promise.all([1, 2].map(async () =>
      (await as('ann').ok('/file/upload', { ...team, ...picture })).key));
    await as('ann').ok('/file/forward', forward(key, team, user('gus')));
    await node().must('/message/send', { ...user('gus'), from_uid: 'ann',
      payload: btoa(JSON.stringify({ type: 2, url: key, other })) });
    const [{ message_idstr }] = await node().history('gus', 'ann', 1);
    for (const reported of [{ message_id: message_idstr }, {}]) {
      const { report_id } = await node().must('/report/create',
        { ...user('ann'), login_uid: 'gus', reason: 'spam', ...reported });
      const { evidence } = await node().must('/report/get', { report_id });
      assert.deepEqual(evidence.files.map((x) => x.key), [key]);
    }
  });

  it('needs the right to send for an upload, but not for a link', async () => {
    const outcomes = (uid, to) => Promise.all([as(uid).outcome('/file/link', { ...to, keys: [] }),
      as(uid).outcome('/file/upload', { ...to, ...picture })]);
    await node().must('/channel/blacklist_add', { ...team, uids: ['ben'] });
    await node().must('/channel/blacklist_add', { ...user('ann'), uids: ['eve'] });
    await node().must('/channel/info', { ...user('cem'), send_ban: 1 });
    for (const [uid, to] of [['ben', team], ['eve', user('ann')], ['cem', team]])
      assert.deepEqual(await outcomes(uid, to), ['200', '403 not_allowed'], uid);
    await node().must('/file/upload', { ...team, ...picture, login_uid: '____system' });
  });

  it('applies one daily limit on all nodes, and erases its count', async () => {
    const upload = (size) => as('dan').outcome('/file/upload', { ...user('ann'), size });
    const counted = async () => (await exportedText(node(), 'dan'))
      .match(/"daily_uploads".*"bytes":(\d+)/)?.[1];
    // The limit starts again at midnight.
    await eventually(() => Date.now() % 86_400_000 < 86_340_000, 'a new day', 90_000);
    assert.equal(await upload(101), '413 file_too_large');
    assert.deepEqual((await Promise.all(Array(6).fill(100).map(upload))).sort(),
      [...Array(4).fill('200'), ...Array(2).fill('409 limit_reached')]);
    const { body, headers } = await as('dan').call('/file/upload', { ...user('ann'), size: 100 });
    assert.ok(body.outcome !== 'final' && headers['retry-after'] <= 86_400, 'the limit passes');
    const { key } = await as('dan').ok('/file/upload', { ...user('ann'), size: 50 });
    assert.equal(await counted(), '450');

    const { files_prefix } = (await node().post('/user/erase', { uid: 'dan' })).body;
    assert.equal(files_prefix, key.slice(0, 33));
    await eventually(async () => await counted() === undefined, 'the erasure');
  });
});
