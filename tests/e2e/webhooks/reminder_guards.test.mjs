// Tests that neither one user nor a wrong clock disturbs the webhook msg.unread.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { Machine } from '../../cluster/machine.mjs';
import { BackEnd, logIn } from '../support/back_end.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { peer, say } from '../support/pushes.mjs';
import { attemptsFor, explained, reminderFor, remindersOn, textsIn } from '../support/reminders.mjs';
import { settle } from '../support/settle.mjs';

it('sends no reminder to a uid with a line break', async (t) => {
  const back = await BackEnd.start(t);
  const node = await NodeProcess.startFor(t, '--cluster.groups=2', ...remindersOn(back, '1s'));
  const rex = await logIn(t, node, 'rex');
  const send = (uid) => rex.send('{"type":1,"content":"hi"}', uid, 1, { flags: 2 });
  assert.equal((await send('ben\r\nBcc: all')).reason, 1);
  await send('ben');
  await reminderFor(back, 'ben');
  await settle(node);
  assert.equal(await node.metric('jindou_webhook_unread_skipped_total{cause="invalid_id"}'), 1);
  assert.deepEqual([...new Set(back.taken('msg.unread').map((x) => x.uid))], ['ben']);
});

/** Starts a node whose back end rejects every reminder, except those of amy. */
async function failingNode(t) {
  const back = await BackEnd.start(t);
  back.answer = ({ body }) => body.uid === 'amy' ? 200 : 500;
  const node = await NodeProcess.startFor(t, '--cluster.groups=2', clientApiOn, '--client-api.groups-on',
    ...remindersOn(back, '1s'));
  await node.addUsers('rex', 'ann', 'ben', 'amy');
  const lagOf = (kind) => node.metric(`jindou_webhook_${kind}_seconds{event="msg.unread"}`);
  return { node,
    lagsForOneUser: () => eventually(async () => await lagOf('lag') > 3 && await lagOf('service_lag') < 1,
      'a lag of only one user', 60_000),
    lagsForAll: () => eventually(async () => await lagOf('service_lag') > 3, 'a lag of the service', 60_000) };
}

it('counts the invented uids of one user as no lag of the service, unlike real users', async (t) => {
  const { node, lagsForOneUser, lagsForAll } = await failingNode(t);
  for (const uid of ['ghost1', 'ghost2', 'ghost3'])
    await say(node, 'rex', peer(uid), 'hi');
  // In the user's own group, it does not matter who writes.
  const { channel_id } = await new ClientApi(node, 'rex').ok('/channel/create',
    { request_id: 'r1', subscribers: ['amy', 'ghost4', 'ghost5'] });
  await say(node, 'amy', { channel_id, channel_type: 2 }, 'hi');
  await lagsForOneUser();
  for (const uid of ['ann', 'ben'])
    await say(node, 'rex', peer(uid), 'hi');
  await lagsForAll();
});

it('counts members whom the back end has chosen as real users, also before their first login', async (t) => {
  const { node, lagsForAll } = await failingNode(t);
  const group = { channel_id: 'class', channel_type: 2 };
  await node.must('/channel', { ...group, subscribers: ['ann', 'pupil1', 'pupil2'] });
  await say(node, 'ann', group, 'hi');
  await lagsForAll();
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
