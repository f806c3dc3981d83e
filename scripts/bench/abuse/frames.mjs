// The connections of the heavy user of the abuse benchmark.
import assert from 'node:assert/strict';

import { Client, type } from '../../../tests/e2e/support/client5.mjs';
import { heavyUid, large, largePayload, members } from './calls.mjs';

/** These are a little below the limits of `moderation.on`, so that no connection is closed. */
const connectionsMax = 18;
const framesPerSecond = 14;
const frameBurst = 400;
const largeFrameBurst = 60;

const watchList = JSON.stringify({ type: 99, cmd: 'watchPresence', param: {
  channels: members.slice(0, 200).map((uid) => ({ channel_id: uid, channel_type: 1, uid })) } });
const marks = JSON.stringify({ type: 99, cmd: 'markRead', param: {
  channels: members.slice(0, 100).map((uid) => ({ channel_id: uid, channel_type: 1, read_seq: 1 })) } });
const system = { channel_id: '____system', channel_type: 1 };
const noPersist = { flags: 1 };

function frameOf(kind, ...parts) {
  const body = Buffer.concat(parts.map((x) => Buffer.from(x)));
  return Buffer.concat([Buffer.from([kind << 4, body.length]), body]);
}

/** Without a client message number, an equal SEND is not a duplicate. */
const send = (client, text, to, options) =>
  client.sendFrame(text, to.channel_id, to.channel_type, { clientMsgNo: '', ...options });
const optIn = 'message_updates.enable';

const makers = {
  'SEND stored': (x) => send(x, largePayload, large),
  'SEND noPersist': (x) => send(x, largePayload, large, noPersist),
  'SEND command': (x) => send(x, largePayload, large, { flags: 4 }),
  'SEND watchPresence': (x) => send(x, watchList, system, noPersist),
  'SEND markRead': (x) => send(x, marks, system, noPersist),
  SUB: (x) => x.subFrame(large.channel_id, 2, 0),
  UNSUB: (x) => x.subFrame(large.channel_id, 2, 1),
  PING: () => Buffer.from([type.ping << 4]),
  RECVACK: () => frameOf(type.recvack, Buffer.alloc(12, 1)),
  EVENT: () => frameOf(type.event, [0, 0, 0, optIn.length], optIn, Buffer.alloc(8),
    '{"enabled":true}'),
};

/** Counts its responses instead of keeping them, and does not decrypt messages. */
class Connection extends Client {
  takeRecv() {
    this.count('RECV');
  }

  take(frame) {
    super.take(frame);
    for (const { reason } of this.acks)
      this.count(`SENDACK ${reason}`);
    for (const { reason } of this.subacks)
      this.count(`SUBACK ${reason}`);
    [this.frames, this.acks, this.subacks, this.events] = [[], [], [], []];
  }

  /** Sends `count` random frames, of which at most `largeMax` are large. */
  sendSome(count, largeMax) {
    let largeLeft = largeMax;
    for (let i = 0; i < count && this.choices.length > 0; ++i) {
      const frame = this.choices[Math.floor(Math.random() * this.choices.length)];
      if (frame.length < 4_096 || largeLeft-- > 0)
        this.socket.write(frame);
    }
  }
}

/** Keeps all connections that the user may have, and replaces one of them each second. */
export class Connections {
  all = [];

  /** `only` selects the frames by their names. `count` gets the name of each response. */
  constructor(address, only, count) {
    Object.assign(this, { address, only, count });
  }

  async open() {
    const x = new Connection(heavyUid, `${heavyUid}-token`, { deviceFlag: 1, count: this.count });
    const { reason } = await x.login(this.address);
    this.count(`CONNACK ${reason}`);
    if (reason !== 1)
      return x.close();
    x.choices = Object.keys(makers).filter((name) => this.only.test(name))
      .map((name) => makers[name](x));
    this.all.push(x);
    return x;
  }

  async openAll() {
    while (this.all.length < connectionsMax)
      assert.ok(await this.open(), 'a login of the heavy user was rejected');
  }

  async replaceOldest() {
    const fresh = await this.open();
    if (fresh)
      this.all.shift().close();
    fresh?.sendSome(frameBurst, largeFrameBurst);
  }

  /** Returns a function that stops the frames. */
  start() {
    let [turn, login] = [0, undefined];
    const timers = [
      setInterval(() => this.all[turn++ % this.all.length].sendSome(1, 1),
        Math.ceil(1_000 / framesPerSecond / connectionsMax)),
      setInterval(() => {
        if (this.only.test('CONNECT'))
          login ??= this.replaceOldest().then(() => { login = undefined; });
      }, 1_000),
    ];
    return async () => {
      timers.forEach(clearInterval);
      await login;
      assert.ok(this.all.every((x) => !x.closed), 'the node has closed a connection');
    };
  }
}
