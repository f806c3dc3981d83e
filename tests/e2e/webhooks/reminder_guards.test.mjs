// Tests that neither one user nor a wrong clock disturbs the webhook msg.unread.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { Machine } from '../../cluster/machine.mjs';
import { BackEnd, logIn } from '../support/back_end.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { peer, say } from '../support/pushes.mjs';
import { attemptsFor, explained, reminderFor, remindersOn, textsIn } from '../support/reminders.mjs';

it('sends no reminder to a uid with a line break', async (t) => {
  const back = await BackEnd.start(t);
  const node = await NodeProcess.startFor(t, '--cluster.groups=2', ...remindersOn(back, '1s'));
  const rex = await logIn(t, node, 'rex');
  const send = (uid) => rex.send('{"type":1,"content":"hi"}', uid, 1, { flags: 2 });
  assert.equal((await send('ben\r\nBcc: all')).reason, 1);
  await send('ben');
  await reminderFor(back, 'ben');
  await eventually(async () => await node.metric('jindou_webhook_unread_skipped_total{cause="invalid_id"}') === 1, 'the skip');
  assert.deepEqual([...new Set(back.taken('msg.unread').map((x) => x.uid))], ['ben']);
});

it('counts the invented uids of one user as no lag of the service, unlike real users', async (t) => {
  const back = await BackEnd.start(t);
  back.answer = () => 500;
  const node = await NodeProcess.startFor(t, '--cluster.groups=2', ...remindersOn(back, '1s'));
  const lags = async () => ({
    service: await node.metric('jindou_webhook_service_lag_seconds{event="msg.unread"}'),
    all: await node.metric('jindou_webhook_lag_seconds{event="msg.unread"}') });
  await node.addUsers('rex', 'ann', 'ben');
  for (const uid of ['ghost1', 'ghost2', 'ghost3'])
    await say(node, 'rex', peer(uid), 'hi');
  await eventually(async () => {
    const { service, all } = await lags();
    return all > 3 && service < 1;
  }, 'a lag of only one user', 60_000);
  for (const uid of ['ann', 'ben'])
    await say(node, 'rex', peer(uid), 'hi');
  await eventually(async () => (await lags()).service > 3, 'a lag of the service', 60_000);
});

it('delays nothing after a boot with the clock 8 hours ahead', async (t) => {
  const back = await BackEnd.start(t);
  const node = new NodeProcess(['--cluster.groups=2', ...remindersOn(back, '1s')]);
  const machine = new Machine(node);
  t.after(() => node.discard().finally(() => machine.discard()));
  node.env.ASAN_OPTIONS = `verify_asan_link_order=0:${process.env.ASAN_OPTIONS ?? ''}`;
  machine.set({ clockSeconds: 8 * 3600 });
  await node.run();
  back.answer = () => 503;
  await explained(node, await say(node, 'ann', peer('ben'), 'retried'), 'ben', 'retried', 'ann');
  await say(node, 'ann', peer('cat'), 'waits');
  await node.stop();
  back.answer = () => 200;
  machine.set({});
  await node.run();
  await say(node, 'amy', peer('ben'), 'later');
  assert.equal((await reminderFor(back, 'ben')).id, attemptsFor(back, 'ben')[0].id);
  assert.deepEqual(textsIn(await reminderFor(back, 'ben', 1)), ['later']);
  assert.deepEqual(textsIn(await reminderFor(back, 'cat')), ['waits']);
});
