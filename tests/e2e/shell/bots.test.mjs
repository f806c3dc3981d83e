// Tests that the shell shows the work of a bot: its stream events, and a webhook that rejects a message.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { BackEnd, nodeFor, say, textOf } from '../support/back_end.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { ask, run, toNode } from '../support/shell.mjs';

const notify = '--webhook.focus-events=msg.notify';
const answer = { channel_id: 'team', channel_type: 2, from_uid: 'coder', client_msg_no: 'answer' };
let events = 0;

const delta = (more) => ({ ...answer, event_id: `e${++events}`, event_type: 'stream.delta',
  payload: { kind: 'text', delta: 'secret text' }, ...more });
const streamRows = async (node) => (await ask(node, 'slow 1000', 'look')).rows
  .filter((x) => x.state.startsWith('stream event'));

async function beginAnswer(node) {
  await node.must('/channel', { channel_id: 'team', channel_type: 2, subscribers: ['ann', 'coder'] });
  await node.must('/message/send', { ...answer, is_stream: 1, payload: btoa('{"type":1,"content":""}') });
}

async function strictBackEnd(t) {
  const back = await BackEnd.start(t);
  back.answer = (x) => (x.body.some((m) => textOf(m) === 'bad') ? 500 : 200);
  return back;
}

/** Waits until `why` has this state of the webhook for a message from ann to ben. */
const whyWith = (node, seq, state) => eventually(async () => {
  const res = await ask(node, `why ann@ben/1 ${seq} ben`, 'look');
  return res.webhook === state && res;
}, `the webhook of message ${seq} to be ${state}`, 30_000);

test('tap and slow show stream events, without their text', async (t) => {
  const node = await nodeFor(t, []);
  await beginAnswer(node);
  await node.must('/message/event', delta());
  await node.post('/message/event', delta({ offset: 999 }));
  assert.deepEqual((await streamRows(node)).map((x) => `${x.channel} ${x.from} ${x.state}`).sort(),
    ['team/2 coder stream event', 'team/2 coder stream event: invalid_argument']);

  let tapped;
  run([...toNode(node), '-o', 'csv', '-e', 'tap channel:team/2 --for 60s --max 3']).then((x) => { tapped = x; });
  await eventually(async () => {
    await node.must('/message/event', delta());
    return tapped;
  }, 'three events', 30_000);
  assert.match(tapped.out, /stream event.*stream\.delta \(main\) from coder, \d+ ms/);
  assert.doesNotMatch(tapped.out, /secret/);
});

test('why says that the webhook has skipped a message', async (t) => {
  const back = await strictBackEnd(t);
  const node = await nodeFor(t, [...back.options, notify, '--webhook.refusals-max=2']);
  await say(node, 'bad');
  await say(node, 'later');
  assert.equal((await whyWith(node, 1, 'skipped')).webhook_status, 500);
  await back.hears('msg.notify', 'later');
  await whyWith(node, 2, undefined);
});

test('in a cluster', async (t) => {
  const back = await strictBackEnd(t);
  const cluster = await Cluster.start(...back.options, notify, '--cluster.groups=1', '--webhook.refusals-max=0');
  t.after(() => cluster.discard());
  const [first, second] = [cluster.node(1), cluster.node(2)];

  await t.test('queue and slow show an event that waits in a paused channel', async () => {
    await beginAnswer(first);
    // A slow machine can miss the event, which waits for at most five seconds.
    await eventually(async () => {
      await ask(first, 'hold channel:team/2');
      let isAnswered = false;
      const sent = first.post('/message/event', delta()).finally(() => { isAnswered = true; });
      let waiting;
      await eventually(async () => {
        waiting = (await ask(second, 'queue channel:team/2', 'look')).rows?.find((x) => x.from === 'coder');
        return waiting || isAnswered;
      }, 'the event in the queue', 30_000);
      await ask(first, 'release channel:team/2');
      await sent;
      return waiting && (await streamRows(second))
        .some((x) => x.node === 1 && x.channel_queue_ms >= waiting.age_ms);
    }, 'the wait in slow', 60_000);
  });

  await t.test('why at each node says that the webhook is retried', async () => {
    await say(first, 'bad');
    await say(first, 'later');
    for (const node of cluster.nodes) {
      assert.equal((await whyWith(node, 1, 'retried')).webhook_status, 500);
      assert.equal((await whyWith(node, 2, 'waiting')).webhook_waits_for, 1);
    }
    back.answer = () => 200;
    await back.hears('msg.notify', 'bad', 'later');
    await whyWith(second, 1, undefined);
  });
});
