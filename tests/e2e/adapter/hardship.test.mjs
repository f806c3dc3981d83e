// Tests the adapter against the rate limits of a node, and across a restore.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { it } from 'node:test';

import {
  becomes, chatNode, Line, numbered, online, person, say, textsOf,
} from '../support/adapter.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { verb } from '../support/verbs.mjs';

it('keeps the order of messages that a rate limit delays', async (t) => {
  const node = await chatNode('--rates.user-per-second=10', '--rates.user-burst=2');
  t.after(() => node.discard());
  const ann = await online(t, node.url, 'ann');
  const texts = numbered('m', 12);
  await say(ann, person('ben'), ...texts);
  assert.deepEqual(textsOf(ann.heard), texts);
});

it('catches up on more chats than one page has, within a limit on calls', async (t) => {
  const node = await chatNode('--client-api.calls-per-second=5', '--client-api.call-burst=2');
  t.after(() => node.discard());
  const line = await Line.to(t, node);
  const ann = await online(t, node.url, 'ann', { socketUrl: line.socketUrl });
  line.cut();
  const send = (uid) => node.must('/message/send',
    { from_uid: uid, channel_id: 'ann', channel_type: 1, payload: btoa('hi') });
  await Promise.all(numbered('user', 130).map(send));
  for (let i = 0; i < 11; i += 1)
    await Promise.all(numbered('user', 6).map(send));
  line.restore();
  ann.reconnect();
  await becomes(() => [ann.chats().length, ann.heard.length], [130, 196], 60_000);
  assert.equal(new Set(ann.heard.map((x) => x.id)).size, 196);
});

it('drops the messages that a restore has taken back', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'jindou-backup-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const backup = join(folder, 'backup');
  const run = async (node, ...args) => {
    const { code, err } = await verb(`--node.data-dir=${node.dataFolder}`, ...args);
    assert.equal(code, 0, err);
  };
  const node = await chatNode();
  const restored = new NodeProcess(node.options);
  t.after(() => Promise.all([node.discard(), restored.discard()]));
  const ann = await online(t, node.url, 'ann');
  const id = person('ben');
  const kept = await say(ann, id, 'kept');
  await run(node, `--monitor.addr=${node.monitor}`, '--backup-to', backup);
  await ann.open(id);
  await say(ann, id, 'lost', 'lost too');
  await say(ann, person('cat'), 'lost as well');
  await ann.edit(kept, 'edited');
  await node.stop();

  ann.send(id, 'waiting');
  await run(restored, '--restore-from', backup);
  await restored.run();
  ann.reconnect();
  await becomes(() => [ann.chats().map((x) => x.last?.text), textsOf(ann.timeline(id).messages)],
    [['waiting'], ['kept', 'waiting']]);
  await ann.edit(ann.timeline(id).messages[0], 'edited again');
  await say(ann, id, 'new');
  assert.deepEqual(textsOf(ann.timeline(id).messages), ['edited again', 'waiting', 'new']);
});
