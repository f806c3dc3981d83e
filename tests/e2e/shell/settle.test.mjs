// Tests the shell command `settle`. What it has waited for is checked without any further wait.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { it } from 'node:test';

import { BackEnd, logIn, nodeFor, say, textOf } from '../support/back_end.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/eventually.mjs';
import { remindersOn, textsIn } from '../support/reminders.mjs';
import { settle, settleNode, settleOnce } from '../support/settle.mjs';
import { ask, run, shellAddress, toNode } from '../support/shell.mjs';

/** A `settle` that returns too early then finds no request at all. */
const rareBatches = '--webhook.msg-notify-event-push-interval=30s';
const redDot = { red_dot: 1 };

const rowOf = (response, part) => response.rows.find((x) => x.part === part);
const textsOf = (client) => client.recvs.map((x) => x.text);
const numbers = (n) => Array.from({ length: n }, (_, i) => String(i));

/** On a busy machine, an earlier part can lag too. */
const lagOf = (node, part) => eventually(async () => {
  const res = await settleOnce(node, '--for 300ms');
  assert.equal(res.settled, 'no');
  return res.lags === part && rowOf(res, part);
}, `the lag of ${part}`);

it('waits for each kind of webhook', async (t) => {
  const back = await BackEnd.start(t);
  const node = await nodeFor(t, [`--webhook.http-addr=${back.url}`, rareBatches,
    '--webhook.focus-events=msg.notify,msg.offline,msg.edited,msg.deleted,user.onlinestatus']);
  for (const round of numbers(3)) {
    const client = await logIn(t, node, `user${round}`);
    const { data } = await say(node, round);
    await say(node, `typing ${round}`, 'ben', 1, { no_persist: 1 });
    await settle(node);
    assert.deepEqual(back.taken('msg.notify').map(textOf), numbers(Number(round) + 1));
    assert.deepEqual(back.taken('msg.offline').slice(-2).map(textOf).sort(), [round, `typing ${round}`]);
    assert.match(back.taken('user.onlinestatus').at(-1), new RegExp(`^user${round}-1-1-`));

    await node.must('/message/delete',
      { login_uid: 'ann', channel_id: 'ben', channel_type: 1, message_ids: [data.message_idstr] });
    client.close();
    await settle(node);
    assert.equal(back.taken('msg.deleted').length, Number(round) + 1);
    assert.match(back.taken('user.onlinestatus').at(-1), new RegExp(`^user${round}-1-0-`));
  }
});

it('waits for SENDs that have no response yet, and for their pushes', async (t) => {
  const node = await nodeFor(t, []);
  const [ann, ben] = [await logIn(t, node, 'ann'), await logIn(t, node, 'ben')];
  ann.socket.write(Buffer.concat(numbers(1_000).map((x) => ann.sendFrame(x, 'ben'))));
  await settle(node);
  assert.equal(ann.acks.length, 1_000);
  assert.deepEqual(textsOf(ben), numbers(1_000));
});

it('responds while messages keep coming', async (t) => {
  const back = await BackEnd.start(t);
  const node = await nodeFor(t, back.options);
  await logIn(t, node, 'ben');
  // A request is always open, because the back end responds only after a further message.
  let sent = 0;
  let goesOn = true;
  back.answer = async ({ event }) => {
    if (goesOn && event === 'msg.notify')
      await say(node, String(++sent));
    return 200;
  };
  await say(node, '0');
  await eventually(() => sent > 3, 'the load');
  const before = sent;
  await settle(node);
  assert.ok(back.taken('msg.notify').length >= before);
  goesOn = false;
  await settle(node);
});

it('names a held actor, and exits with 5', async (t) => {
  const node = await nodeFor(t, []);
  const ann = await logIn(t, node, 'ann');
  await node.must('/channel', { channel_id: 'team', channel_type: 2, subscribers: ['ann'] });
  await ann.send('first', 'team', 2);
  for (const [part, name] of [['users', 'user:ann'], ['channels', 'channel:team/2']]) {
    await ask(node, `hold ${name} --for 5m`);
    // A SEND leaves the queue at its deadline, so each attempt has a new one.
    const row = await eventually(async () => {
      if (part === 'users')
        ann.socket.write(ann.sendFrame('held', 'team', 2));
      else
        node.post('/message/send', { from_uid: 'ann', channel_id: 'team', channel_type: 2, payload: 'eA==' });
      const got = await run([...toNode(node, 'look'), '--json', '-e', 'settle --for 300ms']);
      const res = JSON.parse(got.out);
      assert.equal(got.code, res.settled === 'yes' ? 0 : 5);
      return res.lags === part && res.rows.at(-1);
    }, `the lag of ${name}`);
    assert.deepEqual([row.part, row.state, row.waits_for], [part, 'lags', name]);
    await ask(node, `release ${name}`);
    await settle(node);
  }
});

it('names a client that does not read', async (t) => {
  const node = await nodeFor(t, []);
  const ben = await logIn(t, node, 'ben');
  ben.socket.pause();
  const row = await eventually(async () => {
    await Promise.all(numbers(8).map(() => say(node, 'x'.repeat(30_000))));
    const res = await settleOnce(node, '--for 300ms');
    return res.lags === 'outboxes' && rowOf(res, 'outboxes');
  }, 'a full socket');
  assert.equal((await ask(node, `show ${row.waits_for}`, 'look')).user, 'ben');
  ben.socket.resume();
  await settle(node);
});

it('waits for a request in flight, but not for a back end that is down', async (t) => {
  const back = await BackEnd.start(t);
  const node = await nodeFor(t, [...back.options, '--webhook.timeout=5m']);
  const response = new Promise((done) => { back.respond = done; });
  back.answer = () => response;
  await say(node, 'first');
  assert.match((await lagOf(node, 'webhooks')).waits_for, /msg\.(notify|offline)/);
  back.respond(200);
  assert.equal(rowOf(await settleNode(node), 'webhooks').state, 'done');

  back.down();
  await say(node, 'second');
  const { state, waits_for: cause } = rowOf(await settleNode(node), 'webhooks');
  assert.deepEqual([state, cause.startsWith('a retry of ')], ['postponed', true]);
  await back.up();
  await settle(node, { timersOf: ['webhooks'] });
  assert.deepEqual(back.taken('msg.notify').map(textOf), ['first', 'second']);
});

it('counts a back end that hangs as down after its first timeout', async (t) => {
  const back = await BackEnd.start(t);
  back.answer = () => 'hang';
  const node = await nodeFor(t, [...back.options, '--webhook.timeout=1s',
    '--webhook.focus-events=user.onlinestatus,msg.push']);
  let round = 0;
  // Each round begins two requests, which outlast the command.
  const { rows } = await eventually(async () => {
    const uid = `user${++round}`;
    await logIn(t, node, `other${round}`);
    await node.must('/push/register', { uid, provider: 'webhook', token: uid });
    await say(node, 'hi', uid, 1, redDot);
    const res = await settleOnce(node, '--for 500ms');
    return res.settled === 'yes' && res;
  }, 'the first timeouts');
  assert.deepEqual(rows.filter((x) => x.state === 'postponed').map((x) => x.part), ['webhooks', 'push']);
});

it('waits for a push that is due, and not for its delay', async (t) => {
  const back = await BackEnd.start(t);
  const node = await nodeFor(t, [...back.options, '--webhook.focus-events=msg.push', '--push.delay=1m']);
  await logIn(t, node, 'online');
  for (const uid of ['away', 'online'])
    await node.must('/push/register', { uid, provider: 'webhook', token: uid });
  await say(node, 'now', 'away', 1, redDot);
  await settle(node);
  assert.deepEqual(back.taken('msg.push').map((x) => x.token), ['away']);
  await say(node, 'later', 'online', 1, redDot);
  assert.equal(rowOf(await settleNode(node), 'push').state, 'postponed');
  assert.equal(back.taken('msg.push').length, 1);
});

it('waits for a reminder that is due', async (t) => {
  const back = await BackEnd.start(t);
  const node = await nodeFor(t, remindersOn(back, '1s'));
  await node.must('/message/send', { from_uid: 'ann', channel_id: 'ben', channel_type: 1, header: redDot,
    payload: btoa('{"type":1,"content":"unread"}') });
  await new Promise((done) => setTimeout(done, 1_000));
  await settle(node);
  assert.deepEqual(back.taken('msg.unread').map(textsIn), [['unread']]);
  await settle(node, { timersOf: ['reminders'] });
});

it('waits for notices, and says that a merged one follows', async (t) => {
  const node = await nodeFor(t, ['--client-api.addr=127.0.0.1:0']);
  const ann = await logIn(t, node, 'ann');
  const notices = () => textsOf(ann).filter((x) => x.includes('unreadClear')).length;
  const readOne = async () => {
    await node.must('/message/send',
      { from_uid: 'ben', channel_id: 'ann', channel_type: 1, header: redDot, payload: 'eA==' });
    await node.must('/conversations/clearUnread', { uid: 'ann', channel_id: 'ben', channel_type: 1 });
  };
  await readOne();
  await settle(node);
  assert.equal(notices(), 1);
  await readOne();
  await settle(node, { timersOf: ['notices'] });
  assert.equal(notices(), 2);
});

it('is not for moderators, and limits its wait', async (t) => {
  const node = await nodeFor(t, []);
  const moderator = [shellAddress(node), '--secret-file', join(node.dataFolder, 'moderate.secret')];
  assert.equal((await run([...moderator, '-e', 'settle'])).code, 4);
  assert.equal((await run([...toNode(node), '-e', 'settle --for 1m'])).code, 2);
});

it('covers the other members, and names a group without a leader', async (t) => {
  const back = await BackEnd.start(t);
  const cluster = await Cluster.start(`--webhook.http-addr=${back.url}`, rareBatches);
  t.after(() => cluster.discard());
  const [one, two, three] = cluster.nodes;
  const ben = await logIn(t, two, 'ben');
  for (const round of numbers(3)) {
    await say(one, round);
    await say(one, `typing ${round}`, 'ben', 1, { no_persist: 1 });
    await settle(cluster);
    assert.deepEqual(textsOf(ben).slice(-2), [round, `typing ${round}`]);
    assert.ok(back.taken('msg.notify').map(textOf).includes(round));
  }
  await three.kill();
  assert.equal(rowOf(await settleNode(one), 'links').state, 'postponed');
  await two.kill();
  // A leader passes a read barrier alone until its read lease ends.
  await eventually(async () => (await one.readiness()).status !== 200, 'the loss of the majority');
  await eventually(async () => /^a leader of Raft group \d+$/.test((await lagOf(one, 'groups')).waits_for),
    'the end of a read lease');
});
