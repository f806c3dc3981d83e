// Starts a node with either store of files, for the tests of the shell and the console.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { base64 } from './api.mjs';
import { Bucket } from './bucket.mjs';
import { clientApiOn } from './client_api.mjs';
import { NodeProcess } from './node_process.mjs';
import { run, toNode } from './shell.mjs';

export const team = { channel_id: 'team', channel_type: 2 };
export const hashOf = (text) => createHash('sha256').update(text).digest('hex').slice(0, 32);
export const pick = (x, ...names) => names.map((name) => x[name]);
export const shell = (node, line, role) => run([...toNode(node, role), '--json', '-e', line]);

/** Returns a key of release 0.5.0, or with `zeros` a managed one that no store knows. */
export const unknownKey = (uid, zeros = '') => `${hashOf(`user/${uid}`)}/${
  (zeros + hashOf('channel/2/team')).slice(0, 32)}/${randomBytes(16).toString('hex')}.png`;

export async function startWith(t, ...options) {
  const node = await NodeProcess.startFor(t, clientApiOn, ...options);
  await node.addUsers('ann', 'ben');
  await node.must('/channel', { ...team, subscribers: ['ann', 'ben'] });
  return node;
}

export const stores = {
  async disk(t, ...options) {
    const node = await startWith(t, '--files.dir=files', ...options);
    const path = (key) => join(node.dataFolder, 'files', key);
    const add = (key) => {
      mkdirSync(dirname(path(key)), { recursive: true });
      writeFileSync(path(key), 'old');
    };
    return { node, add, has: (key) => existsSync(path(key)), remove: (key) => rmSync(path(key)) };
  },
  async bucket(t, ...options) {
    const bucket = await Bucket.start();
    t.after(() => bucket.stop());
    return { node: await startWith(t, ...bucket.deletingOptions, ...options), bucket,
      add: (key) => bucket.objects.set(key, { type: 'image/png', body: 'old' }),
      has: (key) => bucket.objects.has(key), remove: (key) => bucket.objects.delete(key) };
  },
};

export async function upload(node, uid, body = 'png', tracked = 1) {
  const { key, url, method, headers } = await node.must('/file/upload',
    { ...team, login_uid: uid, size: body.length, content_type: 'image/png', tracked });
  assert.equal((await fetch(url, { method, headers, body })).status, 200);
  return key;
}

export const send = (node, uid, key) =>
  node.must('/message/send', { ...team, from_uid: uid, payload: base64(JSON.stringify({ key })) });
