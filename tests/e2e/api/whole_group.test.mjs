// Tests /channel/set, /channel/describe and /settle. The tests of one node run at the same time.
// Part of `make test`.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';

import { Alerted } from '../support/alerted.mjs';
import { Api, group } from '../support/api.mjs';
import { BackEnd } from '../support/back_end.mjs';
import { storedToken } from '../support/client_api.mjs';
import { httpCall } from '../support/http_call.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';

const uids = (count, prefix = 'u') => Array.from({ length: count }, (_, i) => `${prefix}${10_000 + i}`);
let tickets = 0;

/** Makes a ticket that waits, with one message of Rita that the team has read. */
async function ticket(world) {
  const [api, chat] = [await Api.of(world.node), group(`ticket-${++tickets}`)];
  const [mara, omar, rita] = ['mara', 'omar', 'rita'].map((x) => `${x}-${tickets}`);
  const team = [mara, omar];
  const x = { api, chat, mara, omar, rita, team,
    set: (fields) => api.ok('/channel/set', { ...chat, ...fields }),
    tryTo: async (fields) => (await api.call('/channel/set', { ...chat, ...fields })).body,
    read: (fields) => api.ok('/channel/describe', { ...chat, ...fields }),
    say: (content, to = chat) => api.ok('/message/send',
      { ...to, from_uid: rita, header: { red_dot: 1 }, payload: { type: 1, content } }),
    stateOf: (agent) => ({ members: [...agent ? [agent] : [], rita], observers: team, notes: team, unread: 1,
      labels: [agent ?? 'waiting'], alert_observers: Number(!agent), alert_again: 1 }),
    markRead: () => Promise.all(team.map((uid) => api.ok('/conversations/clearUnread', { ...chat, uid }))),
    unread: (of = chat) => Promise.all(team.map(async (uid) =>
      (await api.ok('/conversation/page', { uid, channels: [of] })).conversations[0].unread)),
    async alerts() {
      await world.settle();
      return team.map((uid) => world.of(uid).map((all) => all.length));
    } };
  await world.register(...team);
  await x.set({ ...x.stateOf(), alert_observers: 0 });
  await x.say('cold');
  await x.markRead();
  // If the push for this message were still open, an assignment would make it due too.
  await world.settle();
  return x;
}

describe('one node', { concurrency: true }, () => {
  let world;
  before(async () => { world = await Alerted.start(); });
  after(() => world.stop());

  it('returns the whole group, whose version follows every change but no message', async () => {
    const { api, chat, mara, rita, set, read, say } = await ticket(world);
    const wanted = { name: 'Heating', extra: { b: 1, a: [2] }, owner: rita, admins: ['tess'], read_only: true, members_leave: 1 };
    const first = await set(wanted);
    assert.deepEqual(first, { changed: 1, atomic: 1, group: await read() });
    assert.deepEqual([first.group.members, first.group.admins, first.group.read_only], [[rita, 'tess'], ['tess'], 1]);
    await say('hello');
    await say('a note', group(first.group.notes_group));
    assert.deepEqual(await set({ ...wanted, extra: { a: [2], b: 1 }, members: null }), { ...first, changed: 0 });
    assert.deepEqual(await set({ name: 'Other', dry_run: 1 }), first);

    let { version } = first.group;
    for (const [path, fields] of [['/channel/subscriber_add', { subscribers: ['sam'] }], ['/channel/profile', { name: 'B' }],
      ['/channel/role', { member_uid: 'sam', role: 2 }], ['/channel/settings', { labels: [] }], ['/channel/settings', { succession: 1 }],
      ['/channel/settings', { alert_observers: 1 }], ['/channel/notes_set', { uids: [mara, 'gone'] }],
      ['/channel/observer_remove', { observers: [mara] }], ['/user/erase', { uid: 'gone' }], ['/channel/delete', {}]]) {
      await api.ok(path, { ...chat, ...fields });
      const earlier = version;
      await eventually(async () => (version = (await read()).version) > earlier, `the version after ${path}`);
    }
  });

  it('gives two simultaneous calls the result of one after the other', async () => {
    const { team, stateOf, set, read } = await ticket(world);
    for (let i = 0; i < 10; ++i) {
      await set(stateOf());
      const groups = (await Promise.all(team.map((x) => set(stateOf(x))))).map((x) => x.group);
      assert.deepEqual(groups.map((x) => [x.members, x.labels]), team.map((x) => [stateOf(x).members, [x]]));
      assert.deepEqual(await read(), groups.sort((a, b) => a.version - b.version)[1]);
    }
  });

  it('lets one of two agents take a ticket, and alerts only that one', async () => {
    const { team, stateOf, tryTo, read, unread, alerts } = await ticket(world);
    const { version } = await read();
    const take = (agent) => tryTo({ ...stateOf(agent), expected_version: version });
    const results = await Promise.all(team.map(take));
    const won = results.map((x) => Number(x.changed === 1));
    const [winner, loser] = [won.indexOf(1), won.indexOf(0)];
    assert.deepEqual([results[loser].code, results[loser].outcome, results[loser].group],
      ['version_conflict', 'final', results[winner].group]);
    assert.deepEqual(await take(team[winner]), { ...results[winner], changed: 0 });
    assert.deepEqual([await unread(), await alerts()], [won, won.map((n) => [n, n])]);
    assert.equal((await tryTo({ name: 'New', expected_version: 0 })).code, 'version_conflict');
  });

  it('alerts the team again only when the ticket begins to wait, and keeps its notes unread', async () => {
    const { api, chat, mara, omar, stateOf, set, say, markRead, unread, alerts } = await ticket(world);
    const notes = group((await set(stateOf(mara))).group.notes_group);
    assert.deepEqual(await alerts(), [[1, 1], [0, 0]]);
    await markRead();
    await api.ok('/conversation/settings', { ...chat, uid: omar, archived: 1 });
    await api.ok('/message/send', { ...notes, payload: { type: 1, content: 'Call first' } });
    await set(stateOf());
    assert.deepEqual([await unread(), await unread(notes), await alerts()], [[1, 1], [1, 1], [[2, 2], [1, 1]]]);
    assert.equal((await api.ok('/conversation/page', { uid: omar, channels: [chat] })).conversations[0].archived ?? 0, 0);
    await markRead();
    await set({ ...stateOf(), name: 'Renamed' });
    assert.deepEqual([await unread(), await alerts()], [[0, 0], [[2, 2], [1, 1]]]);
    await say('still cold');
    assert.deepEqual(await unread(), [1, 1]);
  });

  it('changes at once who may send', async (t) => {
    const { chat, mara, omar, rita, stateOf, set } = await ticket(world);
    await world.node.addUsers(mara, omar, rita);
    const clients = await Promise.all([mara, omar, rita].map((x) => world.node.login(x)));
    t.after(() => clients.forEach((x) => x.close()));
    const reasons = () => Promise.all(clients.map(async (x) => (await x.send('{"type":1,"content":"hi"}', chat.channel_id, 2)).reason));
    for (const [fields, expected] of [[stateOf(mara), [1, 13, 1]], [stateOf(omar), [13, 1, 1]],
      [{ members: [omar], observers: [], read_only: 1 }, [3, 13, 3]], [{ admins: [omar] }, [3, 1, 3]], [{ frozen: 1 }, [3, 11, 3]]]) {
      await set(fields);
      assert.deepEqual(await reasons(), expected, JSON.stringify(fields));
    }
  });

  it('makes a large change in steps, and returns the members in pages', async () => {
    const { rita, stateOf, set, tryTo, read, unread } = await ticket(world);
    const { version } = await read();
    const large = { ...stateOf(), members: [rita, ...uids(1001)], unread: 0 };
    for (const fields of [large, { admins: uids(21) }])
      assert.equal((await tryTo({ ...fields, expected_version: version })).code, 'limit_reached');
    const { atomic, group: page } = await set(large);
    const rest = await read({ after: page.members.at(-1) });
    assert.deepEqual([atomic, page.more, rest.more, page.member_count, [...page.members, ...rest.members], await unread()],
      [0, 1, 0, 1002, large.members, [1, 1]]);
    assert.equal((await set(large)).changed, 0);

    // These users are beyond the first page.
    const small = await set({ admins: ['u11000', 'zoe'], observers: ['u10999', 'yan'] });
    assert.deepEqual([small.atomic, small.group.observers, small.group.member_count, small.group], [1, ['yan'], 1003, await read()]);
  });

  it('rejects a wrong request before any write', async () => {
    const { api, chat, rita, set, tryTo, read } = await ticket(world);
    const unchanged = (await set({ owner: rita, succession: 1 })).group;
    for (const [fields, code, words] of [[{ readonly: 1 }, 'invalid_request', /no field readonly/], [{ version: 1 }, 'invalid_request', /version/],
      [{ members: [' '] }, 'invalid_request', /empty uid/], [{ frozen: 2 }, 'invalid_request', /frozen/],
      [{ channel_type: 1 }, 'invalid_request', /must be 2/], [{ owner: '' }, 'invalid_request', /owner keeps/],
      [{ notes: ['a@b'] }, 'invalid_list', /"a@b" cannot log in/], [{ observers: uids(501) }, 'invalid_list', /500 observers/],
      [{ admins: uids(101) }, 'limit_reached', /100 administrators/],
      [{ channel_id: unchanged.notes_group }, 'reserved_for_notes', /reserved/]]) {
      const got = await tryTo({ name: 'No', ...fields });
      assert.deepEqual([got.code, got.outcome], [code, 'final'], got.msg);
      assert.match(got.msg, words);
    }
    assert.deepEqual(await read(), unchanged);
    await api.ok('/channel/delete', chat);
    assert.equal((await tryTo({ name: 'No' })).code, 'channel_disbanded');
  });

  it('gives an erased group the version 0, and never an earlier one', async () => {
    const { api, chat, set, tryTo, read } = await ticket(world);
    const { version } = await read();
    await api.ok('/channel/erase', chat);
    await eventually(async () => (await api.ok('/channel/erase_status', chat)).state !== 'hiding', 'a free id');
    const { exists, members, notes, version: none } = await read();
    assert.deepEqual([exists, members, notes, none], [0, [], [], 0]);
    assert.equal((await tryTo({ expected_version: version })).code, 'version_conflict');
    assert.ok((await set({ expected_version: 0 })).group.version > version);
  });

  it('gives users none of these calls', async () => {
    const { chat, rita } = await ticket(world);
    await world.node.addUsers(rita);
    const post = (path, body) => httpCall(world.node.clientApi, path, { headers: storedToken(rita), body: JSON.stringify(body) });
    for (const path of ['/channel/set', '/channel/describe', '/settle'])
      assert.equal((await post(path, chat)).status, 404, path);
    assert.match((await post('/channel/get', { channels: [chat] })).text, /^(?!.*version).*"labels"/);
  });
});

it('alerts again only with the messages that an observer may read', async (t) => {
  const world = await Alerted.start(['--client-api.history=since-join']);
  t.after(() => world.stop());
  const { mara, stateOf, set, say, markRead, unread } = await ticket(world);
  await set({ observers: [mara] });
  await set(stateOf(mara));
  await say('still cold');
  await markRead();
  await set(stateOf());
  assert.deepEqual(await unread(), [2, 1]);
});

it('waits for the webhooks, and names them while the back end fails', async (t) => {
  const back = await BackEnd.start(t);
  const api = await Api.of(await NodeProcess.startFor(t, '--cluster.groups=2', ...back.options));
  const send = () => api.ok('/message/send', { ...group('team'), payload: { type: 1, content: 'hi' } });
  await send();
  assert.deepEqual(await api.ok('/settle', { timeout_ms: 60_000 }), { settled: 1, waits_for: [] });
  assert.equal(back.taken('msg.notify').length, 1);
  back.answer = () => 500;
  await send();
  await eventually(async () => {
    const { settled, waits_for: [first] } = await api.ok('/settle', { timeout_ms: 100 });
    assert.equal(settled, 0);
    return first.part === 'webhooks' && /msg.notify/.test(first.work);
  }, 'the name of the webhook');
  await api.refuses(/timeout_ms/, '/settle', { timeout_ms: 60_001 });
});
