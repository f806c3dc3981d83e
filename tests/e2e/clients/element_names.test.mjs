// How <jindou-chat> finds names, and shows them in a sentence of the other direction.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { becomes, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';

const team = { channel_id: 'team', channel_type: 2 };
const names = { me: 'Ann', u1: 'Élodie', u2: 'Melodie', u3: 'علي حسن', u4: '田中' };

let node;
let site;
let browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=2');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
  await node.must('/channel', { ...team, subscribers: ['me', 'u2', 'u1', 'u3', 'u4'] });
  for (const [uid, name] of Object.entries(names))
    await node.must('/channel/profile', { channel_id: uid, channel_type: 1, name });
  for (const uid of ['u1', 'u2']) await sendText(node, uid, 'me', `From ${uid}`);
  await sendText(node, 'u1', 'team', 'Hello', { channel_type: 2 });
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

async function teamTab(t, attributes) {
  const tab = await site.open(t, browser, { html: site.element('me', attributes) });
  t.after(() => assert.deepEqual(tab.problems, []));
  await tab.openChat('team');
  return tab;
}

const lastMentions = async () => (await node.must('/channel/messagesync', { login_uid: 'me', ...team, limit: 1 }))
  .messages.map((x) => JSON.parse(Buffer.from(x.payload, 'base64')).mention?.uids)[0];

test('each list finds a name without its accents, and shows the best match first', async (t) => {
  const tab = await teamTab(t);
  const lists = (selector) => becomes(() => tab.page.locator(`${selector} .name`).allTextContents(), ['Élodie', 'Melodie']);
  await tab.page.locator('textarea').pressSequentially('@elodie');
  await lists('.suggestions');
  await tab.say('＠田中さん、＠Élodie');
  await becomes(lastMentions, ['u4', 'u1']);
  await tab.shows('.mention', '＠田中');

  await tab.act('Hello', 'More');
  await tab.page.getByRole('menuitem', { name: 'Forward' }).click();
  await tab.page.fill('dialog input', 'elo');
  await lists('dialog');
  await tab.click('Close');
  await tab.click('New chat');
  await tab.page.fill('dialog .field input', 'elo');
  await lists('dialog');
  await tab.click('Close');
  await tab.page.fill('#search', 'elo');
  await lists('.chats');
});

test('a mention at the start leaves a sentence its direction', async (t) => {
  const tab = await teamTab(t, 'formatting');
  const directionOf = (selector) => tab.page.locator(selector).last().evaluate((x) => getComputedStyle(x).direction);
  for (const [text, end, dir] of [['@علي حسن please come', 'come', 'ltr'], ['@Melodie تعالي غدا', 'غدا', 'rtl'],
    ['**@علي حسن** at noon', 'noon', 'ltr']]) {
    await tab.page.fill('textarea', text);
    await becomes(() => directionOf('textarea'), dir);
    await tab.page.click('.send');
    await tab.message(end).locator('.mention').waitFor();
    await tab.shows('.chats .preview', end);
    assert.deepEqual([await directionOf('.message .text'), await directionOf('.row[aria-current=true] .preview > :last-child')], [dir, dir]);
    await tab.act(end, 'Reply');
    assert.equal(await directionOf('.target [dir=auto]'), dir);
  }
  await tab.view('mentions-direction');
});

test('a group that its members name loses the name of an erased one', async (t) => {
  const trio = { channel_id: 'trio', channel_type: 2 };
  await node.must('/channel/profile', { channel_id: 'u5', channel_type: 1, name: 'Eve' });
  await node.must('/channel/set', { ...trio, members: ['me', 'u1', 'u5'], labels: ['named-by-members'] });
  await sendText(node, 'u1', 'trio', 'Hello', { channel_type: 2 });
  const tab = await site.open(t, browser, { html: site.element('me') });
  const title = () => tab.page.locator('.row .name').first().textContent();
  await becomes(title, 'Élodie, Eve');
  await node.post('/user/erase', { uid: 'u5' });
  await becomes(title, 'Élodie');
});
