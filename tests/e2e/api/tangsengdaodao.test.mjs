// Makes every HTTP call that the TangSengDaoDao server makes, encoded as its Go
// code does. Requests have no token, contain all fields of a struct, and use
// null for a list that is not set.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Api, group } from '../support/api.mjs';
import { BackEnd, logIn, nodeFor, textOf } from '../support/back_end.mjs';
import { eventually } from '../support/node_process.mjs';

const team = group('team');
const person = (channel_id) => ({ channel_id, channel_type: 1 });
const header = (more) => ({ no_persist: 0, red_dot: 0, sync_once: 0, ...more });
const message = (text, more) => ({ header: header({ red_dot: 1 }), setting: 0,
  from_uid: '', channel_id: '', channel_type: 0, stream_no: '',
  subscribers: null, payload: btoa(text), ...more });
const command = (text, to, no_persist = 0) => message(text,
  { header: header({ sync_once: 1, no_persist }), setting: 64, ...to });

test('TangSengDaoDao, with its webhooks over HTTP', async (t) => {
  const back = await BackEnd.start(t);
  back.answer = (x) => x.url === '/v1/datasource' ? ['u_10000'] : { status: 200 };
  const node = await nodeFor(t, [...back.options,
    '--http.manager-token-on=false', '--auth.whitelist-off-of-person=false',
    '--node.v2-rules=true',
    `--datasource.addr=http://${back.address}/v1/datasource`]);
  const api = await Api.of(node);
  const ann = await logIn(t, node, 'ann', 1);
  const reason = async (...to) => (await ann.send('hi', ...to)).reason;
  const chats = (last_msg_seqs = '') => api.ok('/conversation/sync',
    { uid: 'ben', version: 0, last_msg_seqs, msg_count: 1, larges: null });

  await t.test('finds the node, and the online users', async () => {
    assert.equal((await api.ok('/route?uid=ann')).tcp_addr, node.tcp);
    assert.deepEqual((await api.ok('/user/onlinestatus', ['ann', 'ben']))
      .map(({ uid, device_flag, online }) => ({ uid, device_flag, online })),
      [{ uid: 'ann', device_flag: 0, online: 1 }]);
  });

  await t.test('makes friends and blocks them', async () => {
    for (const [call, uids, expected] of [
      ['whitelist_set', null, 13], ['whitelist_set', ['ann'], 1],
      ['whitelist_remove', ['ann'], 13], ['whitelist_add', ['ann'], 1],
      ['blacklist_add', ['ann'], 4], ['blacklist_remove', ['ann'], 1],
      ['blacklist_set', ['ann'], 4], ['blacklist_set', [], 1]]) {
      await api.ok(`/channel/${call}`, { ...person('cat'), uids });
      assert.equal(await reason('cat'), expected, call);
    }
    await eventually(async () => await reason('u_10000') === 1,
      'the system account of the data source');
    await api.ok('/user/systemuids_add', { uids: ['fileHelper'] });
    assert.equal(await reason('fileHelper'), 1);
  });

  await t.test('keeps a group', async () => {
    for (const [call, more, expected] of [
      ['', { ban: 0, large: 0, subscribers: ['ben'] }, 3],
      ['/subscriber_add', { reset: 0, subscribers: ['ann'] }, 1],
      ['/info', { ban: 1, large: 1 }, 19],
      ['', { ban: 0, large: 0, subscribers: null }, 1],
      ['/subscriber_remove', { subscribers: ['ann'] }, 3]]) {
      await api.ok(`/channel${call}`, { ...team, ...more });
      assert.equal(await reason('team', 2), expected, call);
    }
  });

  await t.test('sends, gets webhooks, and finds each message again', async () => {
    await api.ok('/message/send', message('tip', team));
    await api.ok('/message/sendbatch', { header: header({ red_dot: 1 }),
      from_uid: 'u_10000', subscribers: ['ben'], payload: btoa('news') });
    for (const [text, channel] of [['tip', team], ['news', person('u_10000')]]) {
      const [told] = await back.hears('msg.notify', text);
      assert.deepEqual((await back.hears('msg.offline', text))[0].to_uids, ['ben']);
      const of = { ...channel, login_uid: 'ben' };
      for (const by of [{ message_seqs: [told.message_seq] },
        { message_ids: [BigInt(told.message_idstr)] },
        { client_msg_nos: [told.client_msg_no] }])
        assert.deepEqual((await api.ok('/messages', { ...of, message_seqs: null,
          message_ids: null, client_msg_nos: null, ...by })).messages, [told]);
      assert.deepEqual((await api.ok('/channel/messagesync', { ...of,
        device_uuid: 'd', start_message_seq: 0, end_message_seq: 0, limit: 1,
        pull_mode: 0 })).messages, [told]);
    }
    assert.deepEqual(
      await api.ok('/channel/max_message_seq?channel_id=team&channel_type=2'),
      { message_seq: 3 });
  });

  await t.test('cannot show pinned messages to a former member or a stranger', async () => {
    for (const login_uid of ['ann', 'eve'])
      assert.equal((await api.unchecked('/messages',
        { ...team, login_uid, message_seqs: [1] })).status, 403);
  });

  await t.test('reads and deletes chats', async () => {
    const ofTeam = async (seen) =>
      (await chats(seen)).find((x) => x.channel_id === 'team');
    assert.equal((await ofTeam('team:2:1')).unread, 3);
    await api.ok('/conversations/setUnread',
      { uid: 'ben', ...team, unread: 0, message_seq: 0 });
    assert.equal((await ofTeam()).unread, 0);
    await api.ok('/conversations/delete', { uid: 'ben', ...team });
    assert.equal(await ofTeam(), undefined);
  });

  await t.test('sends commands, which are kept for offline users', async () => {
    const all = { avatar: { subscribers: ['ben'] }, friend: person('ben'),
      members: team, revoke: { ...person('ben'), from_uid: 'ann' } };
    for (const [text, to] of Object.entries(all)) {
      await api.ok('/message/send', command('typing', to, 1));
      await api.ok('/message/send', command(text, to));
    }
    const missed = async () => (await api.ok('/message/sync',
      { uid: 'ben', message_seq: 0, limit: 100 })).map(textOf).sort();
    await eventually(async () => (await missed()).length >= 4, 'the commands');
    assert.deepEqual(await missed(), Object.keys(all));
    await api.ok('/message/syncack', { uid: 'ben', last_message_seq: 1 });
    assert.deepEqual(await missed(), []);
  });

  await t.test('disbands, logs out and bans', async () => {
    await api.ok('/channel/delete', team);
    assert.equal(await reason('team', 2), 24);
    await api.ok('/user/device_quit', { uid: 'ann', device_flag: -1 });
    await eventually(() => back.taken('user.onlinestatus').length > 1, 'log-out');
    assert.match(back.taken('user.onlinestatus').join(),
      /^ann-0-1-(\d+)-1-1,ann-0-0-\1-0-0$/);
    await api.ok('/channel/info', { ...person('ann'), ban: 1, large: 0 });
    assert.deepEqual(await api.ok('/user/token',
      { uid: 'ann', token: 't', device_level: 1, device_flag: 0 }), { status: 19 });
  });

  await t.test('gets an error for the calls that v2 rejects too', async () => {
    await api.refuses(/login_uid/,
      '/channel/max_message_seq?channel_id=ben&channel_type=1');
    await api.refuses(/subscribers/, '/message/send',
      message('removed', { ...team, subscribers: ['ben'] }));
    for (const call of [['/conversations?uid=ben'], ['/message/revoke', {}],
      ['/message/search', {}],
      ['/streammessage/start', {}], ['/streammessage/end', {}]])
      assert.equal((await api.unchecked(...call)).status, 404, call[0]);
  });
});
