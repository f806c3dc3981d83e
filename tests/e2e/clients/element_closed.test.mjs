// The element in Chromium, in a closed service with `moderation.on`.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { becomes, ChatTab, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser, secretOf } from '../support/console.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { peer } from '../support/pushes.mjs';

test('the element shows the names of those whom the user has met, and offers only what works', async (t) => {
  const node = await NodeProcess.startFor(t, ...signerOptions, '--cluster.groups=2', '--client-api.closed-on',
    '--moderation.on', '--files.dir=files');
  const browser = await launchBrowser();
  const tab = await ChatTab.open(t, browser);
  t.after(() => browser.close());
  for (const uid of ['seller', 'courier', 'agent'])
    await node.must('/channel/profile', { ...peer(uid), name: `The ${uid}` });
  await node.must('/channel', { channel_id: 'order', channel_type: 2, subscribers: ['ann', 'seller', 'courier'] });
  for (const uid of ['courier', 'seller'])
    await sendText(node, uid, 'order', 'Hello', { channel_type: 2 });
  await node.must('/channel/subscriber_remove', { channel_id: 'order', channel_type: 2, subscribers: ['courier'] });

  await tab.logIn(`http://${node.http}/demo/#user=ann`, secretOf(node, 'demo'));
  await tab.shows('.self', 'Ann');
  await tab.shows('.chats .row', 'The seller');
  await tab.openChat('order');
  await tab.shows('.conversation', 'The courier');
  await node.must('/channel/whitelist_add', { ...peer('ann'), uids: ['agent'] });
  await sendText(node, 'agent', 'ann', 'Can I help?');
  await tab.openChat('The agent');
  assert.equal(await tab.page.getByRole('button', { name: 'New chat' }).count(), 0);

  await tab.page.click('.self');
  await tab.page.getByRole('switch', { name: 'Only people I have written to' }).click();
  assert.deepEqual([await tab.page.locator('dialog').getByRole('radio').count(),
    await tab.page.getByPlaceholder('https://').count()], [1, 0]);
  await tab.page.setInputFiles('dialog [type=file]',
    { name: 'me.png', mimeType: 'image/png', buffer: await tab.page.screenshot() });
  await tab.page.getByRole('radio', { name: 'Picture 1', checked: true }).waitFor();
  await tab.click('Save');
  await becomes(() => tab.page.locator('.self img').evaluate((x) => x.naturalWidth), 192);
  assert.deepEqual(await node.must('/user/privacy', { uid: 'ann' }), { hide_read_marks: 0, only_contacts_add: 1 });
  assert.deepEqual(tab.problems, []);
});
