// A cursor after the data directory was replaced with an older copy of itself.
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { NodeProcess } from '../support/node_process.mjs';
import { say } from '../support/verbs.mjs';

/** Runs `copy` while the node is frozen, as for a snapshot of a running machine. */
async function whileFrozen(node, copy) {
  await node.freeze();
  copy();
  node.child.kill('SIGCONT');
}

async function whileStopped(node, copy) {
  await node.stop();
  copy();
  await node.run();
}

for (const [state, pause] of [['running', whileFrozen], ['stopped', whileStopped]])
  test(`a cursor from after an image of a ${state} node is reset`, async (t) => {
    const node = await NodeProcess.startFor(t, '--cluster.groups=2', '--storage.reserve-bytes=0');
    const image = mkdtempSync(join(tmpdir(), 'jindou-image-'));
    t.after(() => rmSync(image, { recursive: true }));
    const sync = (cursor) => node.must('/conversation/sync', { uid: 'ben', cursor, msg_count: 1 });
    await say(node, 'kept');
    const before = await sync('');
    await pause(node, () => cpSync(node.dataFolder, image, { recursive: true }));
    for (let i = 0; i < 5; ++i)
      await say(node, 'lost');
    const after = await sync(before.cursor);
    assert.equal(after.reset, 0);
    await node.kill();
    rmSync(node.dataFolder, { recursive: true });
    cpSync(image, node.dataFolder, { recursive: true });
    await node.run();
    // All logs grow past the cursor.
    for (let i = 0; i < 40; ++i)
      await say(node, 'new', i < 2 ? 'ben' : `other${i}`);
    const old = await sync(before.cursor);
    assert.deepEqual([old.reset, old.conversations.length], [0, 1]);
    const reset = await sync(after.cursor);
    assert.deepEqual([reset.reset, reset.reset_reason, reset.conversations.length], [1, 'other_store', 1]);
    await node.kill().then(() => node.run());
    assert.equal((await sync(reset.cursor)).reset, 0);
  });
