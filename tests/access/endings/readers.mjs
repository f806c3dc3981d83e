// Compares what each reader gets with the model, and each open page with a fresh load.
import assert from 'node:assert/strict';

import { messagesOf, untilShown } from '../../e2e/support/fresh_load.mjs';
import { start } from '../../e2e/support/js_client.mjs';
import { makeCalls, reads } from '../all_requests.mjs';

/**
 * @typedef {import('./world.mjs').World} World
 * @typedef {import('@jindou/client').Chat} Chat
 */

const nothing = { messages: [], pins: [] };

/** Keeps what the model knows. It does not predict tombstones and system lines. */
const modelled = ({ messages, pins }) => ({ pins, messages: messages.filter((x) => !x.recalled && !x.isLine)
  .map(({ seq, from, text, reactions, poll }) => ({ seq, from, text, reactions, poll })) });

/** A watcher makes no call for what others do. So it counts no replies, and lacks the earlier lines after it has joined. */
const asWatched = (all) => all.filter((x) => !x.isLine).map((x) => ({ ...x, replies: undefined }));

/**
 * A live page watches the group. Any other page opens it while the user is a member.
 * A viewer who is a member of a group that is not public has such a page too.
 */
export class Page {
  /**
   * @param {World} world
   * @param {string} uid
   */
  constructor(world, uid, { isViewer, isFresh = false }) {
    Object.assign(this, { world, uid, isViewer, isFresh });
    this.load();
  }

  get isLive() { return this.isViewer && (this.world.model.isPublic || !this.standing.member); }

  load() {
    const { world, uid, isLive, isFresh } = this;
    this.client?.close();
    this.wasMember = this.standing.member;
    /** @type {Chat} */
    this.client = start(world.t, world.node.url, uid, { token: () => world.token(uid), watchOnly: isLive,
      socketUrl: isFresh ? `ws://${world.node.ws}` : world.line.socketUrl });
    this.watch = isLive ? this.client.watchGroup(world.chat) : undefined;
  }

  get standing() { return this.world.model.of(this.uid); }

  get isAllowed() { return this.world.model.mayRead(this.uid) && (this.isLive || this.standing.member); }

  view() {
    const { client, world: { chat } } = this;
    const pins = client.timeline(chat).loaded ? client.pins(chat).map((x) => x.message.seq).reverse() : [];
    return { messages: this.isLive ? asWatched(messagesOf(client, chat)) : messagesOf(client, chat), pins };
  }

  /** Does what the user does when the chat is back. It repairs nothing that the page has missed. */
  async enter() {
    const { client, watch, world: { chat } } = this;
    if (client.status !== 'online' && !this.isFresh)
      client.reconnect();
    await untilShown([client], () => assert.equal(client.status, 'online'));
    if (this.isAllowed && watch?.view().state === 'ended')
      watch.resume();
    if (watch)
      await untilShown([client], () => assert.equal(watch.view().state, this.isAllowed ? 'watching' : 'ended'));
    if (!this.isAllowed)
      return;
    if (!watch && !client.timeline(chat).loaded)
      await client.open(chat);
    while (client.timeline(chat).hasOlder)
      await client.loadOlder(chat);
  }

  checkModel() {
    const { client, standing, world: { chat, model } } = this;
    assert.deepEqual(modelled(this.view()), this.isAllowed ? model.view(standing.deletedTo) : nothing);
    this.wasMember ||= standing.member;
    if (standing.member)
      return;
    // A page can keep the lines that its user has read as a member.
    if (!this.wasMember)
      assert.deepEqual(messagesOf(client, chat).filter((x) => x.isLine), [], 'the lines of a watcher');
    assert.equal(client.chats().filter((x) => x.chat.id === chat.id).length, 0, 'the list of chats');
  }

  /** Only a fresh load has the own votes of other devices, and the names of today. */
  checkOwnData() {
    const { client, uid, world: { chat, model } } = this;
    for (const x of client.timeline(chat).messages) {
      const vote = model.messages.find((y) => y.seq === x.seq)?.poll?.votes.get(uid);
      assert.equal(client.poll(x)?.options.findIndex((y) => y.chosen) ?? -1, vote ?? -1, `the own vote in ${x.seq}`);
      if (x.from !== uid && (model.of(x.from).barred || model.of(x.from).silenced))
        assert.ok(!x.senderName, `the name of the sender of ${x.seq}`);
    }
  }

  async compare() {
    if (this.isLive !== !!this.watch)
      this.load();
    const { client, world, uid, isViewer } = this;
    if (this.standing.banned) {
      await untilShown([client], () => assert.notEqual(client.status, 'online'));
      return assert.equal(await world.connect(uid), undefined);
    }
    await this.enter();
    await untilShown([client], () => this.checkModel());
    const fresh = new Page(world, uid, { isViewer, isFresh: true });
    await fresh.enter();
    await untilShown([client, fresh.client], () => {
      fresh.checkModel();
      fresh.checkOwnData();
      assert.deepEqual({ open: this.view() }, { open: fresh.view() });
    });
    await fresh.client.close();
  }
}

/** @param {World} world */
async function checkBackEnd({ node, of, model, admin }) {
  const { messages } = await node.must('/channel/messagesync', { ...of, login_uid: '____system', limit: 100 });
  const { pins = [] } = (await node.post('/message/pins', { ...of, login_uid: admin })).body;
  const shown = messages.map(({ message_seq: seq, from_uid: from, payload, reactions = [], poll, stream_data }) => {
    const { type, action, content } = JSON.parse(atob(payload));
    return { seq, from, text: stream_data ? atob(stream_data) : content, isLine: type === 1100 && action !== 'status',
      reactions: Object.fromEntries([...Map.groupBy(reactions, (x) => x.emoji)].map(([x, all]) => [x, all.length])),
      poll: poll && { voters: poll.voters, closed: poll.closed === 1, counts: [0, 1].map((i) => poll.counts[i] ?? 0) } };
  });
  assert.deepEqual(modelled({ messages: shown, pins: pins.map((x) => x.message.message_seq).reverse() }), model.view());
}

/** @param {World} world */
export async function checkReaders(world) {
  const named = (who) => (cause) => { throw new Error(`${who}: ${cause.message}`, { cause }); };
  await checkBackEnd(world).catch(named('the back end'));
  await Promise.all(world.pages.map((x) => x.compare().catch(named(`the page of ${x.uid}`))));
  assert.deepEqual(world.eavesdroppers.flatMap((x) => x.recvs).filter((x) => JSON.stringify(x).includes(world.chat.id)), [],
    'the frames of the stranger');
}

/** Makes every call that reads, as those who may not read the group. @param {World} world */
export async function checkStrangers(world) {
  const { of, model, people, admin, stranger, guest } = world;
  const { id = '1', seq = 1 } = model.messages.at(-1) ?? {};
  const apis = [...people, stranger].filter((x) => !model.mayRead(x)).map((x) => world.as(x));
  for (const api of [...apis, world.as(guest, world.token(guest, { guest_of: ['another'] }))]) {
    const all = await makeCalls(api, reads, [{ of, message_id: id, message_seq: seq, key: 'none' }], [admin]);
    // The payloads of this test begin with {"type". A former member keeps the earlier commands.
    const leaks = all.filter((x) => JSON.stringify(x.body).includes('"eyJ0eXBl')).map((x) => x.path);
    assert.deepEqual(leaks.filter((x) => x !== '/message/sync' || !people.includes(api.uid)), [], api.uid);
  }
}
