// The rules of a live chat on three nodes.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { secretFile } from '../support/jwt.mjs';
import { eventually } from '../support/node_process.mjs';
import { guestOf, Viewer } from '../support/viewers.mjs';

const group = { channel_id: 'spin', channel_type: 2 };

test('counts, names, slow mode and bars hold on all nodes, and the count forgets a lost node', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-watchers-'));
  const { secret, option } = secretFile(folder);
  const cluster = await Cluster.start(clientApiOn, option, '--cluster.groups=2');
  t.after(() => cluster.discard().finally(() => rmSync(folder, { recursive: true })));
  const [one, two, three] = cluster.nodes;
  await one.must('/channel/set', { channel_id: 'spin', public_read: 1, public_write: 1, slow_seconds: 3_600 });
  await one.must('/channel/profile', { channel_id: 'ann', channel_type: 1, name: 'Ann' });

  /** A node that has lost its lease closes its sessions, and a viewer then returns. */
  const watcher = (node, claims) => eventually(async () => {
    const res = await Viewer.of(t, node, secret, claims).catch(() => {});
    return await res?.watch(group).catch(() => {}) === 1 && res;
  }, 'a SUB');
  const [ann, annAgain, guest] = await Promise.all(
    [watcher(one, { sub: 'ann' }), watcher(two, { sub: 'ann' }), watcher(three, guestOf('spin'))]);
  await guest.gets('group_state', (x) => x.watchers === 3);

  const first = await ann.say(group, 'Hello', { clientMsgNo: 'first' });
  assert.equal((await guest.hears('Hello')).fromName, 'Ann');
  await annAgain.hears('Hello');
  assert.ok((await annAgain.say(group, 'Again')).retryAfterMs > 0);
  assert.equal((await annAgain.say(group, 'Hello', { clientMsgNo: 'first' })).messageId, first.messageId);
  await three.must('/channel/bar', { ...group, member_uid: 'ann', barred: 1 });
  await Promise.all([ann, annAgain].map((x) => x.gets('watch_ended')));

  await cluster.kill(3);
  const back = await watcher(two, guestOf('spin'));
  await back.gets('group_state', (x) => x.watchers === 1);
});
