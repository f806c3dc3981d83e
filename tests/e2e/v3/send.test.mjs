// Tests /message/send and the send bans, with jindou's rules and with those of WuKongIM v3.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { Api, base64 } from '../support/api.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { ask } from '../support/shell.mjs';

const text = '{"type":1,"content":"hi"}';
const payload = base64(text);
const group = (channel_id) => ({ channel_id, channel_type: 2 });
const person = (channel_id) => ({ channel_id, channel_type: 1 });

let plain, v3;

before(async () => {
  [plain, v3] = await Promise.all([NodeProcess.start(clientApiOn, '--client-api.groups-on'),
    NodeProcess.start('--node.v3-rules')]);
});

after(() => Promise.all([plain.discard(), v3.discard()]));

async function newGroup(node, id, subscribers, more) {
  await node.must('/channel', { ...group(id), subscribers, ...more });
  return group(id);
}

/** Logs a new user in, and returns a function that gives the reason code of a SEND. */
async function sender(node, uid) {
  await node.addUsers(uid);
  const device = await node.login(uid);
  return async (to) => (await device.send(text, to.channel_id, to.channel_type,
    { clientMsgNo: `${uid}-${device.lastSeq}` })).reason;
}

const reasonOf = async (to, from_uid, more) =>
  (await (await Api.of(v3)).ok('/message/send', { ...to, from_uid, payload, ...more })).reason;

async function outcome(node, path, body) {
  const { status, body: { code } } = await node.post(path, body);
  return `${status} ${code}`;
}

async function banOf(node, path, subject) {
  const { data } = await (await Api.of(node)).ok(`${path}?${new URLSearchParams(subject)}`);
  return [data.send_ban, data.send_ban_version];
}

test("v3's fields have their effect with jindou's rules too", async () => {
  const to = await newGroup(plain, 'fields', ['ann']);
  for (const more of [{ no_persist: 1 }, { sync_once: 1 }, { sender_uid: 'ann', setting: 128, topic: 'news' }])
    await plain.must('/message/send', { ...to, payload, ...more });
  await plain.must('/message/sendbatch', { sender_uid: 'ann', subscribers: ['ben'], topic: 'news', payload });
  const shown = (all) => all.map((x) => [x.from_uid, x.setting, x.topic, x.payload]);
  assert.deepEqual(shown(await plain.history('ann', 'fields', 2)), [['ann', 136, 'news', payload]]);
  assert.deepEqual(shown(await plain.history('ben', 'ann', 1)), [['ann', 8, 'news', payload]]);
});

test('the fields of thread channels and agent groups are rejected unless they are empty', async () => {
  const to = await newGroup(plain, 'left-out', ['ann']);
  const message = { ...to, payload };
  for (const [path, body, name, filled, empty] of [
    ['/message/send', message, 'thread_root_message_id', '7', ''],
    ['/message/send', message, 'agent_routing', { wake_all: true }, null],
    ['/channel', to, 'member_specs', [{ uid: 'ben' }], []],
    ['/channel/subscriber_add', { ...to, subscribers: ['ben'] }, 'member_specs', [{ uid: 'cem' }], null],
    ['/channel/info', to, 'agent_group_policy', { max_hop_depth: 2 }, null],
  ]) {
    const { status, body: { msg } } = await plain.post(path, { ...body, [name]: filled });
    assert.deepEqual([status, msg.split(':')[0]], [400, `field ${name} is not supported`]);
    await plain.must(path, { ...body, [name]: empty });
  }
});

test("only v3's rules reject the channel types 12 and 13", async () => {
  const [here, there] = [await sender(plain, 'typed'), await sender(v3, 'typed')];
  const many = Array.from({ length: 600 }, (_, i) => `${i}`.padEnd(1_000, '.'));
  for (const channel_type of [12, 13]) {
    const to = { channel_id: 'room', channel_type };
    await plain.must('/channel', { ...to, subscribers: ['typed'] });
    assert.deepEqual([await here(to), await there(to)], [1, 23]);
    for (const [path, more] of [['/channel', {}], ['/channel', { subscribers: many }], ['/message/send', { payload }]])
      assert.match((await v3.post(path, { ...to, ...more })).body.msg, /types 12 .* are not supported/, path);
    assert.equal((await (await Api.of(v3)).call(`/channel/whitelist?${new URLSearchParams(to)}`)).status, 400);
  }
});

test("with v3's rules, a client and the back end get the same reasons in the same order", async () => {
  const [to, send] = [group('order'), await sender(v3, 'olga')];
  const all = async () => [await send(to), await reasonOf(to, 'olga'), await reasonOf(to, 'olga', { sync_once: 1 }),
    await reasonOf(to, 'olga', { device_id: '____device' })];
  const flags = (fields) => ['/channel/flags', { ...to, ...fields }];
  const list = (path, uid) => [`/channel/${path}`, { ...to, uids: [uid], subscribers: [uid] }];
  await v3.must('/user/send_ban', { uid: 'olga', send_ban: 1 });
  assert.deepEqual(await all(), [25, 25, 25, 25]);
  for (const [steps, reason, ofSystem] of [
    [[['/user/send_ban', { uid: 'olga', send_ban: 0 }]], 5, 1],
    [[list('blacklist_add', 'olga'), list('whitelist_add', 'other'), flags({ ban: 1, send_ban: 1, disband: 1 })], 24, 24],
    [[flags({ disband: 0 })], 25, 25],
    [[flags({ send_ban: 0 })], 19, 1],
    [[flags({ ban: 0 })], 4, 1],
    [[list('blacklist_remove', 'olga')], 3, 1],
    [[list('subscriber_add', 'olga')], 13, 1],
    [[list('whitelist_add', 'olga')], 1, 1],
  ]) {
    for (const [path, body] of steps)
      await v3.must(path, body);
    assert.deepEqual(await all(), [reason, reason, reason, ofSystem]);
  }
});

test("with v3's rules, a system account passes a ban, and a batch and `once` report rejections", async () => {
  const to = await newGroup(v3, 'banned', ['ann'], { ban: 1 });
  await v3.must('/user/systemuids_add', { uids: ['bot'] });
  assert.deepEqual([await reasonOf(to, 'bot'), await reasonOf(to), await reasonOf(to, 'ann')], [1, 1, 19]);
  await v3.must('/channel/blacklist_add', { ...person('ben'), uids: ['pest'] });
  const batch = await v3.must('/message/sendbatch', { from_uid: 'pest', subscribers: ['ben', 'cem'], payload });
  assert.deepEqual(batch, { fail_uids: ['ben'], reason: ['denied'] });
  const once = { ...person('ben'), from_uid: 'pest', payload, client_msg_no: 'n', once: 1 };
  assert.equal(await outcome(v3, '/message/send', once), '403 not_allowed');
  assert.deepEqual([(await v3.history('ben', 'pest', 1)).length, (await v3.history('cem', 'pest', 1)).length], [0, 1]);
});

test("with v3's rules, a message to a list keeps its number, and a live channel needs no member", async () => {
  const command = { subscribers: ['ann'], sync_once: 1, client_msg_no: 'mine', payload };
  const [first, second] = [await v3.must('/message/send', command), await v3.must('/message/send', command)];
  assert.deepEqual([first.client_msg_no, first.reason, second], ['mine', 1, first]);
  assert.equal(await reasonOf({ channel_id: 'show', channel_type: 9 }, 'viewer'), 1);
});

test("allow_stranger opens an allow list only with v3's rules", async (t) => {
  for (const [more, reason] of [[[], 13], [['--node.v3-rules'], 1]]) {
    const node = await NodeProcess.startFor(t, '--auth.whitelist-off-of-person=false', ...more);
    const send = await sender(node, 'ann');
    assert.equal(await send(person('shop')), 13);
    await node.must('/channel/info', { ...person('shop'), allow_stranger: 1 });
    assert.equal(await send(person('shop')), reason);
  }
});

test("a group's send ban stops all writing, but not reading, recalling or leaving", async () => {
  const send = await sender(plain, 'boss');
  const [to, boss] = [group('hushed'), new ClientApi(plain, 'boss')];
  await plain.must('/channel/set', { ...to, admins: ['boss'], admins_change_profile: 1, members_leave: 1 });
  const { data } = await plain.must('/message/send', { ...to, from_uid: 'boss', payload });
  const message = { ...to, message_id: data.message_idstr };
  await plain.must('/channel/send_ban', { ...to, send_ban: 1 });
  assert.equal(await send(to), 25);
  assert.equal(await outcome(plain, '/message/send', { ...to, payload }), '403 send_banned');
  assert.equal(await boss.outcome('/reaction/set', { ...message, emoji: '👍' }), '403 not_allowed');
  assert.equal(await boss.outcome('/channel/profile', { ...to, name: 'Read this' }), '403 not_allowed');
  const [row] = (await boss.ok('/channel/get', { channels: [to] })).channels;
  const banned = Object.keys(row.rights).filter((x) => row.rights[x] === 'channel_send_banned').sort();
  assert.deepEqual([row.send_ban, banned], [1, ['change_profile', 'edit', 'mention_all', 'pin', 'react', 'send']]);
  assert.equal((await ask(plain, 'channel hushed/2')).send_ban, 'yes');
  assert.match((await plain.must('/user/export', { uid: 'boss' })), /"type":"membership".*"send_ban":1/);
  await boss.ok('/message/delete', { ...to, message_ids: [message.message_id] });
  await plain.must('/channel/settings', { ...to, send_ban: 0 });
  assert.deepEqual([await send(to), await banOf(plain, '/channel/send_ban', to)], [1, [0, '2']]);
});

test('each call that changes a send ban raises its version', async () => {
  for (const [path, subject, of] of [['/user/send_ban', { uid: 'vera' }, person('vera')],
    ['/channel/send_ban', await newGroup(plain, 'counted', []), group('counted')]]) {
    for (const [at, body, wanted] of [
      ['/channel/info', { ...of, send_ban: 1 }, [1, '1']],
      ['/channel', of, [1, '1']],
      [path, { ...subject, send_ban: 1, expected_version: '1' }, [1, '1']],
      ['/channel/flags', { ...of, send_ban: 0, large: 1 }, [0, '2']],
    ]) {
      await plain.must(at, body);
      assert.deepEqual(await banOf(plain, path, subject), wanted, at);
    }
    const both = await Promise.all([0, 1].map(() => plain.post(path, { ...subject, send_ban: 1, expected_version: '2' })));
    assert.deepEqual(both.map((x) => x.status).sort(), [200, 409]);
    for (const wrong of [{}, { send_ban: 2 }, { send_ban: 0, expected_version: 3 }, { send_ban: 0, expected_version: '03' }])
      assert.equal(await outcome(plain, path, { ...subject, ...wrong }), '400 invalid_request');
  }
  await plain.must('/channel/delete', group('counted'));
  assert.equal(await outcome(plain, '/channel/send_ban', { ...group('counted'), send_ban: 0 }), '409 channel_disbanded');
});

test("with v3's rules, type 1 bans a pair and never changes the ban of a user", async () => {
  const [pia, max] = [await sender(v3, 'pia'), await sender(v3, 'max')];
  await v3.must('/channel/send_ban', { ...person('pia@max'), send_ban: 1 });
  assert.deepEqual([await pia(person('max')), await max(person('pia')), await pia(person('other'))], [25, 25, 1]);
  await v3.must('/channel/info', { ...person('max@pia'), send_ban: 0 });
  assert.equal(await pia(person('max')), 1);
  for (const path of ['/channel/send_ban', '/channel/info'])
    assert.equal((await v3.post(path, { ...person('pia'), send_ban: 1 })).status, 400);
  await v3.must('/user/send_ban', { uid: 'pia', send_ban: 1 });
  await v3.must('/channel/info', { ...person('pia'), send_ban: 0 });
  assert.equal(await pia(person('max')), 25);
});

test("with v2's rules, only the new call gives a group a send ban", async (t) => {
  const node = await NodeProcess.startFor(t, '--node.v2-rules');
  const [to, send] = [await newGroup(node, 'old', ['ann'], { send_ban: 1 }), await sender(node, 'ann')];
  assert.deepEqual([await send(to), await banOf(node, '/channel/send_ban', to)], [1, [0, '0']]);
  await node.must('/channel/send_ban', { ...to, send_ban: 1 });
  await node.must('/channel/info', to);
  assert.equal(await send(to), 25);
});

test('an erasure keeps the send ban of a user, and ends that of a group', async () => {
  const [to, user] = [await newGroup(plain, 'erased', ['eve'], { send_ban: 1 }), { uid: 'eve' }];
  await plain.must('/user/send_ban', { ...user, send_ban: 1 });
  assert.match(await plain.must('/user/export', user), /"type":"send_ban".*"version":1/);
  await plain.erase('eve');
  assert.deepEqual(await banOf(plain, '/user/send_ban', user), [1, '0']);
  const send = await sender(plain, 'eve');
  assert.equal(await outcome(plain, '/user/send_ban', { ...user, send_ban: 0, expected_version: '5' }), '409 version_conflict');
  assert.equal(await send(person('ann')), 25);
  await plain.must('/user/send_ban', { ...user, send_ban: 0 });
  assert.equal(await send(person('ann')), 1);
  await plain.post('/channel/erase', to);
  await eventually(async () => (await plain.must('/channel/erase_status', to)).state !== 'hiding', 'the erasure');
  await newGroup(plain, 'erased', ['eve']);
  assert.deepEqual([await send(to), await banOf(plain, '/channel/send_ban', to)], [1, [0, '0']]);
});

test('a send ban holds at every node when its call returns', async (t) => {
  const cluster = await Cluster.start('--node.v3-rules');
  t.after(() => cluster.discard());
  const [one, other] = [cluster.node(1), cluster.node(2)];
  const [to, send] = [await newGroup(one, 'shared', ['ann']), await sender(other, 'ann')];
  for (const [path, subject] of [['/channel/send_ban', to], ['/user/send_ban', { uid: 'ann' }]])
    for (const [send_ban, reason] of [[1, 25], [0, 1]]) {
      await one.must(path, { ...subject, send_ban });
      const response = await other.must('/message/send', { ...to, from_uid: 'ann', payload });
      assert.deepEqual([await send(to), response.reason], [reason, reason]);
    }
});
