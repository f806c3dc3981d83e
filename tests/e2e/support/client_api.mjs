// Calls the client API, and validates each response against the OpenAPI
// description that the node serves.
import assert from 'node:assert/strict';

import { parseWithAllForms } from '../../../scripts/docs/api-reference.mjs';
import { validatorOf } from './api.mjs';
import { httpCall } from './http_call.mjs';
import { completeSearch } from './search.mjs';

export const clientApiOn = '--client-api.addr=127.0.0.1:0';

/** Returns the headers for a token from `NodeProcess.addUsers`. */
export const storedToken = (uid, token = `${uid}-token`) => ({
  authorization: `Bearer ${encodeURIComponent(token)}`,
  'x-uid': encodeURIComponent(uid), 'x-device-flag': '1' });

export async function clientDescription(node) {
  const { text } = await httpCall(node.http, '/docs/client-openapi.json',
    { headers: { token: node.token } });
  return parseWithAllForms(text);
}

let validator;

/** Resolves to { status, headers, body }. `body` may be an object or JSON text. */
export async function clientCall(node, headers, path, body = {}) {
  validator ??= clientDescription(node).then(validatorOf);
  const res = await httpCall(node.clientApi, path,
    { headers, body: typeof body === 'string' ? body : JSON.stringify(body) });
  const parsed = JSON.parse(res.text);
  const schema = res.status === 200
    ? `paths/${path.split('?')[0].replaceAll('/', '~1')}/post/responses/200/content/application~1json/schema`
    : 'components/schemas/ClientError';
  const ajv = await validator;
  assert.ok(ajv.validate(`api#/${schema}`, parsed), `${path}: ${ajv.errorsText()} in ${res.text}`);
  assert.ok(res.status === 200 || parsed.status === res.status, res.text);
  return { status: res.status, headers: res.headers, body: parsed };
}

/** The calls of one user. */
export class ClientApi {
  constructor(node, uid, headers = storedToken(uid)) {
    Object.assign(this, { node, uid, headers });
  }

  call(path, body) { return clientCall(this.node, this.headers, path, body); }

  async ok(path, body) {
    const res = await this.call(path, body);
    assert.equal(res.status, 200, `${path}: ${res.body.msg}`);
    return res.body;
  }

  /** Returns the hits of a search that has seen all messages. */
  search(body) { return completeSearch(() => this.ok('/message/search', body)); }

  /** Returns an error as text, such as "403 not_allowed", or "200". */
  async outcome(path, body) {
    const res = await this.call(path, body);
    return res.status === 200 ? '200' : `${res.status} ${res.body.code}`;
  }
}
