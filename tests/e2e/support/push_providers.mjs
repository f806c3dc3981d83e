// Stand-ins for a Web Push service, APNs, its sandbox, FCM and Google's token service. Each is a
// TLS server on loopback that accepts every request and records it.
//
//   const providers = await PushProviders.start();
//   const node = await NodeProcess.start(...providers.options());
//   const device = providers.device('webpush');   // pass device.registration to /push/register
//   device.answers.push({ status: 410 });         // optional: the next responses
//   const push = await device.next();             // push.title, .body, .tag, .data, .badge
//   providers.close();
import { execFileSync } from 'node:child_process';
import { createECDH, generateKeyPairSync, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createSecureServer } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { decrypt } from 'http_ece';

import { eventually } from './eventually.mjs';

/** A response of APNs with an error. */
export const apnsError = (status, reason, more = {}) => ({ status, body: { reason, ...more } });

/** A response of FCM with an error. Without `errorCode`, it has no details. */
export const fcmError = (code, status, errorCode) => ({ status: code, body: { error: {
  code, status, message: 'A text for people.',
  details: errorCode && [{ '@type': 'type.googleapis.com/google.firebase.fcm.v1.FcmError', errorCode }],
} } });

/** One provider. It speaks HTTP/2 and HTTP/1.1. */
export class StandIn {
  /** All requests: { path, headers, bytes, version, connection, time }. */
  requests = [];
  /** The number of connections so far, and the open sessions of HTTP/2. */
  connections = 0;
  sessions = new Set();
  /**
   * The next responses, and the one that follows them. A response is { status, headers, body },
   * 'hang', 'reset', or a function of the request that returns one of these or a promise.
   */
  answers = [];
  answer = { status: 200 };
  /** Returns the device that a request is for. */
  deviceOf = () => undefined;
  #sockets = new Set();

  static async start(tls, settings = {}) {
    const self = new StandIn();
    self.server = createSecureServer({ ...tls, allowHTTP1: true, settings },
      (request, response) => self.#receive(request, response));
    self.server.on('connection', (socket) => {
      self.connections += 1;
      self.#sockets.add(socket);
      socket.on('close', () => self.#sockets.delete(socket));
    });
    self.server.on('session', (session) => {
      self.sessions.add(session);
      session.on('close', () => self.sessions.delete(session));
    });
    await once(self.server.listen(0, '127.0.0.1'), 'listening');
    self.port = self.server.address().port;
    self.url = `https://127.0.0.1:${self.port}`;
    return self;
  }

  #receive(request, response) {
    const [parts, connection] = [[], request.socket.remotePort];
    request.on('error', () => {}).on('data', (part) => parts.push(part)).on('end', async () => {
      // With HTTP/2, this event also comes if the node is killed in the middle of the request.
      if (request.aborted)
        return;
      const seen = { path: request.url, headers: request.headers, bytes: Buffer.concat(parts),
        version: request.httpVersion, connection, session: request.stream?.session, time: Date.now() };
      const device = this.deviceOf(seen);
      this.requests.push(seen);
      device?.requests.push(seen);
      let answer = device?.answers.shift() ?? this.answers.shift() ?? this.answer;
      if (typeof answer === 'function')
        answer = await answer(seen);
      if (answer === 'reset')
        (request.stream ?? request.socket).destroy(new Error('reset'));
      else if (answer !== 'hang')
        response.writeHead(answer.status, answer.headers)
          .end(typeof answer.body === 'object' ? JSON.stringify(answer.body) : answer.body);
    });
  }

  /** Ends all connections. The requests that hang get no response. */
  hangUp() {
    for (const socket of this.#sockets)
      socket.destroy();
  }

  close() {
    this.server.close();
    this.hangUp();
  }
}

/** A browser or a phone. */
class Device {
  requests = [];
  /** The next responses to this device's pushes, as for a `StandIn`. */
  answers = [];
  #taken = 0;

  /** `registration` has the fields for /push/register. `read` decodes a request. */
  constructor(registration, read) {
    Object.assign(this, { registration, read });
  }

  /** All pushes so far: { title, body, tag, data, badge, json, request }. */
  get pushes() {
    return this.requests.map((request) => ({ ...this.read(request), request }));
  }

  /** Waits for the first push that no earlier call has returned. */
  async next() {
    const index = this.#taken++;
    const request = await eventually(() => this.requests[index], `push number ${index + 1}`);
    return { ...this.read(request), request };
  }
}

function readApns({ bytes }) {
  const json = JSON.parse(bytes);
  const { aps, ...data } = json;
  return { ...aps.alert, tag: aps['thread-id'], badge: aps.badge, data, json };
}

function readFcm({ bytes }) {
  const json = JSON.parse(bytes);
  const { data: all, android, apns } = json.message;
  const { title, body, tag } = android.notification ?? { ...all, body: all.message ?? all.body };
  const copies = ['title', 'body', 'message', 'tag', 'badge', 'msg_id', 'channelId'];
  const data = Object.fromEntries(Object.entries(all).filter(([name]) => !copies.includes(name)));
  return { title, body, tag, data, badge: apns.payload.aps.badge, json };
}

export function makeTls(folder) {
  execFileSync('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes',
    '-subj', '/CN=push', '-addext', 'subjectAltName=IP:127.0.0.1,DNS:localhost', '-keyout', 'tls.key',
    '-out', 'tls.pem'], { cwd: folder, stdio: 'ignore' });
  return { key: readFileSync(join(folder, 'tls.key')), cert: readFileSync(join(folder, 'tls.pem')) };
}

const pemOf = (pair) => pair.privateKey.export({ type: 'pkcs8', format: 'pem' });

/** All stand-ins (`webpush`, `apns`, `sandbox`, `fcm`, `oauth`), and the key files for a node. */
export class PushProviders {
  folder = mkdtempSync(join(tmpdir(), 'jindou-push-'));
  tls = makeTls(this.folder);
  /** The public keys, by file name. */
  keys = {};
  #devices = new Map();

  /** `apnsSettings` are the first HTTP/2 settings of the sandbox and of APNs. */
  static async start(apnsSettings = {}) {
    const self = new PushProviders();
    for (const name of ['webpush', 'apns', 'sandbox', 'fcm', 'oauth'])
      self[name] = await StandIn.start(self.tls, ['apns', 'sandbox'].includes(name) ? apnsSettings : {});
    for (const one of [self.webpush, self.apns, self.sandbox])
      one.deviceOf = ({ path }) => self.#devices.get(path.split('/').at(-1));
    self.fcm.deviceOf = ({ bytes }) => {
      const { token, fid } = JSON.parse(bytes).message;
      return self.#devices.get(token ?? fid);
    };
    self.webpush.answer = { status: 201 };
    self.oauth.answer = () => ({ status: 200, body: {
      access_token: `access-${self.oauth.requests.length}`, expires_in: 3599, token_type: 'Bearer' } });
    for (const name of ['web.key', 'apns.p8', 'sandbox.p8'])
      self.writeKey(name);
    return self;
  }

  path(name) {
    return join(this.folder, name);
  }

  /** Writes a new P-256 key into the file `name`. */
  writeKey(name) {
    const pair = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    this.keys[name] = pair.publicKey;
    writeFileSync(this.path(name), pemOf(pair), { mode: 0o600 });
  }

  #writeServiceAccount() {
    const pair = generateKeyPairSync('rsa', { modulusLength: 2048 });
    this.keys['fcm.json'] = pair.publicKey;
    writeFileSync(this.path('fcm.json'), JSON.stringify({
      type: 'service_account', project_id: 'chat-1', private_key_id: 'key-1', private_key: pemOf(pair),
      client_email: 'push@chat-1.example', token_uri: `${this.oauth.url}/token`,
    }, null, 2), { mode: 0o600 });
  }

  /**
   * Returns the options that turn on the named providers, and point all addresses to the
   * stand-ins. The entries of `changes` replace or add options of the section `push`.
   */
  options(names = ['webpush', 'apns', 'fcm'], changes = {}) {
    if (names.includes('fcm') && !this.keys['fcm.json'])
      this.#writeServiceAccount();
    const of = {
      webpush: { 'web-key-file': this.path('web.key'), 'web-contact': 'mailto:ops@chat.example',
        'web-url': 'https://chat.example/app' },
      apns: { 'apns-key-file': this.path('apns.p8'), 'apns-key-id': 'KEY0000001', 'apns-team-id': 'TEAM000001',
        'apns-topic': 'com.example.chat', 'apns-sandbox-key-file': this.path('sandbox.p8'),
        'apns-sandbox-key-id': 'KEY0000002' },
      fcm: { 'fcm-key-file': this.path('fcm.json') },
    };
    const all = Object.assign({
      'ca-file': this.path('tls.pem'), 'web-hosts': `127.0.0.1:${this.webpush.port}`,
      'private-networks': '127.0.0.1', 'apns-url': this.apns.url, 'apns-sandbox-url': this.sandbox.url,
      'fcm-url': this.fcm.url,
    }, ...names.map((name) => of[name]), changes);
    return Object.entries(all).map(([name, value]) => `--push.${name}=${value}`);
  }

  /** Returns a new device of `provider`. `fields` are further fields of its registration. */
  device(provider, { useFid = false, origin = this.webpush.url, ...fields } = {}) {
    const id = randomBytes(32).toString('hex');
    const device = provider === 'webpush'
      ? browserDevice(`${origin}/send/${id}`, fields)
      : new Device({ provider, [useFid ? 'fid' : 'token']: id, ...fields }, provider === 'fcm' ? readFcm : readApns);
    this.#devices.set(id, device);
    return device;
  }

  close() {
    for (const one of [this.webpush, this.apns, this.sandbox, this.fcm, this.oauth])
      one.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

function browserDevice(token, fields) {
  const [privateKey, authSecret] = [createECDH('prime256v1'), randomBytes(16).toString('base64url')];
  const p256dh = privateKey.generateKeys().toString('base64url');
  return new Device({ provider: 'webpush', token, p256dh, auth: authSecret, ...fields }, ({ bytes }) => {
    const text = decrypt(bytes, { version: 'aes128gcm', privateKey, authSecret });
    const json = JSON.parse(text);
    return { ...json.notification, json, text };
  });
}
