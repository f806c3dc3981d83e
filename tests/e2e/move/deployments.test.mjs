// Starts the entry point of the drop-in image with the variables of each known
// deployment of WuKongIM v2, and uses the node as that deployment does.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';

import { Api, base64, group, plain, words } from '../support/api.mjs';
import { BackEnd, textOf } from '../support/back_end.mjs';
import { Client } from '../support/client5.mjs';
import { Container, enterPrivateNetwork, hostIp, publishName }
  from '../support/containers.mjs';
import { GrpcBackEnd } from '../support/grpc_back_end.mjs';
import { JsonClient } from '../support/json_client.mjs';
import { eventually } from '../support/node_process.mjs';
import { completeSearch } from '../support/search.mjs';

enterPrivateNetwork();

/** Returns the command and the variables of the target `drop-in`. */
function dropInImage() {
  const stages = readFileSync(new URL('../../../Dockerfile',
    import.meta.url), 'utf8').replace(/\\\n/g, ' ').split(/^FROM /m);
  const stage = stages.find((x) => /^\S+ AS drop-in$/m.test(x));
  assert.ok(stage, 'the Dockerfile has no target drop-in');
  const lines = (word) => [...stage.matchAll(new RegExp(`^${word} (.*)`, 'gm'))]
    .map((x) => x[1]);
  const [program, ...rest] = [...lines('ENTRYPOINT'), ...lines('CMD')]
    .flatMap((x) => JSON.parse(x));
  return { command: [basename(program), ...rest],
    env: Object.fromEntries(lines('ENV').flatMap((x) => x.trim().split(/\s+/))
      .map((x) => x.replaceAll('"', '').split('='))) };
}

const image = dropInImage();
const healthCheck
  = 'wget -q -Y off -O /dev/null http://localhost:5001/health > /dev/null 2>&1';
const publicIp = '203.0.113.7';
const team = group('team');
const searchRoute = '/plugins/wk.plugin.search/usersearch';

/** Creates a container. `variables` gets its address, and returns its own. */
function create(t, variables) {
  const box = new Container(t);
  box.env = { ...image.env, ...variables(box.ip) };
  return box;
}

/** Starts containers, and waits until they are healthy and take traffic. */
async function up(boxes, check = healthCheck, command = image.command) {
  await Promise.all(boxes.map((x) => x.run(command)));
  for (const box of boxes) {
    await box.ready(true);
    assert.equal((await box.exec(check)).code, 0, box.output);
  }
}

/** Asserts that the start fails, and that its message matches `advice`. */
async function refusesToStart(box, advice, command = image.command) {
  const got = await box.spawn(command).ended;
  assert.equal(got.code, 78, got.output);
  assert.match(got.output, advice);
}

/** Returns the TCP, WebSocket and WSS addresses. The call sends no token. */
async function routeOf(box, query = 'uid=ann') {
  const res = await (await Api.of(box)).as('').ok(`/route?${query}`);
  return [res.tcp_addr, res.ws_addr, res.wss_addr];
}

async function logIn(t, box, uid, token = `${uid}-token`, reason = 1) {
  const client = new Client(uid, token, { deviceFlag: 1 });
  t.after(() => client.close());
  assert.equal((await client.login(box.tcp)).reason, reason, uid);
  return client;
}

/**
 * Makes the calls that all back ends make. Then ann, who uses TCP, sends a group
 * message to ben, who uses WebSocket, and to cat, who is offline.
 */
async function chat(t, box, other = box) {
  const api = await Api.of(box);
  await box.addUsers('ann', 'ben');
  await api.ok('/channel', { ...team, subscribers: ['ann', 'ben'] });
  await api.ok('/channel/subscriber_add', { ...team, subscribers: ['cat'] });
  const ann = await logIn(t, box, 'ann');
  const ben = new JsonClient(`ws://${other.ws}`, 'ben', 'ben-token');
  t.after(() => ben.close());
  await ben.connect();
  await eventually(async () =>
    (await api.ok('/user/onlinestatus', ['ann', 'ben', 'cat'])).length === 2,
  'the online status');
  assert.equal((await ann.send('"hello"', 'team', 2)).reason, 1);
  await api.ok('/message/send',
    { ...team, from_uid: 'ann', payload: btoa('"again"') });
  await eventually(() => ben.recvs.length >= 2, 'both messages');
  assert.deepEqual((await other.history('cat', 'team', 2)).map(textOf),
    ['"hello"', '"again"']);
  const chats = await api.ok('/conversation/sync', { uid: 'cat', msg_count: 1 });
  assert.deepEqual(chats.map((x) => x.channel_id), ['team']);
  return ann;
}

/** Waits for the three events that `chat` causes. */
async function hearsChat(back) {
  await back.hears('msg.notify', '"hello"', '"again"');
  const [missed] = await back.hears('msg.offline', '"hello"');
  assert.ok(missed.to_uids.includes('cat'));
  await eventually(() => back.taken('user.onlinestatus')
    .some((x) => x.startsWith('ann-1-1-')), 'user.onlinestatus', 30_000);
}

/** Returns the address that the node has recorded for the session of `uid`. */
async function addressOf(box, uid) {
  return (await (await Api.of(box)).ok(`/connz?uid=${uid}`)).connections[0].ip;
}

test('the compose file of v2 with one node', async (t) => {
  const box = create(t, (ip) => ({ WK_MODE: 'release', WK_CLUSTER_NODEID: 1001,
    WK_CLUSTER_SERVERADDR: `${ip}:11110`, WK_CLUSTER_APIURL: `http://${ip}:5001`,
    WK_EXTERNAL_IP: publicIp, WK_INTRANET_TCPADDR: `${ip}:5100`,
    WK_TRACE_PROMETHEUSAPIURL: 'http://prometheus:9090' }));
  await up([box]);
  assert.deepEqual(await routeOf(box),
    [`${publicIp}:5100`, `ws://${publicIp}:5200`, '']);
  assert.equal((await routeOf(box, 'intranet=1'))[0], box.tcp);
  await chat(t, box);
  await logIn(t, box, 'unknown', 'any');
  assert.equal((await box.exec('jindou-shell -e node')).code, 0);

  await box.stop();
  assert.notEqual((await box.exec(healthCheck)).code, 0);
  assert.ok(readFileSync(join(box.volume, 'jindou/store.db')).length > 0);
  await up([box]);
  assert.equal((await box.history('cat', 'team', 2)).length, 2);
});

test('the compose file of v2 with three nodes', async (t) => {
  const nameOf = (i) => `node${i}.wk.local`;
  const all = [1, 2, 3].map((i) => create(t, () => ({ WK_MODE: 'release',
    WK_STRESS: true, WK_CLUSTER_NODEID: 1000 + i,
    WK_CLUSTER_SERVERADDR: `${nameOf(i)}:11110`,
    WK_CLUSTER_APIURL: `http://${nameOf(i)}:5001`,
    WK_CLUSTER_INITNODES: [1, 2, 3].map((n) => `100${n}@${nameOf(n)}`).join(' '),
    WK_EXTERNAL_TCPADDR: '127.0.0.1:15100', WK_INTRANET_TCPADDR: '127.0.0.1:15100',
    WK_EXTERNAL_WSADDR: 'ws://127.0.0.1:15200',
    WK_TRACE_PROMETHEUSAPIURL: 'http://prometheus.wk.local:9090',
    WK_TRACE_ENDPOINT: 'http://jaeger.wk.local:4318' })));
  await refusesToStart(all[0], /JINDOU_CLUSTER_PRIVATE_NETWORK=true/);
  all.forEach((box, i) => {
    box.env.JINDOU_CLUSTER_PRIVATE_NETWORK = true;
    publishName(nameOf(i + 1), box.ip);
  });
  await up(all);
  for (const box of all)
    assert.deepEqual(await routeOf(box),
      ['127.0.0.1:15100', 'ws://127.0.0.1:15200', '']);
  await chat(t, all[0], all[2]);

  // Its nginx sends a PROXY header over TCP, and X-Real-IP for WebSocket.
  const [box] = all;
  const tcp = new Client('tcp', 'any');
  const ws = new JsonClient(`ws://${box.ws}`, 'ws', 'any',
    { headers: { 'X-Real-IP': publicIp } });
  t.after(() => [tcp, ws].forEach((x) => x.close()));
  await tcp.open(box.tcp);
  tcp.socket.write(`PROXY TCP4 ${publicIp} ${hostIp} 4711 5100\r\n`);
  tcp.socket.write(tcp.connectFrame());
  assert.equal((await eventually(() => tcp.connack, 'CONNACK')).reason, 1);
  await ws.connect();
  for (const [uid, ip] of [['tcp', publicIp], ['ws', publicIp], ['ann', hostIp]])
    assert.equal(await addressOf(box, uid), ip, uid);
});

test('the Helm chart of v2', async (t) => {
  // The chart replaces the entry point. It calls a link to the node, with v2's flags.
  const command = [image.command[0], '--config=wukongim/wk.yaml',
    '--ignoreMissingConfig=true'];
  const nameOf = (i) =>
    `helm-wukongim-${i}.helm-wukongim-headless.chat.svc.cluster.local`;
  const pod = (i) => create(t, (ip) => ({ POD_NAME: `helm-wukongim-${i}`,
    POD_NAMESPACE: 'chat', POD_IP: ip, WK_CLUSTER_NODEID: i + 1,
    WK_CLUSTER_SERVERADDR_IP: ip, WK_CLUSTER_SERVERADDR: `${ip}:11110`,
    WK_CLUSTER_APIURL: `http://${ip}:5001`,
    WK_EXTERNAL_TCPADDR: `ws://${publicIp}:5100`,
    WK_EXTERNAL_WSADDR: `ws://${publicIp}:5200`,
    ...i > 0 && { WK_CLUSTER_SEED: `1@${nameOf(0)}:11110` } }));
  const route = [`ws://${publicIp}:5100`, `ws://${publicIp}:5200`, ''];

  await t.test('with one replica', async (sub) => {
    const box = pod(0);
    await up([box], healthCheck, command);
    assert.deepEqual(await routeOf(box), route);
    await chat(sub, box);
    await box.stop();
  });

  await t.test('with two replicas, which need the list of nodes', async (sub) => {
    const both = [pod(0), pod(1)];
    await refusesToStart(both[1], /WK_CLUSTER_INITNODES/, command);
    both.forEach((box, i) => {
      box.env.WK_CLUSTER_INITNODES = `1@${nameOf(0)} 2@${nameOf(1)}`;
      box.env.JINDOU_CLUSTER_PRIVATE_NETWORK = true;
      publishName(nameOf(i), box.ip);
    });
    await up(both, healthCheck, command);
    assert.deepEqual(await routeOf(both[1]), route);
    await chat(sub, ...both);
  });
});

test('tgo, with its empty and foreign variables', async (t) => {
  const back = await BackEnd.start(t, undefined, `${hostIp}:8000`);
  publishName('tgo-api');
  const path = '/v1/integrations/wukongim/webhook';
  const box = create(t, () => ({ WK_MODE: 'release', WK_CLUSTER_NODEID: 1001,
    WK_CLUSTER_SERVERADDR: 'wukongim:11110', WK_INTRANET_TCPADDR: 'wukongim:5100',
    WK_CLUSTER_APIURL: 'http://wukongim:5001', WK_EXTERNAL_IP: publicIp,
    WK_EXTERNAL_TCPADDR: '', WK_EXTERNAL_WSADDR: '', WK_EXTERNAL_WSSADDR: '',
    WK_TOKENAUTHON: false, WK_WEBHOOK_HTTPADDR: `http://tgo-api:8000${path}`,
    ENVIRONMENT: 'PRODUCTION', POSTGRES_PASSWORD: 'foreign-secret',
    API_PORT: 8000, API_DOMAIN: '', SSL_MODE: 'none', STORAGE_TYPE: 'local' }));
  await up([box], `${healthCheck} || exit 1`);
  assert.deepEqual(await routeOf(box),
    [`${publicIp}:5100`, `ws://${publicIp}:5200`, '']);
  await chat(t, box);
  await hearsChat(back);
  assert.equal(back.of('msg.notify')[0].url, `${path}?event=msg.notify`);

  // A visitor, whose token is not checked, gets a streamed response.
  const api = await Api.of(box);
  const desk = { channel_id: 'v1-vtr', channel_type: 251 };
  await api.ok('/user/systemuids_add', { uids: ['bot'] });
  await api.ok('/channel', { ...desk, subscribers: ['v1-vtr', 'staff'] });
  const visitor = await logIn(t, box, 'v1-vtr', 'any');
  assert.equal((await visitor.send('help', desk.channel_id, 251)).reason, 1);
  const event = await api.stream(desk, 'answer');
  await api.ok(...event('delta', words('Yes')));
  await api.ok(...event('close'));
  await api.ok('/message/byclientmsgno?'
    + new URLSearchParams({ ...desk, client_msg_no: 'answer' }));
  assert.equal((await api.last(desk)).message_seq, 2);
  const found = await completeSearch(() => api.ok(searchRoute, { uid: 'staff', limit: 20, page: 1,
    payload: { content: 'yes' }, highlights: ['payload.content'] }));
  assert.deepEqual([found.total, JSON.parse(plain(found.messages[0].payload))],
    [1, { type: 1, content: '<mark>Yes</mark>' }]);
  assert.equal((await api.ok('/conversation/syncByChannels',
    { uid: 'staff', channels: [desk], msg_count: 1 })).length, 1);
  await api.ok('/conversations/setUnread', { uid: 'staff', ...desk, unread: 0 });

  // Staff also read and mark the chats of which they are not subscribers.
  const asBoss = async () => (await api.ok('/conversation/syncByChannels',
    { uid: 'boss', channels: [desk], msg_count: 5 }))
    .map((x) => [x.recents.length, x.unread]);
  assert.deepEqual(await asBoss(), [[2, 2]]);
  await api.ok('/conversations/setUnread', { uid: 'boss', ...desk, unread: 0 });
  assert.deepEqual(await asBoss(), [[2, 0]]);
  assert.equal((await api.ok('/channel/messagesync',
    { login_uid: 'boss', ...desk, limit: 5 })).messages.length, 2);

  await api.ok('/conversations/delete', { uid: 'staff', ...desk });
  await api.ok('/channel/subscriber_remove_all', desk);
  await api.ok('/user/device_quit', { uid: 'v1-vtr', device_flag: -1 });
  assert.doesNotMatch(box.output, /foreign-secret/);

  await box.stop();
  box.env.WK_EXTERNAL_WSADDR = 'chat.example:5200';
  await up([box]);
  assert.equal((await routeOf(box))[1], 'chat.example:5200');
});

test('the manual of TangSengDaoDao', async (t) => {
  const back = await GrpcBackEnd.start(t, { address: `${hostIp}:6979` });
  const source = await BackEnd.start(t, undefined, `${hostIp}:8090`);
  source.answer = (x) => x.body.cmd === 'getSystemUIDs' ? ['u_10000'] : 400;
  publishName('tangsengdaodaoserver');
  const box = create(t, () => ({ WK_MODE: 'release', WK_EXTERNAL_IP: publicIp,
    WK_TOKENAUTHON: true, WK_WHITELISTOFFOFPERSON: false, WK_CONVERSATION_ON: true,
    WK_WEBHOOK_GRPCADDR: 'tangsengdaodaoserver:6979', WK_JWT_SECRET: 'console-secret',
    WK_DATASOURCE_ADDR: 'http://tangsengdaodaoserver:8090/v1/datasource',
    WK_DATASOURCE_CHANNELINFOON: true }));
  await up([box]);
  assert.deepEqual(await routeOf(box),
    [`${publicIp}:5100`, `ws://${publicIp}:5200`, '']);
  const ann = await chat(t, box);
  await hearsChat(back);
  await logIn(t, box, 'ben', 'wrong', 2);

  // Only friends can write to each other. Reason 13 is NotInWhitelist.
  const api = await Api.of(box);
  const friends = { channel_id: 'cat', channel_type: 1, uids: ['ann'] };
  const reason = async (to) => (await ann.send('hi', to)).reason;
  assert.equal(await reason('cat'), 13);
  await api.ok('/channel/whitelist_add', friends);
  assert.deepEqual([await reason('cat'), await reason('ben')], [1, 13]);
  await api.ok('/channel/whitelist_remove', friends);
  assert.equal(await reason('cat'), 13);
  await eventually(async () => await reason('u_10000') === 1,
    'the system account of the data source', 30_000);
  assert.equal(source.requests[0].url, '/v1/datasource');

  // Its search sends every field, and the keyword for both keys.
  await api.ok('/message/send', { ...team, from_uid: 'ann',
    payload: base64('{"type":8,"name":"季度报告.pdf"}') });
  const { messages } = await completeSearch(() => api.ok(searchRoute, { uid: 'cat', from_uid: '',
    payload: { content: '度报', name: '度报' }, payload_types: null, topic: '',
    channel_id: '', channel_type: 0, start_time: 0, end_time: 0, limit: 100,
    page: 1, highlights: ['payload.content', 'payload.name'] }));
  assert.deepEqual(messages.map((x) => JSON.parse(plain(x.payload)).name),
    ['季<mark>度报</mark>告.pdf']);
  assert.doesNotMatch(box.output, /console-secret/);
});

test('Octo, with its wk.yaml and its manager token', async (t) => {
  const back = await GrpcBackEnd.start(t, { address: `${hostIp}:6980` });
  publishName('octo-server');
  const token = 'octo-hush';
  const box = create(t, () => ({ WK_MODE: 'debug', WK_MANAGERTOKEN: token,
    WK_EXTERNAL_IP: publicIp, WK_EXTERNAL_TCPADDR: '', WK_EXTERNAL_WSSADDR: '',
    WK_EXTERNAL_WSADDR: 'ws://octo.example:28080/ws' }));
  writeFileSync(join(box.volume, 'wk.yaml'), `mode: release
tokenAuthOn: true
conversation: {on: true}
monitor: {on: true, addr: "0.0.0.0:5300"}
external: {ip: "127.0.0.1", tcpAddr: "", wsAddr: "", wssAddr: ""}
webhook: {grpcAddr: "octo-server:6980"}
`, { mode: 0o444 });
  box.token = token;
  await up([box], 'wget -q -O - --header="token: $WK_MANAGERTOKEN" '
    + 'http://localhost:5001/health >/dev/null 2>&1');
  assert.equal((await box.exec(healthCheck)).code, 0);
  assert.deepEqual(await routeOf(box),
    [`${publicIp}:5100`, 'ws://octo.example:28080/ws', '']);
  for (const wrong of ['', 'octo'])
    assert.equal((await (await Api.of(box)).as(wrong).unchecked('/varz')).status, 401);
  await chat(t, box);
  await hearsChat(back);
  await logIn(t, box, 'ben', 'wrong', 2);
  await logIn(t, box, '____manager', token);

  const backup = await box.exec('jindou-node --wukongim --backup-to copy');
  assert.equal(backup.code, 0, backup.output);
  await box.stop();
  assert.ok(!box.output.includes(token));
  assert.equal((await box.exec(`grep -r --exclude=reserve ${token} .`)).code, 1);
});
