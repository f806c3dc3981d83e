// The users and guests of a live chat, each with a JSON-RPC connection and the client API.
import { randomUUID } from 'node:crypto';

import { ClientApi } from './client_api.mjs';
import { eventually } from './eventually.mjs';
import { JsonClient } from './json_client.mjs';
import { signJwt } from './jwt.mjs';

export const guestOf = (...ids) => ({ sub: `guest#${randomUUID()}`, guest_of: ids });

export class Viewer extends JsonClient {
  acknowledges = false;

  /** Logs in with a JWT that has `claims`, and asks for message updates. */
  static async of(t, node, secret, claims) {
    const token = signJwt(secret, claims);
    const res = new Viewer(`ws://${node.ws}`, claims.sub, token);
    res.api = new ClientApi(node, claims.sub, { authorization: `Bearer ${token}` });
    t.after(() => res.close());
    await res.connect();
    res.link.write(JSON.stringify({ method: 'event',
      params: { type: 'message_updates.enable', data: '{"enabled":true}' } }));
    await eventually(() => res.events.length > 0, 'the opt-in');
    return res;
  }

  say({ channel_id }, content, more) {
    return this.send(channel_id, 2, typeof content === 'string' ? { type: 1, content } : content, more);
  }

  subscribe({ channel_id: channelId, channel_type: channelType }) {
    return this.request('subscribe', { subNo: '1', channelId, channelType });
  }

  /** Returns the reason code of a SUB. */
  async watch(group) {
    return (await this.subscribe(group)).reasonCode;
  }

  texts({ channel_id }) {
    return this.recvs.filter((x) => x.channelId === channel_id).map((x) => x.content.content ?? x.content.cmd);
  }

  hears(text) {
    return eventually(() => this.recvs.find((x) => x.content.content === text), `${text} at ${this.uid}`);
  }

  dataOf(type) {
    return this.events.filter((x) => x.type === type).map((x) => JSON.parse(x.data));
  }

  /** Waits for an event of a type whose data `fits`, and returns that data. */
  gets(type, fits = () => true) {
    return eventually(() => this.dataOf(type).find(fits), `${type} at ${this.uid}: ${fits}`);
  }
}
