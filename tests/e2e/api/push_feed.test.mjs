// Tests who gets which push on a single node. The tests run at the same time, each with its own users.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { BackEnd } from '../support/back_end.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { apnsError, fcmError, PushProviders } from '../support/push_providers.mjs';
import { explained, peer, say, textPayload } from '../support/pushes.mjs';
import { settle } from '../support/settle.mjs';
import { ask, run, toNode } from '../support/shell.mjs';

const [delayMs, intervalMs] = [700, 400];
let node, providers, backEnd;
let groups = 0;

before(async () => {
  providers = await PushProviders.start();
  backEnd = await BackEnd.start({ after: () => {} });
  node = await NodeProcess.start('--cluster.groups=2', clientApiOn, '--moderation.on=true',
    '--client-api.calls-per-second=0', '--retention.expire-on=true', '--client-api.groups-on=true',
    '--log.level=debug', ...backEnd.options,
    '--webhook.focus-events=msg.push', ...providers.options(undefined, {
      delay: `${delayMs}ms`, interval: `${intervalMs}ms`, 'members-max': 3, 'preview-on': true,
      'reactions-on': true }));
});

after(async () => {
  await node.discard();
  providers.close();
  backEnd.down();
});

/** Returns a new user with the calls of the client API, and with a registered `device`. */
async function userWith(uid, provider = 'apns', fields = {}) {
  await node.addUsers(uid);
  const user = Object.assign(new ClientApi(node, uid), { device: providers.device(provider, fields) });
  await user.ok('/push/register', user.device.registration);
  return user;
}

async function groupOf(...subscribers) {
  const group = { channel_id: `team${++groups}`, channel_type: 2 };
  await node.must('/channel/subscriber_add', { ...group, subscribers });
  return group;
}

const mention = (content, ...uids) => ({ payload: textPayload(content, { mention: { uids } }) });
const mute = (user, channel) => user.ok('/conversation/settings', { ...channel, mute: 1 });
const edit = (message, content) => node.must('/message/update', { ...message, payload: textPayload(content),
  request_id: 'r', expected_version: '0', expected_content_epoch: '0' });
const recall = ({ message_id, ...chat }, more) =>
  node.must('/message/delete', { ...chat, message_ids: [message_id], ...more });
const ringOf = (device, fits) => eventually(() => device.pushes.find((x) => !x.data.update && fits(x)), 'a ring');
const causesOf = async (uid) =>
  (await ask(node, `events ${uid} --event push`)).rows.map((x) => x.cause).reverse();

/**
 * Runs `change` between two attempts of one push in a group, and returns the message. FCM's status
 * 401 makes the node try again at once.
 */
async function betweenAttempts(user, change, more) {
  const group = await groupOf('ann', user.uid);
  let answer;
  user.device.answers.push(() => new Promise((done) => { answer = done; }));
  const message = await say(node, 'ann', group, 'first', more);
  await user.device.next();
  await change(message, group);
  answer(fcmError(401, 'UNAUTHENTICATED'));
  return message;
}

describe('the content', { concurrency: true }, () => {
  it('names the sender and the group, and is the same for each provider', async () => {
    await node.must('/channel/profile', { ...peer('sam'), name: 'Sam' });
    await Promise.all(['webpush', 'apns', 'fcm'].map(async (provider) => {
      const { uid, device } = await userWith(`c-${provider}`, provider, { fallback: 'Neu' });
      const message = await say(node, 'sam', peer(uid), 'hello');
      const direct = await device.next();
      assert.deepEqual([direct.title, direct.body], ['Sam', 'hello']);
      assert.deepEqual({ ...direct.data }, { uid, from_uid: 'sam', channel_id: 'sam',
        channel_type: '1', message_id: message.message_id, message_seq: '1' });
      assert.match(direct.tag, /^[0-9a-f]{32}$/);
      const group = await groupOf('sam', uid);
      await say(node, 'sam', group, '界'.repeat(200));
      const shared = await device.next();
      assert.deepEqual([shared.title, shared.body], ['Sam', '界'.repeat(170)]);
      assert.notEqual(shared.tag, direct.tag);
      await node.must('/channel/profile', { ...group, name: 'Team' });
      await say(node, 'sam', group, '', { payload: btoa('{"type":2,"content":"a picture"}') });
      const picture = await device.next();
      assert.deepEqual([picture.title, picture.body, picture.tag], ['Team', 'Sam: a picture', shared.tag]);
      await say(node, '____system', group, '', { payload: btoa('{"type":1100,"content":"a line"}') });
      await say(node, '____system', group, '', { payload: btoa('{"type":77,"content":"Paid"}') });
      assert.equal((await device.next()).body, 'Paid');
      await say(node, 'sam', group, '', { payload: btoa('{"type":2}') });
      assert.equal((await device.next()).body, 'Neu');
      assert.equal((await explained(node, message, uid, 'sent', 'sam')).push, 'sent');
    }));
  });

  it('counts the same chats as /conversation/unread in the badge', async () => {
    const user = await userWith('badge');
    const badgeAfter = async (from) => {
      await say(node, from, peer(user.uid), 'hi');
      return (await ringOf(user.device, (x) => x.data.from_uid === from)).badge;
    };
    assert.deepEqual([await badgeAfter('b1'), await badgeAfter('b2'), await badgeAfter('b3'),
      await badgeAfter('b4')], [1, 2, 3, 4]);
    await mute(user, peer('b1'));
    await user.ok('/conversations/clearUnread', peer('b2'));
    await say(node, user.uid, peer('b3'), 'an answer');
    await say(node, '____system', peer(user.uid), 'a notice', { header: {} });
    await say(node, 'b6', peer(user.uid), 'brief', { header: {}, expire: 1 });
    await say(node, '____system', await groupOf(user.uid), '', { payload: btoa('{"type":1100}') });
    await eventually(async () => (await user.ok('/conversation/unread', {})).chats === 2, 'the expiry');
    assert.equal(await badgeAfter('b5'), 3);
  });

  it('posts msg.push for the provider webhook, and removes a token after status 410', async () => {
    await node.must('/push/register', { uid: 'vendor', provider: 'webhook', token: 'T-1', device_flag: 0 });
    backEnd.answer = () => (backEnd.of('msg.push').length === 1 ? 200 : 410);
    const message = await say(node, 'ann', peer('vendor'), 'hi');
    const { tag, ...body } = (await eventually(() => backEnd.of('msg.push')[0], 'msg.push')).body;
    assert.deepEqual(body, { token: 'T-1', device_flag: 0, title: 'ann', body: 'hi', badge: 1, data: {
      uid: 'vendor', from_uid: 'ann', channel_id: 'ann', channel_type: '1',
      message_id: message.message_id, message_seq: '1' } });
    assert.equal(tag.length, 32);
    await explained(node, await say(node, 'ann', peer('vendor'), 'again'), 'vendor', 'removed', 'ann');
    await eventually(async () =>
      /no registration/.test((await run([...toNode(node), '-e', 'push test vendor'])).err), 'the removal');
  });

  it('tells the author of a reaction, but not of an own or a blocked one', async () => {
    const [author, fan] = await Promise.all([userWith('author'), userWith('fan')]);
    const group = await groupOf('author', 'fan', 'troll');
    const message = await say(node, 'author', group, 'news');
    await author.ok('/user/block', { target_uid: 'troll', blocked: 1 });
    await author.ok('/reaction/set', { ...message, emoji: '🎉' });
    await node.must('/reaction/set', { ...message, login_uid: 'troll', emoji: '👎' });
    await fan.ok('/reaction/set', { ...message, emoji: '👍' });
    const push = await author.device.next();
    assert.deepEqual([push.body, push.data.from_uid, push.data.reaction], ['👍 "news"', 'fan', '1']);
    await eventually(async () => (await causesOf('author')).join() === 'blocked,sent', 'two events');
  });
});

describe('the timing', { concurrency: true }, () => {
  it('waits for a user who has a connection', async () => {
    const { uid, device } = await userWith('connected');
    await node.login(uid);
    const begin = Date.now();
    await say(node, 'ann', peer(uid), 'hi');
    assert.ok((await device.next()).request.time - begin >= delayMs - 5);
  });

  it('sends one push in each interval, and the newest message at its end', async () => {
    const { uid, device } = await userWith('busy');
    const begin = Date.now();
    const all = [];
    for (let i = 1; i <= 20; ++i)
      all.push(await say(node, 'ann', peer(uid), `m${i}`));
    await eventually(() => device.pushes.at(-1)?.body === 'm20', 'the last message');
    assert.ok(device.requests.length <= 1 + (Date.now() - begin) / intervalMs);
    const pushed = device.pushes.map((x) => x.data.message_id);
    for (const message of all.filter((x) => !pushed.includes(x.message_id)).slice(-1))
      assert.ok((await explained(node, message, uid, 'sent', 'ann')).push_replaced_by);
  });
});

describe('a mention', { concurrency: true }, () => {
  const replyTo = (uid) => ({ payload: textPayload('reply', { reply: { from_uid: uid, message_seq: 1 } }) });

  it('stays on the screen after small talk', async () => {
    const { uid, device } = await userWith('named');
    const group = await groupOf('ann', uid);
    for (const [text, more] of [['a'], ['', mention('you', uid)], ['b'], ['c']])
      await say(node, 'ann', group, text, more);
    await ringOf(device, (x) => x.body === 'c');
    const screen = new Map(device.pushes.map((x) => [x.tag, [x.body, x.data.mention]]));
    assert.deepEqual([...screen.values()].sort(), [['c', undefined], ['you', '1']]);
  });

  it('can be a reply, which reaches no user whom a mention does not reach', async () => {
    const users = await Promise.all(['asker', 'blocker', 'outsider'].map((x) => userWith(x)));
    const [asker, blocker, outsider] = users;
    const group = await groupOf('rude', 'asker', 'blocker', 'x');
    await mute(asker, group);
    await blocker.ok('/user/block', { target_uid: 'rude', blocked: 1 });
    await explained(node, await say(node, 'rude', group, '', replyTo('blocker')), 'blocker', 'blocked');
    await say(node, 'rude', group, '', replyTo('outsider'));
    await eventually(async () => (await causesOf('outsider')).includes('not_member'), 'the event');
    await say(node, 'rude', group, '', replyTo('asker'));
    assert.equal((await asker.device.next()).data.mention, '1');
    await settle(node);
    assert.deepEqual([blocker, outsider].map((x) => x.device.requests.length), [0, 0]);
  });

  it('of all rings a large group only from its owner and administrators, and six times an hour', async () => {
    const [owner, first, last] = await Promise.all(['owner', 'm000', 'm119'].map((x) => userWith(x)));
    const { channel_id } = await owner.ok('/channel/create', { name: 'Large', subscribers: ['m000', 'm119'], request_id: 'r' });
    const group = { channel_id, channel_type: 2 };
    await node.must('/channel/subscriber_add', { ...group,
      subscribers: Array.from({ length: 118 }, (_, i) => `m${String(i + 1).padStart(3, '0')}`) });
    const toAll = (from, text) => say(node, from, group, '', { payload: textPayload(text, { mention: { all: 1 } }) });
    await owner.ok('/channel/role', { ...group, member_uid: 'm002', role: 2 });
    await toAll('m001', 'member');
    for (let i = 1; i <= 7; ++i)
      await toAll(i % 2 ? 'owner' : 'm002', `all ${i}`);
    for (const { device } of [first, last])
      await ringOf(device, (x) => x.body === 'm002: all 6');
    await settle(node, { timersOf: ['push'] });
    assert.deepEqual(first.device.pushes.filter((x) => /member|all 7/.test(x.body)), []);
  });
});

it('pushes a post in a large read-only group to each reader who has not muted it', async () => {
  const [reader, quiet] = await Promise.all(['reader', 'muter'].map((x) => userWith(x)));
  const club = await groupOf('ann', 'reader', 'muter', ...Array.from({ length: 60 }, (_, i) => `fan${i}`));
  await mute(quiet, club);
  await explained(node, await say(node, 'ann', club, 'talk'), 'reader', 'large_group');
  // `why` names that cause before the node has decided on the push.
  await settle(node);
  await node.must('/channel/settings', { ...club, read_only: 1 });
  const post = await say(node, 'ann', club, 'news');
  assert.equal((await reader.device.next()).body, 'news');
  await explained(node, post, 'muter', 'muted');
  assert.equal(quiet.device.requests.length, 0);
});

describe('a streamed answer', () => {
  it('rings once at its end, also if the user has seen its start', async () => {
    const users = await Promise.all(['away', 'left', 'locked'].map((x) => userWith(x)));
    await node.login('locked');
    await Promise.all(users.map(async (user) => {
      const group = await groupOf('bot', user.uid);
      const message = await say(node, 'bot', group, '', { is_stream: 1, client_msg_no: user.uid });
      const event = (event_type, payload) =>
        node.must('/message/event', { ...group, client_msg_no: user.uid, event_id: event_type, event_type, payload });
      await event('stream.delta', { kind: 'text', delta: 'At nine.' });
      if (user.uid !== 'away')
        await user.ok('/conversations/clearUnread', group);
      await say(node, 'ann', peer(user.uid), 'meanwhile');
      assert.equal((await user.device.next()).body, 'meanwhile');
      await sleep(1100); // A mark from the last second counts as one of the end.
      await event('stream.close');
      await explained(node, message, user.uid, 'sent');
    }));
    await settle(node, { timersOf: ['push'] });
    assert.deepEqual(users.map((x) => x.device.pushes.slice(1).map((push) => push.body)),
      [['At nine.'], ['At nine.'], ['At nine.']]);
  });
});

describe('an update', { concurrency: true }, () => {
  const summary = (x) => [x.data.update, x.badge];
  const reasons = {
    reading: (user, group) => user.ok('/conversations/clearUnread', group),
    answering: (user, group) => say(node, user.uid, group, 'an answer'),
    muting: mute,
    leaving: ({ uid }, group) => node.must('/channel/subscriber_remove', { ...group, subscribers: [uid] }),
  };
  for (const [name, change] of Object.entries(reasons))
    it(`lowers the badge after ${name}`, async () => {
      const user = await userWith(name);
      const group = await groupOf('ann', name);
      await say(node, 'ann', group, 'hi');
      assert.equal((await user.device.next()).badge, 1);
      await change(user, group);
      assert.deepEqual(summary(await user.device.next()), ['badge', 0]);
    });

  const removals = {
    recall,
    purge: ({ channel_id }) => node.must('/channel/purge', { channel_id, channel_type: 2 }),
    erasure: () => node.erase('author-of-erasure'),
  };
  for (const [name, remove] of Object.entries(removals))
    it(`replaces a preview after its ${name}`, async () => {
      const { uid, device } = await userWith(`reader-of-${name}`);
      const from = `author-of-${name}`;
      await node.addUsers(from);
      const chat = name === 'erasure' ? peer(uid) : await groupOf(from, uid);
      const message = await say(node, from, chat, 'secret');
      const ring = await device.next();
      await remove(message);
      const push = await device.next();
      assert.deepEqual([...summary(push), push.tag, push.body], ['replace', 0, ring.tag, 'New message']);
      assert.ok(name !== 'erasure' || !JSON.stringify(push.json).includes(from));
    });

  it('replaces a preview after its expiry', async () => {
    const { uid, device } = await userWith('reader-of-expiry');
    // On a slow machine, a message can expire before its push.
    await eventually(async () => {
      const earlier = (await causesOf(uid)).length;
      await say(node, 'ann', peer(uid), 'secret', { expire: 2 });
      await eventually(async () => (await causesOf(uid)).length > earlier, 'the check');
      return device.requests.length > 0;
    }, 'a push');
    const push = await eventually(() => device.pushes.find((x) => x.data.update), 'the update');
    assert.deepEqual([...summary(push), push.body], ['replace', 0, 'New message']);
  });

  it('shows an edit, but not to a former member', async () => {
    const [stays, goes] = await Promise.all([userWith('stays'), userWith('goes', 'webpush')]);
    const group = await groupOf('ann', 'stays', 'goes');
    const message = await say(node, 'ann', group, 'first');
    await Promise.all([stays.device.next(), goes.device.next()]);
    await node.must('/channel/subscriber_remove', { ...group, subscribers: ['goes'] });
    await edit(message, 'second');
    assert.equal((await stays.device.next()).body, 'second');
    await recall(message);
    assert.equal((await goes.device.next()).body, 'New message');
  });

  it('goes only to the devices that got the push and take its kind', async () => {
    const user = await userWith('many');
    const add = async (provider, fields) => {
      const device = providers.device(provider, fields);
      await user.ok('/push/register', device.registration);
      return device;
    };
    const [browser, plain, asking, passedOn] = [await add('webpush'), await add('fcm', { data_only: 1 }),
      await add('fcm', { data_only: 1, updates: 1 }), await add('apns')];
    const group = await groupOf('ann', 'many');
    const message = await say(node, 'ann', group, 'secret');
    await Promise.all([user.device, browser, plain, asking, passedOn].map((x) => x.next()));
    const late = await add('apns');
    await node.must('/push/register', { ...passedOn.registration, uid: 'heir' });
    await user.ok('/conversations/clearUnread', group);
    await Promise.all([user.device.next(), asking.next()]);
    await recall(message);
    await Promise.all([user.device.next(), asking.next(), browser.next()]);
    await settle(node, { timersOf: ['push'] });
    assert.deepEqual([user.device, asking, browser, plain, late, passedOn]
      .map((device) => device.pushes.flatMap((x) => x.data.update ?? []).join()),
    ['badge,replace', 'badge,replace', 'replace', '', '', '']);
  });
});

describe('no push', { concurrency: true }, () => {
  const changes = {
    read: (user, _, group) => user.ok('/conversations/clearUnread', group),
    recalled: (_, message) => recall(message),
    blocked: (user) => user.ok('/user/block', { target_uid: 'ann', blocked: 1 }),
    muted: (user, _, group) => mute(user, group),
    banned: ({ uid }) => ask(node, `ban ${uid}`),
    not_member: ({ uid }, _, group) => node.must('/channel/subscriber_remove', { ...group, subscribers: [uid] }),
    no_device: ({ device }) => node.must('/push/register', { ...device.registration, uid: 'next-owner' }),
  };
  for (const [cause, change] of Object.entries(changes))
    it(`starts after a change between two attempts: ${cause}`, async () => {
      const user = await userWith(`late-${cause}`, 'fcm');
      const message = await betweenAttempts(user, (...all) => change(user, ...all));
      // `why` finds some causes in the store, even before the second attempt.
      await eventually(async () => (await causesOf(user.uid)).length >= 2, 'the events of both attempts');
      assert.equal((await explained(node, message, user.uid, cause)).push, 'skipped');
      assert.deepEqual(await causesOf(user.uid), ['retried', cause]);
      assert.equal(user.device.requests.length, 1);
    });

  it('has the text from before an edit', async () => {
    const user = await userWith('edited', 'fcm');
    await betweenAttempts(user, (message) => edit(message, 'second'));
    assert.equal((await user.device.next()).body, 'second');
  });

  it('goes to an erased user or to the previous user of a device', async () => {
    const [erased, previous] = await Promise.all([userWith('erased'), userWith('previous')]);
    await node.must('/push/register', { ...previous.device.registration, uid: 'latest' });
    await node.erase(erased.uid);
    const message = await say(node, 'ann', await groupOf('ann', 'erased', 'previous'), 'secret');
    await explained(node, message, 'previous', 'no_device');
    await say(node, 'ann', peer('latest'), 'welcome');
    assert.equal((await previous.device.next()).body, 'welcome');
    await settle(node);
    assert.equal(erased.device.requests.length, 0);
  });

  it('and no event names a user who was erased between two attempts', async () => {
    const gone = await userWith('gone', 'fcm');
    await betweenAttempts(gone, () => node.erase(gone.uid));
    const erasedSkips = () => node.metric('jindou_push_skipped_total{cause="erased"}');
    const skips = await eventually(erasedSkips, 'the check of the receiver');
    assert.ok((await causesOf(gone.uid)).every((x) => x === 'retried'));
    const user = await userWith('survivor', 'fcm');
    let answer;
    user.device.answers.push(() => new Promise((done) => { answer = done; }));
    await say(node, 'leaver', peer(user.uid), 'bye');
    await user.device.next();
    await node.erase('leaver');
    answer(fcmError(401, 'UNAUTHENTICATED'));
    await eventually(async () => await erasedSkips() > skips, 'the check of the sender');
    assert.ok((await causesOf(user.uid)).every((x) => x === 'retried'));
    assert.equal(user.device.requests.length, 1);
  });

  it('comes from a muted chat or a large group, unless the user is mentioned by uid', async () => {
    const [quiet, member, stranger] = await Promise.all(['quiet', 'member', 'stranger'].map((x) => userWith(x)));
    const [small, large] = [await groupOf('ann', 'quiet'), await groupOf('ann', 'member', 'x', 'y')];
    await mute(quiet, small);
    for (const [user, group, cause] of [[quiet, small, 'muted'], [member, large, 'large_group']]) {
      const toAll = { payload: textPayload('all', { mention: { all: 1 } }) };
      await explained(node, await say(node, 'ann', group, '', toAll), user.uid, cause);
      await say(node, 'ann', group, '', mention('you', user.uid, 'stranger'));
      await say(node, 'ann', group, 'later');
      assert.equal((await user.device.next()).body, 'you');
    }
    await eventually(async () => (await causesOf('stranger')).includes('not_member'), 'the event');
    assert.equal(stranger.device.requests.length, 0);
  });

  it('follows a message without redDot, a command, a typing notice or an own message', async () => {
    const { uid, device } = await userWith('plain');
    await explained(node, await say(node, 'ann', peer(uid), 'a', { header: {} }), uid, 'not_pushable', 'ann');
    await say(node, 'ann', peer(uid), 'b', { header: { red_dot: 1, sync_once: 1 } });
    await say(node, 'ann', peer(uid), 'c', { header: { red_dot: 1, no_persist: 1 } });
    await explained(node, await say(node, uid, peer('ann'), 'd'), uid, 'own_message');
    await settle(node);
    await say(node, 'ann', peer(uid), 'e');
    assert.equal((await device.next()).body, 'e');
  });

  it('goes to a resting device, until push test succeeds', async () => {
    const { uid, device } = await userWith('resting');
    device.answers.push(apnsError(400, 'BadDeviceToken'), apnsError(400, 'DeviceTokenNotForTopic'));
    const rejected = await explained(node, await say(node, 'ann', peer(uid), 'a'), uid, 'rested', 'ann');
    assert.match(JSON.stringify(rejected), /BadDeviceToken/);
    await explained(node, await say(node, 'ann', peer(uid), 'b'), uid, 'resting', 'ann');
    assert.equal((await run([...toNode(node, 'look'), '-e', `push test ${uid}`])).code, 4);
    const failed = await run([...toNode(node), '-e', `push test ${uid}`]);
    assert.notEqual(failed.code, 0);
    assert.match(failed.out, /apns .* rested .*DeviceTokenNotForTopic/);
    assert.equal((await ask(node, `push test ${uid}`)).rows[0].result, 'sent');
    await explained(node, await say(node, 'ann', peer(uid), 'c'), uid, 'sent', 'ann');
    assert.equal(await node.metric('jindou_push_attempts_total{provider="apns",result="rested"}'), 2);
    const shown = JSON.stringify([await ask(node, `events ${uid}`), failed, await node.metrics(), node.output]);
    assert.ok(!shown.includes(device.registration.token));
  });
});

it('serves the other providers while all requests of one hang, and repeats no push after a restart', async () => {
  const uids = Array.from({ length: 70 }, (_, i) => `stuck${i}`);
  const stuck = uids.map(() => providers.device('apns'));
  await Promise.all(uids.map((uid, i) => node.must('/push/register', { uid, ...stuck[i].registration })));
  const { uid, device } = await userWith('free', 'webpush');
  const held = [];
  providers.apns.answer = () => new Promise((done) => { held.push(done); });
  await Promise.all(uids.map((x) => say(node, 'ann', peer(x), 'hi')));
  await eventually(() => held.length >= 64, 'the limit of requests');
  await say(node, 'ann', peer(uid), 'first');
  assert.equal((await device.next()).body, 'first');
  providers.apns.answer = { status: 200 };
  held.forEach((done) => done({ status: 200 }));
  await eventually(() => stuck.every((x) => x.requests.length > 0), 'the pushes that waited');
  await settle(node, { timersOf: ['push'] });
  await node.stop();
  await node.run();
  await say(node, 'ann', peer(uid), 'second');
  assert.equal((await device.next()).body, 'second');
});
