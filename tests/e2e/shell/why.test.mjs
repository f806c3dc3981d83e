// Causes delivery problems on purpose, and checks that the shell's `why`
// command names the right cause.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Client } from '../support/client5.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';
import { ask, run, toNode, wholeTable } from '../support/shell.mjs';

const group = 2;
const trigger = join(mkdtempSync(join(tmpdir(), 'jindou-why-')), 'fault');
let node;

const make = (channel, ...subscribers) => node.must('/channel',
  { channel_id: channel, channel_type: group, subscribers });

/** Sends a message without waiting. Returns its client message number. */
function begin(client, channel, type = group) {
  const clientMsgNo = `${channel}-${client.uid}-${client.lastSeq + 1}`;
  client.socket.write(client.sendFrame('secret text', channel, type,
    { clientMsgNo }));
  return clientMsgNo;
}

const why = (channel, message, uid) =>
  ask(node, `why ${channel} ${message} ${uid}`);

/**
 * Repeats `why` until it gives the expected answer, because the message may
 * still be in progress.
 */
async function expectWhy(channel, message, uid, answer, note = /./) {
  let said;
  await eventually(async () => {
    said = await why(channel, message, uid);
    return said.answer === answer
      && note.test((said.notes ?? ['-']).join('\n'));
  }, `"${answer}"`).catch((e) => {
    throw new Error(`${e.message}, got ${JSON.stringify(said)}`);
  });
  assert.ok(!JSON.stringify(said).includes('secret text'));
  assert.match(said.notes.join(), /traces are available for the last \d+ s/);
  return said;
}

before(async () => {
  node = new NodeProcess(['--auth.token-auth-on=false',
    '--channel.queue-max=100', '--gateway.outbox-bytes-max=1048576']);
  node.obey(trigger);
  await node.run();
});

after(async () => {
  await node.discard();
  rmSync(join(trigger, '..'), { recursive: true, force: true });
});

test('a message that arrived is acknowledged', async () => {
  await make('fine', 'a', 'b');
  const [a, b] = [await node.login('a'), await node.login('b')];
  const ack = await a.send('secret text', 'fine', group);
  for (const name of [ack.seq, ack.id])
    await expectWhy('fine/2', name, 'b', 'acknowledged');
  await expectWhy('fine/2', ack.seq, 'a', 'sent by this connection itself');
  await expectWhy('fine/2', ack.seq, 'stranger', 'not a member then');
  await expectWhy('fine/2', 'never-sent', 'b', 'no such message');
  a.close();
  b.close();
});

test('a chat is found by the other uid, in both notations', async () => {
  const [ann, ben] = [await node.login('ann'), await node.login('ben')];
  await ann.send('secret text', 'ben', 1);
  for (const name of ['ann/1', '1/ann', '1/ann@ben'])
    await expectWhy(name, 1, 'ben', 'acknowledged');
  ann.close();
  ben.close();
});

test('a denied sender is named', async () => {
  await make('strict', 'a', 'b');
  await node.must('/channel/blacklist_add',
    { channel_id: 'strict', channel_type: group, uids: ['a'] });
  const a = await node.login('a');
  const number = begin(a, 'strict');
  const said = await expectWhy('strict/2', number, 'b', 'refused', /deny list/);
  assert.deepEqual([said.reason, said.rejected_by], ['denied', 'channel']);
  a.close();
});

test('an offline receiver is named', async () => {
  await make('quiet', 'a', 'sleeper');
  const a = await node.login('a');
  const { seq } = await a.send('secret text', 'quiet', group);
  await expectWhy('quiet/2', seq, 'sleeper', 'off line');
  a.close();
});

test('a purged message is not promised to the receiver', async () => {
  await make('purged', 'a', 'b');
  const a = await node.login('a');
  const { seq, id } = await a.send('secret text', 'purged', group);
  await node.must('/channel/purge',
    { channel_id: 'purged', channel_type: group });
  for (const name of [seq, id]) {
    const said = await expectWhy('purged/2', name, 'b', 'no longer stored');
    assert.equal(said.from, undefined);
  }
  await expectWhy('purged/2', seq + 1, 'b', 'no such message');
  a.close();
});

test('an erased sender is not named', async () => {
  await make('erased', 'ghost', 'b');
  const { id } = await (await node.login('ghost')).send('x', 'erased', group);
  await node.erase('ghost');
  const said = await expectWhy('erased/2', id, 'b', 'deleted');
  assert.doesNotMatch(JSON.stringify([said, await wholeTable((x) => ask(node, x), `find ${id}`)]),
    /ghost/);
});

test('the reset of a long list does not change past members', async () => {
  await make('long', 'a', ...Array.from({ length: 300 }, (_, i) => `m${i}`));
  const a = await node.login('a');
  await a.send('secret text', 'long', group);
  await node.must('/channel/subscriber_add', { channel_id: 'long',
    channel_type: group, reset: 1, subscribers: ['a'] });
  const said = await expectWhy('long/2', 1, 'm7', 'not remembered');
  assert.equal(said.unknown_because, 'members');
  a.close();
});

test('a command waits only for its receivers', async () => {
  await make('orders', 'a', 'sleeper');
  await node.must('/message/send', { header: { sync_once: 1 }, from_uid: 'a',
    channel_id: 'orders', channel_type: group, payload: 'eA==' });
  await expectWhy('orders____cmd/2', 1, 'sleeper', 'a command');
  await expectWhy('orders____cmd/2', 1, 'stranger', 'not a member then');
});

test('a node without traces does not guess', async (t) => {
  const blind = await NodeProcess.startFor(t, '--auth.token-auth-on=false',
    '--inspection.trace-bytes-max=0');
  await blind.login('b');
  await (await blind.login('a')).send('secret text', 'b');
  assert.equal((await ask(blind, 'why a/1 1 b')).answer, 'not remembered');
});

test('a held channel is named, and its full queue', async () => {
  await make('held', 'a', 'a2', 'a3', 'b');
  const a = await node.login('a');
  const crowd = [a, await node.login('a2'), await node.login('a3')];
  await a.send('first', 'held', group);
  await ask(node, 'hold channel:held/2 --for 60s');
  const waits = begin(a, 'held');
  const said = await expectWhy('held/2', waits, 'b',
    "waits in the channel's queue", /held by an operator/);
  assert.equal(said.waits_because, 'held');
  // Each connection may have only 64 unacknowledged SENDs, so use three.
  for (const c of crowd)
    for (let i = 0; i < 60; ++i)
      begin(c, 'held');
  const refused = await eventually(() => crowd.flatMap((c) => c.acks
    .filter((x) => x.reason === 22)
    .map((x) => `held-${c.uid}-${x.clientSeq}`))[0], 'a refusal');
  await expectWhy('held/2', refused, 'b', 'refused', /queue .* was full/);
  await ask(node, 'step channel:held/2');
  await expectWhy('held/2', waits, 'b', 'off line');
  await ask(node, 'release channel:held/2');
  await eventually(() => a.acks.length === 62, 'all answers');
  for (const c of crowd)
    c.close();
});

test('what waits too long for a held channel is answered', async () => {
  await make('late', 'a', 'b');
  const a = await node.login('a');
  await a.send('first', 'late', group);
  await ask(node, 'hold channel:late/2 --for 60s');
  const number = begin(a, 'late');
  const ack = await eventually(() => a.acks[1], 'the SENDACK');
  assert.equal(ack.reason, 15);
  await expectWhy('late/2', number, 'b', 'refused', /in time/);
  a.close();
});

test('a held user is named', async () => {
  const a = await node.login('heldUser');
  await ask(node, 'hold user:heldUser --for 60s');
  const number = begin(a, 'b', 1);
  await expectWhy('heldUser@b/1', number, 'b', "waits in the user's queue",
    /held by an operator/);
  const seen = Date.now();
  assert.equal((await ask(node, 'show user:heldUser')).state, 'held');
  const heldMs = Date.now() - seen;
  await ask(node, 'release user:heldUser');
  await expectWhy('heldUser@b/1', number, 'b', 'off line');
  const row = (await ask(node, 'slow 1000')).rows
    .find((x) => x.channel.includes('heldUser'));
  assert.ok(row.user_queue_ms >= heldMs, JSON.stringify(row));
  a.close();
});

test('a slow reader is named', async () => {
  await make('slow', 'a', 'lazy');
  const [a, lazy] = [await node.login('a'), await node.login('lazy')];
  lazy.socket.pause();
  const text = 'x'.repeat(60_000);
  let seq;
  for (let n = 0; n < 200; ++n)
    ({ seq } = await a.send(text, 'slow', group));
  // Skip the newest messages, which arrived after the slow connection was
  // closed.
  let said;
  do {
    said = await why('slow/2', seq--, 'lazy');
  } while (said.answer === 'off line');
  assert.equal(said.answer, 'slow reader');
  assert.equal(said.rows.length, 1);
  a.close();
  lazy.close();
});

test('a stuck handler is named', async () => {
  const a = await node.login('stuckUser');
  writeFileSync(trigger, 'cipher');
  const number = begin(a, 'b', 1);
  await expectWhy('stuckUser@b/1', number, 'b', "waits in the user's queue",
    /is stuck/);
  assert.ok((await ask(node, 'queue user:stuckUser')).turn_ms > 0);
  await eventually(async () =>
    (await ask(node, 'top user')).rows[0].state === 'stuck', 'its state');
  rmSync(trigger);
  a.close();
});

test('a disk that hangs is named, and the stage that it makes slow', async () => {
  await make('hung', 'a', 'b');
  const a = await node.login('a');
  writeFileSync(trigger, 'hang');
  const number = begin(a, 'hung');
  await expectWhy('hung/2', number, 'b', "waits in the log's queue");
  await new Promise((done) => setTimeout(done, 1_100));
  rmSync(trigger);
  await eventually(() => a.acks.length === 1, 'the SENDACK');
  const { rows } = await ask(node, 'slow 1000');
  const row = rows.find((x) => x.channel === 'hung/2');
  assert.ok(row.log_ms > 1_000, JSON.stringify(rows));
  assert.ok(row.log_ms <= row.total_ms, JSON.stringify(row));
  a.close();
});

test('does not miss a stored message that has no trace', async () => {
  // Imported messages have no traces, and their ids can have any order.
  const ids = Array.from({ length: 300 }, (_, i) => 900_000 + ((i * 7) % 300));
  const number = (i) => (i === 2 ? '777777' : `old-${i}`);
  await make('past', 'a', 'b');
  await node.must('/import/messages', { channels: [{
    channel_id: 'past', channel_type: group,
    messages: ids.map((id, i) => ({
      message_seq: i + 1, message_idstr: String(id), client_msg_no: number(i),
      from_uid: 'a', timestamp: 1_700_000_000 + i, payload: 'eA==' })) }] });
  const seqOf = async (name) => Number((await why('past/2', name, 'b')).seq);
  for (const i of [0, 2, 43, 150, 299]) {
    assert.equal(await seqOf(ids[i]), i + 1, `id ${ids[i]}`);
    assert.equal(await seqOf(number(i)), i + 1, number(i));
  }
  assert.equal((await why('past/2', 'old-300', 'b')).answer, 'no such message');
});

test('a full disk is named', async () => {
  const full = await NodeProcess.start('--auth.token-auth-on=false',
    '--storage.reserve-bytes=8388608');
  try {
    await full.stop();
    // This is the highest value, because other tests free gigabytes at any time.
    full.options.push('--storage.free-bytes-min=1024G');
    full.readyStatus = 503;
    await full.run();
    const a = new Client('a', '');
    assert.equal((await a.login(full.tcp)).reason, 1);
    const number = begin(a, 'b', 1);
    await eventually(() => a.acks.length === 1, 'the refusal');
    const said = await ask(full, `why a@b/1 ${number} b`);
    assert.equal(said.answer, 'refused');
    assert.match(said.notes.join(), /disk of the store was full/);
    assert.equal((await run([...toNode(full), '-e', 'health'])).code, 5);
    a.close();
  } finally {
    await full.discard();
  }
});
