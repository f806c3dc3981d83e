// Checks the webhooks that back ends of WuKongIM v3 expect: the signature, msg.before_send, and v3's forms of the events.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { existsSync } from 'node:fs';
import { it } from 'node:test';
import { gunzipSync } from 'node:zlib';

import { BackEnd, logIn, nodeFor, say, textOf } from '../support/back_end.mjs';
import { Client } from '../support/client5.mjs';
import { Cluster } from '../support/cluster.mjs';
import { eventually } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const team = { channel_id: 'team', channel_type: 2 };
const allow = { allow: true };
const replaceWith = (text) => ({ allow: true, payload: btoa(text) });

/** Starts a back end whose `decide` gets the text and the body of each msg.before_send. */
async function deciding(t, decide = () => allow) {
  const back = await BackEnd.start(t);
  back.answer = ({ event, body }) => {
    if (event === 'msg.veto')
      return body.map((x) => replaceWith(`${textOf(x)} vetted`));
    return event === 'msg.before_send' ? decide(textOf(body), body) : 200;
  };
  back.asking = [`--webhook.before-send-addr=${back.url}`, '--webhook.before-send-timeout=4s'];
  back.asked = () => back.of('msg.before_send').map((x) => textOf(x.body));
  return back;
}

const send = (node, text, more = {}) => node.post('/message/send', { ...team, from_uid: 'ann', payload: btoa(text), ...more });

async function historyOf(node, channel = team, login_uid = 'ann') {
  const { messages } = await node.must('/channel/messagesync', { ...channel, login_uid, limit: 1_000, pull_mode: 1, start_message_seq: 1 });
  return messages.map(textOf);
}

async function teamNode(t, options) {
  const node = await nodeFor(t, options);
  await node.must('/channel', { ...team, subscribers: ['ann', 'ben'] });
  return node;
}

it('signs with the given secrets, and shows them nowhere', async (t) => {
  const back = await deciding(t);
  const secrets = { 'msg.notify': 'first-s3cret', 'msg.before_send': 'second-s3cret' };
  const node = await nodeFor(t, [...back.options, ...back.asking],
    { JINDOU_WEBHOOK_SECRET_TEXT: secrets['msg.notify'], JINDOU_WEBHOOK_BEFORE_SEND_SECRET: secrets['msg.before_send'] });
  await say(node, 'hello');
  await back.hears('msg.notify', 'hello');
  for (const [event, secret] of Object.entries(secrets)) {
    const [{ headers, text }] = back.of(event);
    const time = headers['x-wk-timestamp'];
    const digest = createHmac('sha256', secret).update(`${time}.${text}`).digest('hex');
    assert.equal(headers['x-wk-signature'], `sha256=${digest}`);
    assert.equal(headers['x-jindou-signature'], `t=${time},v1=${digest}`);
  }
  assert.ok(!existsSync(`${node.dataFolder}/webhook.secret`));
  assert.doesNotMatch(node.output, /s3cret/);
});

it('asks only about messages that pass the lists, and gives the sender the reason', async (t) => {
  const back = await deciding(t, (text) => ({ spam: { allow: false, reason_code: 201 }, no: { allow: false }, broken: 500 })[text] ?? allow);
  const node = await teamNode(t, back.asking);
  const [ann, eve] = [await logIn(t, node, 'ann'), await logIn(t, node, 'eve')];
  assert.equal((await eve.send('stranger', 'team', 2)).reason, 3);
  for (const [text, reason] of Object.entries({ spam: 201, no: 11, broken: 15, fine: 1 }))
    assert.equal((await ann.send(text, 'team', 2)).reason, reason, text);
  const { status, body } = await send(node, 'spam');
  assert.deepEqual([status, body.reason], [403, 201]);
  await node.must('/channel/info', { ...team, ban: 1 });
  assert.equal((await send(node, 'banned')).body.code, 'channel_banned');
  assert.deepEqual(back.asked(), ['spam', 'no', 'broken', 'fine', 'spam']);
  assert.deepEqual(await historyOf(node), ['fine']);
});

it('asks about commands, transient messages and each receiver of a batch', async (t) => {
  const back = await deciding(t, (text, { channel_id: id }) => (id.includes('user7') ? { allow: false } : replaceWith(`${text} ${id}`)));
  const node = await teamNode(t, back.asking);
  const ben = await logIn(t, node, 'ben');
  await send(node, 'command', { header: { sync_once: 1 }, client_msg_no: 'c' });
  await send(node, 'transient', { header: { no_persist: 1 }, client_msg_no: 't' });
  await eventually(() => ben.recvs.length === 2, 'both messages');
  assert.deepEqual(ben.recvs.map((x) => x.text).sort(), ['command team', 'transient team']);
  assert.deepEqual(back.taken('msg.before_send'), [
    { ...team, from_uid: 'ann', client_msg_no: 'c', payload: btoa('command'), no_persist: false, sync_once: true },
    { ...team, from_uid: 'ann', client_msg_no: 't', payload: btoa('transient'), no_persist: true, sync_once: false }]);

  const subscribers = Array.from({ length: 40 }, (_, i) => `user${i}`);
  const report = await node.must('/message/sendbatch', { from_uid: 'ann', subscribers, payload: btoa('each') });
  assert.deepEqual(report.fail_uids, ['user7']);
  assert.deepEqual(await historyOf(node, { channel_id: 'user7', channel_type: 1 }), []);
  assert.match((await historyOf(node, { channel_id: 'user39', channel_type: 1 })).join(), /^each (ann@user39|user39@ann)$/);
});

it('stores a retry once, although its replacement differs', async (t) => {
  let count = 0;
  const back = await deciding(t, (text) => replaceWith(`${text} ${++count}`));
  const node = await teamNode(t, [...back.asking, `--webhook.veto-addr=${back.url}`]);
  const ann = await logIn(t, node, 'ann');
  const byClient = async () => (await ann.send('client', 'team', 2, { clientMsgNo: 'a' })).id;
  const byCall = async () => (await send(node, 'call', { client_msg_no: 'b', once: 1 })).body.data.message_idstr;
  assert.equal(await byClient(), await byClient());
  const id = await byCall();
  assert.equal(await byCall(), id);
  assert.deepEqual(await historyOf(node), ['client vetted 1', 'call 3']);
  await node.must('/channel/info', { ...team, ban: 1 });
  assert.equal(await byCall(), id);
});

it('checks a replacement like a payload', async (t) => {
  const back = await deciding(t, (text) => replaceWith(JSON.parse(text).content));
  const node = await teamNode(t, [...back.asking, '--auth.strict-payloads=true']);
  const ann = await logIn(t, node, 'ann');
  const becoming = (content) => JSON.stringify({ type: 1, content });
  assert.equal((await ann.send(becoming('{"type":99,"cmd":"forged"}'), 'team', 2)).reason, 11);
  assert.equal((await send(node, becoming('{"type":1,"content":"?","poll":{"options":[]}}'))).status, 400);
  assert.deepEqual(await historyOf(node), []);
});

it('keeps the order of a sender in a cluster, while others and the handler go on', async (t) => {
  const first = Promise.withResolvers();
  const back = await deciding(t, (text) => (text === '0' ? first.promise : allow));
  const cluster = await Cluster.plan([...back.asking, '--cluster.groups=4', '--auth.token-auth-on=false']);
  t.after(() => cluster.discard());
  await cluster.run();
  const [node] = cluster.nodes;
  await node.must('/channel', { ...team, subscribers: ['ann', 'ben'] });
  const [ann, ben] = [new Client('ann', 't'), new Client('ben', 't')];
  for (const client of [ann, ben]) {
    t.after(() => client.close());
    await client.login(node.tcp);
  }
  const texts = Array.from({ length: 40 }, (_, i) => `${i}`);
  ben.socket.write(Buffer.concat(texts.map((x) => ben.sendFrame(x, 'team', 2))));
  await eventually(() => back.asked().includes('0'), 'the first question');
  assert.equal((await ann.send('other', 'team', 2)).reason, 1);
  assert.equal((await send(node, 'call')).status, 200);
  first.resolve(allow);
  await eventually(() => ben.acks.length === texts.length, 'all SENDACKs');
  assert.deepEqual(await historyOf(cluster.nodes[1]), ['other', 'call', ...texts]);
});

it('rejects an allowed message whose sender has left meanwhile', async (t) => {
  const back = await deciding(t, async () => {
    await node.must('/channel/subscriber_remove', { ...team, subscribers: ['ben'] });
    return allow;
  });
  const node = await teamNode(t, back.asking);
  const ben = await logIn(t, node, 'ben');
  assert.equal((await ben.send('late', 'team', 2)).reason, 3);
  assert.deepEqual(back.asked(), ['late']);
});

it('gives the back end of v3 the reason of a failed check', async (t) => {
  const back = await deciding(t, (text) => (text === 'slow' ? 'hang' : 500));
  const node = await teamNode(t, ['--node.v3-rules', `--webhook.before-send-addr=${back.url}`,
    '--webhook.before-send-on-timeout=allow', '--webhook.before-send-timeout=2s']);
  const reasons = await Promise.all([send(node, 'broken'), send(node, 'slow'), send(node, 'stranger', { from_uid: 'eve' })]);
  assert.deepEqual(reasons.map((x) => [x.status, x.body.reason]), [[200, 15], [200, 1], [200, 3]]);
  assert.deepEqual(back.asked().sort(), ['broken', 'slow']);
});

it('sends msg.offline by the rules of v3', async (t) => {
  const back = await BackEnd.start(t);
  const node = await teamNode(t, ['--node.v3-rules', ...back.options, '--channel.subscriber-compress-of-count=1']);
  await send(node, 'command', { header: { sync_once: 1 } });
  await send(node, 'transient', { header: { no_persist: 1 } });
  await send(node, 'plain');
  await send(node, 'compressed', { from_uid: '' });
  await logIn(t, node, 'ben');
  await send(node, 'only the sender is offline');
  await settle(node);
  const { plain, compressed, ...others } = Object.fromEntries(back.taken('msg.offline').map((x) => [textOf(x), x]));
  assert.deepEqual(others, {});
  assert.deepEqual(plain.to_uids, ['ben']);
  assert.deepEqual([compressed.from_uid, compressed.to_uids], ['____system', undefined]);
  assert.deepEqual(JSON.parse(gunzipSync(Buffer.from(compressed.compress_to_uids, 'base64'))).sort(), ['ann', 'ben']);
});
