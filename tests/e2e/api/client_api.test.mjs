// The calls of the client API. tests/access checks who may make each of them.
// Part of `make test`.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { NodeProcess, eventually } from '../support/node_process.mjs';

const team = { channel_id: 'team', channel_type: 2 };
const person = (channel_id) => ({ channel_id, channel_type: 1 });
const payloadOf = (content) => btoa(JSON.stringify({ type: 1, content }));
const textOf = (x) => x.is_deleted ? 'tombstone' : JSON.parse(atob(x.payload)).content;

/** Starts a node with the group `team` of ann and ben, and returns three users. */
async function start(t, ...options) {
  const node = await NodeProcess.startFor(t, clientApiOn, '--storage.reserve-bytes=0',
    '--client-api.calls-per-second=0', ...options);
  await node.addUsers('ann', 'ben', 'cem');
  await node.must('/channel', { ...team, subscribers: ['ann', 'ben'] });
  const say = async (content, to = team, more = {}) => (await node.must('/message/send',
    { ...to, from_uid: 'ann', payload: payloadOf(content), ...more })).data.message_idstr;
  return [node, say, ...['ann', 'ben', 'cem'].map((uid) => new ClientApi(node, uid))];
}

let requests = 0;
const editOf = (message_id, content, more) => ({ ...team, message_id, expected_version: '0',
  expected_content_epoch: '0', request_id: `r${++requests}`, payload: payloadOf(content), ...more });

const history = async (user, channel = team, more = {}) =>
  (await user.ok('/channel/messagesync', { ...channel, ...more })).messages.map(textOf);

test('responses name the peer, and have ids as strings, tombstones and the epoch', async (t) => {
  const [node, say, ann, ben] = await start(t, '--gateway.intranet-tcp-addr=10.0.0.1:1');
  const [first, second] = [await say('one', person('ben')), await say('two', person('ben'))];
  await say('command', person('ben'), { header: { sync_once: 1 } });
  assert.equal((await ann.ok('/message/delete', { ...person('ben'), message_ids: [first] }))
    .data.deleted[0].message_id, first);

  const { headers, body } = await ben.call('/channel/messagesync', person('ann'));
  assert.equal(headers['x-wk-content-epoch'], '0');
  assert.deepEqual(body.messages.map((x) => [x.channel_id, x.message_id, textOf(x)]),
    [['ann', first, 'tombstone'], ['ann', second, 'two']]);
  const [chat] = await ben.ok('/conversation/sync', { msg_count: 1 });
  assert.deepEqual([chat.channel_id, chat.recents[0].channel_id], ['ann', 'ann']);
  assert.equal((await ben.ok('/message/sync'))[0].channel_id, 'ann____cmd');
  assert.notEqual((await ben.ok('/route?intranet=1')).tcp_addr, '10.0.0.1:1');

  const [unknown, forbidden] = await Promise.all([{ ...team, channel_id: 'none' }, team]
    .map(async (x) => (await new ClientApi(node, 'cem').call('/channel/messagesync', x)).body));
  assert.deepEqual([unknown.status, unknown], [403, forbidden]);
  assert.equal(await ben.outcome('/message/send', team), '404 not_found');
  assert.equal(await ben.outcome('/message/search'), '400 invalid_request');

  await node.must('/channel/info', { ...person('ben'), ban: 1 });
  assert.equal(await ben.outcome('/route'), '403 user_banned');
});

test('a page has at most 100 rows', async (t) => {
  const [, say, ann, ben] = await start(t);
  await Promise.all(Array.from({ length: 101 }, (_, i) => [say('x'), say('x', person(`u${i}`)),
    say('x', team, { header: { sync_once: 1 } })]).flat());
  assert.equal((await history(ben, team, { pull_mode: 1, start_message_seq: 1 })).length, 100);
  assert.equal((await ann.ok('/conversation/sync', { msg_count: 1 })).length, 100);
  assert.equal((await ann.ok('/conversation/sync', { msg_count: 1, page: 2 })).length, 2);
  assert.equal((await ben.ok('/message/sync')).length, 100);
  const sixty = Array(60).fill(1);
  assert.equal(await ben.outcome('/messages', { ...team, message_seqs: sixty, message_ids: sixty }),
    '400 invalid_request');
});

test('no read shows a message from before the join or the deletion', async (t) => {
  const [node, say, ann, ben, cem] = await start(t, '--client-api.history=since-join',
    '--search.on=true');
  const { next_update_cursor } = await ben.ok('/channel/messageupdates', team);
  const old = await say('old');
  await node.must('/channel/subscriber_add', { ...team, subscribers: ['cem'] });
  assert.deepEqual(await cem.ok('/conversation/sync', { msg_count: 9 }), []);
  assert.deepEqual((await cem.ok('/conversation/sync', { msg_count: 9, cursor: '' }))
    .conversations.map((x) => [x.channel_id, x.unread, x.recents]), [['team', 0, []]]);
  const joined = await cem.ok('/channel/messageupdates', team);
  const fresh = await say('new');
  await ann.ok('/message/update', editOf(old, 'old text'));
  await ann.ok('/message/update', editOf(fresh, 'new text'));

  const updates = async (user, update_cursor) =>
    (await user.ok('/channel/messageupdates', { ...team, update_cursor })).updates.map(textOf);
  assert.deepEqual(await updates(ben, next_update_cursor), ['old text', 'new text']);
  assert.deepEqual(await updates(cem, joined.next_update_cursor), ['new text']);
  assert.deepEqual((await cem.ok('/message/extra/sync', team)).extras.map((x) => x.message_id),
    [fresh]);

  // This reset consists of several log commands. Its last one has the old members.
  const crowd = Array.from({ length: 1_100 }, (_, i) => `u${i}`);
  await node.must('/channel/subscriber_add',
    { ...team, reset: 1, subscribers: [...crowd, 'ann', 'cem'] });
  await node.must('/channel/subscriber_add', { ...team, subscribers: ['ben'] });
  assert.deepEqual(await Promise.all([ann, ben, cem].map((x) => history(x))),
    [['old text', 'new text'], [], ['new text']]);
  assert.deepEqual((await cem.search({ payload: { content: 'text' } }))
    .messages.map(textOf), ['new text']);

  await ann.ok('/conversations/delete', team);
  await say('last');
  assert.deepEqual(await history(ann), ['last']);
  assert.equal((await node.history('ann', 'team', 2)).length, 3);
});

test('a member who returns gets no command from the absence', async (t) => {
  const [node, say, , ben] = await start(t, '--client-api.history=since-join');
  const command = (text) => say(text, team, { header: { sync_once: 1 } });
  await command('before');
  await node.must('/channel/subscriber_remove', { ...team, subscribers: ['ben'] });
  await command('absent');
  const sent = Date.now();
  await eventually(() => Date.now() > sent + 1, 'the next millisecond');
  await node.must('/channel/subscriber_add', { ...team, subscribers: ['ben'] });
  await command('back');
  for (const text of ['before', 'back']) {
    assert.deepEqual((await ben.ok('/message/sync', { limit: 1 })).map(textOf), [text]);
    await ben.ok('/message/syncack', { last_message_seq: 1 });
  }
  assert.deepEqual(await ben.ok('/message/sync'), []);
});

test('an edit passes the checks of a SEND', async (t) => {
  const back = await BackEnd.start(t);
  const verdicts = { spam: { allow: false, reason: 200 },
    darn: { allow: true, payload: payloadOf('second') },
    broken: { allow: true, payload: btoa('{"type":99}') } };
  back.answer = ({ body }) => body.map((x) => verdicts[textOf(x)] ?? true);
  const [node, say, ann, ben] = await start(t, `--webhook.veto-addr=${back.url}`,
    '--webhook.veto-timeout=4s');
  const [id, direct] = [await say('first'), await say('first', person('ben'))];
  const edit = (content, more) => ann.outcome('/message/update', editOf(id, content, more));

  const uids = ['ann'];
  for (const [forbid, allow] of [
    [['/channel/info', { ...person('ann'), send_ban: 1 }], ['/channel/info', { ...person('ann'), send_ban: 0 }]],
    [['/channel/info', { ...team, ban: 1 }], ['/channel/info', { ...team, ban: 0 }]],
    [['/channel/info', { ...team, disband: 1 }], ['/channel/info', team]],
    [['/channel/blacklist_add', { ...team, uids }], ['/channel/blacklist_remove_all', team]],
    [['/channel/whitelist_add', { ...team, uids: ['ben'] }],
      ['/channel/whitelist_remove_all', team]]]) {
    await node.must(...forbid);
    assert.equal(await edit('x'), '403 not_allowed', JSON.stringify(forbid));
    await node.must(...allow);
  }
  await node.must('/channel/blacklist_add', { ...person('ben'), uids });
  assert.equal(await edit('x', { ...person('ben'), message_id: direct }), '403 not_allowed');
  assert.equal(await edit('x', { payload: btoa('{"type":99,"cmd":"typing"}') }),
    '400 invalid_request');
  assert.equal(await edit('broken'), '400 invalid_request');
  const { body } = await ann.call('/message/update', editOf(id, 'spam'));
  assert.deepEqual([body.status, body.code, body.reason], [403, 'not_allowed', 200]);
  const [asked] = back.requests.at(-1).body;
  assert.deepEqual([asked.from_uid, asked.channel_id, asked.message_idstr, asked.device_flag],
    ['ann', 'team', id, 1]);
  assert.equal(await edit('x', { message_id: direct }), '404 message_not_found');

  assert.equal(await ben.outcome('/message/update', editOf(id, 'x')), '403 not_allowed');
  assert.equal(await ben.outcome('/message/delete', { ...team, message_ids: [id] }),
    '403 not_allowed');
  assert.deepEqual(await history(ben), ['first']);
  assert.equal(await edit('darn'), '200');
  assert.deepEqual(await history(ben), ['second']);
});

test('edits count toward the rate limits of SENDs, and end with the edit age', async (t) => {
  for (const scope of ['user', 'ip', 'channel']) {
    const [node, say, ann] = await start(t, `--rates.${scope}-per-second=1`);
    const id = await say('first');
    await eventually(async () => await ann.outcome('/message/update',
      editOf(id, 'x', { expected_version: '7' })) === '429 resource_exhausted', `the ${scope} limit`);
    if (scope !== 'user')
      continue;
    const old = { channel_id: 'old', channel_type: 2 };
    await node.must('/import/messages', { channels: [{ ...old, messages: [{ message_seq: 1,
      message_idstr: '5', from_uid: 'ann', payload: payloadOf('x'),
      timestamp: Math.floor(Date.now() / 1_000) - 25 * 3_600 }] }] });
    await node.must('/channel', { ...old, subscribers: ['ann'] });
    assert.equal(await ann.outcome('/message/update', editOf('5', 'x', old)), '403 not_allowed');
    assert.equal(await ann.outcome('/message/delete', { ...old, message_seqs: [1] }),
      '403 not_allowed');
  }
});
