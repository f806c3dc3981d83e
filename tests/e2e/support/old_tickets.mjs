// An agent's inbox with old tickets, for the test of its cost and for the benchmark `labels`.
import { becomes } from './adapter.mjs';
import { online } from './js_client.mjs';

const named = (id) => ({ channel_id: id, channel_type: 2 });
const payload = btoa('{"type":1,"content":"The heating is cold"}');
const sets = [['waiting'], ['mine'], []];
const atOnce = 100;
let lastMessageId = 0;

/** Gives an agent closed tickets, each with a message and a note. The agent has read the notes. */
export async function addOldTickets(node, uid, count) {
  for (let first = 0; first < count; first += atOnce) {
    const ids = Array.from({ length: Math.min(atOnce, count - first) }, (_, i) => `${uid}-old${first + i}`);
    const groups = await Promise.all(ids.map(async (id) => (await node.must('/channel/set',
      { channel_id: id, members: ['res'], observers: [uid], notes: [uid], labels: ['closed'] })).group));
    const history = (id, from) => ({ ...named(id), messages: [{ message_id: ++lastMessageId, message_seq: 1,
      timestamp: 1_700_000_000 + lastMessageId, from_uid: from, payload }] });
    await node.must('/import/messages',
      { from_v2: 1, channels: groups.flatMap((x) => [history(x.channel_id, 'res'), history(x.notes_group, uid)]) });
  }
}

/** A client that asks for its tabs and rows after each change, as the element does. */
export class Inbox {
  /** The path and the status of each call. */
  calls = [];
  /** While this is set, the responses to a catch-up wait for it. */
  catchUpGate = undefined;

  static async open(t, node, uid, options) {
    const self = Object.assign(new Inbox(), { node, uid });
    self.chat = await online(t, node.url, uid, { ...options, fetch: (url, init) => self.#fetch(url, init) });
    const render = () => [self.chat.counts(sets), self.chat.chats({ labels: sets[0] }), self.chat.unread()];
    self.chat.subscribe(render);
    await becomes(() => !!render()[0], true);
    return self;
  }

  /** Waits until the tabs Waiting and Mine have so many chats and alerting chats. */
  shows(...numbers) {
    return becomes(() => this.chat.counts(sets)?.slice(0, 2).flatMap((x) => [x.chats, x.alerting]), numbers);
  }

  save(id, fields) {
    return this.node.must('/channel/set', { channel_id: `${this.uid}-${id}`, members: ['res'], observers: [this.uid],
      notes: [this.uid], alert_observers: 0, ...fields });
  }

  wait(id) { return this.save(id, { labels: ['waiting'], alert_observers: 1, alert_again: 1 }); }

  assign(id) { return this.save(id, { labels: ['mine'], members: ['res', this.uid], unread: 1 }); }

  close(id) { return this.save(id, { labels: ['closed'] }); }

  takeAway(id) { return this.save(id, { labels: ['closed'], observers: [] }); }

  ask(id) {
    return this.node.must('/message/send', { ...named(`${this.uid}-${id}`), from_uid: 'res', header: { red_dot: 1 }, payload });
  }

  async #fetch(url, init) {
    const path = new URL(url).pathname;
    const response = await fetch(url, init);
    const isLookup = path === '/conversation/page' && JSON.parse(init.body).channels;
    this.calls.push({ path: isLookup ? 'lookup' : path, status: response.status });
    if (path === '/conversation/sync')
      await this.catchUpGate;
    return response;
  }
}
