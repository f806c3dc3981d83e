// Logs three users in on the chat page, each on one of three nodes.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ChatTab, phone, signerOptions } from './chat_page.mjs';
import { Cluster, freeAddresses } from './cluster.mjs';
import { launchBrowser } from './console.mjs';

export const secrets = { 'demo.secret': 'the demo secret +& 密钥', 'jwt.secret': 'j'.repeat(32) };

async function startCluster(options) {
  const all = await freeAddresses(9);
  const [pages, apis, sockets] = [0, 3, 6].map((i) => all.slice(i, i + 3));
  const cluster = await Cluster.plan([...signerOptions, '--cluster.groups=4', '--log.level=debug',
    ...options]);
  cluster.nodes.forEach((node, i) => {
    const from = (list) => [...list.slice(i), ...list.slice(0, i)];
    node.more.push(`--http.addr=${pages[i]}`, `--client-api.addr=${apis[i]}`,
      `--gateway.ws-addr=${sockets[i]}`,
      `--demo.client-api-urls=${from(apis).map((x) => `http://${x}`)}`,
      `--demo.signer-urls=${from(pages).slice(1).map((x) => `http://${x}/demo/token`)}`,
      `--demo.socket-urls=${sockets.map((x) => `ws://${x}`)}`);
    for (const [name, text] of Object.entries(secrets))
      writeFileSync(join(node.dataFolder, name), text, { mode: 0o600 });
  });
  return cluster.run();
}

/**
 * Runs `steps` in order. Each gets the cluster and three tabs: alice, bob with the dark theme, and
 * carol on a phone in Chinese. `options` are further options of the nodes.
 */
export async function runSteps(t, steps, options) {
  const browser = await launchBrowser();
  const cluster = await startCluster(options).catch(async (error) => {
    await browser.close();
    throw error;
  });
  const users = { alice: {}, bob: { colorScheme: 'dark' }, carol: { ...phone, locale: 'zh-CN' } };
  try {
    const tabs = Object.fromEntries(await Promise.all(Object.entries(users).map(
      async ([uid, device], i) => {
        const tab = Object.assign(await ChatTab.open(t, browser, device), { sockets: 0 });
        tab.page.on('websocket', () => { tab.sockets += 1; });
        const url = `http://${cluster.nodes[i].http}/demo/#user=${uid}`;
        return [uid, await tab.logIn(url, secrets['demo.secret'])];
      })));
    // The page stores a profile beside the login. Until then, nobody finds the user or has the name.
    for (const name of ['Alice', 'Bob', 'Carol'])
      await tabs[name.toLowerCase()].shows('.self .name', new RegExp(name));
    for (const [name, step] of Object.entries(steps)) {
      const start = Date.now();
      await step({ ...tabs, cluster }).catch(async (cause) => {
        for (const [uid, tab] of Object.entries(tabs))
          await tab.view(`failed-${uid}`);
        throw new Error(`in the step "${name}": ${cause.stack}`);
      });
      t.diagnostic(`${name}: ${Date.now() - start} ms`);
    }
    assert.deepEqual(Object.values(tabs).flatMap((x) => x.problems), []);
    const visible = [...Object.values(tabs).flatMap((x) => x.urls),
      ...cluster.nodes.map((x) => x.output)].join('\n');
    assert.doesNotMatch(visible, /demo(.|%20)secret(.|%20)(\+|%2B)|j{32}|eyJhbGci/);
  } finally {
    await browser.close();
    await cluster.discard();
  }
}
