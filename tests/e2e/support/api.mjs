// Calls the HTTP API and validates every response against the OpenAPI
// description. api_manual.test.mjs checks that the node serves the same file.
import Ajv from 'ajv';
import assert from 'node:assert/strict';

import { description } from '../../../scripts/api-reference.mjs';

export const base64 = (text) => Buffer.from(text).toString('base64');
export const plain = (coded) => Buffer.from(coded, 'base64').toString();

/** As JSON.stringify, with BigInts as numbers. */
const stringify = (x) => JSON.stringify(x,
  (_, v) => typeof v === 'bigint' ? `<big>${v}` : v)
  .replace(/"<big>(\d+)"/g, '$1');

const ajv = new Ajv({ format: false }).addSchema(description, 'api');

export class Api {
  static async of(node) {
    return Object.assign(new Api(), { node });
  }

  /** The same node, called with another token. */
  as(token) {
    return Object.assign(new Api(), { node: { http: this.node.http, token } });
  }

  /** Insists that `value` is what the description says at `...place`. */
  static check(value, ...place) {
    const pointer = place
      .map((x) => encodeURIComponent(x.replaceAll('/', '~1'))).join('/');
    assert.ok(ajv.validate(`api#/${pointer}/schema`, value),
      `${place.join(' ')}: ${ajv.errorsText()}`);
  }

  /** A POST if there is a body, which may be JSON already. */
  async unchecked(target, body) {
    const res = await fetch(`http://${this.node.http}${target}`, {
      method: body ? 'POST' : 'GET',
      headers: { token: this.node.token },
      body: typeof body === 'object' ? stringify(body) : body,
    });
    const type = res.headers.get('content-type').split(';')[0];
    return { status: res.status, type,
      body: await (type === 'application/json' ? res.json() : res.text()) };
  }

  async call(target, body) {
    const res = await this.unchecked(target, body);
    const path = target.split('?')[0].replace(
      /^(\/cluster\/channels)\/[^/]*\/[^/]*/, '$1/{channel_id}/{channel_type}');
    const place = ['paths', path, body ? 'post' : 'get', 'responses',
      res.status === 200 ? '200' : '4XX'];
    const { $ref } = place.reduce((x, name) => x[name], description);
    Api.check(res.body, ...$ref?.split('/').slice(1) ?? place, 'content',
      res.type);
    return res;
  }

  /** Returns the body of a 200. */
  async ok(target, body) {
    const res = await this.call(target, body);
    assert.equal(res.status, 200, `${target}: ${res.body.msg}`);
    return res.body;
  }

  async refuses(words, target, body) {
    const res = await this.call(target, body);
    assert.equal(res.status, 400, `${target} should say ${words}`);
    assert.match(res.body.msg, words);
  }

  /** The value of `jindou_<name>_total`. */
  async counter(name) {
    return Number(new RegExp(`^jindou_${name}_total (\\S+)`, 'm')
      .exec(await this.ok('/metrics'))[1]);
  }

  last(channel) {
    return this.ok(`/channel/last_message?${new URLSearchParams(channel)}`);
  }

  /** Sends a message that will have events; returns what words its events. */
  async stream(channel, client_msg_no, from_uid = 'bot') {
    await this.ok('/message/send', { ...channel, client_msg_no, from_uid,
      is_stream: 1, payload: base64('{"type":1,"content":""}') });
    let count = 0;
    return (type, payload, more) => ['/message/event', { ...channel,
      client_msg_no, event_id: `e${++count}`, event_type: `stream.${type}`,
      payload, ...more }];
  }
}

export const group = (channel_id) => ({ channel_id, channel_type: 2 });
export const words = (delta) => ({ kind: 'text', delta });

/** Ids of messages of another server: they fall within each four. */
export const movedId = (seq) => 1724551110456246272n + BigInt(seq ^ 3);

/** A channel of /import/messages. */
export const moved = (channel, first, count, more) => ({ ...channel,
  messages: Array.from({ length: count }, (_, i) => ({
    message_seq: first + i, message_id: movedId(first + i),
    client_msg_no: `old-${first + i}`, timestamp: 1_700_000_000 + first + i,
    from_uid: 'ann', payload: 'aGk=', ...more })) });
