// Compares the responses and the files of one node with the model.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { keywords, markersIn, payloadOf, plain } from './texts.mjs';

/** The time that the manual states for the erasure of old payloads. */
const erasureMs = 60_000;

/** Shortens the repeated markers, so that a difference is readable. */
const brief = (text) =>
  text.replace(/(zq\w{10} )\1+/, (all, one) => `${one}*${all.length} `);

/** A message of a response, and below a message of the model, as one line. */
const seen = (x) => brief([x.message_seq, x.message_id, x.from_uid,
  `v${x.version ?? 0}`, x.is_deleted ? 'deleted' : x.client_msg_no,
  plain(x.payload ?? ''), plain(x.stream_data ?? '')].join(' | '));
const wanted = (x) => brief([x.seq, x.id, x.from, `v${x.version}`,
  x.deleted ? 'deleted' : x.number, x.deleted ? '' : payloadOf(x.text),
  x.streamed ?? ''].join(' | '));

const storedName = (x) => x.channel_id.split('@').sort().join('@');

export class Checker {
  constructor({ model, driver }, node, dice) {
    Object.assign(this, { model, driver, node, dice });
  }

  /** Without a `node`, each request goes to any node. */
  ask(path, body) { return this.driver.ok(path, body, this.node); }

  same(actual, expected, what) {
    try {
      assert.deepEqual(actual, expected);
    } catch (e) {
      throw new Error(`${what}, node ${this.node?.id ?? 'any'}: ${e.message}`);
    }
  }

  /** Compares everything. Returns the pages of the searches. */
  async all(cursors) {
    const { channels, users, erased } = this.model;
    const pages = [];
    for (const channel of channels) {
      for (const up of [true, false])
        for (const tombstones of [true, false])
          await this.history(channel, up, tombstones);
      await this.lookups(channel,
        this.dice.shuffle(channel.messages).slice(0, 12));
      for (const cursor of cursors.get(channel))
        await this.feed(channel, cursor);
    }
    for (const uid of [...users, ...erased.slice(-2)]) {
      await this.conversations(uid);
      await this.export(uid);
      pages.push(await this.search(uid, 'zq', {}),
        await this.search(uid, this.dice.pick(keywords),
          { from: this.dice.pick([undefined, ...users]) }));
    }
    return pages;
  }

  async history(channel, up, tombstones) {
    const all = tombstones ? channel.stored : channel.live;
    const left = up ? [...all] : all.toReversed();
    const limit = this.dice.pick([2, 3, 5]) + (all.length >> 3);
    const what = `history of ${channel.name}, ${up ? 'up' : 'down'}`;
    for (let start = up ? 1 : 0; ;) {
      const { messages, more } = await this.ask('/channel/messagesync', {
        ...channel.as(), start_message_seq: start, limit, pull_mode: +up,
        include_deleted: +tombstones });
      const page = left.splice(0, limit);
      this.same(messages.map(seen), (up ? page : page.toReversed()).map(wanted),
        `${what} from ${start}`);
      this.same(more === 0 && left.length > 0, false, `early end of ${what}`);
      start = page.at(-1)?.seq + (up ? 1 : -1);
      if (more === 0 || !start)
        return;
    }
  }

  /** Looks up messages in any state by seq, id and client message number. */
  async lookups(channel, some) {
    const tombstones = this.dice.chance(0.5);
    const live = some.filter((x) => channel.isLive(x));
    const shown = tombstones ? some.filter((x) => x.seq > channel.hiddenTo) : live;
    for (const [field, member, expected] of [['message_seqs', 'seq', shown],
      ['message_ids', 'id', shown], ['client_msg_nos', 'number', live]]) {
      const { messages } = await this.ask('/messages', { ...channel.as(),
        [field]: some.map((x) => x[member]), include_deleted: +tombstones });
      this.same(messages.map(seen), expected.map(wanted),
        `${field} in ${channel.name}`);
    }
  }

  /** `cursor` has the node's `text` and the model's `changes` of one moment. */
  async feed(channel, cursor) {
    const got = { updates: [], deletions: [] };
    const what = `feed of ${channel.name}`;
    let page = { next_update_cursor: cursor.text };
    do {
      page = await this.ask('/channel/messageupdates', { ...channel.as(),
        update_cursor: page.next_update_cursor, include_deleted: 1,
        limit: 3 + (channel.changes >> 3) });
      this.same([page.reset_required, page.hidden_to_seq],
        [false, String(channel.hiddenTo)], what);
      got.updates.push(...page.updates.map(seen));
      got.deletions.push(...page.deletions.map(seen));
    } while (page.more);
    // The manual gives no order for the deletions of one call or one job.
    const all = channel.feed(cursor.changes);
    this.same({ ...got, deletions: got.deletions.sort() }, {
      updates: all.filter((x) => !x.deleted).map(wanted),
      deletions: all.filter((x) => x.deleted).map(wanted).sort() }, what);
  }

  async conversations(uid) {
    const got = await this.ask('/conversation/sync', { uid, msg_count: 2 });
    this.same(Object.fromEntries(got.map((x) => [x.channel_id, {
      unread: x.unread, last: [x.last_msg_seq, x.last_client_msg_no],
      recents: x.recents.map(seen) }])),
    Object.fromEntries(this.model.channelsOf(uid)
      .filter((c) => c.live.length > 0).map((c) => [c.as(uid).channel_id, {
        unread: c.unread(uid), last: [c.live.at(-1).seq, c.live.at(-1).number],
        recents: c.live.slice(-2).reverse().map(wanted) }])),
    `conversations of ${uid}`);
  }

  /** Reads all pages of a search, and returns the ids in their order. */
  async search(uid, keyword, filter) {
    const expected = this.model.search(uid, keyword, filter);
    const what = `search of ${uid} for "${keyword}"`;
    const limit = 3 + (expected.length >> 2);
    const hits = [];
    for (let page = 1; (page - 1) * limit <= expected.length; ++page) {
      const { total, messages } = await this.driver.until(
        '/plugins/wk.plugin.search/usersearch', { uid, limit, page,
          ...filter.channel?.as(uid), from_uid: filter.from,
          payload: { content: keyword } }, (x) => !x.incomplete, this.node);
      this.same([total, messages.length], [expected.length,
        Math.min(limit, expected.length - hits.length)], `${what}, page ${page}`);
      hits.push(...messages);
    }
    this.same(hits.map((x) => brief(
      `${x.message_id} ${JSON.parse(plain(x.payload)).content}`)).sort(),
    expected.map((x) => brief(`${x.id} ${x.streamed ?? x.text}`)).sort(), what);
    // Messages that were sent at the same time can have any order.
    const order = hits.map((x) => expected.find((y) => y.id === x.message_id));
    this.same(order.filter((x, i) => order.slice(i).some((y) => y.began > x.ended))
      .map(wanted), [], `older hits before newer ones in the ${what}`);
    return hits.map((x) => x.message_id);
  }

  async export(uid) {
    const { model } = this;
    const lines = [];
    const limit = 8 + (model.exported(uid).length >> 2);
    for (let end = {}; end.type !== 'end'; end = lines.pop())
      lines.push(...(await this.driver.call('/user/export',
        { uid, limit, cursor: end.cursor }, this.node)).lines);
    const line = (x) => x.type === 'message' ? seen(x)
      : [x.type, x.channel_id && storedName(x)].join(' ').trim();
    this.same(lines.map(line).sort(), [
      ...model.users.includes(uid) ? ['user', 'device'] : [],
      ...model.channelsOf(uid).flatMap((c) => [`conversation ${c.name}`,
        ...c.groupId ? [`membership ${c.name}`] : []]),
      ...model.exported(uid).map(wanted)].sort(), `export of ${uid}`);
  }

  /** Returns the markers in the node's files whose names begin with `prefix`. */
  markersOnDisk(prefix) {
    const { dataFolder } = this.node;
    // Data moves from a WAL to its database, so the WAL is read first.
    return new Set(readdirSync(dataFolder, { withFileTypes: true })
      .filter((x) => x.isFile() && x.name.startsWith(prefix))
      .map((x) => x.name).sort().reverse()
      .flatMap((x) => markersIn(readFileSync(join(dataFolder, x), 'latin1'))));
  }

  /** Waits until the store and the index have exactly the live texts. */
  async files() {
    const live = new Set(this.model.texts.flatMap(markersIn));
    const end = Date.now() + erasureMs;
    assert.ok(live.size > 0, 'no text is left that could be found');
    for (const prefix of ['search.db', 'store.db', '']) {
      for (; ; await sleep(500)) {
        const found = this.markersOnDisk(prefix);
        const wrong = { remaining: [...found].filter((x) => !live.has(x)),
          missing: [...live].filter((x) => !found.has(x)) };
        if (wrong.remaining.length + wrong.missing.length === 0)
          break;
        if (Date.now() > end)
          this.same(wrong, { remaining: [], missing: [] }, `files ${prefix}*`);
      }
    }
  }
}
