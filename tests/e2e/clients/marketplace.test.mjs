// Runs examples/marketplace in Chromium, against a node with the configuration of `make run`.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { it } from 'node:test';
import { fileURLToPath } from 'node:url';

import { ChatTab, becomes, phone, sendAs } from '../support/chat_page.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { launchBrowser } from '../support/console.mjs';
import { NodeProcess } from '../support/node_process.mjs';

const repository = fileURLToPath(new URL('../../..', import.meta.url));
const example = join(repository, 'examples/marketplace');

async function startMarketplace(t) {
  const [address, clientApi] = await freeAddresses(2);
  const node = await NodeProcess.startFor(t, `--client-api.addr=${clientApi}`, '--client-api.closed-on=true',
    `--node.public-url=http://${clientApi}`, `--config-file=${join(repository, 'configs/single.conf')}`);
  execFileSync('npm', ['run', '--silent', 'build'], { cwd: example });
  const server = spawn(process.execPath, ['server.mjs'], { cwd: example, env: {
    ADDRESS: address, JINDOU_DATA: node.dataFolder, JINDOU_API: `http://${node.http}`,
    JINDOU_CLIENT_API: `http://${node.clientApi}` } });
  t.after(() => server.kill());
  await once(server.stdout, 'data');
  const browser = await launchBrowser();
  t.after(() => browser.close());
  const open = async (path, options) => {
    const tab = await ChatTab.open({ after() {} }, browser, options);
    await tab.page.goto(`http://${address}/${path}`);
    return tab;
  };
  return { node, open };
}

it('has a chat for each listing, and order cards that no user can forge', async (t) => {
  const { node, open } = await startMarketplace(t);
  const sam = await open('?user=sam#camera', { ...phone, colorScheme: 'dark' });
  const alice = await open('?user=alice#bike');
  const listing = alice.page.locator('.listing');
  const texts = () => listing.locator('.message .text').allTextContents();

  await listing.locator('textarea').fill('Hello! Is the bike still available?');
  await listing.locator('.send').click();
  await sam.page.getByRole('link', { name: 'Inbox (1)' }).click();
  await sam.openChat('City bike: Alice Liddell');
  await sam.say('Yes. You can pick it up on Saturday.');
  await becomes(texts, ['Hello! Is the bike still available?',
    'Yes. You can pick it up on Saturday.']);

  await alice.click('Buy');
  await alice.shows('.listing .order', 'Ordered by Alice Liddell');
  await sam.shows('.order', '€180');
  await alice.view('marketplace-desktop');
  await sam.view('marketplace-phone');

  // The node rejects a client's card, and the page draws none that has a user as its sender.
  const group = { id: 'listing-bike-alice', type: 2 };
  const forged = { type: 1500, content: 'forged', title: 'City bike', price: 1 };
  const key = await listing.locator('jindou-chat')
    .evaluate(({ chat }, args) => chat.send(...args).key, [group, forged]);
  await becomes(() => listing.locator('jindou-chat').evaluate(({ chat }, [id, wanted]) =>
    chat.timeline(id).messages.find((x) => x.key === wanted).reason, [group, key]), 11);
  await sendAs(node, 'alice', group.id, JSON.stringify(forged), { channel_type: 2 });
  await sam.shows('.message', 'forged');
  assert.equal(await sam.page.locator('.order').count(), 1);

  // The same two users have another chat about another listing.
  await alice.page.getByRole('link', { name: 'Electric guitar' }).click();
  await alice.shows('.listing .conversation h2', 'Electric guitar');
  assert.deepEqual([await texts(), await listing.locator('.order').count()], [[], 0]);
  assert.deepEqual([...alice.problems, ...sam.problems], []);
});
