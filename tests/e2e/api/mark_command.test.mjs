// Tests the command markRead, with which a client sends its marks on its connection.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const person = (uid) => ({ channel_id: uid, channel_type: 1 });
const commandOf = (param) => ({ type: 99, cmd: 'markRead', param });
const stored = { reason: 1, seq: 1 };
let node;

before(async () => {
  node = await NodeProcess.start('--cluster.groups=4', clientApiOn, '--moderation.on=true',
    '--rates.user-per-second=1', '--rates.user-burst=2', '--auth.client-commands=typing');
  await node.addUsers('ann', 'ben', 'cem', 'dan', 'eve', 'fay', 'gil', 'ida', 'joe');
});
after(() => node.discard());

async function write(chat, count, from_uid = 'ann') {
  for (let i = 0; i < count; ++i)
    await node.must('/message/send', { ...chat, from_uid, payload: btoa('{"type":1}') });
}

async function command(client, param) {
  const { reason, seq } =
    await client.send(JSON.stringify(commandOf(param)), '____system', 1, { flags: 1 });
  return { reason, seq };
}

const mark = (client, chat, read_seq) => command(client, { channels: [{ ...chat, read_seq }] });

/** Returns the read position of each member. */
const positions = async (chat) => Object.fromEntries((await node.must('/channel/receipts',
  { ...chat, login_uid: 'ann' })).receipts.map((x) => [x.uid, x.read_seq]));

const noticesOf = (client, cmd) => client.recvs.map((x) => JSON.parse(x.text))
  .filter((x) => x.cmd === cmd).map((x) => x.param);

test('the limits and the ban for SENDs do not stop marks, and marks use up no SEND', async () => {
  await write(person('ben'), 6);
  const ben = await node.login('ben');
  for (const seq of [1, 2, 3, 4])
    assert.deepEqual(await mark(ben, person('ann'), seq), stored);
  assert.equal(await node.metric('jindou_sends_total'), 0);
  assert.equal((await ben.send('{"type":1}', 'ann')).reason, 1);

  await node.must('/channel/info', { ...person('ben'), send_ban: 1 });
  assert.equal((await ben.send('{"type":1}', 'ann')).reason, 25);
  assert.deepEqual(await mark(ben, person('ann'), 5), stored);
  assert.deepEqual(await positions(person('ben')), { ann: 0, ben: 5 });
});

test('a stranger and a former member change nothing, and learn nothing', async () => {
  const team = { channel_id: 'team', channel_type: 2 };
  await node.must('/channel', { ...team, subscribers: ['ann', 'cem'] });
  await write(team, 1);
  await write(person('cem'), 1);
  await node.must('/channel/subscriber_remove', { ...team, subscribers: ['cem'] });
  const [cem, eve] = [await node.login('cem'), await node.login('eve')];
  assert.deepEqual(await mark(cem, team, 1), stored);
  const chats = [team, person('ann'), person('ann@cem'), person('cem@ann')];
  assert.deepEqual(await command(eve,
    { uid: 'cem', channels: chats.map((x) => ({ ...x, read_seq: 1 })) }), stored);

  await node.must('/channel/subscriber_add', { ...team, subscribers: ['cem'] });
  assert.deepEqual(await positions(team), { ann: 0, cem: 0 });
  assert.deepEqual(await positions(person('cem')), { ann: 0, cem: 0 });
  assert.deepEqual((await new ClientApi(node, 'eve').ok('/conversation/sync', { cursor: '' }))
    .conversations, []);
});

test('the node forgets that a reader was a member when the whole list is emptied', async () => {
  const club = { channel_id: 'club', channel_type: 2 };
  await node.must('/channel', { ...club, subscribers: ['ann', 'eve'] });
  await write(club, 2);
  const eve = await node.login('eve');
  await mark(eve, club, 1);
  await node.must('/channel/subscriber_remove_all', club);
  await mark(eve, club, 2);
  await node.must('/channel/subscriber_add', { ...club, subscribers: ['ann', 'eve'] });
  assert.deepEqual(await positions(club), { ann: 0, eve: 1 });
});

test('a user who hides read marks shows only the delivery', async () => {
  await write(person('ida'), 1);
  await new ClientApi(node, 'ida').ok('/user/privacy', { hide_read_marks: 1 });
  assert.deepEqual(await mark(await node.login('ida'), person('ann'), 1), stored);
  const { receipts } = await node.must('/channel/receipts', { ...person('ida'), login_uid: 'ann' });
  assert.deepEqual(receipts[1], { uid: 'ida', read_seq: 0, delivered_seq: 1 });
});

test('a malformed command and too many marks are rejected', async () => {
  const fay = await node.login('fay');
  assert.deepEqual(await command(fay, { channels: 'all' }), { reason: 11, seq: 0 });
  const channels = Array.from({ length: 100 }, (_, i) => ({ ...person(`u${i}`), read_seq: 1 }));
  const all = await Promise.all(Array.from({ length: 12 }, () => command(fay, { channels })));
  assert.deepEqual([...new Set(all.map((x) => x.reason))], [1, 22]);
  assert.equal(await node.metric('jindou_marks_failed_commands_total'),
    1 + all.filter((x) => x.reason === 22).length);
});

test('a flood of large commands meets the limits for SENDs', async () => {
  const joe = await node.login('joe');
  const param = { channels: [], padding: 'x'.repeat(20_000) };
  const all = await Promise.all(Array.from({ length: 40 }, () => command(joe, param)));
  assert.deepEqual(all[0], stored);
  assert.ok(all.some((x) => x.reason === 22));
});

test('the other devices of the reader get the unread count, and the sender the receipt', async () => {
  await write(person('dan'), 1);
  const [ann, phone] = [await node.login('ann'), await node.login('dan')];
  const browser = new JsonClient(`ws://${node.ws}`, 'dan', 'dan-token');
  node.clients.push(browser);
  await browser.connect();
  const ack = await browser.send('____system', 1,
    commandOf({ channels: [{ ...person('ann'), read_seq: 1 }] }), { header: { noPersist: true } });
  assert.deepEqual([ack.reasonCode, ack.messageSeq], [1, 1]);
  assert.equal((await eventually(() => noticesOf(phone, 'unreadClear')[0], 'the count')).unread, 0);
  await eventually(() => noticesOf(ann, 'syncReceipts').some((x) => x.channel_id === 'dan'), 'the receipt');
  await settle(node);
  assert.deepEqual(noticesOf(phone, 'markRead'), []);
});

test('an acknowledged mark survives a crash', async () => {
  await write(person('gil'), 2);
  assert.deepEqual(await mark(await node.login('gil'), person('ann'), 2), stored);
  await node.kill();
  await node.run();
  assert.deepEqual(await positions(person('gil')), { ann: 0, gil: 2 });
});
