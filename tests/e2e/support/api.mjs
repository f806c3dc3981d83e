// Calls the HTTP API and validates every response against the OpenAPI
// description. api_manual.test.mjs checks that the node serves the same file.
import Ajv from 'ajv';
import assert from 'node:assert/strict';

import { description } from '../../../scripts/docs/api-reference.mjs';
import { eventually } from './eventually.mjs';
import { httpCall } from './http_call.mjs';

export const base64 = (text) => Buffer.from(text).toString('base64');
export const plain = (coded) => Buffer.from(coded, 'base64').toString();

/** Like JSON.stringify, but writes a BigInt as a JSON number. */
const stringify = (x) => JSON.stringify(x,
  (_, v) => typeof v === 'bigint' ? `<big>${v}` : v)
  .replace(/"<big>(\d+)"/g, '$1');

/** An OpenAPI description has keywords and formats that JSON Schema does not know. */
export const validatorOf = (openApi) => new Ajv({ strict: false, validateFormats: false }).addSchema(openApi, 'api');

const ajv = validatorOf(description);

/** Matches the name of a field that holds one message id or several. */
export const messageIdField = /(message|msg)_?ids?$/i;

/**
 * Asserts that each message id in `x` is also there as a string. This covers
 * the fields that the OpenAPI description does not list.
 */
function checkMessageIds(x, path) {
  if (typeof x !== 'object' || x === null)
    return;
  for (const [name, value] of Object.entries(x)) {
    if (messageIdField.test(name) && typeof value === 'number')
      assert.ok(typeof x[`${name}str`] === 'string'
        && Number(x[`${name}str`]) === value, `${path} lacks ${name}str`);
    checkMessageIds(value, path);
  }
}

export class Api {
  static async of(node) {
    return Object.assign(new Api(), { node });
  }

  /** Returns a client for the same node that uses another token. */
  as(token) {
    return Object.assign(new Api(), { node: { http: this.node.http, token } });
  }

  /**
   * Asserts that `value` matches the schema at the path `place` in the OpenAPI
   * description.
   */
  static check(value, ...place) {
    Api.checkSchema(value, ...place, 'schema');
  }

  /** The same for a schema that has another name than `schema`. */
  static checkSchema(value, ...place) {
    const pointer = place
      .map((x) => encodeURIComponent(x.replaceAll('/', '~1'))).join('/');
    assert.ok(ajv.validate(`api#/${pointer}`, value),
      `${place.join(' ')}: ${ajv.errorsText()}`);
  }

  /**
   * Sends a request without validating the response. It is a POST if there is a
   * `body`, which may be an object or JSON text.
   */
  async unchecked(target, body) {
    const res = await httpCall(this.node.http, target, {
      headers: { token: String(this.node.token) },
      body: typeof body === 'object' ? stringify(body) : body,
    });
    const type = res.headers['content-type'].split(';')[0];
    return { status: res.status, type,
      epoch: res.headers['x-wk-content-epoch'] ?? null,
      body: type === 'application/json' ? JSON.parse(res.text) : res.text };
  }

  async call(target, body) {
    const res = await this.unchecked(target, body);
    const path = target.split('?')[0].replace(
      /^(\/cluster\/channels)\/[^/]*\/[^/]*/, '$1/{channel_id}/{channel_type}');
    const method = body ? 'post' : 'get';
    const isNamed = res.status < 300 || res.status === 409 && description.paths[path][method].responses[409];
    const place = ['paths', path, method, 'responses', isNamed ? String(res.status) : '4XX'];
    const { $ref } = place.reduce((x, name) => x[name], description);
    Api.check(res.body, ...$ref?.split('/').slice(1) ?? place, 'content',
      res.type);
    checkMessageIds(res.body, path);
    return res;
  }

  /** Asserts that the response is a documented success, and returns its body. */
  async ok(target, body) {
    const res = await this.call(target, body);
    assert.ok(res.status < 300, `${target}: ${res.status} ${res.body.msg}`);
    return res.body;
  }

  async refuses(words, target, body) {
    const res = await this.call(target, body);
    assert.equal(res.status, 400, `${target} should say ${words}`);
    assert.match(res.body.msg, words);
  }

  /** Returns the value of the metric `jindou_<name>_total`. */
  async counter(name) {
    return Number(new RegExp(`^jindou_${name}_total (\\S+)`, 'm')
      .exec(await this.ok('/metrics'))[1]);
  }

  /**
   * Asserts that `action` appends exactly `count` log entries. The node also
   * writes by itself, for example to finish an earlier change. So `action` is
   * repeated, with the number of the attempt, until it has run alone.
   */
  async appends(count, action) {
    let attempt = 0;
    await eventually(async () => {
      const before = await this.counter('entries_appended');
      await action(attempt++);
      return await this.counter('entries_appended') === before + count;
    }, `calls that append ${count} log entries`);
  }

  last(channel) {
    return this.ok(`/channel/last_message?${new URLSearchParams(channel)}`);
  }

  /**
   * Sends a stream message. Returns a function that builds the path and the
   * body of a request for one of its events.
   */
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

/**
 * Returns the id of an imported message. The ids decrease within each block of
 * four messages, as ids from another server can.
 */
export const movedId = (seq) => 1724551110456246272n + BigInt(seq ^ 3);

/** Builds one element of `channels` in a request to /import/messages. */
export const moved = (channel, first, count, more) => ({ ...channel,
  messages: Array.from({ length: count }, (_, i) => ({
    message_seq: first + i, message_id: movedId(first + i),
    client_msg_no: `old-${first + i}`, timestamp: 1_700_000_000 + first + i,
    from_uid: 'ann', payload: 'aGk=', ...more })) });
