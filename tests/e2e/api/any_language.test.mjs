// Tests what lets a back end use the manager API without a library.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { Api, group, plain } from '../support/api.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { httpCall } from '../support/http_call.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const peer = (channel_id) => ({ channel_id, channel_type: 1 });
const text = (content) => ({ type: 1, content });
const once = (to, client_msg_no, more) =>
  ({ ...to, from_uid: 'ann', once: true, client_msg_no, payload: text('hi'), ...more });
let node, api;

before(async () => {
  node = await NodeProcess.start(clientApiOn);
  api = await Api.of(node);
});

after(() => node.discard());

const sent = async (body, at = api) => (await at.ok('/message/send', body)).data.message_idstr;
const history = async (to, at = api) =>
  (await at.ok('/channel/messagesync', { ...to, login_uid: to.channel_type === 1 ? 'ann' : '____system', limit: 99 })).messages;

it('takes JSON payloads with exact numbers, and booleans as flags', async () => {
  const payload = { type: 7, orderId: 9_007_199_254_740_993n };
  const exact = '{"type":7,"orderId":9007199254740993}';
  const header = { red_dot: true, no_persist: false };
  const id = await sent({ ...peer('json'), from_uid: 'ann', header, payload: text('old') });
  await api.ok('/message/update', { ...peer('json'), login_uid: 'ann', message_id: id, payload,
    expected_version: '0', expected_content_epoch: '0', request_id: 'r' });
  await api.ok('/message/sendbatch', { from_uid: 'ann', subscribers: ['json'], header, payload });
  await api.ok('/import/messages', { channels: [{ ...group('json'),
    messages: [{ message_seq: 1, message_id: '5', timestamp: 1, header, payload }] }] });
  const all = [...await history(peer('json')), ...await history(group('json'))];
  assert.deepEqual(all.map((x) => [plain(x.payload), x.header.red_dot]), Array(3).fill([exact, 1]));
  assert.equal((await api.ok('/user/privacy', { uid: 'ann', hide_read_marks: true })).hide_read_marks, 1);
  const last = await api.last({ ...peer('ann'), login_uid: 'json', peer_channel_id: true });
  assert.equal(last.channel_id, 'ann');
});

it('stores a message with once only once, by the rule of clients', async (t) => {
  await node.addUsers('ann');
  const [to, body] = [peer('twice'), once(peer('twice'), 'n')];
  const id = await sent(body);
  assert.equal(await sent(body), id);
  const ann = await node.login('ann');
  t.after(() => ann.close());
  const ack = await ann.send(JSON.stringify(body.payload), 'twice', 1, { clientMsgNo: 'n' });
  assert.equal(ack.seq, 1);
  for (const other of [{ payload: text('other') }, { client_msg_no: 'm' }, { once: false }])
    assert.notEqual(await sent({ ...body, ...other }), id);
  assert.equal((await history(to)).length, 4);

  const command = once({ subscribers: ['a', 'b'] }, 'n', { header: { sync_once: true } });
  assert.equal(await sent(command), await sent(command));
  const batch = once({ subscribers: ['twice', 'fresh'] }, 'n');
  const first = await api.ok('/message/sendbatch', batch);
  assert.deepEqual(await api.ok('/message/sendbatch', batch), first);
  assert.deepEqual(first.messages.map((x) => x.message_idstr),
    [id, ...(await history(peer('fresh'))).map((x) => x.message_idstr)]);
  for (const [path, good] of [['/message/send', body], ['/message/sendbatch', batch]]) {
    await api.refuses(/needs a client_msg_no/, path, { ...good, client_msg_no: ' ' });
    await api.refuses(/no_persist/, path, { ...good, header: { no_persist: true } });
  }
});

it('continues the stream of a repeated message', async () => {
  const body = once(peer('stream'), 's', { is_stream: true });
  const id = await sent(body);
  const delta = (offset, words) => api.ok('/message/event', { ...peer('stream'), client_msg_no: 's',
    event_id: `e${offset}`, event_type: 'stream.delta', offset, payload: { kind: 'text', delta: words } });
  await delta(0, 'ab');
  assert.equal(await sent(body), id);
  await delta(2, 'cd');
  const found = await api.ok('/message', { ...peer('stream'), login_uid: 'ann', message_id: id });
  assert.equal(plain(found.stream_data), 'abcd');
});

for (const [flag, code] of [['ban', 'channel_banned'], ['disband', 'channel_disbanded']])
  it(`rejects only a new message with once after ${flag}`, async () => {
    const to = group(flag);
    await api.ok('/channel', { ...to, subscribers: ['ann'] });
    const id = await sent(once(to, 'early'));
    await sent(once(to, 'early', { from_uid: 'cem' }));
    await api.ok('/channel/flags', { ...to, [flag]: true });
    assert.equal(await sent(once(to, 'early')), id);
    for (const body of [once(to, 'late'), once(to, 'early', { from_uid: 'ben' }),
      once(to, 'early', { payload: text('other') }), once(to, 'early', { once: false })]) {
      const res = await api.call('/message/send', body);
      assert.deepEqual([res.status, res.body.code, res.body.outcome], [403, code, 'final']);
    }
  });

it('stores no message with once for a group that does not exist', async () => {
  const [typo, erased] = [group('typo'), group('erased')];
  await api.ok('/channel', { ...erased, subscribers: ['ann'] });
  await sent(once(erased, 'n'));
  await api.ok('/channel/erase', erased);
  const rejects = async (to) => {
    for (const header of [{}, { sync_once: 1 }]) {
      const res = await api.call('/message/send', once(to, 'n', { header }));
      assert.deepEqual([res.status, res.body.code, res.body.outcome], [404, 'channel_not_found', 'final']);
    }
  };
  await rejects(erased);
  await eventually(async () => (await api.ok('/channel/erase_status', erased)).state !== 'hiding', 'the erasure');
  for (const to of [typo, erased]) {
    await rejects(to);
    await api.ok('/channel', { ...to, subscribers: ['ann'] });
    assert.deepEqual(await history(to), []);
    await sent(once(to, 'n'));
  }
  await sent(once(group('of-v2'), 'n', { once: false }));
  await sent(once({ channel_id: 'other-type', channel_type: 4 }, 'n'));
});

it('lifts an omitted ban, and hides a dropped message, only under the rules of v2', async (t) => {
  for (const [at, kept] of [[node, 1], [await NodeProcess.startFor(t, '--node.v2-rules'), 0]]) {
    const after = async (path, to, changes) => {
      await at.must(path, { ...to, ...changes });
      const { ban, send_ban, large } = (await at.must('/channel/flags', to)).data;
      return [ban, send_ban, large];
    };
    const [club, user] = [group('club'), peer('troll')];
    assert.deepEqual(await after('/channel', club, { ban: 1, large: 1 }), [1, 0, 1]);
    assert.equal((await at.post('/message/send', once(club, 'n', { once: false }))).status, kept ? 403 : 200);
    assert.deepEqual(await after('/channel', club, { subscribers: ['ann'] }), [kept, 0, 0]);
    assert.deepEqual(await after('/channel/info', club, { ban: 0 }), [0, 0, 0]);
    await after('/channel/info', user, { ban: 1 });
    assert.deepEqual(await after('/channel/info', user, { send_ban: 1 }), [kept, 1, 0]);
    assert.deepEqual(await after('/channel/info', user, { ban: 0 }), [0, kept, 0]);
  }
});

it('changes one flag and leaves the others', async (t) => {
  const flags = async (changes) => (await api.ok('/channel/flags', { ...peer('mal'), ...changes })).data;
  const none = { ban: 0, send_ban: 0, disband: 0, large: 0, allow_stranger: 0, public_read: 0 };
  await node.addUsers('mal');
  const mal = await node.login('mal');
  t.after(() => mal.close());
  await api.appends(0, async () => assert.deepEqual(await flags(), none));
  await Promise.all([flags({ send_ban: true }), flags({ large: 1 })]);
  assert.equal((await mal.send('hi', 'ann')).reason, 25);
  assert.deepEqual(await flags({ ban: true }), { ...none, ban: 1, send_ban: 1, large: 1 });
  await eventually(() => mal.disconnect, 'the end of the session');
  assert.deepEqual(await flags({ ban: false, large: 0 }), { ...none, send_ban: 1 });
  await api.refuses(/out of range/, '/channel/flags', { ...peer('mal'), ban: 2 });
});

it('leaves the questions unread after an automatic reply', async () => {
  const ask = (payload) => sent({ ...peer('teacher'), from_uid: 'pupil', payload });
  const reply = (keep_unread) => sent({ ...peer('pupil'), from_uid: 'teacher', keep_unread, payload: text('away') });
  async function unread(uid) {
    const [all, filtered] = await Promise.all([false, true].map((only_unread) =>
      api.ok('/conversation/sync', { uid, msg_count: 1, only_unread })));
    const total = (await api.ok('/conversation/unread', { uid })).unread;
    assert.deepEqual([all[0].unread, filtered.length], [total, Math.min(total, 1)]);
    return total;
  }
  await reply(true);
  assert.deepEqual([await unread('teacher'), await unread('pupil')], [0, 1]);
  await ask(text('I am ill'));
  await reply(true);
  await ask({ ...text('Help'), mention: { uids: ['teacher'] } });
  await reply(true);
  await node.kill();
  await node.run();
  assert.deepEqual([await unread('teacher'), await unread('pupil')], [2, 1]);
  const [chat] = await api.ok('/conversation/sync', { uid: 'teacher', msg_count: 1 });
  assert.deepEqual([chat.mentions.length, chat.recents[0].header.keep_unread], [1, 1]);
  await reply(false);
  assert.equal(await unread('teacher'), 0);
});

it('gives an outcome to the errors before a call', async () => {
  const outcome = async (address, target, headers, body) => {
    const res = await httpCall(address, target, { headers: { token: node.token, ...headers }, body });
    return `${res.status} ${JSON.parse(res.text).outcome}`;
  };
  for (const address of [node.http, node.clientApi]) {
    assert.equal(await outcome(address, '/features', { token: 'wrong' }, '{}'), '401 final');
    assert.equal(await outcome(address, '/nothing', { accept: 'application/json' }, '{}'), '404 final');
    assert.equal(await outcome(address, '/features', { 'content-length': 2 ** 30 }, '{}'), '413 final');
    assert.equal(await outcome(address, '/features', { long: 'x'.repeat(70_000) }, '{}'), '431 final');
  }
  await node.addUsers('eve');
  const res = await new ClientApi(node, 'eve').call('/channel/members', group('json'));
  assert.deepEqual([res.status, res.body.outcome], [403, 'final']);
});

it('recognizes a repeat at another node and after a crash of all nodes', async (t) => {
  const cluster = await Cluster.start('--cluster.groups=2');
  t.after(() => cluster.discard());
  const [one, two, three] = await Promise.all(cluster.nodes.map(Api.of));
  assert.equal((await one.ok('/features', {})).once, 1);
  const body = once(peer('ben'), 'n');
  const retried = (at) => eventually(async () => {
    const res = await at.call('/message/send', body);
    assert.notEqual(res.body.outcome, 'final');
    return res.body.data?.message_idstr;
  }, 'the send', 60_000);
  const ids = await Promise.all([one, two].map(retried));
  await cluster.kill(1);
  ids.push(await retried(three));
  await cluster.kill(2);
  const alone = await eventually(async () => {
    const res = await three.call('/channel/messagesync', { ...peer('ben'), login_uid: 'ann' });
    return res.status !== 200 && res;
  }, 'the end of the read lease');
  assert.deepEqual([alone.status, alone.body.outcome], [400, 'not_done']);
  await cluster.kill(3);
  await cluster.run();
  ids.push(await retried(one));
  const stored = await history(peer('ben'), one);
  assert.deepEqual([...new Set(ids)], stored.map((x) => x.message_idstr));
  assert.equal(stored.length, 1);
});
