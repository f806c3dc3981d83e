// The users of the abuse benchmark whose latency is measured.
import assert from 'node:assert/strict';

import { Client, type } from '../../../tests/e2e/support/client5.mjs';
import { storedToken } from '../../../tests/e2e/support/client_api.mjs';
import { httpCall } from '../../../tests/e2e/support/http_call.mjs';

const payload = '{"type":1,"content":"hello"}';
const teamSize = 10;

class NormalUser extends Client {
  waiting = new Map();

  take(frame) {
    super.take(frame);
    [this.frames, this.recvs] = [[], []];
    if (frame.kind !== type.sendack)
      return;
    const { clientSeq, reason } = this.acks.pop();
    this.waiting.get(clientSeq)(reason);
    this.waiting.delete(clientSeq);
  }

  async call(path, body) {
    const { status, text } = await httpCall(this.clientApi, path,
      { headers: storedToken(this.uid), body: JSON.stringify({ ...this.team, ...body }) });
    assert.equal(status, 200, `${path}: ${text}`);
  }
}

/** Each of them must succeed. */
export const actions = {
  async SEND(user) {
    user.socket.write(user.sendFrame(payload, user.peer));
    assert.equal(await new Promise((done) => { user.waiting.set(user.lastSeq, done); }), 1);
  },
  history: (user) => user.call('/channel/messagesync', { limit: 20 }),
  search: (user) => user.call('/message/search', { payload: { content: 'hello' }, limit: 10 }),
};

/** Logs in users in teams of ten. They read the 100 messages of their team, and write in pairs. */
export async function logInTeams(node, teams) {
  const uids = Array.from({ length: teams * teamSize }, (_, i) => `user${i}`);
  const teamOf = (i) => ({ channel_id: `team${Math.floor(i / teamSize)}`, channel_type: 2 });
  await node.addUsers(...uids);
  for (let i = 0; i < uids.length; i += teamSize) {
    await node.must('/channel', { ...teamOf(i), subscribers: uids.slice(i, i + teamSize) });
    await Promise.all(Array.from({ length: 100 }, () =>
      node.must('/message/send', { ...teamOf(i), from_uid: uids[i], payload: btoa(payload) })));
  }
  return Promise.all(uids.map(async (uid, i) => {
    const user = new NormalUser(uid, `${uid}-token`,
      { deviceFlag: 1, clientApi: node.clientApi, team: teamOf(i), peer: uids[i ^ 1] });
    node.clients.push(user);
    assert.equal((await user.login(node.tcp)).reason, 1);
    return user;
  }));
}
