// Tests what happens to a message that the back end rejects: it holds up only
// its channel, it can be skipped, and the shell can send it again.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';

import {
  BackEnd, inOrder, metricOf, nodeFor, say, textOf,
} from '../support/back_end.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { ask, run, toNode } from '../support/shell.mjs';

const event = 'msg.notify';
const options = [`--webhook.focus-events=${event}`];

/** Starts a back end that rejects all texts that begin with "bad". */
async function strictBackEnd(t) {
  const back = await BackEnd.start(t);
  back.answer = (x) =>
    (x.body.some((m) => textOf(m).startsWith('bad')) ? 400 : 200);
  return back;
}

const skippedOn = async (node) =>
  (await ask(node, 'webhooks skipped', 'look')).rows ?? [];
const exitCodeOf = async (node, line, role) =>
  (await run([...toNode(node, role), '-e', line])).code;

describe('a rejected message', { concurrency: 2 }, () => {
  it('holds up its channel across a restart, and is logged', async (t) => {
    const back = await strictBackEnd(t);
    const node = await nodeFor(t, [...back.options, ...options]);
    await say(node, 'bad', 'ben');
    await say(node, 'later', 'ben');
    // These channels cover all four Raft groups.
    const others = Array.from({ length: 20 }, (_, i) => `other${i}`);
    await Promise.all(others.map((uid) => say(node, uid, uid)));
    await back.hears(event, ...others);
    const id = back.of(event).flatMap((x) => x.body)
      .find((x) => textOf(x) === 'bad').message_idstr;
    await eventually(() => new RegExp(
      `webhook-rejected.*message ${id} .channel \\S*ben\\S*/1, seq 1.: status 400`)
      .test(node.output), 'the log line');
    const held = `jindou_webhook_channels_held{event="${event}"}`;
    await eventually(async () => await metricOf(node, held) === 1, 'the gauge');
    await node.stop();
    assert.deepEqual(back.taken(event).map(textOf).sort(), others.sort());
    back.answer = () => 200;
    await node.run();
    await back.hears(event, 'bad', 'later');
    assert.ok(inOrder(back.taken(event)));
  });

  it('holds back the removal of messages only in its channel', async (t) => {
    const back = await strictBackEnd(t);
    const node = await nodeFor(t, [...back.options, ...options, '--cluster.groups=1',
      '--retention.interval=100ms', '--storage.fold-age=1s']);
    const [held, other] = ['held', 'other'].map((id) => ({ channel_id: id, channel_type: 2 }));
    await say(node, 'bad', 'held', 2);
    await say(node, 'good', 'other', 2);
    for (const x of [held, other])
      await node.must('/channel/purge', x);
    const removed = async (x) => (await node.must('/retention/get', x)).removed_to_seq;
    await eventually(() => removed(other), 'the removal in the other channel');
    assert.equal(await removed(held), 0);
    back.answer = () => 200;
    await back.hears(event, 'bad');
    await eventually(() => removed(held), 'the removal in the held channel');
  });

  it('is skipped, and sent again from any node of a cluster', async (t) => {
    const back = await strictBackEnd(t);
    const cluster = await Cluster.start(...back.options, ...options,
      '--cluster.groups=1', '--webhook.refusals-max=100000');
    t.after(() => cluster.discard());
    const first = cluster.node(1);
    await first.must('/channel',
      { channel_id: 'purged', channel_type: 2, subscribers: ['ann'] });
    await say(first, 'bad one', 'ben');
    await say(first, 'bad two', 'purged', 2);
    await say(first, 'later', 'ben');
    await eventually(async () => {
      await say(first, 'other', 'cat');
      return (await skippedOn(first)).length === 2;
    }, 'two skipped messages', 30_000);
    await back.hears(event, 'later');
    await first.must('/channel/purge',
      { channel_id: 'purged', channel_type: 2 });

    const leader = await eventually(() => cluster.nodes.find(
      (x) => x.output.includes('webhook-gave-up')), 'the log line');
    await cluster.kill(leader.id);
    const [one, two] = cluster.nodes.filter((x) => x.running);
    await eventually(
      () => say(one, 'after', 'cat').then(() => true, () => false),
      'a new leader', 30_000);
    const listed = await skippedOn(one);
    const { message_id: id } = listed.find((x) => x.channel.includes('ben'));
    assert.equal(await exitCodeOf(one, `webhooks resend ${id}`, 'look'), 4);
    assert.equal(await exitCodeOf(one, 'webhooks resend 1x'), 2);
    assert.equal(await exitCodeOf(one, 'webhooks drop 1'), 1);
    assert.equal(await exitCodeOf(one, `webhooks resend ${id}`), 1);
    const purged = listed.find((x) => x.channel === 'purged/2').message_id;
    assert.equal((await ask(one, `webhooks resend ${purged}`)).rows[0].result,
      'removed');
    back.answer = () => 200;
    for (const node of [one, two])
      await eventually(async () =>
        await exitCodeOf(one, 'webhooks resend all') === 0
        && (await skippedOn(node)).length === 0, 'an empty list', 30_000);
    assert.equal((await back.hears(event, 'bad one'))[0].message_idstr, id);
  });
});
