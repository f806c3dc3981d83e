// The other load of the abuse benchmark: the heavy user writes to a group whose members are online.
import assert from 'node:assert/strict';

import { Client, type } from '../../../tests/e2e/support/client5.mjs';
import { heavyUid, large, largePayload, members } from './calls.mjs';

/** A SEND of 64 KB counts as 8 of the 5 SENDs that the user has per second. */
const intervalMs = 1_700;

/** Acknowledges its messages without decrypting them, and counts its responses. */
class Member extends Client {
  takeRecv(frame, reader) {
    this.count('RECV');
    // The setting, three strings, the channel type, the lifetime and the client message number.
    ['u8', 'str', 'str', 'str', 'u8', 'u32', 'str'].forEach((x) => reader[x]());
    this.socket.write(Buffer.concat([Buffer.from([type.recvack << 4, 12]), reader.take(12)]));
  }

  take(frame) {
    super.take(frame);
    for (const { reason } of this.acks)
      this.count(`SENDACK ${reason}`);
    [this.frames, this.acks] = [[], []];
  }
}

/** It has the functions of `Connections` in frames.mjs. */
export class OnlineGroup {
  all = [];

  constructor(address, count) {
    Object.assign(this, { address, count });
  }

  async openAll() {
    for (const uid of [heavyUid, ...members]) {
      const x = new Member(uid, `${uid}-token`, { deviceFlag: 1, count: this.count });
      assert.equal((await x.login(this.address)).reason, 1, `the login of ${uid} was rejected`);
      this.all.push(x);
    }
  }

  start() {
    const [sender] = this.all;
    const timer = setInterval(() => sender.socket.write(
      sender.sendFrame(largePayload, large.channel_id, large.channel_type)), intervalMs);
    return () => {
      clearInterval(timer);
      assert.ok(this.all.every((x) => !x.closed), 'the node has closed the connection of a member');
    };
  }
}
