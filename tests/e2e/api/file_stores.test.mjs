// Tests the kinds of stores and --check-bucket, with a bucket that imitates each store.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

import { Bucket, bucketOptions } from '../support/bucket.mjs';
import { binFolder, NodeProcess } from '../support/node_process.mjs';

const page = 'https://chat.example';

async function bucketFor(t, changes) {
  const bucket = Object.assign(await Bucket.start(), changes);
  t.after(() => bucket.stop());
  return bucket;
}

/** Returns the exit code, and the lines that do not begin with `ok`. */
const check = (...options) => new Promise((done) => {
  execFile(join(binFolder, 'jindou-node'),
    ['--check-bucket', `--client-api.origins=${page}`, ...options],
    (error, out, err) => done([error?.code ?? 0, `${out}${err}`.replace(/^ok .*\n/gm, '')]));
});

test('--check-bucket accepts each store with its own kind', async (t) => {
  for (const store of ['s3', 'oss', 'cos', 'b2']) {
    const bucket = await bucketFor(t, { store });
    const [code, text] = await check(...bucket.deletingOptions, `--files.store=${store}`);
    assert.match(text, store === 'b2' ? /^warning .*can replace a sent file.*\n$/ : /^$/, store);
    assert.deepEqual([code, bucket.objects.size], [0, 0], store);
  }
});

test('--check-bucket accepts a bucket whose proxy drops x-amz-copy-source', async (t) => {
  const bucket = await bucketFor(t, { onCopySource: 'ignore' });
  assert.deepEqual([await check(...bucket.deletingOptions), bucket.objects.size], [[0, ''], 0]);
});

test('--check-bucket warns of a bucket that only hides a deleted file', async (t) => {
  const [code, text] = await check(...(await bucketFor(t, { onDelete: 'hide' })).deletingOptions);
  assert.match(text, /^warning deletion: the bucket has versioning.*\n$/);
  assert.equal(code, 0);
});

test('--check-bucket deletes nothing without files.delete-url', async (t) => {
  const bucket = await bucketFor(t);
  const [code, text] = await check(...bucket.options);
  assert.match(text, /^warning deletion: files.delete-url is empty.*\n$/);
  assert.deepEqual([code, bucket.objects.size, bucket.deletions], [0, 1, []]);
});

test('--check-bucket finds a delete-url of a proxy or of another folder', async (t) => {
  for (const status of [200, 204, 404]) {
    const proxy = await bucketFor(t, { serve: async (_, res) => res.writeHead(status).end() });
    const [code, text] = await check(...(await bucketFor(t)).options, `--files.delete-url=${proxy.url}`);
    assert.match(text, new RegExp(`^WRONG +deletion: status ${status}, which is not the response of a`, 'm'));
    assert.equal(code, 1);
  }
  const { options, url } = await bucketFor(t);
  assert.match((await check(...options, `--files.delete-url=${url}/other`))[1],
    /^WRONG +download after the deletion: .* same bucket and folder/m);
});

test('--check-bucket names what is wrong', async (t) => {
  const cors = { origin: page, methods: 'GET, PUT' };
  for (const [changes, expected] of [
    [{ store: 'oss' }, /upload: status 400 \(NotImplemented\). Check files.store/],
    [{ store: 'cos' }, /second upload: a sender can replace a sent file/],
    [{ isPrivate: false }, /Make the bucket private\n.*ignores the signed length/],
    [{ onCopySource: 'obey' }, /^WRONG .*obeys an unsigned x-amz-copy-source.*4\.21.*proxy.*\n$/],
    [{ onDelete: 'reject' }, /deletion: status 403 \(AccessDenied\).* files.delete-url/],
    [{ onDelete: 'ignore' }, /deletion: the file is still there/],
    [{ onDelete: 'not-found' }, /deletion: status 404, which is not the response of a bucket/],
    [{ cors: { ...cors, origin: 'https://other.example' } }, /chat.example: .* allow this origin/],
    [{ cors: { ...cors, methods: 'GET' } }, /must allow the method PUT/],
    [{ cors: { ...cors, headers: 'Content-Type' } }, /must allow the header if-none-match/]]) {
    const [code, text] = await check(...(await bucketFor(t, changes)).deletingOptions);
    assert.match(text, expected);
    assert.equal(code, 1);
  }
});

test('--check-bucket names a wrong secret, a silent bucket and a missing one', async (t) => {
  const { url } = await bucketFor(t);
  const [, text] = await check(...bucketOptions(url, 'test-key', 'hush'));
  assert.match(text, /^WRONG .*Check files.secret-access-key/);
  assert.doesNotMatch(text, /hush|X-Amz/);
  const silent = await bucketFor(t, { serve: () => Promise.reject(new Error('closes')) });
  assert.match((await check(...silent.options))[1], /^WRONG +upload: no response/);
  assert.deepEqual(await check(),
    [78, 'jindou-node: --check-bucket needs the option files.bucket-url\n']);
});

test('OSS gets an upload with the safe type, and only once', async (t) => {
  const bucket = await bucketFor(t, { store: 'oss' });
  const node = await NodeProcess.startFor(t, ...bucket.options, '--files.store=oss');
  const chat = { channel_id: 'ben', channel_type: 1, login_uid: 'ann' };
  for (const [content_type, served] of [['text/html', 'application/octet-stream'],
    ['image/png; a=b, text/html', 'image/png']]) {
    const { key, url, method, headers } = await node.must('/file/upload',
      { ...chat, size: 3, content_type });
    const put = async (more) =>
      (await fetch(url, { method, headers: { ...headers, ...more }, body: '<a>' })).status;
    assert.deepEqual([await put({ 'Content-Type': content_type }),
      await put({ 'x-oss-forbid-overwrite': 'false' }), await put(), await put()],
    [403, 403, 200, 409]);
    const res = await fetch((await node.must('/file/link', { ...chat, keys: [key] })).files[0].url);
    assert.deepEqual([res.headers.get('content-type'), await res.text()], [served, '<a>']);
  }
  assert.doesNotMatch(node.output, /files\.store/);
});

test('a node warns at its start of a quoted key id, and does not log it', async (t) => {
  const { url } = await bucketFor(t);
  const node = await NodeProcess.startFor(t, ...bucketOptions(url, "'hush'"));
  await node.says(/\[option-doubtful\] files.access-key-id begins or ends with a quote/);
  assert.doesNotMatch(node.output, /hush/);
});

test('a node with B2 warns at its start', async (t) => {
  const { options } = await bucketFor(t, { store: 'b2' });
  const node = await NodeProcess.startFor(t, ...options, '--files.store=b2');
  await node.says(/\[option-doubtful\] files.store is b2.* can replace a sent file/);
});
