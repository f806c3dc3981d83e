// The measurements of scripts/bench/group-size.sh.
import assert from 'node:assert/strict';

import { BackEnd } from '../../tests/e2e/support/back_end.mjs';
import { clientApiOn, storedToken } from '../../tests/e2e/support/client_api.mjs';
import { httpCall } from '../../tests/e2e/support/http_call.mjs';
import { JsonClient } from '../../tests/e2e/support/json_client.mjs';
import { eventually, NodeProcess } from '../../tests/e2e/support/node_process.mjs';
import { processorNs } from '../../tests/e2e/support/thread_files.mjs';
import { forAll } from './for-all.mjs';
import { becomeIdle, median, range } from './processor-time.mjs';

const setting = (name, usual) => Number(process.env[name] ?? usual);
const sizes = [setting('MEMBERS', 100_000) / 10, setting('MEMBERS', 100_000)];
const online = setting('ONLINE', 10_000);
const rounds = setting('ROUNDS', 5);
const webhookEvents = process.env.EVENTS ?? 'msg.notify,msg.push';
const ratioMax = 2;

/** A job that takes about a millisecond is repeated, so that the idle node does not hide it. */
const readRepeats = 50;

let delivered = 0;

/** Counts its messages instead of keeping them. */
class Member extends JsonClient {
  takeRecv(x) {
    super.takeRecv(x);
    delivered += Number(this.recvs.pop().content.type === 1);
  }
}

class Group {
  constructor(node, size, members) {
    Object.assign(this, { node, size, members, reader: `reader${size}` });
  }

  async call(uid, path, body) {
    const { status, text } = await httpCall(this.node.clientApi, path,
      { headers: storedToken(uid), body: JSON.stringify(body) });
    assert.equal(status, 200, `${path}: ${text}`);
    return JSON.parse(text);
  }

  /** It is a user group, because those have the most rules. The reader is in no other chat. */
  async create() {
    await this.node.addUsers(this.reader);
    this.key = await this.node.must('/channel/create',
      { login_uid: 'u0', request_id: this.reader, subscribers: [this.reader] });
    for (let first = 0; first < this.size; first += 5_000)
      await this.node.must('/channel/subscriber_add', { ...this.key,
        subscribers: range(Math.min(5_000, this.size - first), first).map((i) => `u${i}`) });
    await (await this.send())();
  }

  /** Resolves at the SENDACK, to a function that waits for the RECVs of all other members. */
  async send(content = {}) {
    const goal = delivered + this.members.length - 1;
    this.last = await this.members[0].send(this.key.channel_id, 2, { type: 1, ...content });
    return () => eventually(() => delivered >= goal, 'all RECVs', 60_000);
  }

  async join(round) {
    await this.node.must('/channel/subscriber_add', { ...this.key, subscribers: [`new${round}`] });
  }

  async leave(round) {
    await this.node.must('/channel/subscriber_remove', { ...this.key, subscribers: [`new${round}`] });
  }

  async recall() {
    await this.call('u0', '/message/delete', { ...this.key, message_seqs: [this.last.messageSeq] });
  }

  async readMembers() {
    const page = await this.call(this.reader, '/channel/members', { ...this.key, after: 'u5', limit: 100 });
    assert.equal(page.members.length, 100);
  }

  async readChatList() {
    const page = await this.call(this.reader, '/conversation/sync', { cursor: '', msg_count: 1 });
    assert.equal(page.conversations.length, 1);
  }
}

/** The jobs of a round, in their order. `fanOut` is true if a job pushes a message to all members. */
const jobs = [
  { name: 'message', fanOut: true, run: (x) => x.send() },
  { name: 'recall', run: (x) => x.recall() },
  { name: 'mention of all', fanOut: true, run: (x) => x.send({ mention: { all: 1 } }) },
  { name: 'join', run: (x, round) => x.join(round) },
  { name: 'message after a join', fanOut: true, run: (x) => x.send() },
  { name: 'member page', repeats: readRepeats, run: (x) => x.readMembers() },
  { name: 'chat list', repeats: readRepeats, run: (x) => x.readChatList() },
  { name: 'leave', run: (x, round) => x.leave(round) },
  { name: 'message after a leave', fanOut: true, run: (x) => x.send() },
];

/** Returns the time until the response, and the processor time until the node is idle, in ms. */
async function measure({ run, repeats = 1 }, group, round) {
  const [began, usedNs] = [performance.now(), processorNs([group.node])];
  let rest;
  for (let i = 0; i < repeats; ++i)
    rest = await run(group, round);
  const response = (performance.now() - began) / repeats;
  await rest?.();
  if (repeats === 1)
    await becomeIdle(group.node);
  const usedMs = (processorNs([group.node]) - usedNs) / 1e6;
  return { response, processor: usedMs / repeats };
}

function report(job, runs) {
  const both = (name) => runs.map((all) => median(all.map((x) => x[name])));
  const [small, large] = both('processor');
  const missed = !job.fanOut && large > ratioMax * small;
  console.log(`${job.name}: processor ${small.toFixed(1)} and ${large.toFixed(1)} ms,`
    + ` ratio ${(large / small).toFixed(2)}${missed ? ` MISSED (target ${ratioMax})` : ''};`
    + ` response after ${both('response').map((x) => x.toFixed(1)).join(' and ')} ms`);
  if (missed)
    process.exitCode = 1;
}

async function run(node, members) {
  await forAll(members, async (x) => {
    await node.addUsers(x.uid);
    await x.connect();
  });
  const groups = sizes.map((size) => new Group(node, size, members));
  for (const x of groups) {
    const began = performance.now();
    await x.create();
    await becomeIdle(node);
    console.log(`${x.size} members: created in ${((performance.now() - began) / 1_000).toFixed(1)} s`);
  }
  const runs = jobs.map(() => groups.map(() => []));
  for (let round = 0; round < rounds; ++round)
    for (const [i, job] of jobs.entries())
      for (const [k, group] of groups.entries())
        runs[i][k].push(await measure(job, group, round));
  jobs.forEach((job, i) => report(job, runs[i]));
}

const back = await BackEnd.start({ after() {} });
back.requests = { push() {} };
const node = await NodeProcess.start(clientApiOn, '--moderation.on=true', '--storage.reserve-bytes=0',
  '--client-api.calls-per-second=10000', '--client-api.call-burst=10000', '--gateway.conn-idle-time=1h',
  '--gateway.connections-per-ip-max=100000', '--client-api.groups-on=true',
  `--webhook.http-addr=${back.url}`, `--webhook.focus-events=${webhookEvents}`, ...process.argv.slice(2));
const members = range(online).map((i) => new Member(`tcp://${node.tcp}`, `u${i}`, `u${i}-token`));
try {
  await run(node, members);
} finally {
  members.forEach((x) => x.close());
  await node.discard();
  back.down();
}
