// The measurements of scripts/bench/votes.sh.
import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

import { becomes, chatNode } from '../../tests/e2e/support/adapter.mjs';
import { online } from '../../tests/e2e/support/js_client.mjs';
import { settleChats } from '../../tests/e2e/support/settle_chats.mjs';
import { processorNs } from '../../tests/e2e/support/thread_files.mjs';
import { becomeIdle, median, range } from './processor-time.mjs';

// The uids are in no order, so a new row is not always the last one.
const readers = range(Number(process.env.READERS ?? 100_000)).map((i) => `u${Math.imul(i, 2_654_435_761) >>> 0}`);
const group = { channel_id: 'news', channel_type: 2 }, chatId = { id: 'news', type: 2 };
const emojis = ['👍', '🎉', '🙏'];
const connections = 64, votesPerSecond = 2_000, growthMax = 2, viewerRateMax = 2;

/** The choice of a reader, among the emojis or the options. The three totals differ. */
const choiceOf = (i) => [0, 0, 0, 1, 1, 2][i % 6];
const totalsOf = (count) => range(3).map((x) => range(count).filter((i) => choiceOf(i) === x).length);

const node = await chatNode(...process.argv.slice(2));
const cleanUps = [];

/** Makes a call for each of `numbers`. Plain sockets take much less processor time than `node:http`. */
function callAll(path, numbers, bodyOf) {
  const rest = numbers.values();
  const [host, port] = node.http.split(':');
  return Promise.all(range(connections).map(async () => {
    const socket = connect(Number(port), host).setEncoding('latin1');
    const chunks = socket[Symbol.asyncIterator]();
    for (const i of rest) {
      const body = JSON.stringify(await bodyOf(i));
      socket.write(`POST ${path} HTTP/1.1\r\nhost: ${node.http}\r\ntoken: ${node.token}\r\n`
        + `content-length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
      let text = '';
      while (!(text.split('\r\n\r\n')[1]?.length >= /content-length: (\d+)/i.exec(text)?.[1]))
        text += (await chunks.next()).value ?? assert.fail(`${path}: the connection has ended`);
      assert.ok(text.startsWith('HTTP/1.1 200'), text);
    }
    socket.destroy();
  }));
}

/** Returns the node's processor time for `work` and what follows from it, in microseconds. */
async function costOf(work) {
  const before = processorNs([node]);
  await work();
  await becomeIdle(node);
  return (processorNs([node]) - before) / 1_000;
}

async function post(payload) {
  const { data } = await node.must('/message/send', { ...group, from_uid: 'coach', payload: { type: 1, ...payload } });
  return { ...group, message_id: data.message_idstr };
}

const rowOf = async ({ message_id }) =>
  (await node.must('/messages', { ...group, message_ids: [message_id], reactions_max: 0 })).messages[0];

/** Connects `@jindou/client`. Its list `traffic` gets the name of each event, notice and call. */
async function viewer(uid) {
  const traffic = [];
  class CountingSocket extends WebSocket {
    constructor(...args) {
      super(...args);
      this.addEventListener('message', ({ data }) => {
        const { method, params } = JSON.parse(data);
        if (method)
          traffic.push(method === 'recv' ? `notice ${JSON.parse(atob(params.payload)).cmd}` : `${method} ${params.type}`);
      });
    }
  }
  const chat = await online({ after: (x) => cleanUps.push(x) }, node.url, uid, { WebSocket: CountingSocket,
    fetch: (url, request) => traffic.push(`call ${new URL(url).pathname}`) && fetch(url, request) });
  return Object.assign(chat, { name: uid, traffic });
}

async function measureReactions(message) {
  const tenth = readers.length / 10, costs = [];
  for (const part of range(10))
    costs.push(await costOf(() => callAll('/reaction/set', range(tenth, part * tenth),
      (i) => ({ ...message, login_uid: readers[i], emoji: emojis[choiceOf(i)] }))) / tenth);
  console.log(`${readers.length} reactions: ${costs.map(Math.round).join(', ')} µs of processor time for each, by tenth`);
  const { reaction_counts: counts, reaction_total: total } = await rowOf(message);
  assert.deepEqual([counts.map((x) => x.count), total], [totalsOf(readers.length), readers.length]);

  const listed = [];
  let pages = 0;
  const cost = await costOf(async () => {
    for (let page = {}; page.next_uid !== ''; ++pages) {
      page = await node.must('/reaction/list', { ...message, after_uid: page.next_uid });
      listed.push(...page.reactions.map((x) => `${x.uid} ${x.emoji}`));
    }
  });
  assert.deepEqual(listed, readers.map((uid, i) => `${uid} ${emojis[choiceOf(i)]}`).sort());
  console.log(`${pages} pages have each reader once: ${Math.round(cost / pages)} µs of processor time for each`);
  if (median(costs.slice(-3)) > growthMax * median(costs.slice(0, 3)))
    throw new Error('the cost of a reaction grows');
}

async function measureVotes(poll) {
  const viewers = [await viewer('member'), await viewer('watcher')];
  await viewers[0].open(chatId);
  viewers[1].watchGroup(chatId);
  const shows = (probe, expected) => becomes(() => viewers.map((x) => x.timeline(chatId).messages.length === 2
    && probe(x, x.timeline(chatId).messages)), [expected, expected]);
  await shows((chat, [first]) => chat.reactions(first).map((x) => x.count), totalsOf(readers.length));
  await settleChats(node, viewers, { timersOf: ['notices', 'watching'] });
  viewers.forEach((x) => x.traffic.splice(0));

  const count = readers.length / 5, began = performance.now();
  let seconds;
  const cost = await costOf(async () => {
    await callAll('/poll/vote', range(count), async (i) => {
      const earlyMs = began + i * 1_000 / votesPerSecond - performance.now();
      if (earlyMs > 0)
        await sleep(earlyMs);
      return { ...poll, login_uid: readers[i], options: [choiceOf(i)] };
    });
    seconds = (performance.now() - began) / 1_000;
  });
  console.log(`${count} votes in ${seconds.toFixed(1)} s: ${Math.round(cost / count)} µs of processor time for each`);
  const { counts, voters } = (await rowOf(poll)).poll;
  assert.deepEqual([counts, voters], [totalsOf(count), count]);
  await shows((chat, [, last]) => chat.poll(last).options.map((x) => x.votes), counts);
  await settleChats(node, viewers, { timersOf: ['notices', 'watching'] });
  for (const { name, traffic } of viewers) {
    const parts = [...new Set(traffic)].map((x) => `${traffic.filter((y) => y === x).length} × ${x}`);
    console.log(`${name}: ${parts.join(', ')}${traffic.some((x) => x.startsWith('call')) ? '' : ', no call'}`);
  }
  // The last event can come three seconds after the last vote.
  if (viewers.some((x) => x.traffic.length > viewerRateMax * (seconds + 3)))
    throw new Error('the votes cost a viewer too much');
}

try {
  await node.must('/channel/set',
    { channel_id: group.channel_id, admins: ['coach'], members: ['member'], public_read: 1, read_only: 1, readers_react: 1 });
  for (let first = 0; first < readers.length; first += 5_000)
    await node.must('/channel/subscriber_add', { ...group, subscribers: readers.slice(first, first + 5_000) });
  const message = await post({ content: 'We won!' });
  const poll = await post({ content: 'When do we train?', poll: { options: ['Monday', 'Friday', 'Never'] } });
  await becomeIdle(node);
  await measureReactions(message);
  await measureVotes(poll);
  const { user, system } = process.cpuUsage();
  console.log(`processor time in all: jindou-node ${(processorNs([node]) / 1e9).toFixed(1)} s,`
    + ` the load generator ${((user + system) / 1e6).toFixed(1)} s`);
} finally {
  cleanUps.forEach((x) => x());
  await node.discard();
}
