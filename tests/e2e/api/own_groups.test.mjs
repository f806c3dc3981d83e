// Tests groups with the back end's own id and roles, and the rights in /channel/get. The rules
// themselves have a unit test, and a model in tests/access.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { peer } from '../support/pushes.mjs';
import { settle } from '../support/settle.mjs';

const text = '{"type":1,"content":"Hi"}';
let node;
let closed;

before(async () => {
  [node, closed] = await Promise.all([['--moderation.on'],
    ['--client-api.closed-on', '--client-api.member-lists-on=false']].map((x) =>
    NodeProcess.start(clientApiOn, '--cluster.groups=2', '--client-api.calls-per-second=0', ...x)));
  await Promise.all([node, closed].map((x) => x.addUsers('tea', 'ann', 'ben', 'eve')));
});
after(() => Promise.all([node, closed].map((x) => x?.discard())));

const as = (uid, at = node) => new ClientApi(at, uid);
const rowOf = async (uid, x, at) =>
  (await as(uid, at).ok('/channel/get', { channels: [x] })).channels[0];
const rightsOf = async (...all) => (await rowOf(...all)).rights;
const reasonOf = async (client, x) => (await client.send(text, x.channel_id, x.channel_type)).reason;

/** Makes a group in which `tea` is an administrator. */
async function classOf(channel_id, settings = {}, at = node, more = []) {
  const g = { channel_id, channel_type: 2 };
  await at.must('/channel/subscriber_add', { ...g, subscribers: ['tea', 'ann', 'ben', ...more] });
  await at.must('/channel/role', { ...g, member_uid: 'tea', role: 2 });
  await at.must('/channel/settings', { ...g, ...settings });
  return g;
}

/** Makes a change, and waits until it has caused a further notice about `about`. */
async function noticed(at, client, about, change) {
  const count = () => client.recvs.map((x) => JSON.parse(x.text))
    .filter((x) => x.cmd === 'channelUpdate' && x.param.channel_id === about).length;
  await settle(at, { timersOf: ['notices'] });
  const known = count();
  await change();
  await eventually(() => count() > known, `a notice about ${about}`);
}

it('lets an administrator of a large class moderate without groups-on, and nothing more', async () => {
  const g = await classOf('large', {}, node, Array.from({ length: 1500 }, (_, i) => `s${i}`));
  const [tea, ann] = await Promise.all(['tea', 'ann'].map((x) => node.login(x)));
  assert.equal(await reasonOf(ann, g), 1);
  await as('tea').ok('/message/delete', { ...g, message_seqs: [1] });
  await as('tea').ok('/channel/silence', { ...g, member_uid: 'ben', silenced: 1 });
  await as('tea').ok('/channel/settings', { ...g, read_only: 1 });
  assert.deepEqual([await reasonOf(tea, g), await reasonOf(ann, g)], [1, 13]);
  for (const [path, body] of [['subscriber_add', { subscribers: ['eve'] }], ['delete', {}],
    ['subscriber_remove', { subscribers: ['ann'] }], ['subscriber_remove', { subscribers: ['tea'] }],
    ['settings', { open: 1 }], ['profile', { name: 'Mine' }], ['role', { member_uid: 'ann', role: 2 }]])
    assert.equal(await as('tea').outcome(`/channel/${path}`, { ...g, ...body }), '403 not_allowed', path);
  assert.equal(await as('tea').outcome('/channel/settings', { ...g, members_leave: 1 }), '400 invalid_request');

  const row = await rowOf('ann', g);
  assert.deepEqual([row.owner_uid, row.admin_uids, row.user_group], ['', ['tea'], 0]);
  assert.deepEqual([row.rights.send, row.rights.recall_any, row.rights.leave, (await rightsOf('ben', g)).react],
    ['read_only', 'needs_role', 'back_end_only', 'silenced']);
  assert.equal(await rowOf('eve', g), undefined);
});

it('keeps the roles through a reset of the members, and passes none on', async () => {
  const g = await classOf('reset', { read_only: 1 });
  await node.must('/channel/role', { ...g, member_uid: 'ben', role: 1 });
  const many = Array.from({ length: 2500 }, (_, i) => `s${i}`);
  await node.must('/channel', { ...g, reset: 1, subscribers: ['ann', ...many, 'tea'] });
  const [row] = (await node.must('/channel/get', { channels: [g] })).channels;
  assert.deepEqual([row.exists, row.owner_uid, row.admin_uids, row.read_only, row.rights],
    [1, '', ['tea'], 1, undefined]);
});

it('lets users join and leave a class if the back end allows it', async () => {
  const g = await classOf('club', { members_leave: 1 });
  const errorOf = async (x) => (await as('eve').call('/channel/join', x)).body;
  assert.deepEqual(await errorOf(g), await errorOf({ ...g, channel_id: 'unknown' }));
  await node.must('/channel/settings', { ...g, open: 1 });
  await as('eve').ok('/channel/join', g);
  await as('eve').ok('/channel/subscriber_remove', { ...g, subscribers: ['eve'] });
});

it('writes system lines on request, but none that name hidden members', async () => {
  for (const [at, expected] of [[node, ['members_added', 'profile_changed']], [closed, ['profile_changed']]]) {
    const g = await classOf('lines', {}, at);
    await at.must('/channel/profile', { ...g, name: 'Before' });
    await at.must('/channel/settings', { ...g, system_lines: 1 });
    await at.must('/channel/subscriber_add', { ...g, subscribers: ['eve'] });
    await at.must('/channel/profile', { ...g, name: 'After' });
    const { messages } = await as('ann', at).ok('/channel/messagesync', g);
    assert.deepEqual(messages.map((x) => JSON.parse(atob(x.payload)).action), expected);
  }
});

it('hides the members and their roles with member-lists-on off', async () => {
  const g = await classOf('hidden', {}, closed);
  assert.equal((await as('tea', closed).ok('/channel/members', g)).hidden, 1);
  assert.doesNotMatch(JSON.stringify(await rowOf('ann', g, closed)), /tea/);
  assert.deepEqual((await rowOf('tea', g, closed)).admin_uids, ['tea']);
});

it('notifies a client of each change of its right to write', async () => {
  const g = await classOf('news');
  const ann = await node.login('ann');
  for (const [about, path, body, verdict, reason] of [
    ['news', '/channel/whitelist_set', { ...g, uids: ['tea'] }, 'not_on_allow_list', 13],
    ['news', '/channel/info', { ...g, ban: 1 }, 'channel_banned', 19],
    ['ann', '/channel/info', { ...peer('ann'), send_ban: 1 }, 'user_banned', 25],
    ['ann', '/channel/info', { ...peer('ann'), send_ban: 0 }, 'channel_banned', 19],
    ['news', '/channel/info', { ...g, ban: 0 }, 'not_on_allow_list', 13],
    ['news', '/channel/whitelist_remove_all', g, 'allowed', 1]]) {
    await noticed(node, ann, about, () => node.must(path, body));
    assert.deepEqual([(await rightsOf('ann', g)).send, await reasonOf(ann, g)], [verdict, reason]);
  }
});

it('does not show that the peer has blocked the user or is banned, but only that it exists', async () => {
  await node.addUsers('peer');
  const first = await rowOf('ann', peer('peer'));
  assert.deepEqual([first.rights.send, first.rights.pin, first.rights.leave], ['allowed', 'allowed', 'unsupported']);
  await as('peer').ok('/user/block', { target_uid: 'ann', blocked: 1 });
  await node.must('/channel/info', { ...peer('peer'), ban: 1, send_ban: 1 });
  assert.deepEqual(await rowOf('ann', peer('peer')), first);
  const { exists, ...rest } = first;
  assert.equal(exists, 1);
  assert.deepEqual(await rowOf('ann', peer('typo')), { ...rest, channel_id: 'typo' });
});

it('shows a stranger of a closed service the same for every uid', async () => {
  const rowFor = (uid) => rowOf('eve', peer(uid), closed);
  await closed.must('/channel/whitelist_add', { ...peer('ben'), uids: ['ann'] });
  assert.deepEqual(await rowFor('ben'), { ...await rowFor('nobody'), channel_id: 'ben' });
  const eve = await closed.login('eve');
  for (const [path, body, verdict] of [['add', { uids: ['eve'] }, 'allowed'],
    ['set', { uids: ['ann'] }, 'not_on_allow_list']]) {
    await noticed(closed, eve, 'ben', () => closed.must(`/channel/whitelist_${path}`, { ...peer('ben'), ...body }));
    assert.equal((await rowFor('ben')).rights.send, verdict);
  }
});
