// Tests the webhook msg.unread. The tests of one node run at the same time, each with its own users.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';

import { BackEnd } from '../support/back_end.mjs';
import { ClientApi, clientApiOn } from '../support/client_api.mjs';
import { Cluster } from '../support/cluster.mjs';
import { launchBrowser, logIn, pageOf } from '../support/console.mjs';
import { exportedRecords } from '../support/export.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { peer, say, textPayload } from '../support/pushes.mjs';
import { attemptsFor, explained, reminderFor, remindersOn, textsIn } from '../support/reminders.mjs';
import { settle } from '../support/settle.mjs';
import { ask } from '../support/shell.mjs';
import { checkWebhook } from '../support/webhook_schemas.mjs';

const read = (node, uid, chat) => node.must('/conversations/clearUnread', { uid, ...chat });
const mention = (content, whom) => ({ payload: textPayload(content, { mention: whom }) });

describe('one node', { concurrency: true }, () => {
  let node, back;
  let groups = 0;
  /** The users whose requests the back end rejects. */
  const rejected = new Set();
  /** An erasure removes a user's reminder at once, but one attempt can still be on its way. */
  const erased = new Set();
  const isLastAttempt = (x) => textsIn(x).includes('first') && erased.delete(x.uid);

  before(async () => {
    back = await BackEnd.start({ after: () => {} });
    back.answer = (x) => (rejected.has(x.body.uid) || isLastAttempt(x.body) ? 500 : 200);
    node = await NodeProcess.start('--cluster.groups=4', clientApiOn, '--client-api.calls-per-second=0',
      '--client-api.groups-on=true', '--push.members-max=3', '--retention.interval=100ms', '--storage.cut-age=20ms',
      ...remindersOn(back, '2s'));
  });

  after(async () => {
    await node.discard();
    back.down();
  });

  async function groupOf(...subscribers) {
    const group = { channel_id: `team${++groups}`, channel_type: 2 };
    await node.must('/channel/subscriber_add', { ...group, subscribers });
    return group;
  }

  async function userOf(uid) {
    await node.addUsers(uid);
    return new ClientApi(node, uid);
  }

  const recall = ({ message_id, ...chat }) => node.must('/message/delete', { ...chat, message_ids: [message_id] });

  /** Runs `change` between two attempts for a message in a group. Then the back end accepts again. */
  async function betweenAttempts(uid, change, more) {
    rejected.add(uid);
    const group = await groupOf('ann', uid);
    const message = await say(node, 'ann', group, 'first', more);
    await explained(node, message, uid, 'retried');
    await change(message, group);
    // An attempt that had passed its check before the change must still fail.
    const failed = attemptsFor(back, uid).length;
    await eventually(async () => attemptsFor(back, uid).length > failed + 1
      || !(await exportedRecords(node, uid)).some((x) => x.type === 'reminder'), 'the next check');
    rejected.delete(uid);
    return message;
  }

  it('has the chats of a user, with names, counts and the newest messages', async () => {
    const group = await groupOf('sam', 'una');
    for (const [chat, name] of [[peer('sam'), 'Sam'], [peer('una'), 'Una'], [group, 'Team']])
      await node.must('/channel/profile', { ...chat, name });
    // A request that the back end rejects lets the others gather, however slow the machine is.
    rejected.add('una');
    await explained(node, await say(node, 'ann', peer('una'), 'before'), 'una', 'retried', 'ann');
    for (let n = 1; n <= 7; ++n)
      await say(node, 'sam', group, `text ${n}`);
    const message = await say(node, 'sam', peer('una'), 'Hello');
    await explained(node, message, 'una', 'waiting', 'sam');
    await eventually(async () => (await exportedRecords(node, 'una')).filter((x) => x.type === 'reminder').length === 3, 'rows');
    rejected.delete('una');
    const { id, chats: [direct, team, ...others], ...user } = await reminderFor(back, 'una', 1);
    checkWebhook('msg.unread', await reminderFor(back, 'una', 1));
    assert.match(id, /^[0-9a-f]{32}$/);
    assert.deepEqual([user, others], [{ uid: 'una', name: 'Una' }, []]);
    const { timestamp } = direct.messages[0];
    assert.ok(Math.abs(timestamp - Date.now() / 1000) < 600);
    assert.deepEqual(direct, { ...peer('sam'), name: 'Sam', unread: 1, mentioned: 0, messages: [{
      message_id: Number(message.message_id), message_idstr: message.message_id, message_seq: 1, from_uid: 'sam',
      from_name: 'Sam', timestamp, mentioned: 0, text: 'Hello', payload: textPayload('Hello') }] });
    assert.deepEqual([team.name, team.unread, team.messages.map((x) => x.text)],
      ['Team', 7, [3, 4, 5, 6, 7].map((n) => `text ${n}`)]);
    assert.equal((await explained(node, message, 'una', 'sent', 'sam')).reminder, 'sent');
    assert.deepEqual(attemptsFor(back, 'sam'), []);
  });

  it('reports a chat once until it is read', async () => {
    await say(node, 'ann', peer('ben'), 'first');
    await reminderFor(back, 'ben');
    await explained(node, await say(node, 'ann', peer('ben'), 'second'), 'ben', 'already_reported', 'ann');
    await read(node, 'ben', peer('ann'));
    await say(node, 'ann', peer('ben'), 'third');
    assert.deepEqual(textsIn(await reminderFor(back, 'ben', 1)), ['third']);
    assert.ok((await ask(node, 'events ben --event reminder')).rows.some((x) => x.event === 'reminder_sent'));
  });

  it('explains a reminder in the console', async (t) => {
    await say(node, 'ann', peer('cora'), 'first');
    await reminderFor(back, 'cora');
    await explained(node, await say(node, 'ann', peer('cora'), 'second'), 'cora', 'already_reported', 'ann');
    const browser = await launchBrowser();
    t.after(() => browser.close());
    const page = await browser.newPage({ locale: 'en-US' });
    await logIn(page, node, 'look');
    await page.goto(pageOf(node, 'user', { uid: 'cora', filter: 'reminder' }));
    await page.locator('#events td', { hasText: 'Accepted by the back end' }).waitFor();
    await page.goto(pageOf(node, 'message', { channel: 'ann@cora/1', seq: 2 }));
    assert.match(await page.innerText('[data-reminder]'), /Reminder skipped\s+Chat was already reported/);
  });

  it('reports only mentions in a muted chat, and nothing without a red dot', async () => {
    const group = await groupOf('ann', 'mia');
    await (await userOf('mia')).ok('/conversation/settings', { ...group, mute: 1 });
    await explained(node, await say(node, 'ann', peer('mia'), 'quiet', { header: {} }), 'mia', 'not_pushable', 'ann');
    await explained(node, await say(node, 'ann', group, 'chatter'), 'mia', 'muted');
    await say(node, 'ann', group, '', mention('for mia', { uids: ['mia'] }));
    await Promise.all(Array.from({ length: 25 }, () => say(node, 'ann', group, 'more chatter')));
    const reminder = await reminderFor(back, 'mia');
    assert.deepEqual([textsIn(reminder), reminder.chats[0].mentioned], [['for mia'], 1]);
  });

  it('reports only mentions in a large group, and none to a stranger', async () => {
    const group = await groupOf('ann', 'lars', 'lea', 'leo');
    await say(node, 'ann', group, 'chatter');
    const message = await say(node, 'ann', group, '', mention('for lea', { uids: ['lea', 'stranger'] }));
    assert.deepEqual(textsIn(await reminderFor(back, 'lea')), ['for lea']);
    await explained(node, message, 'lars', 'large_group');
    await explained(node, message, 'stranger', 'not_member');
    assert.deepEqual([...attemptsFor(back, 'lars'), ...attemptsFor(back, 'stranger')], []);
  });

  it('has the text of a stream', async () => {
    const about = { ...peer('stan'), from_uid: 'bot', client_msg_no: 'answer' };
    await say(node, 'bot', peer('stan'), '', { ...about, is_stream: 1 });
    await node.must('/message/event',
      { ...about, event_id: '1', event_type: 'stream.delta', payload: { kind: 'text', delta: '**Forty-two**' } });
    await node.must('/message/event', { ...about, event_id: '2', event_type: 'stream.close' });
    const [{ text, plain_text }] = (await reminderFor(back, 'stan')).chats[0].messages;
    assert.deepEqual([text, plain_text], ['**Forty-two**', 'Forty-two']);
  });

  it('has the text of Markdown with and without its marks', async () => {
    const content = '## Plan\n\n**Bring** a pen';
    await say(node, 'ann', peer('mark'), '', { payload: textPayload(content, { format: 'markdown' }) });
    const [{ text, plain_text }] = (await reminderFor(back, 'mark')).chats[0].messages;
    assert.equal(text, content);
    assert.match(plain_text, /^Plan\s+Bring a pen$/);
  });

  it('reports a chat again after a recall of the reported message, and at a first mention', async () => {
    const group = await groupOf('ann', 'rita');
    const first = await say(node, 'ann', group, 'first');
    await explained(node, first, 'rita', 'sent');
    await explained(node, await say(node, 'ann', group, 'second'), 'rita', 'already_reported');
    await recall(first);
    assert.deepEqual(textsIn(await reminderFor(back, 'rita', 1)), ['second']);
    await say(node, 'ann', group, '', mention('for rita', { uids: ['rita'] }));
    assert.deepEqual(textsIn(await reminderFor(back, 'rita', 2)), ['for rita']);
  });

  it('repeats a request with the same id and the edited text', async () => {
    await betweenAttempts('eda', (message) => node.must('/message/update', { ...message,
      payload: textPayload('edited'), request_id: 'r', expected_version: '0', expected_content_epoch: '0' }));
    const reminder = await reminderFor(back, 'eda');
    assert.deepEqual([reminder.id, textsIn(reminder)], [attemptsFor(back, 'eda')[0].id, ['edited']]);
  });

  const changes = {
    read: (uid, group) => read(node, uid, group),
    recalled: (uid, group, message) => recall(message),
    not_member: (uid, group) => node.must('/channel/subscriber_remove', { ...group, subscribers: [uid] }),
    banned: (uid) => node.must('/channel/info', { ...peer(uid), ban: 1 }),
    blocked: (uid) => node.must('/channel/blacklist_add', { ...peer(uid), uids: ['ann'] }),
    expired: (uid, group) => node.must('/channel/purge', group),
  };
  for (const [cause, change] of Object.entries(changes))
    it(`makes no further attempt for the cause ${cause}`, async () => {
      const uid = `is-${cause}`;
      await betweenAttempts(uid, (message, group) => change(uid, group, message));
      await eventually(async () => (await ask(node, `events ${uid} --event reminder_skipped`)).rows[0]?.cause === cause, cause);
      assert.ok(!back.taken('msg.unread').some((x) => x.uid === uid));
      assert.ok(await node.metric(`jindou_webhook_unread_skipped_total{cause="${cause}"}`) > 0);
    });

  it('forgets an erased user, and serves the next user of that uid', async () => {
    await node.addUsers('gone');
    erased.add('gone');
    await betweenAttempts('gone', () => node.erase('gone'));
    await eventually(async () => (await node.must('/user/erase_status', { uid: 'gone' })).state === 'done',
      'the end of the erasure', 60_000);
    assert.deepEqual((await ask(node, 'events gone --event reminder')).rows, []);
    await node.addUsers('gone');
    await say(node, 'ann', peer('gone'), 'welcome');
    assert.deepEqual(textsIn(await reminderFor(back, 'gone')), ['welcome']);
  });
});

it('keeps no event of an erased user from a response that comes after the erasure', async (t) => {
  const back = await BackEnd.start(t);
  const response = new Promise((done) => { back.respond = done; });
  back.answer = () => response;
  const node = await NodeProcess.startFor(t, ...back.options, '--webhook.focus-events=msg.unread,msg.push',
    '--webhook.unread-delay=1s', '--webhook.timeout=5m');
  await node.must('/push/register', { uid: 'gone', provider: 'webhook', token: 'phone' });
  await say(node, 'ann', peer('gone'), 'hi');
  await eventually(() => back.of('msg.unread').length > 0 && back.of('msg.push').length > 0, 'both requests');
  await node.erase('gone');
  await eventually(async () => (await node.must('/user/erase_status', { uid: 'gone' })).state === 'done',
    'the end of the erasure');
  back.respond(200);
  await settle(node);
  assert.deepEqual((await ask(node, 'events gone')).rows, []);
});

it('survives a crash, and reports nothing from before it was turned on', async (t) => {
  const back = await BackEnd.start(t);
  const node = await NodeProcess.startFor(t, '--cluster.groups=2');
  const off = [...node.options, '--webhook.http-addr='];
  const restart = async (signal, ...more) => {
    await (signal === 'SIGKILL' ? node.kill() : node.stop());
    node.options = [...off, ...more];
    await node.run();
  };
  await say(node, 'ann', peer('ben'), 'old');
  await restart('SIGTERM', ...remindersOn(back, '1s'));
  back.answer = () => 503;
  await explained(node, await say(node, 'ann', peer('cat'), 'waits when it is turned off'), 'cat', 'retried', 'ann');
  await restart('SIGTERM');
  await eventually(async () => !(await exportedRecords(node, 'cat')).some((x) => x.type === 'reminder'), 'the deletion');
  await say(node, 'ann', peer('ben'), 'while it is off');
  back.answer = () => 200;
  await restart('SIGTERM', ...remindersOn(back, '1s'));
  const message = await say(node, 'ann', peer('ben'), 'new');
  await restart('SIGKILL', ...remindersOn(back, '1s'));
  const reminder = await reminderFor(back, 'ben');
  assert.deepEqual([textsIn(reminder), reminder.chats[0].unread], [['new'], 3]);
  await restart('SIGTERM', ...remindersOn(back, '1s'));
  await explained(node, message, 'ben', 'sent', 'ann');
  await settle(node);
  assert.deepEqual([...new Set(back.taken('msg.unread').map((x) => x.id))], [reminder.id]);
});

it('loses no chat when a node of three is killed, and reports each under one id', async (t) => {
  const back = await BackEnd.start(t);
  const cluster = await Cluster.start('--cluster.groups=4', ...remindersOn(back, '2s'));
  t.after(() => cluster.discard());
  const senders = ['amy', 'ann', 'ava'];
  const usersOf = (name) => Array.from({ length: 8 }, (_, i) => name + i);
  const write = (users) => Promise.all(users.flatMap((uid) =>
    senders.map((from, i) => say(cluster.nodes[i], from, peer(uid), 'hello'))));
  const chatsOf = (uid) => new Set(back.taken('msg.unread').filter((x) => x.uid === uid)
    .flatMap((x) => x.chats.map((chat) => chat.channel_id)));

  // The requests of the first users are in flight at the kill. The messages of the others are only in the log.
  let release;
  const released = new Promise((done) => { release = done; });
  back.answer = () => released.then(() => 200);
  const [early, late] = [usersOf('early'), usersOf('late')];
  await write(early);
  await eventually(() => early.every((uid) => attemptsFor(back, uid).length > 0), 'the first attempts');
  await write(late);
  const { rows } = await ask(cluster.node(1), 'raft');
  await cluster.node(Number(rows.at(-1).leader)).kill();
  release();
  await eventually(() => [...early, ...late].every((uid) => chatsOf(uid).size === senders.length), 'all chats', 90_000);
  await cluster.run();
  // A second reminder of a chat would be due before this one.
  await say(cluster.node(1), 'ann', peer('last'), 'hello');
  await reminderFor(back, 'last');
  await settle(cluster);
  for (const uid of [...early, ...late])
    for (const from of senders) {
      const ids = attemptsFor(back, uid).filter((x) => x.chats.some((chat) => chat.channel_id === from)).map((x) => x.id);
      assert.equal(new Set(ids).size, 1, `${from} to ${uid}`);
    }
  t.diagnostic(`requests by id: ${new Set(back.of('msg.unread').map((x) => x.body.id)).size}, all: ${back.requests.length}`);
});
