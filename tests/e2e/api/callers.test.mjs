// Tests what follows from the caller of a call: the same rules in the client API
// and below /demo/, and responses that nobody rewrites.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { httpCall } from '../support/http_call.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';

const group = (id) => ({ channel_id: id, channel_type: 2 });
const peer = (uid) => ({ channel_id: uid, channel_type: 1 });
const textOf = (content) => JSON.stringify({ type: 1, content });

let node;

before(async () => {
  node = await NodeProcess.start(clientApiOn, '--demo.on=true', '--search.on=true',
    '--auth.whitelist-off-of-person=false', '--client-api.calls-per-second=0');
});

after(() => node.discard());

async function demo(at, uid, path, body) {
  const { status, text } = await httpCall(at.http, `/demo/${path}?uid=${uid}`,
    { headers: { token: `${uid}-token` }, body: JSON.stringify({ login_uid: uid, ...body }) });
  return { status, body: JSON.parse(text) };
}

async function post(from, channel) {
  const { data } = await node.must('/message/send',
    { ...channel, from_uid: from, payload: btoa(textOf('hello')) });
  return { ...channel, message_id: data.message_idstr };
}

const editOf = (message, version) => ({ ...message, expected_version: String(version),
  expected_content_epoch: '0', request_id: `r${version}`, payload: btoa(textOf('changed')) });

it('leaves a message_id inside the extra of a profile as it is', async () => {
  await node.addUsers('ann');
  const ann = new ClientApi(node, 'ann');
  const extra = { message_id: 7, message_idstr: '7' };
  await ann.ok('/channel/profile', { ...peer('ann'), extra });
  assert.deepEqual((await ann.ok('/channel/get', { channels: [peer('ann')] })).channels[0].extra,
    extra);
});

it('tells an app which features are on', async () => {
  await node.addUsers('app');
  assert.deepEqual(await new ClientApi(node, 'app').ok('/features'), {
    catch_up: 1, edits: 1, edit_age_seconds: 86_400, files: 0, groups: 0, history: 'all', marks: 1,
    presence: 1, profiles: 1, reactions: 1, search: 1, blocks: 0, reports: 0, drafts: 1, privacy: 1,
    group_controls: 0, group_roles: 1, invites: 1, member_lists: 1, rename: 1, closed: 0, only_contacts_add: 1,
    inbox_marks: 1, pins: 1, once: 1, keep_unread: 1, cards: 1, lines: 1, stream_stop: 1, threads: 1,
    card_versions: 1, team_inbox: 1, chats_by_id: 1, final_messages: 1, pressable_by: 1,
    uploaded_logos_only: 0, receipt_members_max: 100, uid: 'app' });
  assert.equal((await node.must('/features', {})).uid, undefined);
});

const list = (name, channel, uid) => node.must(`/channel/${name}_add`, { ...channel, uids: [uid] });

/** Each case changes what `uid` may do, and says whether the user can still write. */
const cases = {
  'nothing': [group, true, () => {}],
  'a send ban': [group, false, (uid) => node.must('/channel/info', { ...peer(uid), send_ban: 1 })],
  'a banned group': [group, false, (uid, to) => node.must('/channel/info', { ...to, ban: 1 })],
  'the deny list': [group, false, (uid, to) => list('blacklist', to, uid)],
  'an allow list of others': [group, false, (uid, to) => list('whitelist', to, 'other')],
  'being on the allow list': [group, true, (uid, to) => list('whitelist', to, uid)],
  'a peer who allows nobody': [peer, false, () => {}],
  'a peer who allows the user': [peer, true, (uid, to) => list('whitelist', to, uid)],
  'a peer who blocks the user': [peer, false, async (uid, to) => {
    await list('whitelist', to, uid);
    await list('blacklist', to, uid);
  }],
  'a system account as peer': [peer, true,
    (uid, to) => node.must('/user/systemuids_add', { uids: [to.channel_id] })],
  'being a system account': [group, true, async (uid, to) => {
    await list('blacklist', to, uid);
    await node.must('/user/systemuids_add', { uids: [uid] });
  }],
};

Object.entries(cases).forEach(([name, [channelOf, allowed, change]], i) =>
  it(`gives a SEND, a reaction and both kinds of edit one result after ${name}`, async (t) => {
    const [uid, to] = [`writer${i}`, channelOf(`target${i}`)];
    await node.addUsers(uid);
    if (channelOf === group)
      await node.must('/channel', { ...to, subscribers: [uid] });
    const message = await post(uid, to);
    await change(uid, to);
    const [device, api] = [await node.login(uid), new ClientApi(node, uid)];
    t.after(() => device.close());
    assert.equal((await device.send(textOf('more'), to.channel_id, to.channel_type)).reason === 1,
      allowed);
    assert.deepEqual([
      (await api.call('/reaction/set', { ...message, emoji: '👍' })).status,
      (await api.call('/message/update', editOf(message, 0))).status,
      (await demo(node, uid, 'edit', editOf(message, +allowed))).status,
    ], Array(3).fill(allowed ? 200 : 403));
  }));

it('hides a deleted chat below /demo/, and keeps the form of its responses', async () => {
  await node.addUsers('dan');
  await list('whitelist', peer('dan'), 'eve');
  await list('whitelist', peer('eve'), 'dan');
  await post('eve', peer('dan'));
  await eventually(async () =>
    (await node.must('/conversation/sync', { uid: 'dan', msg_count: 1 })).length === 1, 'the chat');
  await node.must('/conversations/delete', { uid: 'dan', ...peer('eve') });
  await post('eve', peer('dan'));
  const { messages } = (await demo(node, 'dan', 'history', peer('eve'))).body;
  assert.deepEqual(messages.map((x) => [x.message_seq, typeof x.message_id, x.channel_id]),
    [[2, 'number', 'dan']]);
});

it('limits the calls of a user below /demo/', async (t) => {
  const strict = await NodeProcess.startFor(t, '--demo.on=true',
    '--client-api.calls-per-second=1', '--client-api.call-burst=1');
  await strict.addUsers('ann');
  const all = await Promise.all(
    Array.from({ length: 100 }, () => demo(strict, 'ann', 'history', peer('ben'))));
  assert.deepEqual([...new Set(all.map((x) => x.status))].sort(), [200, 429]);
});
