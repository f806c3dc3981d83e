// One visit of the soak: three new users do what leaves entries in the tables and caches of a node.
import { httpCall } from '../../../tests/e2e/support/http_call.mjs';
import { JsonClient } from '../../../tests/e2e/support/json_client.mjs';
import { signJwt } from '../../../tests/e2e/support/jwt.mjs';

export const usersPerVisit = 3;

/** Long uids and addresses fill the caches with fewer users. */
const uidLength = 60;
const padding = 'x'.repeat(400);
const text = { type: 1, content: 'x'.repeat(108) };

class User extends JsonClient {
  constructor(node, secret, uid) {
    super(`ws://${node.ws}`, uid, signJwt(secret,
      { sub: uid, name: `User ${uid}`, picture: `https://chat.example/${padding}` }));
    this.api = node.clientApi;
  }

  async call(path, body) {
    const res = await httpCall(this.api, path,
      { headers: { authorization: `Bearer ${this.token}` }, body: JSON.stringify(body) });
    if (res.status !== 200)
      throw new Error(`${path}: status ${res.status}`);
    return JSON.parse(res.text);
  }

  async say(channel, type, content, more) {
    const ack = await this.send(channel, type, content, more);
    if (ack.reasonCode !== 1)
      throw new Error(`SEND: reason ${ack.reasonCode}`);
    return ack;
  }

  command(cmd, param) {
    return this.say('____system', 1, { type: 99, cmd, param }, { header: { noPersist: true } });
  }
}

async function chat([ann, ben, away], device) {
  await Promise.all([ann.connect(), ben.connect(), away.call('/push/register', device)]);
  const group = { channel_type: 2, channel_id: (await ann.call('/channel/create',
    { request_id: ann.uid, subscribers: [ben.uid, away.uid] })).channel_id };
  const { messageId } = await ann.say(group.channel_id, 2, text);
  const { messageSeq } = await ben.say(group.channel_id, 2, text);
  await ben.say(ann.uid, 1, text);
  await ben.call('/reaction/set', { ...group, message_id: messageId, emoji: '👍' });
  await ann.call('/conversation/sync', { msg_count: 10 });
  await Promise.all([[ann, ben], [ben, ann]].flatMap(([user, other]) => [
    user.command('watchPresence', { channels: [{ ...group, uid: other.uid }] }),
    user.command('markRead', { channels: [{ ...group, read_seq: messageSeq }] }),
  ]));
}

/** Two users log in and chat. The third stays away, and gets a push on `device`. */
export async function visit(node, secret, number, device) {
  const users = ['ann', 'ben', 'away'].map((x) => new User(node, secret, `${x}-${number}-`.padEnd(uidLength, 'x')));
  try {
    await chat(users, device);
  } finally {
    users.forEach((x) => x.close());
  }
}
