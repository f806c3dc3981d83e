// The measurements of scripts/bench/labels.sh. docs/design/benchmarks.md describes the method.
import assert from 'node:assert/strict';

import { becomes, chatNode, Line } from '../../tests/e2e/support/adapter.mjs';
import { clientApiOn, storedToken } from '../../tests/e2e/support/client_api.mjs';
import { httpCall } from '../../tests/e2e/support/http_call.mjs';
import { NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { addOldTickets, Inbox } from '../../tests/e2e/support/old_tickets.mjs';
import { PushProviders } from '../../tests/e2e/support/push_providers.mjs';
import { settleChats } from '../../tests/e2e/support/settle_chats.mjs';
import { processorNs } from '../../tests/e2e/support/thread_files.mjs';
import { forAll } from './for-all.mjs';
import { becomeIdle, median, range } from './processor-time.mjs';

const chats = Number(process.env.CHATS ?? 20_000);
const rounds = Number(process.env.ROUNDS ?? 9);
const parts = (process.env.PARTS ?? 'calls age').split(' ');
const matches = 300, pageRows = 50, msMax = 100, ratioMax = 10;

/** The first change of an unloaded ticket also loads its profile, its notes and its messages. */
const callsMoreMax = 3;
const withNotices = { timersOf: ['notices'] };
assert.ok(chats >= 10 * matches, `CHATS must be at least ${10 * matches}`);

const agents = {
  few: `member of ${Math.ceil(chats / 10)}`, many: `member of ${chats}`, observer: `observer of ${chats}` };
const building = ['open', 'building:7'];

/** A job with `hasTarget` is one of those that the targets are for. */
const jobs = [
  { name: 'first page', path: '/conversation/page', body: { labels: building, limit: pageRows }, hasTarget: true },
  { name: 'count', path: '/conversation/unread', body: { labels: building, per_chat: 1 }, hasTarget: true },
  { name: 'tabs', path: '/conversation/counts', body: { sets: [building, ['building:7'], ['done']] }, hasTarget: true },
  { name: 'first page, all match', path: '/conversation/page', body: { labels: ['open'], limit: pageRows } },
  { name: 'count, all match', path: '/conversation/unread', body: { labels: ['open'], per_label: 1 } },
  { name: 'tabs, all match', path: '/conversation/counts', body: { sets: [building, ['open'], ['agent:0'], []] } },
  { name: 'first page, no filter', path: '/conversation/page', body: { limit: pageRows } },
  { name: 'count, no filter', path: '/conversation/unread', body: {} },
  { name: 'catch-up without changes', path: '/conversation/sync', body: { msg_count: 1 } },
];

const ticket = (i) => ({ channel_id: `acme:ticket-${1_000_000 + i}`, channel_type: 2 });

/** Every tenth ticket is also one of the agent `few`. The matches are spread over those. */
async function fill(node) {
  await node.addUsers(...Object.keys(agents));
  const matching = new Set(range(matches).map((n) => 10 * Math.floor(n * chats / 10 / matches)));
  await forAll(range(chats), async (i) => {
    await node.must('/channel/subscriber_add', { ...ticket(i), subscribers: i % 10 ? ['many'] : ['many', 'few'] });
    await node.must('/channel/observer_add', { ...ticket(i), observers: ['observer'] });
    await node.must('/channel/settings',
      { ...ticket(i), labels: ['open', `building:${matching.has(i) ? 7 : 8 + i % 60}`, `agent:${i % 20}`] });
  });
  const payload = btoa('{"type":1,"content":"The heating is cold"}');
  for (let first = 0; first < chats; first += 500)
    await node.must('/import/messages', { from_v2: 1, channels: range(Math.min(500, chats - first), first).map((i) => ({
      ...ticket(i),
      messages: [{ message_id: i + 1, message_seq: 1, timestamp: 1_700_000_000 + i, from_uid: 'resident', payload }],
    })) });
}

/** Returns the response, and the processor time of the whole node in ms. */
async function call(node, uid, path, body) {
  const before = processorNs([node]);
  const { status, text } = await httpCall(node.clientApi, path,
    { headers: storedToken(uid), body: JSON.stringify(body) });
  const ms = (processorNs([node]) - before) / 1e6;
  assert.equal(status, 200, `${path}: ${text}`);
  return { ms, response: JSON.parse(text) };
}

async function measure(node, job, uid) {
  const body = { ...job.body };
  if (job.path === '/conversation/sync')
    body.cursor = (await call(node, uid, '/conversation/page', { labels: building, limit: 1 })).response.cursor;
  const { ms, response } = await call(node, uid, job.path, body);
  if (body.sets)
    assert.deepEqual(response.counts[0], { chats: matches, unread: matches }, job.name);
  else if (job.hasTarget)
    assert.equal(response.conversations.length, body.limit ?? (uid === 'observer' ? 0 : matches), job.name);
  return ms;
}

function report(job, [few, many, observer]) {
  const missed = job.hasTarget && (Math.max(many, observer) >= msMax || many > ratioMax * few);
  console.log(`${job.name.padEnd(26)}${[few, many, observer, many / few].map((x) => x.toFixed(1).padStart(20)).join('')}${
    missed ? ` MISSED (targets ${msMax} ms and ratio ${ratioMax})` : ''}`);
  if (missed)
    process.exitCode = 1;
}

async function run(node) {
  const began = performance.now();
  await fill(node);
  console.log(`${chats} tickets: created in ${((performance.now() - began) / 1_000).toFixed(1)} s`);
  await node.stop();
  await node.run();
  await becomeIdle(node);
  console.log(`the first page after a restart: ${(await measure(node, jobs[0], 'many')).toFixed(1)} ms`);
  console.log('ms of processor time'.padEnd(26) + [...Object.values(agents), 'ratio'].map((x) => x.padStart(20)).join(''));
  for (const job of jobs) {
    const runs = Object.keys(agents).map((uid) => ({ uid, all: [] }));
    for (let round = 0; round < rounds; ++round)
      for (const x of runs)
        x.all.push(await measure(node, job, x.uid));
    report(job, runs.map((x) => median(x.all)));
  }
}

/** Returns what `work` costs, until the node and the client have nothing left to do. */
async function costOf(node, inbox, work) {
  const extraCalls = () => node.metric('jindou_client_api_extra_calls_total');
  const extraBefore = await extraCalls();
  inbox.calls = [];
  const [before, began] = [processorNs([node]), performance.now()];
  await work();
  const shownMs = performance.now() - began;
  await settleChats(node, [inbox.chat], withNotices);
  const ms = (processorNs([node]) - before) / 1e6;
  return { calls: inbox.calls.length + await extraCalls() - extraBefore, ms, shownMs,
    limited: inbox.calls.filter((x) => x.status === 429).length };
}

/** Returns the costs of each step of one agent, who has an iPhone and an open inbox. */
async function workAs(node, providers, uid) {
  const ends = [];
  const scope = { after: (x) => ends.push(x) };
  const line = await Line.to(scope, node);
  const inbox = await Inbox.open(scope, node, uid, { socketUrl: line.socketUrl });
  const phone = providers.device('apns');
  await settleChats(node, [inbox.chat], withNotices);
  const arrive = (id) => inbox.wait(id).then(() => inbox.ask(id)).then(() => inbox.shows(1, 1, 0, 0));
  const costs = {};
  const step = async (name, work) => (costs[name] ??= []).push(await costOf(node, inbox, work));
  for (const round of range(rounds)) {
    await step('new ticket', () => arrive(`new${round}`));
    await step('assigned', () => inbox.assign(`new${round}`).then(() => inbox.shows(0, 0, 1, 1)));
    await step('closed', () => inbox.close(`new${round}`).then(() => inbox.shows(0, 0, 0, 0)));
    await step('old ticket waits again', () => inbox.wait(`old${round}`).then(() => inbox.shows(1, 1, 0, 0)));
    await step('taken away', () => inbox.takeAway(`old${round}`).then(() => inbox.shows(0, 0, 0, 0)));
    line.cut();
    await becomes(() => inbox.chat.status, 'offline');
    await step('reconnect and new ticket', async () => {
      line.restore();
      inbox.chat.reconnect();
      await becomes(() => inbox.calls.length > 0, true);
      await arrive(`late${round}`);
    });
    await inbox.close(`late${round}`);
    await settleChats(node, [inbox.chat], withNotices);
  }
  await inbox.chat.close();
  await node.must('/push/register', { uid, ...phone.registration });
  for (const round of range(rounds)) {
    await inbox.wait(`pushed${round}`);
    await step('push with a badge', async () => {
      await inbox.ask(`pushed${round}`);
      assert.equal((await phone.next()).badge, round + 1);
    });
  }
  await Promise.all(ends.map((x) => x()));
  return costs;
}

/** Compares agents with few and with many old tickets, within the default limits of the client API. */
async function runAge(node, providers) {
  const sizes = { young: 20, old: chats };
  for (const [uid, count] of Object.entries(sizes))
    await addOldTickets(node, uid, count);
  await becomeIdle(node);
  const [young, old] = [await workAs(node, providers, 'young'), await workAs(node, providers, 'old')];
  console.log(`with ${sizes.young} / ${sizes.old} old tickets`.padEnd(30)
    + ['calls', 'processor ms', 'shown after ms', 'status 429'].map((x) => x.padStart(18)).join(''));
  for (const name of Object.keys(young)) {
    const pair = (of) => [young[name], old[name]].map(of);
    const [calls, ...times] = ['calls', 'ms', 'shownMs'].map((field) => pair((all) => Math.round(median(all.map((x) => x[field])))));
    const limited = pair((all) => all.reduce((sum, x) => sum + x.limited, 0));
    const missed = limited.some((x) => x > 0) || (!name.startsWith('reconnect') && calls[1] > calls[0] + callsMoreMax);
    console.log(`${name.padEnd(30)}${[calls, ...times, limited].map((x) => x.join(' / ').padStart(18)).join('')}${missed ? ' MISSED' : ''}`);
    if (missed)
      process.exitCode = 1;
  }
}

const options = ['--storage.reserve-bytes=0', ...process.argv.slice(2)];
if (parts.includes('calls')) {
  const node = await NodeProcess.start(clientApiOn, '--client-api.calls-per-second=0', ...options);
  await run(node).finally(() => node.discard());
}
if (parts.includes('age')) {
  const providers = await PushProviders.start();
  const node = await chatNode(...providers.options(), ...options);
  await runAge(node, providers).finally(() => node.discard()).finally(() => providers.close());
}
