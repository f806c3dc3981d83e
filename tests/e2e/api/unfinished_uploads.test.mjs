// Tests uploads that are interrupted, or that outlast their keys. The sweeper waits 15 seconds, so
// the tests run at the same time.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { Bucket } from '../support/bucket.mjs';
import { clientApiOn } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const size = 1_000;
const body = Buffer.alloc(size);
const file = { login_uid: 'ann', channel_id: 'ben', channel_type: 1, size, tracked: 1 };
const common = [clientApiOn, '--cluster.groups=2', '--files.delete-delay=1s', `--files.daily-bytes-max=${3 * size}`];

const onDisk = (t) => NodeProcess.startFor(t, ...common, '--files.dir=files', '--storage.free-bytes-min=0');
const announce = (node, more) => node.must('/file/upload', { ...file, ...more });
const announceStatus = async (node, more) => (await node.post('/file/upload', { ...file, ...more })).status;
const put = async ({ url, method, headers }) => (await fetch(url, { method, headers, body })).status;
const until = (probe, what) => eventually(async () => await probe() || sleep(200, false), what, 180_000);
const erasure = (node) => node.must('/user/erase_status', { uid: 'ann' });

/** The stored files and the drafts. */
const filesOf = (node) => readdirSync(join(node.dataFolder, 'files'), { recursive: true, withFileTypes: true })
  .filter((x) => x.isFile());

/** The daily limit starts again at midnight. */
const awayFromMidnight = () => until(() => Date.now() % 86_400_000 < 86_340_000, 'a new day');

async function inBucket(t, changes) {
  const bucket = Object.assign(await Bucket.start(), changes);
  t.after(() => bucket.stop());
  return [await NodeProcess.startFor(t, ...common, ...bucket.deletingOptions, `--files.store=${bucket.store}`), bucket];
}

/** Sends the header of an upload, and waits until the store asks for the body. */
async function begin({ url, method, headers }) {
  const sending = request(url, { method, headers: { ...headers, expect: '100-continue' } });
  const status = new Promise((done) => {
    sending.on('response', (x) => done(x.resume().statusCode)).on('error', () => done(0));
  });
  await new Promise((done) => { sending.on('continue', done); });
  return { abort: () => sending.destroy(), end: () => sending.end(body) && status };
}

describe('unfinished uploads', { concurrency: true }, () => {
  it('do not use up the daily limit on the disk, and cannot exceed it', async (t) => {
    const node = await onDisk(t);
    await awayFromMidnight();
    const running = await begin(await announce(node));
    const addresses = [];
    for (let i = 1; i <= 10; ++i) {
      addresses.push(await announce(node));
      (await begin(addresses.at(-1))).abort();
      await until(async () => await node.metric('jindou_file_transfers_failed_total') === i, 'its end');
    }
    const waiting = [await announce(node), await announce(node)];
    assert.equal(await announceStatus(node), 409);
    assert.equal(await running.end(), 200);
    await node.stop();
    await node.run();
    const again = (x) => put({ ...x, url: x.url.replace(/\/\/[^/]+/, `//${node.clientApi}`) });
    assert.deepEqual(await Promise.all([...addresses, ...waiting].map(again)), [...Array(10).fill(410), 200, 200]);
    assert.equal(await announceStatus(node), 409);
    assert.equal(filesOf(node).length, 3);
  });

  it('get further addresses for one file in a bucket, without counting again', async (t) => {
    const [node, bucket] = await inBucket(t);
    await awayFromMidnight();
    const { key } = await announce(node);
    const addresses = await Promise.all(Array.from({ length: 10 }, () => announce(node, { key })));
    assert.ok(addresses.every((x) => x.key === key));
    assert.deepEqual([await put(addresses[0]), await put(addresses[1]), bucket.objects.size], [200, 412, 1]);
    for (const other of [{ login_uid: 'ben', channel_id: 'ann' }, { channel_id: 'cem' }, { size: size - 1 }])
      assert.notEqual((await announce(node, { key, ...other })).key, key);
    assert.deepEqual([await announceStatus(node), await announceStatus(node, { key })], [409, 200]);
  });

  it('get no further address in a store that can replace a file', async (t) => {
    const [node] = await inBucket(t, { store: 'b2' });
    const { key } = await announce(node);
    assert.notEqual((await announce(node, { key })).key, key);
  });

  it('leave no file on the disk after /file/delete', async (t) => {
    const node = await onDisk(t);
    const address = await announce(node);
    const running = await begin(address);
    await node.must('/file/delete', { key: address.key });
    assert.deepEqual([await running.end(), await put(address), filesOf(node)], [410, 410, []]);
  });

  it('leave no file on the disk after an erasure', async (t) => {
    const node = await onDisk(t);
    const [stored, unused] = [await announce(node), await announce(node)];
    assert.equal(await put(stored), 200);
    const running = await begin(await announce(node));
    await node.post('/user/erase', { uid: 'ann' });
    await until(() => erasure(node).then((x) => x.state === 'done' && x.files_pending === 0), 'the erasure');
    assert.deepEqual(filesOf(node), []);
    assert.notEqual(await running.end(), 200); // It can also have stalled for too long.
    assert.deepEqual([await put(stored), await put(unused), filesOf(node)], [410, 410, []]);
    assert.equal((await erasure(node)).files_recheck_at, undefined);
  });

  it('stay pending in a bucket after an erasure, until they have arrived and are deleted', async (t) => {
    const [node, bucket] = await inBucket(t, { onDelete: 'hide' });
    const running = await begin(await announce(node));
    assert.equal(await put(await announce(node)), 200);
    await node.post('/user/erase', { uid: 'ann' });
    await until(() => erasure(node).then((x) => x.state === 'done' && x.files_recheck_at), 'the first deletion');
    assert.deepEqual([(await erasure(node)).files_pending, bucket.objects.size], [1, 0]);
    assert.equal(await running.end(), 200);
    await until(async () => (await erasure(node)).files_pending === 0, 'the second deletion');
    assert.equal(bucket.objects.size, 0);
    assert.equal(node.output.match(/\[bucket-versioned\]/g).length, 1);
  });
});
