// After random steps of users and the back end, with outages, a client must show what a fresh load shows.
// JINDOU_SEED chooses the steps, and JINDOU_INBOX_ROUNDS their number. The timing is not repeated.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { becomes, chatNode, Line, numbered, sign } from '../support/adapter.mjs';
import { messagesOf } from '../support/fresh_load.mjs';
import { jindou, online } from '../support/js_client.mjs';
import { chooseSeed } from '../support/seed.mjs';
import { settleChats } from '../support/settle_chats.mjs';

const seed = chooseSeed(1);
const rounds = Number(process.env.JINDOU_INBOX_ROUNDS ?? 4);
const stepsPerRound = 15;
const withNotices = { timersOf: ['notices'] };

/** With such short pages, most chats of a new client are not loaded. */
const pageRows = 3;

function randomFrom(start) {
  let value = (start * 2654435761 + 1) % 2147483647 || 1;
  return (count) => (value = value * 48271 % 2147483647) % count;
}

const [below, delayBelow] = [randomFrom(seed), randomFrom(seed + 1)];
const pick = (list) => list[below(list.length)];

const { group, person } = jindou;
const named = ({ id, type }) => ({ channel_id: id, channel_type: type });
const sets = [[], ['waiting'], ['mine'], ['closed']];
const team = ['ann', 'ben'];

/** The states of a ticket, as the back end sets them. */
const states = {
  waiting: { members: ['res'], observers: team, labels: ['waiting'], alert_observers: 1, alert_again: 1 },
  mine: { members: ['res', 'ann'], observers: team, labels: ['mine'], unread: 1 },
  other: { members: ['res', 'ben'], observers: team, labels: ['other'], unread: 1 },
  closed: { members: ['res'], observers: team, labels: ['closed'], frozen: 1 },
  lost: { members: ['res', 'ben'], observers: [], labels: ['other'] },
  withoutNotes: { members: ['res', 'ann'], observers: [], labels: ['mine'], notes: ['ben'] },
};

/** Shortens the pages, and delays some responses, so that calls overtake each other. */
async function unevenFetch(url, init) {
  const body = url.endsWith('/conversation/page') ? init.body.replace('"limit":50', `"limit":${pageRows}`) : init.body;
  const response = await fetch(url, { ...init, body });
  await sleep(delayBelow(4) === 0 ? delayBelow(150) : 0);
  return response;
}

/** The agent `ann` has a `desk`, which the test observes, and a `phone`. */
class Office {
  tickets = numbered('t', 8);
  notes = new Map();
  sent = [];

  constructor(t, node, line) {
    Object.assign(this, { t, node, line });
  }

  async save(id, state) {
    const { group: saved } = await this.node.must('/channel/set',
      { channel_id: id, name: id, notes: team, frozen: 0, alert_observers: 0, ...states[state] });
    this.notes.set(id, group(saved.notes_group));
  }

  async post(chat, from, more = {}) {
    const to = chat.type === 1 && from !== 'ann' ? person('ann') : chat;
    const payload = btoa(JSON.stringify({ type: 1, content: `text ${this.sent.length}`, ...more }));
    const { body } = await this.node.post('/message/send', { ...named(to), from_uid: from, header: { red_dot: 1 }, payload });
    if (body.data)
      this.sent.push({ ...named(to), login_uid: from, message_ids: [body.data.message_idstr] });
  }

  async reload() {
    await this.desk?.close();
    this.line.restore();
    const desk = await online(this.t, this.node.url, 'ann', { socketUrl: this.line.socketUrl, fetch: unevenFetch });
    // A page asks for its numbers and rows after each change.
    const render = () => [numbersOf(desk), desk.chats()];
    desk.subscribe(render);
    render();
    Object.assign(this, { desk, open: undefined });
  }

  reconnect() {
    this.line.restore();
    this.desk.reconnect();
  }
}

/** An action of a user can be rejected, for example in a frozen group. */
const attempt = (promise) => promise.catch((error) => assert.ok(error.status >= 400 && error.status < 500, error));

/** Without a connection, a chat that is not loaded opens only after the outage. */
const show = (device, chat) => Promise.race([attempt(device.open(chat)), sleep(500)]);

/** Each step gets the office, a ticket, any chat and a device of the agent. */
const steps = {
  ...Object.fromEntries(Object.keys(states).map((state) => [state, (x, id) => x.save(id, state)])),
  newTicket: (x) => x.save(x.tickets[x.tickets.push(`t${x.tickets.length + 1}`) - 1], 'waiting'),
  question: (x, id) => x.post(group(id), 'res'),
  message: (x, _, chat) => x.post(chat, 'ben'),
  mention: (x, _, chat) => x.post(chat, 'ben', { mention: { uids: ['ann'] } }),
  note: (x, id) => x.post(x.notes.get(id), 'ben'),
  line: (x, id) => x.node.must('/message/send', { ...named(group(id)), header: { red_dot: 0 },
    payload: btoa('{"type":1100,"action":"status","content":"Moved"}') }),
  answer: (x, _, chat) => x.post(chat, 'ann'),
  recall: (x) => x.node.post('/message/delete', x.sent.at(-1 - below(4))),
  read: (x, _, chat, device) => show(device, chat).then(() => device.markRead(chat)),
  readElsewhere: (x, _, chat) => x.node.post('/conversations/clearUnread', { ...named(chat), uid: 'ann' }),
  archive: (x, id, _, device) => attempt(device.changeSettings(group(id), { archived: below(3) > 0 })),
  mute: (x, id, _, device) => attempt(device.changeSettings(group(id), { mute: below(2) > 0 })),
  mark: (x, id, _, device) => attempt(device.changeSettings(group(id), { markedUnread: true })),
  pin: (x, id, _, device) => attempt(device.changeSettings(group(id), { pinned: below(2) > 0 })),
  delete: (x, id, _, device) => attempt(device.deleteChat(group(id))),
  deleteElsewhere: (x, _, chat) => x.node.post('/conversations/delete', { ...named(chat), uid: 'ann' }),
  open: (x, _, chat) => show(x.desk, x.open = chat),
  async erase(x, id) {
    if (below(3) === 0 && x.tickets.length > 4)
      await x.node.must('/channel/erase', named(group(x.tickets.splice(x.tickets.indexOf(id), 1)[0])));
  },
  outage: (x) => x.line.cut(),
  reconnect: (x) => x.reconnect(),
};

const numbersOf = (chat) => ({ counts: chat.counts(sets), totals: sets.map((labels) => chat.unread({ labels })) });

const rowOf = ({ name, labels, observer, alerted, frozen, mute, pinned, archived, markedUnread, unread, badge, mentions, notes }) =>
  ({ name, labels, observer, alerted, frozen, mute, pinned, archived, markedUnread, unread, badge, mentions, notes: notes?.unread ?? 0 });

/** A client can lack older rows. */
function compareRows(chat, fresh) {
  const keys = chat.chats().map((x) => x.key);
  const rows = (of) => Object.fromEntries(of.chats().filter((x) => keys.includes(x.key) || !chat.hasMoreChats())
    .map((x) => [x.key, JSON.stringify({ ...rowOf(x), last: x.last?.text })]));
  assert.deepEqual(rows(chat), rows(fresh));
}

async function compare(office) {
  const { t, node, desk, phone, open } = office;
  office.reconnect();
  await becomes(() => desk.status, 'online');
  await settleChats(node, [desk, phone], withNotices);
  const fresh = await online(t, node.url, 'ann', { paging: false });
  fresh.subscribe(fresh.chats);
  numbersOf(fresh);
  const isOpen = open && await fresh.open(open).then(() => desk.timeline(open).loaded, () => false);
  await settleChats(node, [desk, phone, fresh], withNotices);
  compareRows(desk, fresh);
  compareRows(phone, fresh);
  assert.deepEqual(numbersOf(desk), numbersOf(fresh));
  if (isOpen)
    assert.deepEqual(messagesOf(desk, open).slice(-20), messagesOf(fresh, open).slice(-20));

  const { counts } = await node.must('/conversation/counts', { uid: 'ann', sets, alerting: 1 });
  const totals = await Promise.all(sets.map((labels) => jindou.fetchUnread(node.url, () => sign('ann'), { labels })));
  const alerting = counts.map((x) => x.alerting);
  assert.deepEqual([numbersOf(desk).totals, desk.counts(sets).map((x) => x.alerting),
    sets.map((labels) => fresh.chats({ filter: 'alerting', labels }).length)], [totals, alerting, alerting]);
  assert.deepEqual(sets.map((labels) => fresh.chats({ filter: 'inbox', labels }).length), counts.map((x) => x.chats));
  await fresh.close();
}

it('shows the list, the counts and the open chat of a fresh load', async (t) => {
  const node = await chatNode('--cluster.groups=2', '--client-api.calls-per-second=0');
  t.after(() => node.discard());
  const office = new Office(t, node, await Line.to(t, node));
  for (const id of office.tickets) {
    await office.save(id, pick(['waiting', 'mine', 'other', 'closed']));
    await office.post(group(id), 'res');
  }
  office.phone = await online(t, node.url, 'ann', { paging: false });
  office.phone.subscribe(office.phone.chats);
  for (let round = 0; round < rounds; round += 1) {
    const done = [];
    if (round % 2 === 0)
      await office.reload();
    for (let i = 0; i < stepsPerRound; i += 1) {
      const [name, id, device] = [pick(Object.keys(steps)), pick(office.tickets), pick(['desk', 'phone'])];
      const chat = pick([group(id), group(id), office.notes.get(id), person('ben')]);
      done.push(`${name} ${id} ${chat.id} ${device}`);
      await steps[name](office, id, chat, office[device]);
      await sleep(below(3) * 40);
    }
    await compare(office).catch((cause) => {
      throw new Error(`round ${round}:\n${done.join('\n')}\n${cause.message}`, { cause });
    });
  }
});
