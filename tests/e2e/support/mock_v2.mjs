// A mock of WuKongIM v2.2.5, including its bugs. It serves the rows and
// responses that were recorded from a real node (tests/golden/v2-move).
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const golden = (name) => JSON.parse(readFileSync(
  new URL(`../../golden/v2-move/${name}.json`, import.meta.url)));

/**
 * The data that was written to the recorded v2 node. Each key is the first word
 * of a heading in expected.json.
 */
export const written = Object.fromEntries(Object.entries(golden('expected'))
  .map(([name, rows]) => [name.split(' ')[0], rows]));

// Numbers above 53 bits are BigInts in this file and plain numbers in JSON.
const parse = (text) => JSON.parse(text.replace(/":(\d{16,})/g, '":"$1n"'),
  (_, x) => (typeof x === 'string' && /^\d+n$/.test(x)
    ? BigInt(x.slice(0, -1)) : x));
const print = (value) => JSON.stringify(value,
  (_, x) => (typeof x === 'bigint' ? `${x}n` : x)).replace(/"(\d+)n"/g, '$1');

const usedPath = '/cluster/nodes/1/channels';
const keyOf = (path, body) =>
  `${decodeURIComponent(path)} ${body?.uid ?? body?.channel_id ?? ''}`.trim()
  + (body?.client_msg_nos ? ` ${body.login_uid} ${body.client_msg_nos}` : '');

export class MockV2 {
  token = 'old secret';
  /**
   * `rows` holds the paged lists by path. `messages` holds the messages by
   * stored channel id. `answers` holds all other responses.
   */
  rows = {};
  messages = {};
  answers = {};
  /** The number of messages that the mock has returned. */
  given = 0;
  /** A hook that sees each request first. It returns true if it handled it. */
  meddle = () => false;

  constructor() {
    for (const x of golden('answers').answers.filter((a) => a.status === 200)) {
      const target = x.request.split(' ')[1];
      const answer = parse(x.answer);
      if (target.includes('limit='))
        (this.rows[target.split('?')[0]] ??= []).push(...answer.data ?? []);
      else if (target === '/conversation/syncMessages')
        answer.forEach((page) => this.keep(page));
      else
        this.answers[keyOf(target, x.body && JSON.parse(x.body))] = answer;
    }
  }

  keep(page) {
    for (const m of page.messages ?? [])
      (this.messages[page.channel_id] ??= [])[m.message_seq - 1] ??= m;
  }

  /**
   * Starts a mock node and returns its address. It has only the messages of the
   * channels that it leads.
   */
  async listen(id = 1) {
    const server = createServer(async (req, res) => {
      const text = Buffer.concat(await req.toArray().catch(() => [])).toString();
      if (req.headers.token !== this.token)
        res.writeHead(401).end();
      else if (req.complete && !this.meddle(req, res)) {
        const found = this.answer(id, req.url, text && JSON.parse(text));
        res.writeHead(found ? 200 : 404).end(found ? print(found) : 'no page');
      }
    }).unref();
    await new Promise((done) => { server.listen(0, '127.0.0.1', done); });
    return `127.0.0.1:${server.address().port}`;
  }

  answer(node, target, body) {
    const [path, query] = target.split('?');
    if (path in this.rows)
      return this.page(path, new URLSearchParams(query));
    if (path !== '/conversation/syncMessages')
      return this.answers[keyOf(target, body)]
        ?? (/^\/cluster\/channels\/(?!.*%2F)/.test(path) ? [] : undefined);
    return body.channels.map((x) => {
      const leads = this.used(x.channel_id).leader_id === node;
      const messages = this.messages[x.channel_id]
        .slice(x.last_msg_seq - 1).slice(0, leads ? body.msg_count : 0)
        .map((m, i) => (i > 0 ? m : { ...m, header: { red_dot: 0 } }));
      this.given += messages.length;
      return { ...x, messages };
    }).reverse();
  }

  /** Returns one page of a list. It has at most 7 rows, whatever the limit. */
  page(path, query) {
    const all = this.rows[path];
    if (query.has('current_page'))
      return { data: all.slice((query.get('current_page') - 1) * 7).slice(0, 7) };
    const at = BigInt(query.get('offset_created_at'));
    const up = query.has('pre');
    const left = all
      .filter((x) => at === 0n || (up ? x.created_at > at : x.created_at < at))
      .sort((x, y) => Number(y.created_at - x.created_at));
    const data = up ? left.slice(-7) : left.slice(0, 7);
    const more = Number(left.length > 7);
    return { more,
      data: up && more && path === usedPath ? data.slice(0, -2) : data };
  }

  used(id) {
    return this.rows[usedPath].find((x) => x.channel_id === id);
  }

  /**
   * Adds `count` messages with decreasing ids to a group. New groups get the
   * same creation time in pairs.
   */
  add(id, count, more = {}) {
    const used = this.rows[usedPath];
    if (!this.used(id))
      used.push({ channel_id: id, channel_type: 2, leader_id: 1,
        created_at: 2n ** 61n + BigInt(used.length >> 1) });
    const all = this.messages[id] ??= [];
    for (let i = 0; i < count; ++i)
      all.push({ header: { red_dot: 1 }, message_seq: all.length + 1,
        message_id: 2n ** 60n - BigInt(all.length), from_uid: 'alice',
        client_msg_no: `${id}-${all.length + 1}`, timestamp: 1_700_000_000,
        payload: btoa('x'.repeat(180)), ...more });
    this.used(id).last_message_seq = all.length;
  }
}
