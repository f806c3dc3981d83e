// Tests polls and the reactions of readers on one node, through both APIs.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, it } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { exportedText } from '../support/export.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const folder = mkdtempSync(join(tmpdir(), 'jindou-polls-'));
const payloadOf = (terms, options = ['Monday', 'Friday', 'Never']) =>
  ({ type: 1, content: 'When?', poll: { options, ...terms } });

let node, back, closeBackEnd, ann, ben, cem, coach;

before(async () => {
  writeFileSync(join(folder, 'words'), 'rotten\n');
  back = await BackEnd.start({ after: (close) => { closeBackEnd = close; } });
  node = await NodeProcess.start(clientApiOn, '--moderation.on=true', `--moderation.words-file=${folder}/words`,
    '--retention.interval=200ms', '--log.level=debug', ...back.options, '--webhook.focus-events=poll.closed');
  await node.addUsers('ann', 'ben', 'cem', 'coach');
  [ann, ben, cem, coach] = ['ann', 'ben', 'cem', 'coach'].map((uid) => new ClientApi(node, uid));
});

after(() => node.discard().finally(closeBackEnd).finally(() => rmSync(folder, { recursive: true })));

async function club(channel_id, settings) {
  await node.must('/channel/set', { channel_id, members: ['ann', 'ben'], admins: ['coach'], ...settings });
  return { channel_id, channel_type: 2 };
}

async function post(of, payload, from_uid = 'coach') {
  const { data } = await node.must('/message/send', { ...of, from_uid, payload });
  return { ...of, message_id: data.message_idstr };
}

const rowOf = async (user, { message_id, ...of }) => (await user.ok('/messages', { ...of, message_ids: [message_id] })).messages[0];
const resultsOf = ({ message_id }) => back.taken('poll.closed').filter((x) => x.message_idstr === message_id);
const editOf = (x, payload) => ({ ...x, request_id: 'r', expected_version: '0', expected_content_epoch: '0',
  payload: btoa(JSON.stringify(payload)) });

it('lets the readers of a read-only group react and vote, but not write', async (t) => {
  const of = await club('news', { read_only: 1 });
  const poll = await post(of, payloadOf());
  const attempts = (user) => Promise.all([user.outcome('/reaction/set', { ...poll, emoji: '🎉' }),
    user.outcome('/poll/vote', { ...poll, options: [0] })]);
  assert.deepEqual(await attempts(ann), Array(2).fill('403 not_allowed'));
  await coach.ok('/channel/settings', { ...of, readers_react: 1 });
  await coach.ok('/channel/silence', { ...of, member_uid: 'ben', silenced: 1 });
  assert.deepEqual([await attempts(ann), await attempts(ben), await attempts(cem)],
    ['200', '403 not_allowed', '403 channel_not_accessible'].map((x) => [x, x]));
  const { rights } = (await ann.ok('/channel/get', { channels: [of] })).channels[0];
  assert.deepEqual([rights.send, rights.react], ['read_only', 'allowed']);
  const device = await node.login('ann');
  t.after(() => device.close());
  assert.equal((await device.send(JSON.stringify(payloadOf()), 'news', 2)).reason, 13);
});

it('counts one vote for each user, lists the voters, and reports the result once', async () => {
  const of = await club('named');
  const poll = await post(of, payloadOf({ multiple: true }), 'ann');
  for (const [user, options] of [[ann, [0]], [ben, [1]], [ben, [0, 2]], [coach, [1]], [coach, []]])
    await user.ok('/poll/vote', { ...poll, options });
  for (const options of [[3], [-1], 1, undefined])
    assert.equal(await ann.outcome('/poll/vote', { ...poll, options }), '400 invalid_request');
  assert.deepEqual((await rowOf(ben, poll)).poll, { message_seq: 1, seq: 5, counts: [2, 0, 1], voters: 2, closed: 0, own: [0, 2] });
  assert.deepEqual([await ann.ok('/poll/voters', { ...poll, limit: 1 }), await ann.ok('/poll/voters', { ...poll, after_uid: 'ann' })],
    [{ voters: [{ uid: 'ann', options: [0] }], next_uid: 'ann' }, { voters: [{ uid: 'ben', options: [0, 2] }], next_uid: '' }]);
  assert.equal(await cem.outcome('/poll/voters', poll), '403 channel_not_accessible');

  assert.equal(await ben.outcome('/poll/close', poll), '403 not_allowed');
  for (const user of [ann, coach])
    assert.equal((await user.ok('/poll/close', poll)).poll.closed, 1);
  assert.equal(await coach.outcome('/poll/vote', { ...poll, options: [1] }), '409 poll_closed');
  await settle(node);
  assert.deepEqual(resultsOf(poll).map((x) => [x.channel_id, x.counts, x.voters]), [['named', [2, 0, 1], 2]]);
});

it('closes a poll at its time', async () => {
  const poll = await post(await club('timed'), payloadOf({ closes_at: Math.floor(Date.now() / 1_000) }));
  assert.equal(await ann.outcome('/poll/vote', { ...poll, options: [1] }), '409 poll_closed');
  await eventually(() => resultsOf(poll).length > 0, 'the result');
  assert.equal((await rowOf(ann, poll)).poll.closed, 1);
  await node.must('/poll/close', poll);
  await settle(node);
  assert.equal(resultsOf(poll).length, 1);
});

it('names no voter of an anonymous poll, shows no counts until it closes, and forgets an erased voter', async (t) => {
  await node.addUsers('vera');
  const vera = new ClientApi(node, 'vera');
  const of = await club('secret', { members: ['ann', 'vera'] });
  const poll = await post(of, payloadOf({ anonymous: true }));
  await settle(node);
  const device = await node.login('ann');
  t.after(() => device.close());
  const hidden = { message_seq: 1, seq: 1, counts: [], voters: 1, closed: 0 };
  assert.deepEqual((await vera.ok('/poll/vote', { ...poll, options: [2] })).poll, { ...hidden, own: [2] });
  const notice = await eventually(() => device.recvs.find((x) => x.text.includes('"polls"')), 'the notice');
  assert.deepEqual(JSON.parse(notice.text).feed.polls, [hidden]);

  const asVera = { ...poll, login_uid: 'vera' };
  for (const [path, more] of [['/poll/voters'], ['/poll/vote', { options: [0] }], ['/poll/vote', { options: [] }]])
    assert.equal((await node.post(path, { ...asVera, ...more })).status, 403, path);
  assert.equal(await coach.outcome('/poll/voters', poll), '403 not_allowed');
  const seen = await Promise.all([['/messages', { message_seqs: [1] }], ['/channel/messagesync'], ['/reaction/sync']]
    .map(([path, more]) => node.must(path, { ...of, login_uid: 'vera', ...more })));
  await settle(node);
  assert.doesNotMatch(JSON.stringify([seen, device.recvs.map((x) => x.text)]), /vera|own|counts.?":\[\d/);
  assert.doesNotMatch(node.output, /poll\/vote.*vera|vera.*poll\/vote/);
  const text = await exportedText(node, 'vera');
  assert.deepEqual(text.split('\n').filter((x) => x.includes('poll')).map((x) => JSON.parse(x)),
    [{ type: 'poll_vote', ...of, message_seq: 1, uid: 'vera', choice: 0 }]);

  await node.erase('vera');
  assert.deepEqual((await node.must('/poll/close', poll)).poll.counts, [0, 0, 0]);
});

it('tells the back end why its poll is invalid, and leaves other payloads alone', async () => {
  const of = await club('invalid');
  const send = (payload, more) => node.post('/message/send', { ...of, from_uid: 'coach', payload, ...more });
  for (const [response, cause] of [[await send(payloadOf({}, ['One'])), /poll.options must/],
    [await send(payloadOf({ closes_at: Date.now() })), /poll.closes_at must/],
    [await send(payloadOf(), { header: { no_persist: 1 } }), /no_persist/],
    [await node.post('/message/sendbatch', { from_uid: 'coach', subscribers: ['ann'], payload: payloadOf({ secret: 1 }) }), /only have/]]) {
    assert.equal(response.status, 400);
    assert.match(response.body.msg, cause);
  }
  for (const payload of [{ type: 5000, poll: 7 }, { type: 1, content: 'poll', poll: null }, { type: 1, content: 'Hi', x: { poll: 7 } }])
    assert.equal((await send(payload)).status, 200);
});

it('lets no edit change or make a poll, and checks the words of its options', async (t) => {
  const of = await club('rude');
  const device = await node.login('ann');
  t.after(() => device.close());
  const [poll, text] = [await post(of, payloadOf(), 'ann'), await post(of, { type: 1, content: 'Hi' }, 'ann')];
  const { seq } = await device.send(JSON.stringify(payloadOf({ anonymous: 'yes' })), 'rude', 2);
  const posing = { ...of, message_id: (await ben.ok('/messages', { ...of, message_seqs: [seq] })).messages[0].message_id };
  assert.equal(await ann.outcome('/message/update', editOf(poll, payloadOf({}, ['Yes', 'No']))), '422 message_not_updatable');
  assert.equal((await node.post('/message/update', editOf(poll, payloadOf()))).status, 422);
  await ann.ok('/message/update', editOf(text, payloadOf()));
  for (const x of [text, posing]) {
    assert.equal((await rowOf(ben, x)).poll, undefined);
    assert.equal(await ben.outcome('/poll/vote', { ...x, options: [0] }), '404 poll_not_found');
  }
  await ann.ok('/message/delete', { ...of, message_ids: [poll.message_id] });
  assert.equal(await ben.outcome('/poll/vote', { ...poll, options: [0] }), '404 message_not_found');
  const send = async (options) => (await device.send(JSON.stringify(payloadOf({}, options)), 'rude', 2)).reason;
  assert.deepEqual([await send(['Fine', 'rotten']), await send(['Fine', 'Good'])], [11, 1]);
});

it('sends the totals of a crowd to its members and its watchers in one event', async (t) => {
  const of = await club('live', { public_read: 1, public_write: 1 });
  const poll = await post(of, payloadOf());
  const devices = [await node.login('coach'), await node.login('cem')];
  for (const x of devices) {
    t.after(() => x.close());
    await x.followUpdates(true);
  }
  assert.equal((await devices[1].subscribe('live', 2)).reason, 1);
  await Promise.all([ann, ben, cem].flatMap((user, i) =>
    [user.ok('/poll/vote', { ...poll, options: [i % 2] }), user.ok('/reaction/set', { ...poll, emoji: '🎉' })]));
  for (const x of devices) {
    const all = () => x.events.map((y) => JSON.parse(y.data).totals ?? []).flat();
    await eventually(() => all().at(-1)?.seq === 6, 'the totals');
    assert.deepEqual([all().flatMap((y) => y.polls).at(-1).counts, all().flatMap((y) => y.counts).at(-1).reaction_total], [[2, 1, 0], 3]);
    assert.doesNotMatch(JSON.stringify(all()), /ann|ben|cem/);
  }
});

it('gives the totals of more than 1,000 reactions, and pages through their users', async () => {
  const of = { channel_id: 'large', channel_type: 2 };
  const reactions = Array.from({ length: 1_000 }, (_, i) => ({ uid: `u${1_000 + i}`, emoji: i % 4 ? '👍' : '🎉' }));
  await node.must('/import/messages', { channels: [{ ...of, messages: [{ message_seq: 1, message_idstr: '7001',
    from_uid: 'coach', timestamp: 1_700_000_000, payload: 'e30=', reactions }] }] });
  await club('large');
  const message = { ...of, message_id: '7001' };
  await ann.ok('/reaction/set', { ...message, emoji: '🎉' });
  const totals = { reaction_counts: [{ emoji: '👍', count: 750, own: 0 }, { emoji: '🎉', count: 251, own: 1 }],
    reaction_total: 1_001, reaction_seq: 1_001 };
  const row = await rowOf(ann, message);
  assert.deepEqual({ ...row, ...totals, reactions: undefined }, { reactions: undefined, ...row });
  const feed = await ann.ok('/reaction/sync', of);
  assert.deepEqual([feed.counts, feed.reactions.map((x) => x.uid), feed.more], [[{ message_seq: 1, ...totals }], [''], 0]);
  await ben.ok('/user/block', { target_uid: 'ann', blocked: 1 });
  const uids = [];
  for (let page = {}; page.next_uid !== ''; uids.push(...page.reactions.map((x) => x.uid)))
    page = await ben.ok('/reaction/list', { ...message, after_uid: page.next_uid });
  assert.deepEqual(uids, reactions.map((x) => x.uid));
});
