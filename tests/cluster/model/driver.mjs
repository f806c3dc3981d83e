// Sends requests to nodes that can fail at any time, and repeats each request
// until its outcome is known.
import { setTimeout as sleep } from 'node:timers/promises';

import { Client } from '../../e2e/support/client5.mjs';
import { storedToken } from '../../e2e/support/client_api.mjs';
import { httpCall } from '../../e2e/support/http_call.mjs';
import { eventually } from '../../e2e/support/node_process.mjs';
import { Dice } from '../rig.mjs';

const patienceMs = 60_000;

/** The reason codes of a SENDACK. */
export const reasons = { success: 1, frozen: 11, observer: 13 };

/** The API also reports a failure of the node with status 400. */
const isKnown = (status) => [200, 202, 403, 404, 409, 422].includes(status);

export class Driver {
  /** The number of attempts whose outcome was not known. */
  unknown = 0;
  stopped = false;
  #clients = new Map();

  constructor(cluster, seed) {
    this.cluster = cluster;
    // These dice are separate, so that retries do not change the operations.
    this.dice = new Dice(`nodes ${seed}`);
  }

  /** Returns a node that has announced its ports, if there is one. */
  anyNode() {
    return this.dice.pick(
      this.cluster.nodes.filter((x) => x.running && x.banner));
  }

  /** Repeats `attempt(node, isRetry)` until its result has `known`. */
  async persist(what, attempt, at) {
    const end = Date.now() + patienceMs;
    for (let isRetry = false; ; isRetry = true) {
      const node = at ?? this.anyNode();
      const res = node && await attempt(node, isRetry);
      if (res?.known)
        return { ...res, isRetry };
      if (this.stopped || Date.now() > end)
        throw new Error(`no outcome of ${what}: ${JSON.stringify(res)}`);
      await sleep(100);
    }
  }

  /** Makes one attempt. Message ids become strings. */
  async post(node, path, body, headers = { token: node.token }) {
    let status, text;
    try {
      ({ status, text } = await httpCall(node.http, path, {
        headers, body: JSON.stringify(body),
        signal: AbortSignal.timeout(patienceMs) }));
    } catch (e) {
      text = e.message;
    }
    if (!isKnown(status)) {
      ++this.unknown;
      return { status, text };
    }
    const lines = text.replace(/"message_id":(\d+)/g, '"message_id":"$1"')
      .trimEnd().split('\n').map((x) => JSON.parse(x));
    return { known: true, status, body: lines[0], lines };
  }

  /** Returns the known response of the node `at`, or of any node. */
  call(path, body, at) {
    return this.persist(`${path} ${JSON.stringify(body)}`,
      (node) => this.post(node, path, body), at);
  }

  /** The same in the client API. Without a `uid`, the back end calls. */
  callAs(uid, path, body, at) {
    if (!uid)
      return this.call(path, body, at);
    return this.persist(`${path} of ${uid} ${JSON.stringify(body)}`,
      (node) => this.post({ http: node.clientApi }, path, { ...body, login_uid: undefined }, storedToken(uid)), at);
  }

  async ok(path, body, at) {
    const res = await this.call(path, body, at);
    if (res.status !== 200)
      throw new Error(`${path} ${JSON.stringify([body, res.body])}`);
    return res.body;
  }

  /** Returns the records of all pages of an export. It repeats a page that has failed. */
  async exportOf(uid, limit, at) {
    const lines = [];
    for (let end = {}; end.type !== 'end'; end = lines.pop())
      lines.push(...(await this.call('/user/export', { uid, limit, cursor: end.cursor }, at)).lines);
    return lines;
  }

  /** Repeats a read until `isDone` accepts its body. */
  async until(path, body, isDone, at) {
    return (await this.persist(`${path} ${JSON.stringify(body)}`,
      async (node) => {
        const res = await this.post(node, path, body);
        return { ...res, known: res.status === 200 && isDone(res.body) };
      }, at)).body;
  }

  /** Sends a SEND until it succeeds or gets the reason `rejection`. Returns its reason, id and seq. */
  send({ login_uid: uid, channel_id: to, channel_type: type }, number, payload, { rejection, at } = {}) {
    return this.persist(`the SEND ${number}`, async (node) => {
      const client = await this.#client(node, uid);
      if (client.closed)
        return undefined;
      client.socket.write(
        client.sendFrame(payload, to, type, { clientMsgNo: number }));
      const sent = client.lastSeq;
      const { reason, id, seq } = await eventually(() =>
        client.acks.find((x) => x.clientSeq === sent) ?? client.closed,
      `the SENDACK of ${number}`, patienceMs);
      const known = reason === reasons.success || (rejection !== undefined && reason === rejection);
      this.unknown += !known;
      return { known, reason, id: String(id), seq };
    }, at);
  }

  stop() {
    this.stopped = true;
    this.#clients.forEach((x) => x.close());
  }

  /** Returns a client that is logged in or closed. */
  async #client(node, uid) {
    const key = `${uid} ${node.id}`;
    if (this.#clients.get(key)?.closed ?? true) {
      const fresh = new Client(uid, `${uid}-token`, { deviceFlag: 1 });
      this.#clients.set(key, fresh);
      fresh.open(node.tcp); // It never resolves if the node has just ended.
      fresh.socket.write(fresh.connectFrame());
    }
    const client = this.#clients.get(key);
    await eventually(() => client.connack ?? client.closed, 'a CONNACK',
      patienceMs);
    if (client.connack?.reason !== 1) {
      client.close();
      await eventually(() => client.closed, 'the end of a connection');
    }
    return client;
  }
}
