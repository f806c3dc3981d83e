// The connections of the heavy user of the abuse benchmark.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import { Client, type } from '../../../tests/e2e/support/client5.mjs';
import { heavyUid, large, largePayload, members } from './calls.mjs';

/** With the one that sends, and one that is closing, the user has all 20 allowed connections. */
const receivers = 18;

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

  /** Repeats `kinds` until the node closes the connection. */
  async flood(kinds) {
    // With the small frames nine more times, the limits of frames and of bytes end together.
    const small = kinds.filter((x) => x.length < 4_096);
    const frames = [kinds, ...Array(9).fill(small)].flat();
    for (let i = 0; !this.closed && this.socket.writable; ++i)
      await new Promise((done) => { this.socket.write(frames[i % frames.length], () => setImmediate(done)); });
  }
}

/**
 * Keeps the connections that receive the user's messages. Each second, one more logs in and uses
 * up the user's limits of frames and bytes.
 */
export class Connections {
  all = [];

  /** `only` selects the frames by their names. `count` gets the name of each response. */
  constructor(address, only, count) {
    Object.assign(this, { address, only, count });
  }

  async open() {
    const x = new Connection(heavyUid, `${heavyUid}-token`, { deviceFlag: 1, count: this.count });
    assert.equal((await x.login(this.address)).reason, 1, 'a login of the heavy user was rejected');
    return x;
  }

  async openAll() {
    while (this.all.length < receivers)
      this.all.push(await this.open());
  }

  /** Returns a function that stops the frames. */
  start() {
    const names = Object.keys(makers).filter((name) => this.only.test(name));
    let going = names.length > 0;
    const floods = (async () => {
      while (going) {
        const [second, x] = [sleep(1_000), await this.open()];
        await x.flood(names.map((name) => makers[name](x)));
        this.count('closed');
        names.push(names.shift()); // The first frames get what the limit of SENDs allows.
        x.close();
        await second;
      }
    })();
    return async () => {
      going = false;
      await floods;
      assert.ok(this.all.every((x) => !x.closed), 'the node has closed a receiving connection');
    };
  }
}
