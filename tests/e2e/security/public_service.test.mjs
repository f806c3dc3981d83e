// Tests what `moderation.on` and the word list let a client send. The three
// nodes have every default of the switch.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { tryLogin } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-words-'));
const wordsFile = join(folder, 'words.txt');
const peer = (uid) => ({ channel_id: uid, channel_type: 1 });
const text = (more) => JSON.stringify({ type: 1, content: 'hi', ...more });
const ofSize = (bytes) => text({ content: '.'.repeat(bytes - text({ content: '' }).length) });
const toAll = text({ mention: { all: 1 } });

let cluster, manager;
let count = 0;

before(async () => {
  writeFileSync(wordsFile, 'scam\n💩\n');
  cluster = await Cluster.start('--cluster.groups=2', clientApiOn, '--moderation.on=true',
    '--client-api.groups-on=true', `--moderation.words-file=${wordsFile}`);
  [manager] = cluster.nodes;
});

after(async () => {
  await cluster.discard();
  rmSync(folder, { recursive: true });
});

/** Returns a new user, with the calls and a connection. */
async function newUser(node = manager) {
  const uid = `user${++count}`;
  await node.addUsers(uid);
  return Object.assign(new ClientApi(node, uid), { device: await node.login(uid) });
}

const send = async (user, payload, to, more) =>
  (await user.device.send(payload, to.channel_id, to.channel_type, more)).reason;

/** Stores a message of the user through the back end, to which no rule applies. */
async function post(user, channel, payload = text()) {
  const { data } = await manager.must('/message/send',
    { ...channel, from_uid: user.uid, payload: btoa(payload) });
  return { ...channel, message_id: data.message_idstr };
}

const edit = async (user, channel, payload) => user.outcome('/message/update',
  { ...await post(user, channel), payload: btoa(payload), request_id: `edit${++count}`,
    expected_version: '0', expected_content_epoch: '0' });

it('applies the same rules to a SEND and an edit, but not to the back end', async () => {
  const [ann, ben] = [await newUser(), peer('ben')];
  for (const [payload, reason, outcome] of [
    [ofSize(65_536), 1, '200'],
    [ofSize(65_537), 11, '400 invalid_request'],
    [text({ type: 1000 }), 11, '403 not_allowed'],
    [text({ type: 2000 }), 11, '403 not_allowed'],
    [text({ entities: ['bold'] }), 11, '400 invalid_request'],
    [text({ mention: { uids: [42] } }), 11, '400 invalid_request'],
    [text({ reply: '123' }), 11, '400 invalid_request'],
    [text({ content: 'A SCAM' }), 11, '403 not_allowed'],
  ]) {
    assert.deepEqual([await send(ann, payload, ben), await edit(ann, ben, payload)],
      [reason, outcome], payload.slice(0, 60));
    await post(ann, ben, payload);
  }
  assert.equal(await manager.metric('jindou_moderation_rejected_total'), 12);
  assert.equal(await manager.metric('jindou_words_rejected_total'), 2);
});

it('closes other channel types and the command channels, in both protocols', async (t) => {
  const ann = await newUser();
  const service = { channel_id: `${ann.uid}|shop`, channel_type: 3 };
  const group = await ann.ok('/channel/create', { request_id: 'r', subscribers: ['ben'] });
  const commands = { ...group, channel_id: `${group.channel_id}____cmd` };
  const json = new JsonClient(`ws://${manager.ws}`, ann.uid, `${ann.uid}-token`);
  t.after(() => json.close());
  await json.connect();
  for (const [to, reason] of [[group, 1], [service, 11], [commands, 11], [peer('ben____cmd'), 11]]) {
    assert.equal(await send(ann, text(), to), reason, to.channel_id);
    assert.equal((await json.send(to.channel_id, to.channel_type, { type: 1 })).reasonCode, reason);
  }
  assert.equal(await edit(ann, service, text()), '403 not_allowed');
  assert.equal(await send(ann, text(), group, { flags: 4 }), 1, 'syncOnce');
  assert.equal((await ann.ok('/channel/messagesync', group)).messages.length, 3);
});

it('lets only the owner and administrators mention all of more than 20 members', async () => {
  const [ann, ben, stranger] = await Promise.all(cluster.nodes.map(newUser));
  const group = await ann.ok('/channel/create', { request_id: 'r',
    subscribers: [ben.uid, ...Array.from({ length: 18 }, (_, i) => `member${i}`)] });
  const mentionAll = async (user) => [await send(user, toAll, group), await edit(user, group, toAll)];
  assert.deepEqual(await mentionAll(ben), [1, '200']);
  await ann.ok('/channel/subscriber_add', { ...group, subscribers: ['last'] });
  assert.deepEqual(await mentionAll(ben), [11, '403 not_allowed']);
  assert.deepEqual(await mentionAll(ann), [1, '200']);
  assert.equal(await send(stranger, toAll, group), 3);

  const first = ben.device.acks.length;
  ben.device.socket.write(Buffer.concat([toAll, text(), toAll, text({ mention: { uids: [ann.uid] } })]
    .map((x) => ben.device.sendFrame(x, group.channel_id, 2))));
  await eventually(() => ben.device.acks.length === first + 4, 'the SENDACKs');
  assert.deepEqual(ben.device.acks.slice(first).sort((x, y) => x.clientSeq - y.clientSeq)
    .map((x) => x.reason), [11, 1, 11, 1]);

  await ann.ok('/channel/role', { ...group, member_uid: ben.uid, role: 2 });
  await ben.ok('/channel/members', group); // His node then has the role.
  assert.deepEqual(await mentionAll(ben), [1, '200']);
});

it('accepts a burst of 30 messages, and then 5 a second', async () => {
  const { device } = await newUser();
  const began = performance.now();
  device.socket.write(Buffer.concat(Array.from({ length: 200 }, () => device.sendFrame(text(), 'ben'))));
  await eventually(() => device.acks.length === 200, 'the SENDACKs');
  const accepted = device.acks.filter((x) => x.reason !== 22).length;
  assert.ok(accepted >= 30 && accepted <= 31 + (performance.now() - began) / 200, String(accepted));
});

it('allows a user 20 connections on all nodes together', async () => {
  const { uid, device } = await newUser();
  const login = async (i, more) =>
    (await tryLogin(cluster.nodes[i % 3], uid, `${uid}-token`, { deviceFlag: 1, ...more }));
  const others = await Promise.all(Array.from({ length: 19 }, (_, i) => login(i)));
  assert.deepEqual(others.map((x) => x.outcome), Array(19).fill(1));
  for (const [i, node] of cluster.nodes.entries()) {
    await eventually(async () => (await node.must('/user/onlinestatus', [uid])).length === 20, 'all');
    assert.equal((await login(i)).outcome, 'closed');
  }
  assert.equal((await login(0, { deviceId: device.deviceId })).outcome, 1, 'the same device');
  others[1].close();
  await eventually(async () => (await login(2)).outcome === 1, 'a free place');
});

it('keeps listed words out of names and reactions', async () => {
  const ann = await newUser();
  const group = await ann.ok('/channel/create', { request_id: 'r', subscribers: ['ben'] });
  const message = await post(ann, group);
  for (const [name, emoji, outcome] of [['Scam Ltd', '💩', '403 not_allowed'], ['Ann', '👍', '200']])
    assert.deepEqual([
      await ann.outcome('/channel/profile', { ...peer(ann.uid), name }),
      await ann.outcome('/channel/profile', { ...group, name }),
      await ann.outcome('/channel/create', { request_id: name, name, subscribers: ['ben'] }),
      await ann.outcome('/reaction/set', { ...message, emoji })], Array(4).fill(outcome));
  await manager.must('/channel/profile', { ...peer(ann.uid), name: 'Scam desk' });
});

it('reads the word list again at SIGHUP, and keeps it if the new one is wrong', async () => {
  const ann = await newUser();
  const reasons = async () => [await send(ann, text({ content: 'scam' }), peer('ben')),
    await send(ann, text({ content: '网上赌博' }), peer('ben'))];
  assert.deepEqual(await reasons(), [11, 1]);
  for (const [words, event] of [['赌博\r\n', /\[node-reloaded\]/],
    ['<html>scam\ncasino\n', /\[node-reload-failed\].*the file is HTML/]]) {
    writeFileSync(wordsFile, words);
    manager.child.kill('SIGHUP');
    await manager.says(event);
    assert.deepEqual(await reasons(), [1, 11]);
  }
  assert.doesNotMatch(manager.output, /casino|赌博/);
  const fresh = new NodeProcess([`--moderation.words-file=${wordsFile}`]);
  await assert.rejects(fresh.run().finally(() => fresh.discard()), /the file is HTML/);
});

it('skips the bad elements in a batch of marks or profiles', async () => {
  const [ann, ben] = [await newUser(), await newUser()];
  await post(ben, peer(ann.uid));
  const bad = [{ channel_id: `${ann.uid}|\0`, channel_type: 3 }, peer(''), peer('x'.repeat(3_000)),
    { channel_id: 'team', channel_type: 0 }, { channel_id: 'team', channel_type: 256 }, peer(7), 7, null];
  const { rejected } = await ann.ok('/message/readed',
    { channels: [...bad, { ...peer(ann.uid), read_seq: -1 }, { ...peer(ben.uid), read_seq: 1 }] });
  assert.equal(rejected.length, bad.length + 1);
  assert.equal((await ann.ok('/conversation/sync', { msg_count: 1 }))[0].unread, 0);
  const { channels } = await ann.ok('/channel/get', { channels: [...bad, peer(ben.uid)] });
  assert.deepEqual(channels.map((x) => x.channel_id), [ben.uid]);
});
