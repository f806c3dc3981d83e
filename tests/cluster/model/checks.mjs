// Compares the responses and the files of one node with the model.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { reasons } from './driver.mjs';
import { compareExportedMarks, compareInbox } from './inbox.mjs';
import { allLabels, groupMarksIn, keywords, markersIn, markOfGroup, mentionsIn, ownersIn, payloadOf, plain }
  from './texts.mjs';
import { compareThreads } from './threads.mjs';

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

/** The same for a reaction, and for a message with its thread and its reactions. */
const seenReaction = (x) => [x.seq, x.message_seq, x.message_id, x.uid, x.emoji, x.is_deleted].join();
const wantedReaction = (x) =>
  [x.seq, x.message.seq, x.message.id, x.uid, x.emoji, +!x.emoji].join();
const seenThread = (x) => `root ${x.thread_root_seq ?? 0}, ${x.reply_count ?? 0} replies to ${x.last_reply_seq ?? 0}`;
function wantedThread(channel, x) {
  const count = channel.repliesTo(x).length;
  return `root ${x.root?.seq ?? 0}, ${count} replies to ${count && channel.messages.findLast((y) => y.root === x).seq}`;
}
const seenRow = (x) => [seen(x), seenThread(x), ...(x.reactions ?? []).map(seenReaction)].join(' | ');
const wantedRow = (channel, x) => [wanted(x), wantedThread(channel, x), ...[...x.reactions.values()]
  .filter((y) => y.emoji && !x.deleted).sort((a, b) => a.seq - b.seq).map(wantedReaction)]
  .join(' | ');

/** The types of export lines that the model predicts. */
const modelled = ['user', 'device', 'conversation', 'membership', 'message', 'reaction', 'mention',
  'pinned_message', 'observer'];

const storedName = (x) => x.channel_id.split('@').sort().join('@');

export class Checker {
  constructor({ model, driver, isClosed, devices, reached }, node, dice) {
    Object.assign(this, { model, driver, isClosed, devices, reached, node, dice });
  }

  /** Without a `node`, each request goes to any node. */
  ask(path, body) { return this.driver.ok(path, body, this.node); }

  same(actual, expected, what) {
    try {
      assert.deepEqual(actual, expected);
    } catch (e) {
      throw new Error(`${what}, node ${this.node?.id ?? 'any'}: ${e.message}`, { cause: e });
    }
  }

  sameRows(actual, channel, expected, what) {
    this.same(actual.map(seenRow), expected.map((x) => wantedRow(channel, x)), what);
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
      await this.reactions(channel, 0);
      await this.reactions(channel, this.dice.pick(channel.reactions)?.seq ?? 0);
      await this.receipts(channel);
      await compareThreads(this, channel);
      if (channel.groupId)
        await this.group(channel);
    }
    for (const uid of [...users, ...erased.slice(-2)]) {
      const labels = this.someLabels(uid);
      await this.conversations(uid);
      await compareInbox(this, uid, this.devices, labels);
      await this.export(uid);
      pages.push(await this.search(uid, 'zq', {}),
        await this.search(uid, this.dice.pick(keywords),
          { from: this.dice.pick([undefined, ...users]), labels: this.dice.pick([undefined, labels]) }));
    }
    return pages;
  }

  /** Returns one or two labels for a filter, if possible those of a group that the user has not read. */
  someLabels(uid) {
    const { dice } = this;
    const group = dice.pick(this.model.groups.filter((x) => x.labels.length > 0 && x.unread(uid) > 0));
    return dice.shuffle(group?.labels ?? allLabels).slice(0, dice.pick([1, 2]));
  }

  async group(channel) {
    const group = { channel_id: channel.groupId, channel_type: 2 };
    const [row] = (await this.ask('/channel/get', { channels: [group] })).channels;
    const { members } = await this.ask('/channel/members', group);
    const { observers } = await this.ask('/channel/observers', group);
    this.same([row.labels ?? [], !!row.frozen, row.generation ?? 0, members.map((x) => x.uid), observers],
      [channel.labels, channel.frozen, channel.generation, channel.members.toSorted(),
        channel.observers.toSorted()], `group ${channel.name}`);
    this.same(!!row.alert_observers, channel.alertsObservers, `alert_observers of ${channel.name}`);
    if (!channel.frozen)
      return;
    const { reason } = await this.driver.send(channel.as(), 'late', payloadOf(''),
      { rejection: reasons.frozen, at: this.node });
    this.same(reason, reasons.frozen, `the SEND to the frozen group ${channel.name}`);
    this.reached.add('a SEND to a frozen group on each node');
  }

  async history(channel, up, tombstones) {
    const all = tombstones ? channel.stored : channel.live;
    const left = up ? [...all] : [...all].reverse();
    const limit = this.dice.pick([2, 3, 5]) + (all.length >> 3);
    const what = `history of ${channel.name}, ${up ? 'up' : 'down'}`;
    for (let start = up ? 1 : 0; ;) {
      const { messages, more } = await this.ask('/channel/messagesync', {
        ...channel.as(), start_message_seq: start, limit, pull_mode: +up,
        include_deleted: +tombstones });
      const page = left.splice(0, limit);
      this.sameRows(messages, channel, up ? page : page.toReversed(), `${what} from ${start}`);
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
      this.sameRows(messages, channel, expected, `${field} in ${channel.name}`);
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

  /** Reads the feed of reactions after the number `from`. */
  async reactions(channel, from) {
    const got = [];
    const what = `reactions of ${channel.name} after ${from}`;
    for (let page = { seq: from, more: 1 }; page.more;) {
      page = await this.ask('/reaction/sync', { ...channel.as(), seq: page.seq,
        limit: 2 + (channel.lastReaction >> 2) });
      got.push(...page.reactions);
    }
    this.same(got.filter((x) => x.uid).map(seenReaction),
      channel.reactions.filter((x) => x.seq > from).map(wantedReaction), what);
    if (from === 0) {
      this.same(got.filter((x) => !x.uid).map((x) => x.message_id).sort(),
        channel.live.filter((x) => x.lostReaction).map((x) => x.id).sort(), `erased ${what}`);
    }
  }

  async receipts(channel) {
    const { receipts } = await this.ask('/channel/receipts', channel.as());
    this.same(Object.fromEntries(receipts.map((x) =>
      [x.uid, { read: x.read_seq, delivered: x.delivered_seq }])),
    Object.fromEntries(channel.members.map((x) => [x, channel.shownReceipt(x)])), `receipts of ${channel.name}`);
  }

  async conversations(uid) {
    const got = await this.ask('/conversation/sync', { uid, msg_count: 2 });
    this.same(Object.fromEntries(got.map((x) => [x.channel_id, {
      unread: x.unread, last: [x.last_msg_seq, x.last_client_msg_no],
      mentions: (x.mentions ?? []).map((y) => [y.message_seq, y.message_id]),
      recents: x.recents.map(seenRow) }])),
    Object.fromEntries(this.model.channelsOf(uid)
      .filter((c) => c.live.length > 0).map((c) => [c.as(uid).channel_id, {
        unread: c.unread(uid), last: [c.live.at(-1).seq, c.live.at(-1).number],
        mentions: c.mentions(uid).map((x) => [x.seq, x.id]),
        recents: c.live.slice(-2).reverse().map((x) => wantedRow(c, x)) }])),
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
          ...filter.channel?.as(uid), from_uid: filter.from, labels: filter.labels,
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
    const limit = 8 + (model.exported(uid).length >> 2);
    const lines = await this.driver.exportOf(uid, limit, this.node);
    const line = (x) => x.type === 'message' ? seen(x)
      : [x.type, x.channel_id && storedName(x), x.message_seq, x.emoji].join(' ').trim();
    // The rows of a hidden message stay until retention has removed it.
    const isShown = (x) => !['reaction', 'mention'].includes(x.type)
      || x.message_seq > model.channels.find((c) => c.name === storedName(x)).hiddenTo;
    const compared = model.users.includes(uid)
      ? lines.filter((x) => modelled.includes(x.type) && isShown(x)) : lines;
    this.same(compared.map(line).sort(), [
      ...model.users.includes(uid) ? ['user', 'device'] : [],
      ...model.channelsOf(uid).flatMap((c) => [`conversation ${c.name}`,
        // In a closed service, the user is also on the allow list of each peer.
        ...c.groupId || this.isClosed
          ? [`${c.observers.includes(uid) ? 'observer' : 'membership'} ${c.as(uid).channel_id}`] : [],
        ...c.reactions.filter((x) => x.uid === uid)
          .map((x) => `reaction ${c.name} ${x.message.seq} ${x.emoji}`.trim()),
        ...c.pins.filter((x) => x.pinnedBy === uid).map((x) => `pinned_message ${c.name} ${x.seq}`),
        ...c.live.filter((x) => mentionsIn(x.text).includes(uid))
          .map((x) => `mention ${c.name} ${x.seq}`)]),
      ...model.exported(uid).map(wanted)].sort(), `export of ${uid}`);
    compareExportedMarks(this, uid, lines.filter((x) => x.type === 'inbox_mark').map(storedName));
  }

  /** Returns the markers in the node's files whose names begin with `prefix`. */
  markersOnDisk(prefix, findIn = markersIn) {
    const { dataFolder } = this.node;
    // Data moves from a WAL to its database, so the WAL is read first.
    return new Set(readdirSync(dataFolder, { withFileTypes: true })
      .filter((x) => x.isFile() && x.name.startsWith(prefix))
      .filter((x) => x.name !== 'admin-actions.new') // It is about to be renamed.
      .map((x) => x.name).sort().reverse()
      .flatMap((x) => findIn(readFileSync(join(dataFolder, x), 'latin1'))));
  }

  /** After the erasures, only the other users and groups have reactions, drafts, names or labels in a file. */
  ownTexts() {
    this.same([...this.markersOnDisk('', ownersIn)].sort(), [...this.model.users].sort(),
      'the users with own texts in the files');
    this.same([...this.markersOnDisk('', groupMarksIn)].sort(), this.model.groups.map(markOfGroup).sort(),
      'the groups with own texts in the files');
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
