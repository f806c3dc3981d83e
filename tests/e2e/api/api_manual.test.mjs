// Checks a node against the OpenAPI description, its examples and the recorded
// responses of WuKongIM v2.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { calls, description, descriptionText, examplesOf } from '../../../scripts/docs/api-reference.mjs';
import { Api, group, messageIdField } from '../support/api.mjs';
import { BackEnd } from '../support/back_end.mjs';
import { unusedBucket } from '../support/bucket.mjs';
import { Client } from '../support/client5.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
const { answers } = JSON.parse(read('../../golden/v2-answers.json'));
const recorded = (request) =>
  JSON.parse(answers.find((x) => x.request === request).answer);

let node, api, closeBackEnd;

before(async () => {
  const back = await BackEnd.start({ after: (close) => { closeBackEnd = close; } });
  node = await NodeProcess.start('--auth.token-auth-on=false', '--node.v2-rules',
    '--log.level=debug', '--search.on=true', '--moderation.on=true', '--auth.strict-payloads=false',
    '--moderation.shapes-on=false', ...unusedBucket, ...back.options, '--webhook.focus-events=msg.push');
  api = await Api.of(node);
});

after(() => node.discard().finally(closeBackEnd));

async function login(t, uid, changes) {
  const x = new Client(uid, 't', changes);
  t.after(() => x.close());
  await x.login(node.tcp);
  return x;
}

function holds(found, shown, where) {
  if (shown === '…')
    return assert.notEqual(found, undefined, where);
  if (typeof shown !== 'object')
    return assert.equal(found, shown, where);
  assert.equal(found.length, shown.length, where);
  for (const name of Object.keys(shown))
    holds(found[name], shown[name], `${where} ${name}`);
}

test('the node serves the description from the source tree', async () => {
  assert.deepEqual(await api.ok('/docs/openapi.json'), JSON.parse(descriptionText));
});

test('each field has one plain type, so that code generators work', () => {
  JSON.parse(descriptionText, (name, x) => {
    if (name === 'oneOf' || name === 'anyOf')
      assert.deepEqual(x.filter((form) => resolved(form).items || typesOf(form).some((type) => type !== 'object')), [], 'use x-forms');
    return x;
  });
});

/** An import makes no poll, so the examples of polls cannot know the id of theirs. */
async function newPoll({ channel_id }) {
  await api.ok('/channel/set', { channel_id, members: ['vic'] });
  const payload = { type: 1, content: 'When?', poll: { options: ['Monday', 'Friday'] } };
  return (await api.ok('/message/send', { ...group(channel_id), payload })).data.message_idstr;
}

test('each call has an example that gives the documented response', async (t) => {
  await login(t, 'ben');
  assert.deepEqual(new Set(calls.map((x) => x.path)),
    new Set(Object.keys(description.paths)), 'a call has an unknown tag');
  let invite; // The token of a link is random.
  let pollId;
  for (const call of calls) {
    const { method, path } = call;
    assert.ok(examplesOf(call).length > 0, `${path} has no example`);
    for (const { target, body, response } of examplesOf(call)) {
      assert.notEqual(response, undefined, `${path} has no example response`);
      if (method === 'POST')
        Api.check(body, 'paths', path, 'post', 'requestBody', 'content',
          'application/json');
      const poll = path.startsWith('/poll/') && { ...body, message_id: pollId ??= await newPoll(body) };
      const found = await api.ok(target, path.includes('invite') && body.token ? { ...body, token: invite } : poll || body);
      invite = path === '/channel/invite_add' ? found.token : invite;
      holds(found, response, path);
    }
  }
});

/** Returns the paths of all fields below `x` that have no description. */
function undescribedFields(x, path) {
  if (typeof x !== 'object' || x === null)
    return [];
  return [
    ...Object.entries(x.properties ?? {})
      // OpenAPI 3.0 ignores a description next to `$ref`. Use `allOf` there.
      .filter(([, field]) => !field.description || field.$ref)
      .map(([name]) => `${path} ${name}`),
    ...Object.entries(x)
      .flatMap(([name, inner]) => undescribedFields(inner, `${path} ${name}`))];
}

test('each call, parameter and field has a description', () => {
  assert.deepEqual(undescribedFields(description, '#'), []);
  for (const { path, parameters = [], requestBody, ...call } of calls) {
    assert.ok(call.summary && call.description, path);
    for (const x of parameters)
      assert.ok(x.description, `${path} ${x.name}`);
    if (Array.isArray(requestBody?.content['application/json'].example))
      assert.ok(requestBody.description, `the body of ${path}`);
  }
});

/** Returns `x`, or the part of the description that it refers to. */
const resolved = (x) => x.$ref?.split('/').slice(1)
  .reduce((at, name) => at[name], description) ?? x;

/** Returns the JSON types that a value, or the items of a list, can have. */
function typesOf(schema) {
  const { type, items, allOf, oneOf } = resolved(schema);
  return items ? typesOf(items) : (allOf ?? oneOf)?.flatMap(typesOf) ?? [type];
}

/** Returns each message id field below `part`, with the schema that has it. */
function messageIdsIn(part) {
  if (typeof part !== 'object' || part === null)
    return [];
  const x = resolved(part);
  return [
    ...Object.entries(x.properties ?? {})
      .filter(([name]) => messageIdField.test(name))
      .map(([name, field]) => ({ name, types: typesOf(field), owner: x })),
    ...Object.values(x).flatMap(messageIdsIn)];
}

test('each response that has a message id also has it as a string', () => {
  const found = calls.flatMap(({ path, responses }) =>
    messageIdsIn(responses).map((x) => ({ path, ...x })));
  assert.ok(found.some((x) => x.path === '/conversation/sync'));
  for (const { path, name, types, owner } of found) {
    if (types.every((x) => x === 'string'))
      continue;
    // Without `required`, both can be absent. Api.call checks that they come together.
    assert.ok(owner.required?.includes(`${name}str`) ?? true, `${path} ${name}`);
    assert.deepEqual(typesOf(owner.properties[`${name}str`]), ['string'], path);
  }
});

test('each request that takes a message id takes it as a string', () => {
  const found = calls.flatMap(({ path, requestBody }) =>
    messageIdsIn(requestBody).map((x) => ({ path, ...x })));
  assert.ok(found.some((x) => x.name === 'message_ids'));
  for (const { path, name, types } of found)
    assert.ok(types.includes('string'), `${path} ${name}`);
});

test('each flag of a request can be a boolean', () => {
  for (const { path, requestBody } of calls) {
    const { properties = {} } = resolved(requestBody?.content['application/json'].schema ?? {});
    for (const [name, { type, maximum }] of Object.entries(properties))
      assert.ok(type !== 'integer' || maximum !== 1, `${path} ${name} must refer to StrictFlag`);
  }
});

test('the reference page is up to date', () => {
  const script = new URL('../../../scripts/docs/api-reference.mjs', import.meta.url);
  const { status, stderr } = spawnSync(process.execPath,
    [fileURLToPath(script), '--check'], { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
});

/**
 * Parses a response for comparison with v2. It ignores timestamps and ids, the
 * header flags that v2 loses, and the order of event keys, which v2 does not
 * define. It also ignores the message id that v2 forgets before
 * `stream.finish`.
 */
const comparable = (json) => JSON.parse(json, (name, x) => {
  if (/^(header|message_id|message_idstr|timestamp|occurred_at)$/.test(name))
    return typeof x;
  if (name === 'event_meta')
    x.events.sort((a, b) => a.event_key.localeCompare(b.event_key));
  return x;
});

test('single messages and a whole stream are as v2 has shown them', async (t) => {
  const [two, one, three] = recorded('POST /messages').messages;
  await api.ok('/import/messages', { channels: [
    { channel_id: 'bendpj@alicedpj', channel_type: 1, messages: [one, two, three] },
    { ...group('teamdpj'), messages: [
      recorded('GET /channel/last_message?channel_id=teamdpj&channel_type=2')] },
  ] });
  const ben = new JsonClient(`ws://${node.ws}`, 'bendpj', 't');
  t.after(() => ben.close());
  await ben.connect();
  for (const x of answers.filter(({ request }) => /message/.test(request))) {
    const res = await api.call(x.request.split(' ')[1], x.body);
    assert.equal(res.status, x.status, x.request);
    delete res.body.data?.message_idstr; // v2's response to a send lacks it.
    delete res.body.outcome; // And its errors lack this.
    assert.deepEqual(comparable(JSON.stringify(res.body)), comparable(x.answer));
  }
  const frames = answers.flatMap((x) => x.receiver_gets ?? [])
    .filter((x) => x.frame === 'EVENT');
  await eventually(() => ben.events.length >= frames.length, 'the EVENTs');
  // v2 has none of these fields in an event.
  const added = /,"(offset|message_idstr|message_seq|event_id|event_type|timestamp|text_offset)":[\w."]+/g;
  const fields = (x) => [x.id, x.type, Number(x.timestamp), comparable(x.data.replace(added, ''))];
  assert.deepEqual(ben.events.map(fields), frames.map(fields));
});

test('/varz and /connz have the fields of v2', async (t) => {
  const x = await login(t, 'seen');
  const types = (of) => Object.entries(of).map(([k, v]) => [k, typeof v]);
  const varz = await api.ok('/varz');
  assert.deepEqual(types(varz), types(recorded('GET /varz')));
  assert.ok(varz.mem > 0 && varz.in_bytes > 0);
  const [found] = (await api.ok('/connz?uid=see')).connections;
  assert.deepEqual(types(found),
    types(recorded('GET /connz?uid=alicedpj').connections[0]));
  holds(found, { uid: 'seen', ip: '127.0.0.1', port: x.socket.localPort,
    device: 'App(从)', device_id: x.deviceId, version: 5 }, '/connz');
  assert.ok(Number.isSafeInteger(found.id));
  assert.match(`${found.uptime} ${found.idle}`, /^\d+s \d+s$/);
  await api.refuses(/another node/, '/varz?node_id=2');
  await api.refuses(/no node/, '/connz?node_id=2');
});

test('/connz sorts and pages', async (t) => {
  for (const version of [4, 2, 5, 3, 1])
    await login(t, `paged-${version}`, { version });
  const versions = async (query) => (await api.ok(`/connz?uid=paged&${query}`))
    .connections.map((x) => x.version);
  assert.deepEqual(await versions('limit=x'), [4, 2, 5, 3, 1]);
  assert.deepEqual(await versions('sort=idDesc&limit=2'), [1, 3]);
  assert.deepEqual(await versions('sort=protoVersion&offset=1&limit=1'), [2]);
  assert.deepEqual(await versions('offset=9'), []);
  assert.equal((await api.ok('/connz?limit=10001')).limit, 10_000);
});

test('/connz counts the frames of each connection', async (t) => {
  const writer = await login(t, 'counted-writer');
  const reader = await login(t, 'counted-reader');
  const frames = ['one', 'two', 'three']
    .map((x) => writer.sendFrame(x, 'counted-reader', 1));
  writer.socket.write(Buffer.concat(frames));
  const [r, w] = await eventually(async () => {
    const { connections: x } = await api.ok('/connz?uid=counted&sort=inMsg');
    return x[0].in_packets === 3 && x[1].out_packets === 3 && x;
  }, 'three RECVACKs and SENDACKs');
  const bytes = Buffer.concat(frames).length;
  holds(w, { uid: writer.uid, in_msgs: 3, in_packets: 3, in_msg_bytes: bytes,
    in_packet_bytes: bytes, out_msgs: 0, out_msg_bytes: 0 }, 'the writer');
  holds(r, { uid: reader.uid, in_msgs: 0, in_msg_bytes: 0, out_msgs: 3,
    out_packet_bytes: r.out_msg_bytes }, 'the reader');
  assert.ok(r.out_msg_bytes > 0 && r.in_packet_bytes > 0);
});

test('message ids are accepted as strings', async () => {
  const chat = group('quoted');
  await api.ok('/channel', { ...chat, subscribers: ['bot'] });
  const event = await api.stream(chat, 'n');
  const { message_idstr: id } = await api.last(chat);
  assert.equal((await api.ok('/message', { ...chat, message_id: id }))
    .message_idstr, id);
  assert.equal((await api.ok('/messages', { ...chat, message_ids: [id] }))
    .messages[0].message_idstr, id);
  await api.ok(...event('delta', { kind: 'text', delta: 'a' },
    { message_id: id }));
  await api.ok('/import/messages', { channels: [{ ...group('quoted-old'),
    messages: [{ message_seq: 1, message_id: '1724551110456246273',
      timestamp: 1_700_000_000, from_uid: 'ann', payload: 'aGk=' }] }] });
  assert.equal((await api.last(group('quoted-old'))).message_idstr,
    '1724551110456246273');
});

test('the id string of a send recalls exactly that message', async () => {
  const chat = group('recalled');
  await api.ok('/channel', { ...chat, subscribers: ['bot'] });
  const sent = await Promise.all(Array.from({ length: 40 }, () =>
    api.ok('/message/send', { ...chat, from_uid: 'bot', payload: 'aGk=' })));
  for (const { data: { message_idstr: id } } of sent) {
    const { data } = await api.ok('/message/delete',
      { ...chat, message_ids: [id] });
    assert.deepEqual(data.deleted.map((x) => x.message_idstr), [id]);
  }
});

test('one connection is kicked or removed, the others stay', async (t) => {
  const uid = 'thrice';
  const all = [await login(t, uid), await login(t, uid), await login(t, uid)];
  const ids = (await api.ok(`/connz?uid=${uid}`)).connections.map((x) => x.id);
  await api.refuses(/^conn_id is 0$/, '/conn/remove', { uid });
  await api.refuses(/uid must/, '/conn/kick', { conn_id: ids[2] });
  await api.refuses(/op_node_id/, '/conn/kick',
    { uid, conn_id: ids[2], op_node_id: 9 });
  await api.ok('/conn/remove', { uid: 'another', conn_id: ids[2] });
  await api.ok('/conn/remove', { uid, conn_id: ids[2], node_id: 9 });
  await api.ok('/conn/kick', { uid, conn_id: ids[0] });
  await api.ok('/conn/remove', { uid, conn_id: ids[1], node_id: 1 });
  await eventually(() => all[0].disconnect && all[1].closed, 'their ends');
  assert.equal((await all[2].send('still here', 'ann')).reason, 1);
  assert.deepEqual(all.map((x) => x.disconnect),
    [{ reason: 12, text: 'server kick' }, undefined, undefined]);
});

test('a temporary channel has the last receivers, and no chats', async (t) => {
  const [a, b] = [await login(t, 'tmp-a'), await login(t, 'tmp-b')];
  const path = '/tmpchannel/subscriber_set';
  for (const [channel_id, to] of [['t', a], ['t', b], ['u____cmd', a]]) {
    await api.ok(path, { channel_id, uids: [to.uid] });
    await api.ok('/message/send', { channel_id, channel_type: 8, payload: 'aGk=' });
    await eventually(() => to.recvs.at(-1)?.channelId === channel_id, 'a RECV');
  }
  await settle(node);
  assert.deepEqual([a.recvs.length, b.recvs.length], [2, 1]);
  assert.deepEqual(await api.ok('/conversation/channels', { uid: a.uid }), []);
  await api.refuses(/one uid/, path, { channel_id: 't', uids: [] });
  await api.refuses(/contain @/, path, { channel_id: 'a@b', uids: ['a'] });
  await api.refuses(/empty/, path, { channel_id: '____cmd', uids: ['a'] });
});

test('lists are read whatever their names and lengths', async () => {
  const uids = Array.from({ length: 1_001 }, (_, i) => `u${1_000 + i}`);
  await api.ok('/channel/whitelist_set', { ...group('a/b+c&中'), uids });
  const at = '/cluster/channels';
  assert.deepEqual(await api.ok(`${at}/a%2Fb+c&中/2/allowlist`), uids);
  assert.deepEqual(await api.ok(`${at}/never/2/subscribers`), []);
  await api.refuses(/channel_type/, `${at}/a/256/denylist`);
  for (const id of ['', '%00', '%f', 'x'.repeat(1_025)])
    await api.refuses(/channel_id/, `${at}/${id}/2/denylist`);
});

test('subscribers are read with the id in the body', async () => {
  const [path, channel] = ['/channel/subscribers', group('a/../b?')];
  const subscribers = Array.from({ length: 1_001 }, (_, i) => `u${1_000 + i}`);
  assert.deepEqual(await api.ok(path, channel), []);
  await api.ok('/channel/subscriber_add', { ...channel, subscribers });
  assert.deepEqual(await api.ok(path, channel), subscribers);
  await api.refuses(/channel_id/, path, { channel_type: 2 });
  await api.refuses(/channel_type/, path, { channel_id: 'a' });
});

test('flags for a channel without an id are rejected before the log', async () => {
  await api.appends(0, () => api.refuses(/invalid_argument/, '/channel/info', {}));
});

test('what is left out of v2 says what to use', async () => {
  for (const [path, advice] of [['/cluster/nodes', /jindou-shell/],
    ['/cluster/channels/a/2/replicas', /jindou-shell/],
    ['/manager/login', /jindou-shell/], ['/tags', /subscribers/],
    ['/plugins/wk.plugin.search/search', /msg.notify/]]) {
    const res = await api.unchecked(path);
    assert.equal(res.status, 404);
    assert.match(res.body.msg, advice);
  }
  assert.equal((await api.unchecked('/clusters')).body, '404 page not found');
});

test('the caller and the log get the reason for a rejection', async () => {
  for (const [headers, why] of [[{}, /'token' is missing/],
    [{ token: 'hush' }, /'token' does not hold/]]) {
    const res = await fetch(`http://${node.http}/varz?a=hush`, { headers });
    assert.equal(res.status, 401);
    assert.match((await res.json()).msg, why);
  }
  await api.refuses(/uid/, '/user/token', { token: 'hush' });
  await eventually(() =>
    /rejected POST \/user\/token from 127.0.0.1 with status 400.*uid must/
      .test(node.output), 'a line');
  assert.match(node.output,
    /rejected GET \/varz from 127.0.0.1 with status 401.*is missing/);
  assert.doesNotMatch(node.output, /hush/);
});
