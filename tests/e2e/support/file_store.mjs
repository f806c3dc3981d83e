// The store of a test's files: the node's disk, a stand-in bucket, or the real bucket that
// JINDOU_TEST_BUCKET="URL KEY_ID SECRET [REGION]" names.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { Bucket, bucketOptions } from './bucket.mjs';

export const storeKinds = ['disk', 'bucket'];

const onDisk = {
  options: ['--files.dir=files'],
  put(node, key, body) {
    mkdirSync(dirname(join(node.dataFolder, 'files', key)), { recursive: true });
    writeFileSync(join(node.dataFolder, 'files', key), body);
  },
  stop() {},
};

function inRealBucket([url, id, secret, region = 'us-east-1']) {
  return {
    options: [...bucketOptions(url, id, secret), `--files.region=${region}`, `--files.delete-url=${url}`],
    put: (node, key, body) => execFileSync('curl', ['-fsS', '-X', 'PUT', '--data-binary', body,
      '-H', 'x-amz-content-sha256: UNSIGNED-PAYLOAD', '--aws-sigv4', `aws:amz:${region}:s3`,
      '-u', `${id}:${secret}`, `${url}/${key}`]),
    stop() {},
  };
}

/** Its `options` let a node use the store and delete files. `put` adds a file without the node. */
export async function startStore(kind) {
  if (kind === 'disk')
    return onDisk;
  if (process.env.JINDOU_TEST_BUCKET)
    return inRealBucket(process.env.JINDOU_TEST_BUCKET.split(' '));
  const bucket = await Bucket.start();
  return { options: bucket.deletingOptions, stop: () => bucket.stop(),
    put: (node, key, body) => bucket.objects.set(key, { type: 'image/png', body }) };
}

/** Sends the bytes for a response of /file/upload. */
export async function putFile({ url, method, headers }, body) {
  const res = await fetch(url, { method, headers, body });
  assert.equal(res.status, 200, await res.text());
}

/** True if the store has the file. A download address outlives the right to get one. */
export async function isStored(url) {
  const res = await fetch(url);
  const text = await res.text();
  assert.ok([200, 404].includes(res.status), `${res.status} ${text}`);
  return res.status === 200;
}
