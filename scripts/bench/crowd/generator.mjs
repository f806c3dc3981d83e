// One process of the crowd benchmark. It holds the connections of many users who only log in.
// They share one key and decrypt nothing, to leave the processors to the nodes.
import { Agent, request } from 'node:http';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls, createSecureContext } from 'node:tls';

import { Client, type } from '../../../tests/e2e/support/client5.mjs';
import { signJwt } from '../../../tests/e2e/support/jwt.mjs';

// The behaviour of the SDKs.
const connackMs = 5_000;
const retryMs = 3_000;

const template = new Client('', '', { deviceFlag: 1 });
template.keys = { clientKey: template.keys.clientKey };
// Browsers and phones offer X25519. Without this setting, the system's OpenSSL configuration
// would choose, and P-384 costs the node several times as much.
const secureContext = createSecureContext({ ca: [], ecdhCurve: 'X25519' });
const readBuffer = Buffer.alloc(4096);
// The conversation syncs share their connections, as they do behind a proxy.
const agent = new Agent({ keepAlive: true, maxSockets: 32 });

let settings;
let users = [];
let closedByNode = 0;

/** The reason code follows the header, the server's version and the time difference. */
const isAccepted = (bytes) => bytes[0] >> 4 === type.connack && bytes[11] === 1;

const waiting = [];

function startSome() {
  waiting.splice(0, 100).forEach((start) => start());
  if (waiting.length > 0)
    setImmediate(startSome);
}

/** A real client writes as soon as it is connected, so the event loop must keep running. */
const ownTurn = () => new Promise((start) => {
  if (waiting.push(start) === 1)
    setImmediate(startSome);
});

async function tryLogin(user, node) {
  await ownTurn();
  return new Promise((done) => {
    const [host, port] = node.address.split(':');
    const callback = (_, bytes) => {
      if (user.socket === socket)
        return;
      if (!isAccepted(bytes)) {
        socket.destroy();
        return;
      }
      clearTimeout(timer);
      user.socket = socket;
      done(true);
    };
    const options = { host, port: Number(port), localAddress: user.localAddress,
      onread: { buffer: readBuffer, callback } };
    const socket = settings.tls
      ? connectTls({ ...options, secureContext, rejectUnauthorized: false }) : connect(options);
    const timer = setTimeout(() => socket.destroy(), connackMs);
    socket.on('error', () => {}).on('close', () => {
      clearTimeout(timer);
      if (user.socket === socket) {
        user.socket = undefined;
        ++closedByNode;
      }
      done(false);
    }).write(user.frame);
  });
}

const trySync = (user, node) => new Promise((done) => {
  request(`http://${node.clientApi}/conversation/sync`, { agent, method: 'POST',
    headers: { authorization: `Bearer ${user.token}`, 'content-type': 'application/json' } },
  (res) => res.resume().on('close', () => done(res.statusCode === 200)))
    .on('error', () => done(false)).end('{"cursor":"","msg_count":1}');
});

const commands = {
  prepare(chosen) {
    settings = chosen;
    users = chosen.uids.map((uid, i) => {
      const token = chosen.secret ? signJwt(chosen.secret, { sub: uid }) : `${uid}-token`;
      // With one address for all users, the kernel would search long for free ports.
      const localAddress = `127.${chosen.id}.0.${1 + i % 250}`;
      return { token, localAddress, frame: Object.assign(template, { uid, token }).connectFrame() };
    });
  },

  /** Logs in all users, `atOnce` at a time. Gives up after `patienceMs`. */
  async logIn({ nodes, atOnce, patienceMs }) {
    const end = Date.now() + patienceMs;
    const res = { failed: 0, missing: users.length };
    const succeeds = async (attempt) => {
      for (; Date.now() < end; await sleep(retryMs)) {
        if (await attempt())
          return true;
        ++res.failed;
      }
      return false;
    };
    const rest = users.entries();
    const work = async () => {
      for (const [i, user] of rest) {
        const node = nodes[i % nodes.length];
        if (await succeeds(() => tryLogin(user, node))
          && (!settings.sync || await succeeds(() => trySync(user, node))))
          --res.missing;
      }
    };
    await Promise.all(Array.from({ length: atOnce }, work));
    return res;
  },

  leave() {
    for (const x of users) {
      x.socket?.destroy();
      x.socket = undefined;
    }
  },

  takeClosed() {
    const closed = closedByNode;
    closedByNode = 0;
    return { closed };
  },
};

process.on('disconnect', () => process.exit());
process.on('message', async ([name, argument]) => {
  process.send(await commands[name](argument) ?? {});
});
