// Who gets which notice. In a cluster, each user is on another node than the caller.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Cluster } from '../support/cluster.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const small = ['--cluster.groups=2', '--storage.reserve-bytes=0'];
const options = [...small, '--client-api.addr=127.0.0.1:0'];
const team = { channel_id: 'team', channel_type: 2 };
const payload = btoa('{"type":1}');

const noticesOf = (client) => client.recvs.filter((x) => x.text.startsWith('{"type":99'));
const namesOf = (client) => noticesOf(client).map((x) => JSON.parse(x.text))
  .map(({ cmd, param }) => `${cmd} ${param.channel_id}${param.removed ? ' removed' : ''}`);

/** Waits for a notice and returns its `param`. */
async function notice(client, name) {
  await eventually(() => namesOf(client).includes(name), `${name} for ${client.uid}`);
  return JSON.parse(noticesOf(client)[namesOf(client).lastIndexOf(name)].text).param;
}

async function setUp(nodes) {
  const [first, second = first, third = first] = nodes;
  await first.addUsers('ann', 'ben', 'cem', 'dan', 'eve');
  await first.must('/channel', { ...team, subscribers: ['ann', 'ben', 'dan'] });
  for (let n = 0; n < 12; ++n)
    await first.must('/message/send', { ...team, payload });
  await first.must('/message/send', { channel_id: 'ben', channel_type: 1, from_uid: 'ann', payload });
  await settle(nodes);
  return Promise.all([second.login('ann'), third.login('ben', { version: 4 }),
    third.login('cem'), second.login('dan'), third.login('eve')]);
}

async function check(nodes) {
  const [ann, ben, cem, dan, eve] = await setUp(nodes);
  const must = (path, body) => nodes[0].must(path, body);

  const begun = performance.now();
  const recalls = () => namesOf(ben).filter((x) => x === 'syncMessageExtra team').length;
  for (let seq = 1; seq <= 8; ++seq) {
    await must('/message/delete', { ...team, message_seqs: [seq] });
    // A slow node could otherwise merge all recalls into the first notice.
    await notice(ben, 'syncMessageExtra team');
  }
  await eventually(() => recalls() >= 2, 'the merged notice');
  assert.deepEqual(await notice(ann, 'syncMessageExtra team'), team);
  const { flags, fromUid, seq, keyIsRight } = noticesOf(ben)[0];
  assert.deepEqual([flags, fromUid, seq, keyIsRight], [1, '', 0, true]);

  await must('/message/delete',
    { login_uid: 'ann', channel_id: 'ben', channel_type: 1, message_seqs: [1] });
  await notice(ann, 'syncMessageExtra ben');
  await notice(ben, 'syncMessageExtra ann');
  assert.ok(recalls() <= 1 + (performance.now() - begun) / 1_000, namesOf(ben).join());

  await must('/channel/profile', { channel_id: 'ann', channel_type: 1, name: 'Ann' });
  await notice(ann, 'channelUpdate ann');
  await notice(ben, 'channelUpdate ann');

  await must('/conversations/setUnread', { uid: 'ann', ...team, unread: 1 });
  assert.deepEqual(await notice(ann, 'unreadClear team'),
    { ...team, unread: 1, readed_to_msg_seq: 11, deleted_to_seq: 0 });
  await must('/conversations/delete', { uid: 'dan', ...team });
  assert.equal((await notice(dan, 'unreadClear team')).deleted_to_seq, 12);
  await must('/conversations/setUnread', { uid: 'eve', ...team, unread: 1 });

  await must('/conversation/settings', { uid: 'ann', ...team, stick: 1 });
  await notice(ann, 'syncConversationExtra team');

  await must('/channel/subscriber_remove', { ...team, subscribers: ['dan', 'eve'] });
  await notice(dan, 'memberUpdate team removed');
  assert.equal((await notice(ann, 'memberUpdate team')).group_no, 'team');
  await must('/channel/subscriber_add', { ...team, subscribers: ['ann', 'cem'], reset: 1 });
  await notice(ben, 'memberUpdate team removed');
  await notice(cem, 'conversationUpdate team');

  await settle(nodes, { timersOf: ['notices'] });
  const before = [ben, dan].map((x) => namesOf(x).length);
  await must('/channel/purge', team);
  await notice(cem, 'syncMessageExtra team');
  await settle(nodes, { timersOf: ['notices'] });
  assert.deepEqual([ben, dan].flatMap((x, i) => namesOf(x).slice(before[i]))
    .filter((x) => !x.startsWith('conversationUpdate')), []);
  assert.ok(!namesOf(ann).includes('memberUpdate team removed'));
  assert.ok(!namesOf(ben).includes('unreadClear team'));
  assert.ok(!namesOf(ben).includes('syncConversationExtra team'));
  assert.deepEqual(namesOf(eve).filter((x) => !x.startsWith('conversationUpdate')), []);
  assert.ok(!namesOf(dan).includes('channelUpdate ann'));
  assert.deepEqual(ben.events, []);
}

test('one node notifies its readers', async (t) => {
  const node = await NodeProcess.startFor(t, ...options);
  await check([node]);
  const made = await node.metric('jindou_notices_total');
  const [ann, ben] = [...node.clients].sort((a, b) => a.uid.localeCompare(b.uid));
  await ann.send('{"type":1}', 'team', 2);
  await ben.send('{"type":1}', 'eve');
  await settle(node, { timersOf: ['notices'] });
  assert.equal(await node.metric('jindou_notices_total'), made, 'a SEND makes no notice');
});

test('each of three nodes notifies its own connections', async (t) => {
  const cluster = await Cluster.start(...options);
  t.after(() => cluster.discard());
  await check(cluster.nodes);
});

test('a node without the client API sends none', async (t) => {
  const node = await NodeProcess.startFor(t, ...small);
  const [ann] = await setUp([node]);
  await node.must('/message/delete', { ...team, message_seqs: [1] });
  await node.must('/conversations/clearUnread', { uid: 'ann', ...team });
  await settle(node);
  assert.deepEqual(ann.recvs, []);
});
