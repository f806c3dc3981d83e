// Tests profiles, user groups and settings through the client API, on one node
// and on three. Consecutive calls go to different nodes.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { clientApiOn, clientCall } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { exportedRecords } from '../support/export.mjs';
import { nowInSeconds, secretFile, signJwt } from '../support/jwt.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const user = (uid) => ({ channel_id: uid, channel_type: 1 });
const inaccessible = '403 channel_not_accessible';
const forbidden = '403 not_allowed';

class Chat {
  turn = 0;
  /** The cleanup functions, last first. */
  endings = [];

  after(f) { this.endings.unshift(f); }

  async start(size, ...more) {
    const folder = mkdtempSync(join(tmpdir(), 'jindou-social-'));
    this.after(() => rmSync(folder, { recursive: true }));
    this.key = secretFile(folder);
    this.back = await BackEnd.start(this);
    const options = ['--cluster.groups=4', clientApiOn,
      '--client-api.call-burst=1000', '--client-api.groups-per-user-max=3',
      `--jwt.secret-file=${this.key.path}`, ...this.back.options,
      '--webhook.focus-events=channel.changed,msg.offline', ...more];
    const all = await (size === 1 ? NodeProcess : Cluster).start(...options);
    this.after(() => all.discard());
    this.nodes = all.nodes ?? [all];
  }

  async stop() {
    for (const f of this.endings)
      await f();
  }

  get node() { return this.nodes[++this.turn % this.nodes.length]; }

  token(uid, claims) { return signJwt(this.key.secret, { sub: uid, ...claims }); }

  call(uid, path, body, token = this.token(uid)) {
    return clientCall(this.node, { authorization: `Bearer ${token}` }, path, body);
  }

  async must(...all) {
    const { status, body } = await this.call(...all);
    assert.equal(status, 200, `${all[1]}: ${body.msg}`);
    return body;
  }

  /** Returns the status and the code of an error. */
  async error(...all) {
    const { status, body } = await this.call(...all);
    return `${status} ${body.code}`;
  }

  login(uid, claims) { return this.node.login(uid, { token: this.token(uid, claims) }); }

  create(owner, subscribers, request_id = 'r') {
    return this.must(owner, '/channel/create', { request_id, subscribers, name: 'Trip' });
  }

  async get(uid, channel) {
    return (await this.must(uid, '/channel/get', { channels: [channel] })).channels[0];
  }

  /** Returns the members, each followed by its role. */
  async roles(group) {
    return (await this.node.must('/channel/members', group)).members
      .map((x) => x.uid + x.role).join(' ');
  }

  say(from_uid, to, content) {
    return this.node.must('/message/send',
      { ...to, from_uid, payload: btoa(JSON.stringify({ type: 1, content })) });
  }

  async events(channel, count) {
    const all = () => [...new Map(this.back.taken('channel.changed')
      .filter((x) => x.channel_id === channel.channel_id).map((x) => [x.version, x])).values()];
    await eventually(() => all().length >= count, `${count} events`);
    return all().map((x) => `${x.operator_uid}:${x.action}:${x.uids}${x.role ?? ''}`);
  }
}

const noticesOf = (client, cmd, channel) => client.recvs.map((x) => JSON.parse(x.text))
  .filter((x) => x.cmd === cmd && x.param.channel_id === channel.channel_id);
const notice = (...all) => eventually(() => noticesOf(...all).length > 0, all[1]);

for (const size of [1, 3]) describe(`profiles, groups and settings on ${size} nodes`, () => {
  const c = new Chat();
  before(() => c.start(size, '--client-api.groups-on=true'));
  after(() => c.stop());

  it('lets users change only their own profile, which all users see', async () => {
    const own = await c.login('pam');
    await c.must('pam', '/channel/profile', { ...user('pam'), name: '帕姆', extra: { a: [1] } });
    await c.must('pam', '/channel/profile', { ...user('pam'), logo: 'x'.repeat(1024) });
    assert.equal(await c.error('eve', '/channel/profile', { ...user('pam'), name: '' }), forbidden);
    for (const wrong of [{ name: '帕'.repeat(86) }, { logo: 'x'.repeat(1025) }, { extra: [] },
      { extra: { a: 'x'.repeat(4089) } }, { name: 1 }])
      assert.equal(await c.error('pam', '/channel/profile', { ...user('pam'), ...wrong }),
        '400 invalid_request');
    const { name, logo, extra } = await c.get('eve', user('pam'));
    assert.deepEqual([name, logo.length, extra], ['帕姆', 1024, { a: [1] }]);
    await notice(own, 'channelUpdate', user('pam'));
    assert.deepEqual(await c.events(user('pam'), 2), Array(2).fill('pam:profile_changed:'));
  });

  it('takes the claims of a token only when they change', async () => {
    await c.login('joe', { name: 'Joe', picture: 'joe.png' });
    await eventually(async () => (await c.get('eve', user('joe'))).logo === 'joe.png', 'the logo');
    await c.must('joe', '/channel/profile', { ...user('joe'), name: 'Own' });
    const nameWith = async (claims) => (await c.must('joe', '/channel/get',
      { channels: [user('joe')] }, c.token('joe', claims))).channels[0].name;
    assert.equal(await nameWith({ name: 'Joe', jti: 'new' }), 'Own');
    assert.equal(await nameWith({ name: 'Joseph' }), 'Joseph');
  });

  it('manages a group by roles, and reports each change', async () => {
    const [ben, eve] = [await c.login('ben'), await c.login('eve')];
    const [g, same] = await Promise.all([1, 2].map(() => c.create('ann', ['ben', 'cem'])));
    assert.deepEqual(same, g);
    await notice(ben, 'memberUpdate', g);
    await c.must('ann', '/channel/role', { ...g, member_uid: 'ben', role: 2 });
    await c.must('ben', '/channel/subscriber_add', { ...g, subscribers: ['dan'] });
    const dan = await c.login('dan');
    const send = async () => (await dan.send('{"type":1}', g.channel_id, 2)).reason;
    assert.equal(await send(), 1);
    await c.must('ben', '/channel/subscriber_remove', { ...g, subscribers: ['dan'] });
    assert.equal(await send(), 3);
    await c.say('ann', g, 'hello');

    for (const [uid, why] of [['cem', forbidden], ['dan', inaccessible], ['eve', inaccessible]])
      for (const [path, body] of [['profile', { name: 'Mine' }], ['role', { member_uid: uid, role: 1 }],
        ['subscriber_add', { subscribers: ['eve'] }], ['subscriber_remove', { subscribers: ['ben'] }]])
        assert.equal(await c.error(uid, `/channel/${path}`, { ...g, ...body }), why, `${uid} ${path}`);
    for (const uid of ['dan', 'eve']) {
      assert.equal(await c.get(uid, g), undefined);
      assert.equal(await c.error(uid, '/channel/members', g), inaccessible);
    }
    assert.equal(await c.error('cem', '/message/delete', { ...g, message_seqs: [2] }), forbidden);
    const recalled = await c.must('ben', '/message/delete', { ...g, message_seqs: [1, 2] });
    assert.equal(recalled.data.deleted.length, 2);

    await c.must('ben', '/channel/profile', { ...g, name: 'Tour' });
    await notice(ben, 'channelUpdate', g);
    await c.must('ann', '/channel/subscriber_remove', { ...g, subscribers: ['ann'] });
    assert.deepEqual(await c.create('ann', ['ben', 'cem']), g);
    assert.equal(await c.roles(g), 'ben1 cem0');
    const { name, member_count, role } = await c.get('ben', g);
    assert.deepEqual([name, member_count, role], ['Tour', 2, 1]);
    assert.deepEqual(await c.events(g, 7), ['ann:created:ann,ben,cem', 'ann:role_changed:ben2',
      'ben:members_added:dan', 'ben:members_removed:dan', 'ben:profile_changed:',
      'ann:members_removed:ann', ':role_changed:ben1']);
    await settle(c.nodes, { timersOf: ['notices'] });
    assert.deepEqual(eve.recvs, []);
    await c.node.must('/channel/delete', g);
    assert.equal((await ben.send('{"type":1}', g.channel_id, 2)).reason, 24);
  });

  it('adds nobody whom the user may not message', async () => {
    await c.node.must('/channel/blacklist_add', { ...user('shy'), uids: ['max'] });
    assert.equal(await c.error('max', '/channel/create',
      { request_id: 'r', subscribers: ['ben', 'shy'] }), forbidden);
    const g = await c.create('max', []);
    const add = (uid) => c.error('max', '/channel/subscriber_add', { ...g, subscribers: [uid] });
    assert.equal(await add('shy'), forbidden);
    assert.equal(await add('a@b'), '400 invalid_request');
    await c.node.must('/channel/info', { ...user('max'), send_ban: 1 });
    assert.equal(await add('ben'), forbidden);
    assert.equal(await c.roles(g), 'max1');
  });

  it('limits groups and members, and keeps roles through a long reset', async () => {
    const many = Array.from({ length: 499 }, (_, i) => `m${1000 + i}`);
    const g = await c.create('zed', many);
    assert.equal(await c.error('zed', '/channel/subscriber_add', { ...g, subscribers: ['ben'] }),
      '409 limit_reached');
    const page = await c.must('m1498', '/channel/members', { ...g, after: 'm1398' });
    assert.deepEqual([page.members.map((x) => x.uid), page.more], [many.slice(399), 1]);
    await c.node.must('/channel', { ...g, reset: 1, subscribers: [...many, 'zed'] });
    assert.equal((await c.get('zed', g)).role, 1);
    const tries = await Promise.all(['a', 'b', 'c', 'd'].map((request_id) =>
      c.call('zed', '/channel/create', { request_id })));
    assert.deepEqual(tries.map((x) => x.status).sort(), [200, 200, 409, 409]);
  });

  it('keeps settings private, also through a time on the deny list', async () => {
    const g = await c.create('sue', ['tom', 'uma']);
    const [tom, sue] = [await c.login('tom', { device_level: 0 }), await c.login('sue')];
    await c.must('tom', '/conversation/settings', { ...g, mute: 1, draft: 'secret' });
    await c.must('tom', '/conversation/settings', { ...g, stick: 1 });
    await c.must('tom', '/conversation/settings', { ...user('sue'), mute: 1 });
    assert.equal(await c.error('eve', '/conversation/settings', { ...g, mute: 1 }), inaccessible);
    await notice(tom, 'syncConversationExtra', user('sue'));
    for (const change of ['add', 'remove'])
      await c.node.must(`/channel/blacklist_${change}`, { ...g, uids: ['tom'] });
    const mutedIn = async (to, text) => {
      await c.say('sue', to, text);
      return (await eventually(() => c.back.taken('msg.offline')
        .find((x) => atob(x.payload).includes(text)), text)).muted_uids;
    };
    assert.deepEqual([await mutedIn(g, 'one'), await mutedIn(user('tom'), 'two')],
      [['tom'], ['tom']]);
    const settings = async (uid, more) => {
      const rows = await c.must(uid, '/conversation/sync', { msg_count: 1, ...more });
      const x = (rows.conversations ?? rows).find((one) => one.channel_id === g.channel_id);
      return [x.mute, x.stick, x.draft];
    };
    assert.deepEqual(await settings('tom'), [1, 1, 'secret']);
    assert.deepEqual(await settings('sue'), [undefined, undefined, undefined]);
    assert.equal((await c.get('sue', g)).draft, '');
    const { cursor } = await c.must('tom', '/conversation/sync', { cursor: '' });
    await c.must('tom', '/conversation/settings', { ...g, mute: 0 });
    assert.deepEqual(await settings('tom', { cursor }), [undefined, 1, 'secret']);
    assert.equal(await mutedIn(g, 'three'), undefined);
    await settle(c.nodes);
    assert.deepEqual(noticesOf(sue, 'syncConversationExtra', g), []);
  });

  it('exports and erases an owner, whose successor takes over', async () => {
    const g = await c.create('old', ['vic']);
    await c.must('old', '/channel/profile', { ...user('old'), name: 'Old' });
    await c.must('old', '/conversation/settings', { ...g, mute: 1 });
    const exported = (await exportedRecords(c.node, 'old')).map((x) => x.type);
    for (const type of ['profile', 'member_role', 'created_group', 'conversation_settings'])
      assert.ok(exported.includes(type), type);
    const token = c.token('old', { iat: nowInSeconds() - 1 });
    await c.node.post('/user/erase', { uid: 'old' });
    await eventually(async () => (await c.node.must('/user/erase_status', { uid: 'old' }))
      .state !== 'hiding', 'the erasure', 30_000);
    assert.equal(await c.roles(g), 'vic1');
    assert.equal((await c.get('vic', user('old'))).name, '');
    assert.equal((await c.call('old', '/channel/members', g, token)).status, 401);
    assert.deepEqual(await exportedRecords(c.node, 'old'), []);
  });
});

it('lets users only leave their groups by default', async (t) => {
  const c = new Chat();
  t.after(() => c.stop());
  await c.start(1);
  assert.equal(await c.error('ann', '/channel/create', { request_id: 'r' }), forbidden);
  const g = await c.node.must('/channel/create',
    { login_uid: 'ann', request_id: 'r', subscribers: ['ben'] });
  for (const [path, body] of [['profile', { name: 'x' }], ['role', { member_uid: 'ben', role: 1 }],
    ['subscriber_add', { subscribers: ['cem'] }], ['subscriber_remove', { subscribers: ['ben'] }]])
    assert.equal(await c.error('ann', `/channel/${path}`, { ...g, ...body }), forbidden, path);
  await c.must('ann', '/channel/subscriber_remove', { ...g, subscribers: ['ann'] });
  assert.equal(await c.roles(g), 'ben1');
});
