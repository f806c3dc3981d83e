// Runs examples/marketplace in Chromium against a throw-away node, and runs its own tests.
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { it } from 'node:test';
import { promisify } from 'node:util';

import { startNode } from '../../../sdk/server/build/testing.js';
import { ChatTab, becomes, phone } from '../support/chat_page.mjs';
import { freeAddresses } from '../support/cluster.mjs';
import { launchBrowser } from '../support/console.mjs';
import { all, nodeProgram, repository } from '../support/libraries.mjs';

const example = join(repository, 'examples/marketplace');

async function startMarketplace(t) {
  const [address] = await freeAddresses(1);
  const node = await startNode({ program: nodeProgram,
    flags: ['--client-api.closed-on=true', '--client-api.tenant-separator=:', '--cluster.groups=4',
      `--webhook.http-addr=http://${address}/webhook`, '--webhook.focus-events=msg.notify'] });
  t.after(node.stop);
  execFileSync('npm', ['run', '--silent', 'build'], { cwd: example });
  const server = spawn(process.execPath, ['server.mjs'], { cwd: example, env: {
    ADDRESS: address, JINDOU_DATA: node.dataDir, JINDOU_API: node.managerUrl,
    JINDOU_CLIENT_API: node.publicUrl } });
  t.after(() => server.kill());
  await once(server.stdout, 'data');
  const browser = await launchBrowser();
  t.after(() => browser.close());
  const open = async (path, options) => {
    const tab = await ChatTab.open({ after() {} }, browser, options);
    await tab.page.goto(`http://${address}/${path}`);
    return tab;
  };
  return { chat: node.chat, open };
}

const tabOf = (user, name) => user.page.getByRole('tab', { name });

it('passes its own tests', async () => {
  const { stdout } = await promisify(execFile)('npm', ['test'],
    { cwd: example, env: { PATH: process.env.PATH, JINDOU_NODE: nodeProgram } }).catch((x) => assert.fail(x.stdout + x.stderr));
  assert.match(stdout, /pass 5$/m);
});

it('has a ticket for each listing, orders that no user can forge, offers and a help desk', async (t) => {
  const { chat, open } = await startMarketplace(t);
  const sam = await open('?user=wheels:sam', { ...phone, colorScheme: 'dark' });
  const alice = await open('?user=alice#bike');
  const listing = alice.page.locator('.listing');
  const texts = () => listing.locator('.message .text').allTextContents();

  await alice.click('Ask a question');
  await listing.locator('textarea').fill('Hello! Is the bike still available?');
  await listing.locator('.send').click();
  await tabOf(sam, 'Waiting Chats: 1, unread: 1').waitFor();
  await sam.openChat('City bike: Alice Liddell');
  assert.equal(await sam.page.locator('jindou-chat').evaluate((x) => x.getAttribute('without') ?? x.without), 'delete-chat');
  await sam.click('Take over');
  await sam.page.locator('textarea:enabled').waitFor();
  await sam.say('Yes. You can pick it up on Saturday.');
  await becomes(texts, ['Hello! Is the bike still available?',
    'Yes. You can pick it up on Saturday.']);

  await listing.getByRole('button', { name: 'Buy' }).dblclick();
  await alice.shows('.listing .order', 'Ordered by Alice Liddell');
  await sam.shows('.order', '€180');
  await alice.view('marketplace-desktop');
  await sam.view('marketplace-phone');

  // The node rejects a client's card, and the page draws none that has a user as its sender.
  const group = { id: 'wheels:bike-alice', type: 2 };
  const forged = { type: 1500, content: 'forged', title: 'City bike', price: 1 };
  const key = await listing.locator('jindou-chat')
    .evaluate(({ chat }, args) => chat.send(...args).key, [group, forged]);
  await becomes(() => listing.locator('jindou-chat').evaluate(({ chat }, [id, wanted]) =>
    chat.timeline(id).messages.find((x) => x.key === wanted).reason, [group, key]), 11);
  await chat.send({ group: group.id, sender: 'alice', payload: forged });
  await sam.shows('.message', 'forged');
  assert.equal(await sam.page.locator('.order').count(), 1);

  // The same two users have another chat about another listing.
  await Promise.all([alice.page.waitForResponse(/api\/chat.*scooter/),
    alice.page.getByRole('link', { name: 'Kick scooter' }).click()]);
  assert.equal(await chat.groups.get('wheels:scooter-alice'), undefined);
  await alice.click('Ask a question');
  await alice.shows('.listing .conversation h2', 'Kick scooter');
  assert.deepEqual([await texts(), await listing.locator('.order').count()], [[], 0]);

  // An observer filters the tickets, writes a note, and takes the waiting one over.
  const kim = await open('?user=wheels:kim');
  await tabOf(kim, 'All Chats: 2').waitFor();
  await tabOf(kim, 'Waiting Chats: 0').waitFor();
  await chat.send({ group: 'wheels:scooter-alice', sender: 'alice', text: 'Does it fold?' });
  const lists = (...names) => becomes(async () => (await kim.page.locator('.chats .row').allTextContents())
    .map((x) => /City bike|Kick scooter/.exec(x)?.[0]).sort(), names);
  await lists('Kick scooter');
  await tabOf(kim, 'All').click();
  await lists('City bike', 'Kick scooter');
  await kim.page.getByLabel('Listing', { exact: true }).selectOption('Kick scooter');
  await lists('Kick scooter');
  await kim.openChat('Kick scooter: Alice Liddell');
  await kim.click('Internal notes');
  await kim.page.fill('.notes textarea', 'We can go down to €50.');
  await kim.click('Add the note');
  await kim.shows('.notes [data-state=sent]', '€50');
  const offers = (...names) => becomes(() => kim.page.locator('main > nav button:enabled').allTextContents(), names);
  await offers('Take over', 'Give to Sam Weller', 'Offer 10% off', 'Close ticket');
  await kim.click('Take over');
  await offers('Give to Sam Weller', 'Offer 10% off', 'Close ticket');
  await tabOf(kim, 'Mine Chats: 1').click();
  await kim.page.fill('.conversation textarea', 'Yes, it does.');
  await kim.page.click('.conversation .send');
  await becomes(texts, ['Does it fold?', 'Yes, it does.']);
  await alice.shows('.listing .system-line', 'Kim Lee has taken over');
  await kim.click('Offer 10% off');
  await kim.shows('.card-title', 'Offer: Kick scooter');
  await kim.view('marketplace-desk');
  await listing.getByRole('button', { name: 'Accept', exact: true }).click();
  await kim.shows('.order', '€54');
  await alice.shows('.listing .message', '€54: accepted');
  await alice.lacks('.listing .card-buttons button', 'Decline');
  await alice.view('marketplace-offer');
  assert.equal((await fetch(new URL('/webhook?event=msg.notify', kim.page.url()), { method: 'POST', body: '[]' })).status, 401);
  assert.equal(await alice.page.locator('.notes-button').count(), 0);

  // Handing a ticket over and closing it move it to other tabs.
  await kim.click('Give to Sam Weller');
  await lists();
  await becomes(async () => (await chat.call('/conversation/unread', { uid: 'wheels:sam', labels: ['listing:scooter'] })).chats, 1);
  await kim.click('Close ticket');
  await listing.locator('textarea:enabled').waitFor({ state: 'detached' });
  await offers('Reopen');
  await tabOf(kim, 'Closed').click();
  await lists('Kick scooter');
  await alice.click('Ask again');
  await listing.locator('textarea:enabled').waitFor();
  await tabOf(kim, 'Waiting Chats: 1').waitFor();

  // Colleagues need no allow list.
  await tabOf(kim, 'All').click();
  await kim.page.getByLabel('Listing', { exact: true }).selectOption('All listings');
  await kim.click('New chat');
  await kim.page.getByLabel('Name or user ID').fill('sam');
  await kim.page.getByRole('dialog').getByRole('button', { name: /Sam Weller/ }).click();
  await kim.shows('.conversation h2', 'Sam Weller');
  await kim.say('I have taken the scooter.');
  await becomes(async () => (await all(chat.history({ between: ['wheels:sam', 'wheels:kim'] }))).length, 1);

  // The shop leaves, and the buyer's open page loses its tickets.
  await alice.page.getByRole('link', { name: /^Inbox/ }).click();
  await alice.shows('.chats .row', 'City bike');
  kim.page.once('dialog', (x) => x.accept());
  await kim.click('Leave the marketplace');
  await alice.lacks('.chats .row', 'City bike');
  await kim.shows('.listing h2', 'Film camera');
  assert.deepEqual([...alice.problems, ...sam.problems, ...kim.problems], []);
});
