// Helpers that run the maintenance commands of jindou-node and simulate disk
// corruption.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { within } from './deadline.mjs';
import { binFolder, eventually } from './node_process.mjs';

/** Runs jindou-node until it exits, and returns { code, out, err }. */
export const verb = (...args) => within(new Promise((done) => {
  execFile(join(binFolder, 'jindou-node'), args, { maxBuffer: 1 << 26 },
    (e, out, err) => done({ code: e ? e.code : 0, out, err }));
}), `jindou-node ${args.join(' ')}`);

/** Sends a one-to-one message from `ann` through the HTTP API. */
export const say = (node, text, id = 'ben') => node.must('/message/send', {
  from_uid: 'ann', channel_id: id, channel_type: 1, payload: btoa(text),
});

/**
 * Runs --export. In the result, `all` has the parsed messages, and `texts` has
 * one string "seq payload" for each.
 */
export async function exported(...args) {
  const got = await verb('--export', ...args);
  const all = got.out.split('\n').slice(0, -1).map((x) => JSON.parse(x));
  return { ...got, all,
    texts: all.map((x) => `${x.message_seq} ${atob(x.payload)}`) };
}

/**
 * Waits until the node has erased all messages removed so far from its store.
 */
export async function erased(node) {
  const now = Date.now() / 1000;
  await eventually(async () => {
    const page = await node.metrics();
    return /^jindou_erased_timestamp_seconds (\S+)/m.exec(page)[1] > now;
  }, 'a sweep', 60_000);
}

/**
 * Corrupts every occurrence of `text` in the store. If `page` is true, it also
 * overwrites the database page from its start up to the text.
 */
export function damage(dir, text, page = false) {
  const bytes = readFileSync(join(dir, 'store.db'));
  assert.ok(bytes.includes(text));
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text))
    bytes.fill(0xff, page ? at - at % bytes.readUInt16BE(16) : at, at + 1);
  writeFileSync(join(dir, 'store.db'), bytes);
}
