// What a node sends to Web Push, APNs and FCM, and what it does with each response. All providers
// are stand-ins on loopback. Unit tests check the delays of the retries.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { after, before, describe, it } from 'node:test';
import { setTimeout } from 'node:timers/promises';

import { jwtVerify } from 'jose';

import { base64 } from '../support/api.mjs';
import { fcmSchema } from '../support/fcm_schema.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { apnsError, fcmError, PushProviders } from '../support/push_providers.mjs';
import { settle } from '../support/settle.mjs';

let providers, node, google;
let users = 0;

const optionsWith = (changes) =>
  providers.options(undefined, { 'preview-on': true, interval: '0s',
    'apns-topic': 'com.example.chat, com.example.driver', ...changes });

async function restartWith(changes) {
  await node.stop();
  node.options = optionsWith(changes);
  await node.run();
}

/** Registers the devices for a new user, and returns the uid. */
async function userWith(...devices) {
  const uid = `user${++users}`;
  await Promise.all(devices.map((x) => node.must('/push/register', { uid, ...x.registration })));
  return uid;
}

const send = (uid, content = 'Hello') => node.must('/message/send', { header: { red_dot: 1 },
  from_uid: 'ann', channel_id: uid, channel_type: 1, payload: base64(JSON.stringify({ type: 1, content })) });

/** Returns the push that a message causes on a new device. */
async function pushTo(provider, fields, content) {
  const device = providers.device(provider, fields);
  const uid = await userWith(device);
  await send(uid, content);
  return { ...await device.next(), uid, ...device.registration };
}

const attempts = (provider, result) => `jindou_push_attempts_total{provider="${provider}",result="${result}"}`;

/** Runs `action`, and waits until the metric has risen by `count`. */
async function raises(metric, action, count = 1) {
  const expected = await node.metric(metric) + count;
  await action();
  await eventually(async () => await node.metric(metric) >= expected, `${metric} to reach ${expected}`);
}

/** Sends a message to a new device, whose provider responds with `answers`. */
async function attempt(provider, answers, result, requests = 0) {
  const device = providers.device(provider);
  device.answers.push(...answers);
  const uid = await userWith(device);
  await raises(attempts(provider, result), () => send(uid));
  await eventually(() => device.requests.length >= requests, `${requests} requests`);
  return { device, uid };
}

/** Gives `count` new devices one push each, and waits until all have `result`. */
async function burst(provider, count, result = 'sent', fields = {}) {
  const devices = Array.from({ length: count }, () => providers.device(provider, fields));
  const uids = await Promise.all(Array.from({ length: count / 10 },
    (_, i) => userWith(...devices.slice(10 * i, 10 * i + 10))));
  const start = () => Promise.all(uids.map((uid) => send(uid)));
  await (result ? raises(attempts(provider, result), start, count) : start());
  return devices;
}

function assertHeaders({ request }, expected) {
  for (const [name, value] of Object.entries(expected))
    assert.equal(request.headers[name], value, name);
}

/** Asserts that `time` was `seconds` in the future at a moment since the start of this test. */
function assertAhead(time, seconds) {
  const then = Number(time) - seconds;
  assert.ok(then >= Math.floor(performance.timeOrigin / 1000) && then <= Date.now() / 1000 + 1, `${time}`);
}

const verifyApns = ({ request }, keyFile) => jwtVerify(/^bearer (.*)/.exec(request.headers.authorization)[1],
  providers.keys[keyFile], { algorithms: ['ES256'], issuer: 'TEAM000001' });

const apnsPayload = ({ tag, data }) => ({ ...data, aps: {
  alert: { title: 'ann', body: 'Hello' }, badge: 1, sound: 'default', 'mutable-content': 1, 'thread-id': tag } });

before(async () => {
  google = fcmSchema();
  // Like APNs, the stand-in allows one stream until it has seen a request. The sandbox keeps that limit.
  providers = await PushProviders.start({ maxConcurrentStreams: 1 });
  providers.apns.server.on('session', (session) =>
    session.once('stream', () => session.settings({ maxConcurrentStreams: 1000 })));
  node = await NodeProcess.start(...optionsWith());
});

after(async () => {
  await node?.discard();
  providers?.close();
});

describe('the request', () => {
  it('to Web Push is encrypted and signed', async () => {
    const push = await pushTo('webpush');
    assertHeaders(push, { ttl: '86400', urgency: 'high', 'content-encoding': 'aes128gcm', topic: undefined });
    assert.deepEqual(push.json, { web_push: 8030, notification: { title: 'ann', body: 'Hello', tag: push.tag,
      data: push.data, navigate: 'https://chat.example/app#channel_id=ann&channel_type=1' } });
    assert.equal(push.data.uid, push.uid);
    assert.equal(push.request.bytes.readUInt32BE(16), 4096);
    const [, token, key] = /^vapid t=(\S+), k=(\S+)$/.exec(push.request.headers.authorization);
    const publicKey = providers.keys['web.key'];
    assert.equal(key, publicKey.export({ type: 'spki', format: 'der' }).subarray(-65).toString('base64url'));
    assert.equal(key, (await node.must('/push/info', {})).web_key);
    const { payload } = await jwtVerify(token, publicKey,
      { algorithms: ['ES256'], audience: providers.webpush.url, subject: 'mailto:ops@chat.example' });
    assertAhead(payload.exp, 12 * 3600);
    assertHeaders(await pushTo('webpush'), { authorization: push.request.headers.authorization });
  });

  it('to APNs uses HTTP/2 and the key of its environment', async () => {
    for (const [sandbox, server, keyFile, kid] of [[0, providers.apns, 'apns.p8', 'KEY0000001'],
      [1, providers.sandbox, 'sandbox.p8', 'KEY0000002']]) {
      const push = await pushTo('apns', { sandbox });
      assert.deepEqual(server.requests, [push.request]);
      assertHeaders(push, { ':method': 'POST', ':path': `/3/device/${push.token}`, 'apns-push-type': 'alert',
        'apns-topic': 'com.example.chat', 'apns-priority': '10', 'apns-collapse-id': push.tag });
      assertAhead(push.request.headers['apns-expiration'], 24 * 3600);
      assert.deepEqual(push.json, apnsPayload(push));
      const { payload, protectedHeader } = await verifyApns(push, keyFile);
      assert.deepEqual(protectedHeader, { alg: 'ES256', kid });
      assertAhead(payload.iat, 0);
    }
  });

  it('to FCM waits while Google gives no access token', async () => {
    providers.oauth.answers.push({ status: 400, body: { error: 'invalid_grant' } });
    await attempt('fcm', [], 'retried');
    assert.equal(await node.metric('jindou_push_credentials_failed_total'), 1);
    assert.equal(providers.fcm.requests.length, 0);
    await restartWith();
  });

  it('for an access token is signed, and serves many pushes', async () => {
    await burst('fcm', 10);
    const [, request, ...more] = providers.oauth.requests;
    assert.deepEqual(more, []);
    assertHeaders({ request }, { 'content-type': 'application/x-www-form-urlencoded' });
    const form = new URLSearchParams(request.bytes.toString());
    assert.equal(form.get('grant_type'), 'urn:ietf:params:oauth:grant-type:jwt-bearer');
    const { payload } = await jwtVerify(form.get('assertion'), providers.keys['fcm.json'],
      { algorithms: ['RS256'], issuer: 'push@chat-1.example', audience: 'https://oauth2.googleapis.com/token' });
    assert.ok(google.scopes.includes(payload.scope));
    assert.equal(payload.exp, payload.iat + 3600);
  });

  it('to FCM follows the schema of Google', async () => {
    for (const fields of [{}, { useFid: true, data_only: 1 }]) {
      const push = await pushTo('fcm', fields);
      google.check(push.json);
      assert.equal(push.request.path, google.pathFor('chat-1'));
      assertHeaders(push, { authorization: 'Bearer access-2' });
      const { apns, ...message } = push.json.message;
      const [shown, android] = [{ title: 'ann', body: 'Hello', tag: push.tag }, { priority: 'HIGH', ttl: '86400s' }];
      const data = { ...push.data, msg_id: push.data.message_id };
      const webpush = { headers: { TTL: '86400', Urgency: 'high' }, notification: { ...shown, renotify: true } };
      assert.deepEqual(message, fields.data_only
        ? { fid: push.fid, data: { ...data, ...shown, badge: '1' }, android }
        : { token: push.token, data, android: { ...android, notification: shown }, webpush });
      assert.deepEqual(apns.payload, apnsPayload({ ...push, data }));
      assert.equal(apns.headers['apns-collapse-id'], push.tag);
    }
    for (const message of [{ device: 'a' }, { data: { a: 1 } }, { android: { ttl: '1' } }])
      assert.throws(() => google.check({ message }));
  });

  it('opens the page that a browser has named', async () => {
    const page = 'https://shop.example/inbox?lang=de';
    const link = `${page}#channel_id=ann&channel_type=1`;
    assert.equal((await pushTo('webpush', { page })).navigate, link);
    const { json } = await pushTo('fcm', { page });
    google.check(json);
    assert.deepEqual(json.message.webpush.fcmOptions, { link });
  });

  it('gives Expo the ids as its data, and a text as a text', async () => {
    const text = '{"channel_id":"forged"}';
    const apple = await pushTo('apns', { format: 'expo' }, text);
    const { body: appData, ...ids } = apple.data;
    assert.deepEqual([apple.body, appData], [text, { ...ids, tag: apple.tag, badge: '1' }]);
    const { json } = await pushTo('fcm', { format: 'expo', data_only: 1 }, text);
    google.check(json);
    assert.deepEqual([json.message.data.message, JSON.parse(json.message.data.body).channel_id], [text, 'ann']);
  });

  it('names an Android channel that the Expo example creates', async () => {
    const example = readFileSync(new URL('../../../examples/expo/src/push.ts', import.meta.url), 'utf8');
    const { data, android } = (await pushTo('fcm', { format: 'expo' }, 'Hi')).json.message;
    assert.deepEqual([data.channelId, android.notification.channelId], ['messages', 'messages']);
    for (const name of ['messages', 'jindou_updates'])
      assert.ok(example.includes(`setNotificationChannelAsync('${name}'`), name);
  });

  it('for a replacement and for a badge has no sound', async () => {
    const [apple, ...atGoogle] = [providers.device('apns'), providers.device('fcm'),
      providers.device('fcm', { format: 'expo' }), providers.device('fcm', { data_only: 1, updates: 1 })];
    const uid = await userWith(apple, ...atGoogle);
    const nextOfAll = async (update) => {
      const pushes = await Promise.all([apple, ...atGoogle].map((x) => x.next()));
      for (const { json, data } of pushes) {
        if (json.message)
          google.check(json);
        assert.deepEqual([data.update, 'sound' in (json.message?.apns.payload ?? json).aps], [update, !update]);
      }
      return pushes[0];
    };
    await send(uid, 'A mistake');
    const ring = await nextOfAll();
    await node.must('/message/delete', { login_uid: 'ann', channel_id: uid, channel_type: 1, message_seqs: [1] });
    const replacement = await nextOfAll('replace');
    assertHeaders(replacement, { 'apns-collapse-id': ring.tag });
    assert.equal(replacement.body, 'New message');
    await send(uid);
    await nextOfAll();
    await node.must('/conversations/clearUnread', { uid, channel_id: 'ann', channel_type: 1 });
    assert.deepEqual((await nextOfAll('badge')).json.aps, { badge: 0 });
  });

  it('for a badge is not kept for an offline iPhone while another chat is unread', async () => {
    const devices = [providers.device('apns'), providers.device('fcm')];
    const uid = await userWith(...devices);
    const areKept = async () => (await Promise.all(devices.map((x) => x.next())))
      .map(({ json, request }) => (json.message?.apns ?? request).headers['apns-expiration'] !== '0');
    for (const from_uid of ['ann', 'cem']) {
      await node.must('/message/send', { header: { red_dot: 1 }, from_uid, channel_id: uid, channel_type: 1,
        payload: base64('{"type":1}') });
      assert.deepEqual(await areKept(), [true, true]);
    }
    for (const [channel_id, isKept] of [['ann', false], ['cem', true]]) {
      await node.must('/conversations/clearUnread', { uid, channel_id, channel_type: 1 });
      assert.deepEqual(await areKept(), [isKept, isKept], channel_id);
    }
  });

  it('has a badge that leaves out an archived chat, and counts a marked one', async () => {
    const device = providers.device('apns');
    const uid = await userWith(device);
    const chat = { uid, channel_id: 'ann', channel_type: 1 };
    const badge = async () => (await device.next()).json.aps.badge;
    await send(uid);
    assert.equal(await badge(), 1);
    await node.must('/conversation/settings', { ...chat, archived: 1 });
    assert.equal(await badge(), 0);
    await node.must('/conversations/clearUnread', chat);
    await node.must('/conversation/settings', { ...chat, archived: 0, marked_unread: 1 });
    await node.must('/message/send', { header: { red_dot: 1 }, from_uid: 'cem', channel_id: uid, channel_type: 1,
      payload: base64('{"type":1}') });
    assert.equal(await badge(), 2);
  });

  it('has no preview of a custom type whose content is itself JSON', async () => {
    const device = providers.device('apns');
    await node.must('/message/send', { header: { red_dot: 1 }, from_uid: 'ann', channel_id: await userWith(device),
      channel_type: 1, payload: base64(JSON.stringify({ type: 100, content: '{"order":7}' })) });
    assert.equal((await device.next()).body, 'New message');
  });

  it('is cut to the size that its provider takes', async () => {
    // JSON needs six bytes for each of these characters.
    const content = '\u0001'.repeat(500);
    for (const [provider, most] of [['webpush', 2600], ['apns', 2600], ['fcm', 3900]]) {
      const { json, body } = await pushTo(provider, {}, content);
      const size = JSON.stringify(json.message ? { ...json.message, token: undefined } : json).length;
      assert.ok(size <= most && size > most - 18 && content.startsWith(body), `${provider}: ${size}`);
    }
  });
});

describe('the response', () => {
  const later = { 'retry-after': '120' };
  const table = {
    webpush: {
      sent: [{ status: 202, body: 'x'.repeat(5000) }],
      removed: [{ status: 404 }, { status: 410 }],
      rested: [{ status: 401 }, { status: 403 }],
      retried: [{ status: 429, headers: later }, { status: 406, headers: later }, { status: 503, headers: later }],
      dropped: [{ status: 400 }, { status: 413 }],
    },
    apns: {
      removed: [() => apnsError(410, 'Unregistered', { timestamp: Date.now() + 1000 })],
      rested: [apnsError(400, 'BadDeviceToken'), apnsError(400, 'DeviceTokenNotForTopic')],
      retried: [apnsError(429, 'TooManyRequests'), apnsError(503, 'ServiceUnavailable')],
      dropped: [apnsError(410, 'Unregistered', { timestamp: 1000 }), apnsError(403, 'InvalidProviderToken')],
    },
    fcm: {
      removed: [fcmError(404, 'NOT_FOUND', 'UNREGISTERED')],
      rested: [fcmError(403, 'PERMISSION_DENIED', 'SENDER_ID_MISMATCH'),
        fcmError(400, 'INVALID_ARGUMENT', 'INVALID_ARGUMENT')],
      retried: [fcmError(429, 'RESOURCE_EXHAUSTED', 'QUOTA_EXCEEDED'),
        { ...fcmError(503, 'UNAVAILABLE', 'UNAVAILABLE'), headers: later }],
      dropped: [fcmError(404, 'NOT_FOUND'), fcmError(401, 'UNAUTHENTICATED', 'THIRD_PARTY_AUTH_ERROR')],
    },
  };
  const skipped = (cause) => `jindou_push_skipped_total{cause="${cause}"}`;
  /** Checks what the next message to the same device causes. */
  const afterwards = {
    removed: (uid) => raises(skipped('no_device'), () => send(uid)),
    rested: (uid) => raises(skipped('resting'), () => send(uid)),
    dropped: (uid, provider) => raises(attempts(provider, 'sent'), () => send(uid)),
  };

  for (const [provider, results] of Object.entries(table))
    it(`of ${provider} decides what happens to the push and the registration`, async () => {
      for (const [result, answers] of Object.entries(results))
        for (const answer of answers) {
          const { device, uid } = await attempt(provider, [answer], result, 1);
          await settle(node);
          assert.equal(device.requests.length, 1);
          await afterwards[result]?.(uid, provider);
        }
    });

  it('is not followed if it is a redirect', async () => {
    const count = providers.sandbox.requests.length;
    await attempt('webpush', [{ status: 307, headers: { location: `${providers.sandbox.url}/a` } }], 'dropped');
    assert.equal(providers.sandbox.requests.length, count);
  });

  it('ExpiredProviderToken renews the token, but not twice in 20 minutes', async () => {
    const expired = apnsError(403, 'ExpiredProviderToken');
    const [first, second] = (await attempt('apns', [expired], 'sent', 2)).device.pushes;
    assert.notEqual(second.request.headers.authorization, first.request.headers.authorization);
    await verifyApns(second, 'apns.p8');
    assert.equal((await attempt('apns', [expired], 'dropped')).device.requests.length, 1);
  });

  it('401 of FCM renews the access token, and the push is repeated once', async () => {
    const expired = fcmError(401, 'UNAUTHENTICATED');
    const tokensOf = ({ device }) => device.requests.map((x) => x.headers.authorization);
    assert.deepEqual(tokensOf(await attempt('fcm', [expired], 'sent', 2)), ['Bearer access-2', 'Bearer access-3']);
    assert.deepEqual(tokensOf(await attempt('fcm', [expired, expired], 'dropped')),
      ['Bearer access-3', 'Bearer access-4']);
  });

  it('causes a retry if it never comes', async () => {
    // The node repeats a request at once if an old connection has failed.
    for (const provider of ['webpush', 'apns', 'fcm'])
      await attempt(provider, ['reset', 'reset', 'reset'], 'retried');
    assert.doesNotMatch(node.output, /[0-9a-f]{64}|access-\d|eyJ/);
  });
});

describe('the connections', () => {
  // A restart ends the retries of the earlier tests.
  before(() => restartWith());

  it('to APNs are at most two while the server allows one stream', async () => {
    let [running, most] = [0, 0];
    providers.sandbox.answer = async () => {
      most = Math.max(most, ++running);
      await setTimeout(5);
      running -= 1;
      return { status: 200 };
    };
    await burst('apns', 20, 'sent', { sandbox: 1 });
    assert.ok(most <= 2, `${most} requests at a time`);
  });

  it('to APNs start with a limit of one stream, and then carry many requests', async () => {
    await burst('apns', 20);
    const held = [];
    providers.apns.answer = () => new Promise((done) => {
      if (held.push(done) === 20)
        held.forEach((x) => x({ status: 200 }));
    });
    await burst('apns', 20);
    providers.apns.answer = { status: 200 };
  });

  it('to APNs are replaced after a GOAWAY, and no push is lost', async () => {
    const count = providers.apns.connections;
    providers.apns.answers.push(...Array.from({ length: 30 }, (_, i) => ({ session }) => {
      if (i % 10 === 0)
        session.close();
      return { status: 200 };
    }));
    const devices = await burst('apns', 40);
    assert.ok(devices.every((x) => x.requests.length > 0));
    await pushTo('apns');
    assert.ok(providers.apns.connections > count);
  });

  it('to APNs are replaced for a reloaded key', async () => {
    const old = await pushTo('apns');
    providers.writeKey('apns.p8');
    node.child.kill('SIGHUP');
    await node.says(/\[node-reloaded\]/);
    const fresh = await pushTo('apns');
    assert.notEqual(fresh.request.session, old.request.session);
    await verifyApns(fresh, 'apns.p8');
    await eventually(() => !providers.apns.sessions.has(old.request.session), 'the end of the old connection');
    writeFileSync(providers.path('apns.p8'), 'no key');
    node.child.kill('SIGHUP');
    await node.says(/\[node-reload-failed\].*push\.apns-key-file/);
    await verifyApns(await pushTo('apns'), 'apns.p8');
    providers.writeKey('apns.p8');
  });

  it('to a provider that hangs delay no other provider', async () => {
    const count = providers.apns.requests.length;
    let release;
    const released = new Promise((done) => { release = done; });
    providers.apns.answer = () => released;
    await burst('apns', 70, null);
    await eventually(() => providers.apns.requests.length >= count + 64, 'all requests that APNs may get');
    await Promise.all([pushTo('webpush'), pushTo('fcm')]);
    release({ status: 200 });
  });
});

describe('an iOS app', () => {
  it('gets its own topic, while the operator lists it', async () => {
    const topic = 'com.example.driver';
    const push = await pushTo('apns', { topic });
    assertHeaders(push, { 'apns-topic': topic });
    await restartWith({ 'apns-topic': 'com.example.chat' });
    await raises(attempts('apns', 'dropped'), () => send(push.uid));
    assert.equal(providers.apns.requests.filter((x) => x.headers['apns-topic'] === topic).length, 1);
  });
});

describe('an endpoint', () => {
  let device, uid;
  const refused = 'jindou_push_addresses_refused_total';

  before(async () => {
    device = providers.device('webpush');
    uid = await userWith(device);
  });

  for (const [name, changes] of [['with a private address', { 'private-networks': '' }],
    ['that push.web-hosts no longer lists', { 'web-hosts': '' }]])
    it(`${name} gets no connection`, async () => {
      await restartWith(changes);
      const count = providers.webpush.connections;
      await raises(refused, () => raises(attempts('webpush', 'dropped'), () => send(uid)));
      assert.equal(providers.webpush.connections, count);
    });

  it('is reached through push.proxy, as are the other providers', async (t) => {
    const ports = new Set();
    const proxy = createServer().on('connect', (request, socket) => {
      const port = Number(request.url.split(':')[1]);
      ports.add(port);
      const server = connect(port, '127.0.0.1', () => socket.write('HTTP/1.1 200 OK\r\n\r\n'));
      socket.on('error', () => server.destroy()).pipe(server).on('error', () => socket.destroy()).pipe(socket);
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    t.after(() => proxy.close().closeAllConnections());
    await restartWith({ 'private-networks': '', proxy: `http://127.0.0.1:${proxy.address().port}` });
    await Promise.all(['webpush', 'apns', 'fcm'].map((x) => pushTo(x)));
    assert.deepEqual(ports, new Set(['webpush', 'apns', 'fcm', 'oauth'].map((x) => providers[x].port)));
  });
});
