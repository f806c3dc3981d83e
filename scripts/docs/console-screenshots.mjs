// Makes traffic on three nodes, and takes a screenshot of every page of the web
// console: wide and narrow, in English and Chinese, light and dark. It needs a
// build, `npm ci` in tests/e2e, and a Chinese font.
// usage: node scripts/docs/console-screenshots.mjs FOLDER [SECONDS_OF_TRAFFIC]
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

import { group } from '../../tests/e2e/support/api.mjs';
import { Cluster, freeAddresses } from '../../tests/e2e/support/cluster.mjs';
import {
  launchBrowser, logIn, pageOf,
} from '../../tests/e2e/support/console.mjs';
import { JsonClient } from '../../tests/e2e/support/json_client.mjs';

const [folder, seconds = 300] = process.argv.slice(2);

const people = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank', 'grace',
  'heidi', 'li.lei', 'han.meimei', '王芳', 'zhang.wei'];
const customers = Array.from({ length: 48 }, (_, i) => `u${1001 + i}`);
const groups = {
  team: [...people.slice(0, 6), 'oscar'], design: people.slice(4, 9),
  产品部: people.slice(7), support: [...people.slice(0, 2), ...customers.slice(0, 6)],
};

const wide = { width: 1440, height: 900 };
const narrow = { width: 390, height: 844 };
const looks = {
  'en-wide': { viewport: wide, locale: 'en-US', colorScheme: 'light' },
  'zh-wide': { viewport: wide, locale: 'zh-CN', colorScheme: 'dark' },
  'en-narrow': { viewport: narrow, locale: 'en-US', colorScheme: 'dark' },
  'zh-narrow': { viewport: narrow, locale: 'zh-CN', colorScheme: 'light' },
};

const pick = (all) => all[Math.floor(Math.random() * all.length)];

/** A back end for the webhook. It rejects the messages that the tour marks. */
async function startBackEnd() {
  const server = createServer(async (req, res) => {
    const body = JSON.stringify(await json(req).catch(() => ''));
    const marked = req.url.includes('msg.notify') && body.includes('rejected-');
    res.writeHead(marked ? 400 : 200).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}

class Traffic {
  clients = new Map();

  constructor(cluster) {
    this.cluster = cluster;
  }

  async start() {
    const node = this.cluster.node(1);
    await node.addUsers(...people, ...customers, 'oscar');
    for (const [id, subscribers] of Object.entries(groups))
      await node.must('/channel', { ...group(id), subscribers });
    for (const uid of people)
      await this.connect(uid);
    this.running = this.run();
  }

  async connect(uid) {
    const { ws } = this.cluster.node(1 + this.clients.size % 3);
    const client = new JsonClient(`ws://${ws}`, uid, `${uid}-token`);
    await client.connect();
    this.clients.set(uid, client);
  }

  send(from, to, type, more) {
    const content = { type: 1, content: 'See you at three. 下午三点见。' };
    return this.clients.get(from).send(to, type, content, more);
  }

  /** Most users send to their own groups. A few try another one, and fail. */
  async act() {
    const [id, members] = pick(Object.entries(groups));
    const online = [...this.clients.keys()];
    const luck = Math.random();
    if (luck < 0.3)
      return this.send(pick(online), pick(people.slice(1)), 1);
    return this.send(pick(luck < 0.32 ? online
      : members.filter((x) => this.clients.has(x))), id, 2);
  }

  async run() {
    const waiting = [...customers];
    while (!this.stopped) {
      if (waiting.length > 0 && Math.random() < 0.03)
        await this.connect(waiting.shift()).catch(() => {});
      this.act().catch(() => {});
      await sleep(150 + 70 * Math.sin(Date.now() / 25_000));
    }
  }

  async stop() {
    this.stopped = true;
    await this.running;
    this.clients.forEach((x) => x.close());
  }
}

async function settle(page) {
  await sleep(150);
  await page.waitForFunction(() => !document.querySelector('.loading'));
}

/** Makes the window as tall as the page, so that fixed bars are in place. */
async function shoot(page, name, look) {
  await settle(page);
  const { width, height } = looks[look].viewport;
  const needed = await page.evaluate(() => document.body.scrollHeight);
  await page.setViewportSize({ width, height: Math.max(height, needed) });
  await page.screenshot({ path: join(folder, `${name}-${look}.png`) });
  await page.setViewportSize({ width, height });
}

const watch = async (page) => {
  await page.click('#tap button');
  await page.waitForSelector('#tap tbody');
};

const showPayload = async (page) => {
  await page.click('#payload button');
  await page.click('dialog .primary');
  await page.waitForSelector('#payload pre');
};

/** Each entry has a name, a page, its parameters and an optional step. */
const usualPages = (seq) => [
  ['overview', 'overview', { since: '5m' }],
  ['pools', 'pools', { pool: 'channel' }],
  ['actor', 'actor', { name: 'user:alice' }],
  ['connections', 'connections'],
  ['users', 'users'],
  ['confirm', 'user', { uid: 'bob' }, (x) => x.click('#connections .action')],
  ['user', 'user', { uid: 'alice' }, watch],
  ['channels', 'channels', { type: 2 }],
  ['channel', 'channel', { name: 'team/2' }],
  ['messages', 'messages'],
  ['message', 'message', { channel: 'team/2', seq, to: 'bob' }, showPayload],
  ['search', 'search', { text: 'rejected-1' }],
  ['cluster', 'cluster'],
  ['node', 'node', { id: 2, since: '5m' }],
  ['group', 'group', { id: 1 }],
  ...['webhooks', 'backups', 'services', 'options', 'warnings', 'actions', 'quarantine']
    .map((tab) => [tab, 'operations', { tab }]),
];

/** Confirms the open dialog, and waits for the response. */
const report = async (page) => {
  await page.click('dialog .primary');
  await page.waitForSelector('dialog .outcome');
};

const retry = async (page) => {
  await page.click('#skipped tbody .action');
  await report(page);
};

/** Starts two changes that do not end by themselves, and kills a node. */
async function makeTrouble(page, cluster) {
  const node = cluster.node(1);
  await page.goto(pageOf(node, 'cluster'));
  await page.click('.heading .action');
  await page.fill('[name=id]', '4');
  await page.fill('[name=address]', (await freeAddresses(1))[0]);
  await report(page);
  await page.goto(pageOf(node, 'actor', { name: 'channel:team/2', node: 1 }));
  await page.click('.heading .danger');
  await page.click('dialog .primary');
  await page.waitForSelector('#queue tbody');
  await cluster.kill(3);
  await sleep(5_000);
}

const failurePages = [
  ['actor-held', 'actor', { name: 'channel:team/2', node: 1 }],
  ['retry', 'operations', { tab: 'webhooks' }, retry],
  ['overview-failure', 'overview', { since: '5m' }],
  ['cluster-failure', 'cluster'],
];

async function tour(page, look, node, pages) {
  for (const [name, which, params, step] of pages) {
    await page.goto(pageOf(node, which, params));
    await settle(page);
    await step?.(page);
    await shoot(page, name, look);
  }
  await page.goto('about:blank');
}

async function takeAll(browser, cluster, traffic) {
  const node = cluster.node(1);
  const pages = {};
  for (const [look, options] of Object.entries(looks)) {
    const page = pages[look] = await browser.newPage(
      { ...options, reducedMotion: 'reduce' });
    await page.goto(pageOf(node));
    await shoot(page, 'login', look);
    await logIn(page, node, 'operate', 'grace');
    const { messageSeq } = await traffic.send('alice', 'team', 2);
    await tour(page, look, node, usualPages(messageSeq));
  }
  await makeTrouble(pages['en-wide'], cluster);
  for (const [look, page] of Object.entries(pages))
    await tour(page, look, node, failurePages);
}

async function main() {
  mkdirSync(folder, { recursive: true });
  const backEnd = await startBackEnd();
  const backups = mkdtempSync(join(tmpdir(), 'jindou-backups-'));
  const cluster = await Cluster.plan(['--cluster.groups=16',
    `--webhook.http-addr=http://127.0.0.1:${backEnd.address().port}`,
    '--webhook.refusals-max=1', '--backup.time=00:00']);
  for (const x of cluster.nodes) {
    mkdirSync(join(backups, `${x.id}`));
    x.more.push(`--backup.dir=${join(backups, `${x.id}`)}`);
  }
  const traffic = new Traffic(cluster);
  let browser;
  try {
    await cluster.run();
    await traffic.start();
    for (const to of ['team', 'support'])
      await traffic.send('alice', to, 2, { clientMsgNo: 'rejected-1' });
    await sleep(1_000 * seconds);
    browser = await launchBrowser();
    await takeAll(browser, cluster, traffic);
  } finally {
    await browser?.close();
    await traffic.stop();
    await cluster.discard();
    backEnd.close().closeAllConnections();
    rmSync(backups, { recursive: true, force: true });
  }
}

if (folder) {
  await main();
} else {
  console.error('usage: console-screenshots.mjs FOLDER [SECONDS_OF_TRAFFIC]');
  process.exitCode = 2;
}
