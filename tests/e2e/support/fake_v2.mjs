// A model of a WuKongIM v2.2.5 cluster with the behaviour that was seen on
// running nodes: slots with leaders and logs, outdated rows on former replicas,
// forwarding that decodes the path, and conversations that are only in memory.
// The log entries have the form of tests/golden/v2-move/slot-log.json.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';

const slotCount = 4;
const listNames = { subscribers: 'Subscribers', denylist: 'Denylist',
  allowlist: 'Allowlist' };

function crc32(text) {
  let x = ~0;
  for (const byte of Buffer.from(text)) {
    x ^= byte;
    for (let bit = 0; bit < 8; ++bit)
      x = x & 1 ? (x >>> 1) ^ 0xedb88320 : x >>> 1;
  }
  return ~x >>> 0;
}

const named = (x) => ({ channel_id: x.id, channel_type: x.type });

export class FakeV2 {
  userMaxCount = 1_000;
  hasLogs = true;
  version = 'v2.2.5-20260422';
  /** The ids of the plugins of the last node. */
  plugins = [];
  /** The paths of all requests. */
  calls = [];
  /** A hook that sees the path of each request first. */
  onCall = () => {};
  devices = new Map();
  channels = new Map();
  conversations = new Map();
  /** The rows that a node returns for the slots that it does not lead. */
  outdated = { devices: [], channels: [] };
  logs = Array.from({ length: slotCount }, () => []);
  clock = 0;

  static async start(nodes = 1) {
    const res = new FakeV2();
    res.nodes = await Promise.all(Array.from({ length: nodes },
      (_, i) => res.listen(i + 1)));
    return res;
  }

  async listen(node) {
    const server = createServer(async (req, res) => {
      const text = Buffer.concat(await req.toArray()).toString();
      const url = new URL(req.url, 'http://v2');
      this.calls.push(url.pathname);
      this.onCall(url.pathname);
      const found = this.answer(node, url, text && JSON.parse(text));
      res.writeHead(found ? 200 : 404).end(JSON.stringify(found));
    }).unref();
    await new Promise((done) => { server.listen(0, '127.0.0.1', done); });
    return `http://127.0.0.1:${server.address().port}`;
  }

  leaderOf(id) {
    return (crc32(id) % slotCount) % this.nodes.length + 1;
  }

  log(id, cmd, data) {
    const all = this.logs[crc32(id) % slotCount];
    all.push({ id: randomUUID(), index: all.length + 1, term: 1,
      cmd: `CMD${cmd}`, data: JSON.stringify(data) });
  }

  token(uid, token) {
    const row = { uid, token, device_flag: 1, created_at: ++this.clock };
    this.devices.set(uid, row);
    this.log(uid, 'UpdateDevice', row);
  }

  channel(id, type = 2) {
    if (!this.channels.has(id))
      this.channels.set(id, { id, type, subscribers: [], denylist: [],
        allowlist: [], messages: [] });
    return this.channels.get(id);
  }

  /** A record that /channel/subscriber_add creates has no creation time. */
  record(id, flags = {}, type = 2) {
    const x = this.channel(id, type);
    x.record = { created_at: x.record?.created_at ?? ++this.clock, ...flags };
    this.log(id, 'UpdateChannelInfo', { ...named(x), ...flags });
  }

  add(id, list, uids, type = 2) {
    const x = this.channel(id, type);
    x[list].push(...uids);
    this.log(id, `Add${listNames[list]}`, { channelId: id, channelType: type, uids });
    if (list !== 'subscribers')
      return;
    if (!x.record)
      this.record(id, { created_at: 0 });
    for (const uid of uids)
      this.converse(uid, id);
  }

  unsubscribe(id, uid) {
    const x = this.channel(id);
    x.subscribers = x.subscribers.filter((one) => one !== uid);
    this.log(id, 'RemoveSubscribers', { channelId: id, channelType: 2, uids: [uid] });
    this.conversations.delete(`${uid} ${id}`);
    this.log(uid, 'DeleteConversation', { uid, channelId: id, channelType: 2 });
  }

  converse(uid, id, more = {}) {
    const x = { uid, ...named(this.channel(id)), readed_to_msg_seq: 0,
      deleted: 0, ...this.conversations.get(`${uid} ${id}`), ...more };
    this.conversations.set(`${uid} ${id}`, x);
    if (more.deleted)
      this.log(uid, 'UpdateConversationDeletedAtMsgSeq', { uid, channelId: id,
        channelType: 2, deletedAtMsgSeq: more.deleted });
    else if (!x.inMemory)
      this.log(uid, 'AddOrUpdateConversations', [x]);
  }

  send(id, text = 'hi', more = {}) {
    const x = this.channel(id);
    if (x.messages.length === 0)
      this.log(id, 'ChannelClusterConfigSave',
        { ...named(x), learder_id: this.leaderOf(id) });
    x.messages.push({ header: {}, message_id: ++this.clock, from_uid: 'sender',
      message_seq: x.messages.length + 1, client_msg_no: `n${this.clock}`,
      timestamp: 1_700_000_000, payload: btoa(text), ...more });
    return x.messages.at(-1);
  }

  /** The receivers get a conversation that is only in memory. */
  command(id, receivers, type = 2) {
    const stored = this.channel(`${id}____cmd`, type).id;
    this.send(stored);
    for (const uid of receivers)
      if (!this.conversations.has(`${uid} ${stored}`))
        this.converse(uid, stored, { inMemory: true });
  }

  of(uid, commands) {
    const all = [...this.conversations.values()].filter((x) => x.uid === uid
      && x.channel_id.endsWith('____cmd') === commands);
    return commands ? all : all.slice(-this.userMaxCount);
  }

  /** A node that does not lead the slot forwards the decoded path. */
  list(node, path) {
    const [, id, type, name]
      = /^\/cluster\/channels\/([^/]*)\/(\d+)\/(\w+)$/.exec(decodeURIComponent(path)) ?? [];
    if (!id)
      return undefined;
    if (this.leaderOf(id) !== node)
      return this.answer(this.leaderOf(id), new URL(decodeURIComponent(path), 'http://v2'));
    const x = this.channels.get(id);
    return x?.type === Number(type) ? x[name] : [];
  }

  /** Without `node_id`, an outdated row replaces the current one. */
  table(node, query, current, outdated, key) {
    const leads = (x) => query.has('node_id') && this.leaderOf(x[key]) === node;
    const old = outdated.filter((x) => !leads(x));
    const rows = [...current.filter((x) => !old.some((y) => y[key] === x[key])), ...old];
    return { data: rows.filter((x) => (query.has(key)
      ? x[key] === query.get(key) : x.created_at !== 0)) };
  }

  /** v2 ends the list at a channel that it has assigned twice, here the first of page 2. */
  usedChannels(node, query) {
    const all = Number(query.get('offset_created_at')) > 0 ? [] : [...this.channels.values()]
      .filter((x) => (x.messages.length || x.assigned) && this.leaderOf(x.id) === node)
      .map((x, i) => ({ ...named(x), leader_id: node, last_message_seq: x.messages.length,
        created_at: i + 1 }));
    const limit = Number(query.get('limit'));
    return { data: all.slice(-limit).reverse(), more: Number(all.length > limit) };
  }

  answer(node, { pathname, searchParams: query }, body) {
    const channels = [...this.channels.values()];
    const messages = (x) => this.channels.get(x.channel_id)?.messages ?? [];
    const routes = {
      '/health': () => ({ status: 'ok' }),
      '/user/systemuids': () => [],
      '/cluster/nodes': () => ({ data: this.nodes.map((url, i) =>
        ({ id: i + 1, online: 1, api_server_addr: url, app_version: this.version })) }),
      '/plugins': () => (node === this.nodes.length ? this.plugins : []).map((no) => ({ no })),
      '/cluster/allslot': () => ({ data: this.logs.map((_, id) =>
        ({ id, leader_id: id % this.nodes.length + 1 })) }),
      '/cluster/logs': () => {
        const all = this.logs[query.get('slot')];
        return this.hasLogs && { applied: all.length, logs: all
          .slice(0, query.get('next') - 1).slice(-query.get('limit')).reverse() };
      },
      [`/cluster/nodes/${node}/channels`]: () => this.usedChannels(node, query),
      '/cluster/channel/status': () => body.channels.map((x) =>
        ({ ...x, last_msg_seq: this.leaderOf(x.channel_id) === node ? messages(x).length : 0 })),
      '/cluster/users': () => ({ data: [...this.devices.values()] }),
      '/cluster/devices': () => this.table(node, query,
        [...this.devices.values()], this.outdated.devices, 'uid'),
      '/cluster/channels': () => this.table(node, query, channels.filter((x) => x.record)
        .map((x) => ({ ...named(x), ...x.record, send_ban: undefined })),
      this.outdated.channels, 'channel_id'),
      '/channel/whitelist': () => this.channel(query.get('channel_id')).allowlist
        .map((uid) => ({ uid })),
      '/cluster/conversations': () => ({ data: query.get('current_page') > 1 ? []
        : [...this.conversations.values()]
          .filter((x) => !x.inMemory && x.uid === (query.get('uid') ?? x.uid)) }),
      '/conversation/channels': () => this.of(body.uid, false),
      '/conversation/sync': () => this.of(body.uid, false).map((x) => ({ ...x,
        recents: messages(x).slice(x.deleted).slice(-body.msg_count).reverse() }))
        .filter((x) => x.recents.length),
      '/conversation/syncMessages': () => body.channels.map((x) => ({ ...x,
        messages: messages(x).slice(x.last_msg_seq - 1).slice(0, body.msg_count) })),
      // A message's `late` has the fields that v2.2.1 gives only in this call.
      '/channel/messagesync': () => ({ messages: messages(body)
        .slice(body.start_message_seq - 1, body.end_message_seq - 1)
        .map((x) => ({ ...x, ...x.late?.[body.stream_v2] })) }),
      '/messages': () => ({ messages: messages(body).slice(0, 1) }),
      '/message/eventsync': () => ({}),
      '/message/sync': () => this.of(body.uid, true)
        .flatMap((x) => messages(x).slice(x.readed_to_msg_seq)).slice(0, body.limit),
    };
    return routes[pathname]?.() || this.list(node, pathname);
  }
}
