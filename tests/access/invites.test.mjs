// Who can make and use an invitation link, and change the settings of a community.
// tests/unit/tables/invite_rules_test.cpp has the rules of the replicas.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { ClientApi, clientApiOn } from '../e2e/support/client_api.mjs';
import { exportedRecords } from '../e2e/support/export.mjs';
import { eventually, NodeProcess } from '../e2e/support/node_process.mjs';
import { guessedToken } from './all_requests.mjs';

const users = ['coach', 'ann', 'ben', 'cem', 'eve', 'acme:coach', 'acme:ann', 'acme2:bob'];
const options = [clientApiOn, '--cluster.groups=2', '--client-api.calls-per-second=0'];
let node, tenants;

before(async () => {
  [node, tenants] = await Promise.all([[], ['--client-api.closed-on', '--client-api.tenant-separator=:']]
    .map((x) => NodeProcess.start(...options, ...x)));
  await Promise.all([node, tenants].map((x) => x.addUsers(...users)));
});
after(() => Promise.all([node, tenants].map((x) => x?.discard())));

const as = (uid, at = node) => new ClientApi(at, uid);
const rowOf = async (uid, club) => (await as(uid).ok('/channel/get', { channels: [club] })).channels[0];
const outcomesOf = (api, token) => Promise.all(['/invite/preview', '/invite/join'].map((x) => api.outcome(x, { token })));
const both = (x) => [x, x];

async function clubOf(channel_id, fields = {}, at = node) {
  await at.must('/channel/set', { channel_id, name: 'Chess', members: ['ann'], admins: ['coach'],
    admins_change_members: 1, members_leave: 1, ...fields });
  return { channel_id, channel_type: 2 };
}

test('only an administrator manages links and requests', async () => {
  const club = await clubOf('managed');
  const { token } = await as('coach').ok('/channel/invite_add', { ...club, needs_approval: 1 });
  assert.equal((await as('coach').ok('/channel/invite_add', { ...club, needs_approval: 1 })).token, token);
  assert.equal((await as('ben').ok('/invite/join', { token })).state, 'requested');
  const calls = Object.entries({ invite_add: {}, invites: {}, invite_remove: { token },
    request_answer: { member_uid: 'ben', approved: 1 } });
  const outcomes = (uid) => Promise.all(calls.map(([path, x]) => as(uid).outcome(`/channel/${path}`, { ...club, ...x })));
  assert.deepEqual(await outcomes('ann'), Array(4).fill('403 not_allowed'));
  assert.deepEqual(await outcomes('ben'), Array(4).fill('403 channel_not_accessible'));
  assert.deepEqual([(await rowOf('coach', club)).join_requests, (await rowOf('ann', club)).join_requests], [1, undefined]);
  assert.equal(await rowOf('ben', club), undefined);

  await node.must('/channel/settings', { ...club, admins_change_members: 0 });
  assert.deepEqual(await outcomes('coach'), Array(4).fill('403 not_allowed'));
  assert.deepEqual(await outcomesOf(as('cem'), token), both('404 invite_not_found'));
});

test('a link shows a preview and adds a user, who then gets messages', async () => {
  const club = await clubOf('joined', { members: ['ann', 'eve'] });
  await node.must('/channel/set', { ...club, members: ['coach', 'ann'] });
  const [ben, cem] = await Promise.all(['ben', 'cem'].map((x) => node.login(x)));
  const [{ token, expires_at }, asks] = await Promise.all([0, 1].map((needs_approval) =>
    as('coach').ok('/channel/invite_add', { ...club, needs_approval })));
  assert.deepEqual(await as('ben').ok('/invite/preview', { token }),
    { ...club, state: 'invited', name: 'Chess', logo: '', member_count: 2, needs_approval: 0, expires_at });
  assert.equal((await as('ben').ok('/invite/join', { token })).state, 'member');
  await as('cem').ok('/invite/join', { token: asks.token });
  assert.equal((await cem.send('{"type":1,"content":"Early"}', club.channel_id, 2)).reason, 3);
  await as('coach').ok('/channel/request_answer', { ...club, member_uid: 'cem', approved: 1 });
  assert.equal((await ben.send('{"type":1,"content":"Hello"}', club.channel_id, 2)).reason, 1);
  await eventually(() => cem.recvs.some((x) => x.text.includes('Hello')), 'the message');
  assert.deepEqual((await as('cem').ok('/conversation/sync', { msg_count: 1 })).map((x) => x.channel_id), [club.channel_id]);

  assert.deepEqual(await outcomesOf(as('eve'), token), both('403 barred'));
  await as('coach').ok('/channel/invite_remove', { ...club, token });
  for (const wrong of [token, token.slice(0, 9), `${asks.token}!`, guessedToken(club)])
    assert.deepEqual(await outcomesOf(as('acme:ann'), wrong), both('404 invite_not_found'));
});

test('a ban ends the links of its user for good, but a member can still open one', async () => {
  await node.addUsers('boss');
  const club = await clubOf('banned', { admins: ['boss'] });
  const make = async () => (await as('boss').ok('/channel/invite_add', club)).token;
  let token = await make();
  for (let round = 0; round < 2; ++round) {
    assert.equal((await as('ben').ok('/invite/preview', { token })).state, 'invited');
    for (const ban of [1, 0]) {
      await node.must('/channel/info', { channel_id: 'boss', channel_type: 1, ban });
      assert.deepEqual(await outcomesOf(as('ben'), token), both('404 invite_not_found'));
      assert.deepEqual((await node.must('/channel/invites', club)).invites, []);
    }
    assert.equal((await as('ann').ok('/invite/preview', { token })).state, 'member');
    token = await make();
  }
});

test('no addition lets a barred user in, and no new name reaches the group', async () => {
  const club = await clubOf('barring', { members: ['ann', 'ben', 'eve'], public_read: 1 });
  for (const uid of ['ben', 'eve']) {
    await node.must('/message/send', { ...club, from_uid: uid, payload: btoa('{"type":1,"content":"Hi"}') });
    await node.must('/channel/profile', { channel_id: uid, channel_type: 1, name: 'Abuse' });
  }
  await node.must('/channel/bar', { ...club, member_uid: 'eve', barred: 1 });
  await node.must('/channel/silence', { ...club, member_uid: 'ben', silenced: 1 });
  const subscribers = ['eve', 'cem'];
  for (const response of [
    await node.must('/channel/set', { ...club, members: ['ann', 'ben', 'eve'], admins: ['coach', 'eve'], owner: 'eve' }),
    await node.must('/channel/set', { ...club, observers: ['eve'] }),
    await node.must('/channel/observer_add', { ...club, observers: ['eve'] }),
    await as('coach').ok('/channel/subscriber_add', { ...club, subscribers }),
    await node.must('/channel/subscriber_add', { ...club, subscribers, unread: 1 }),
    await node.must('/channel', { ...club, subscribers })])
    assert.deepEqual(response.skipped_uids, ['eve']);
  assert.equal(await as('coach').outcome('/channel/bar', { ...club, member_uid: 'eve', barred: 0 }), '403 not_allowed');
  assert.deepEqual(await as('coach').ok('/channel/bars', club),
    { barred: ['eve'], silenced: ['ben'], barred_by_back_end: ['eve'], silenced_by_back_end: ['ben'] });

  const { messages } = await as('ann').ok('/channel/messagesync', { ...club, limit: 9 });
  assert.deepEqual(messages.map((x) => [x.from_uid, x.from_name, x.from_hidden]), [['ben', '', 1], ['eve', '', 1]]);
  const namesFor = async (uid) => (await as(uid).ok('/channel/members', club)).members.map((x) => x.name || x.uid);
  assert.deepEqual(await namesFor('ann'), ['ann', 'ben', 'cem', 'coach']);
  assert.deepEqual(await namesFor('coach'), ['ann', 'Abuse', 'cem', 'coach']);
  await node.must('/channel/settings', { ...club, public_read: 0 });
  const [row] = (await as('ann').ok('/conversation/sync', { msg_count: 1 })).filter((x) => x.channel_id === 'barring');
  assert.equal(row.recents[0].from_hidden, 1);
});

test('a link never crosses tenants', async () => {
  const fields = { members: [], admins: ['acme:coach', 'coach'] };
  const [club, plain, foreign] = await Promise.all(['acme:club', 'plain', 'acme2:club'].map((x) => clubOf(x, fields, tenants)));
  const make = (uid, x) => (uid ? as(uid, tenants).ok('/channel/invite_add', x) : tenants.must('/channel/invite_add', x));
  for (const [maker, of] of [['', club], ['coach', club], ['acme:coach', club], ['acme:coach', plain]]) {
    const { token } = await make(maker, of);
    for (const uid of ['acme2:bob', 'eve'])
      assert.deepEqual(await outcomesOf(as(uid, tenants), token), both('404 invite_not_found'));
    assert.equal((await tenants.post('/invite/join', { token, login_uid: 'acme2:bob' })).status, 404);
    assert.equal((await as('acme:ann', tenants).ok('/invite/join', { token })).state, 'member');
  }
  assert.equal(await as('acme:coach', tenants).outcome('/channel/invite_add', foreign), '403 not_allowed');
  assert.equal((await tenants.post('/channel/invite_add', plain)).status, 403);
  assert.equal((await tenants.post('/channel/set', { ...plain, public_read: 1 })).status, 403);
});

test('in a closed service without tenants, only the back end makes links', async (t) => {
  const closed = await NodeProcess.startFor(t, ...options, '--client-api.closed-on');
  await closed.addUsers('coach', 'ben');
  const club = await clubOf('closed', {}, closed);
  assert.equal((await as('coach', closed).ok('/features')).invites, 0);
  assert.equal(await as('coach', closed).outcome('/channel/invite_add', club), '403 not_allowed');
  const { token } = await closed.must('/channel/invite_add', club);
  assert.equal((await as('ben', closed).ok('/invite/join', { token })).state, 'member');
});

test('an export has no token, and an erasure ends the links and the requests of its user', async () => {
  await node.addUsers('maker', 'asker');
  const club = await clubOf('erased', { admins: ['maker'], readers_react: 1, slow_seconds: 7 });
  const { token } = await as('maker').ok('/channel/invite_add', { ...club, needs_approval: 1 });
  await as('asker').ok('/invite/join', { token });
  const lines = [...await exportedRecords(node, 'maker'), ...await exportedRecords(node, 'asker')];
  assert.deepEqual(lines.map((x) => x.type).filter((x) => /invite|request/.test(x)), ['invite_link', 'join_request']);
  assert.ok(lines.some((x) => x.type === 'membership' && x.readers_react === 1 && x.slow_seconds === 7));
  assert.ok(!JSON.stringify(lines).includes(token.slice(0, 32)));
  for (const uid of ['maker', 'asker'])
    await node.erase(uid);
  await eventually(async () => {
    const { invites, request_count } = await node.must('/channel/invites', club);
    return invites.length + request_count === 0;
  }, 'the erasures');
});

test('an administrator sets the slow mode and the reactions, and only the back end makes a group public', async () => {
  const club = await clubOf('settings');
  const change = (uid, fields) => as(uid).outcome('/channel/settings', { ...club, ...fields });
  await as('coach').ok('/channel/settings', { ...club, readers_react: 1, slow_seconds: 10, read_only: 1 });
  for (const fields of [{ readers_react: 0 }, { slow_seconds: 0 }])
    assert.equal(await change('ann', fields), '403 not_allowed');
  for (const fields of [{ public_read: 1 }, { public_write: 1 }, { slow_seconds: 3601 }, { slow_seconds: -1 }])
    assert.equal(await change('coach', fields), '400 invalid_request');
  await node.must('/channel/settings', { ...club, public_write: 1 });
  const row = await rowOf('ann', club);
  assert.deepEqual([row.readers_react, row.slow_seconds, row.public_write, row.public_read], [1, 10, 1, undefined]);
});
