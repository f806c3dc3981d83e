// An administrator invites with a link in <jindou-chat>, and users follow it, at the width of a phone.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';

let browser;
before(async () => { browser = await launchBrowser(); });
after(() => browser?.close());

const fitsPhone = async (tab) => assert.ok(await tab.page.locator('dialog').evaluate((x) =>
  x.scrollWidth <= x.clientWidth && x.getBoundingClientRect().right <= innerWidth));

test('an administrator makes a link, approves a request and revokes the link', async (t) => {
  const node = await NodeProcess.startFor(t, ...signerOptions, '--cluster.groups=2');
  const site = await HostSite.start(node);
  t.after(() => site.close());
  async function tabOf(uid, attributes = '') {
    const tab = await site.open(t, browser, { html: site.element(uid, `id="a" ${attributes}`) });
    await tab.page.setViewportSize({ width: 360, height: 700 });
    await tab.is('online');
    return tab;
  }
  await node.must('/channel/set', { channel_id: 'club', name: 'Chess <b>club</b>', admins: ['coach'], admins_change_members: 1 });

  const coach = await tabOf('coach', 'group="club"');
  await coach.click('Details');
  await coach.click('Invitation links');
  await coach.click('Link with approval');
  const field = coach.page.getByLabel('With approval, valid until');
  const link = new URL(await field.inputValue());

  const ann = await tabOf('ann');
  await ann.page.evaluate((x) => { location.hash = x; }, link.hash);
  await ann.shows('dialog h3', 'Chess <b>club</b>');
  assert.equal(new URL(ann.page.url()).hash, '');
  await fitsPhone(ann);
  await ann.click('Ask to join');
  await ann.shows('dialog .hint', 'You have asked to join.');

  await coach.shows('dialog .member', 'ann');
  await fitsPhone(coach);
  await coach.page.getByRole('button', { name: /^Approve/ }).click();
  await ann.lacks('dialog');
  await ann.shows('[part=title]', 'Chess <b>club</b>');

  const oldToken = link.hash.split('=')[1];
  const cat = await tabOf('cat', `invite="${oldToken}"`);
  await cat.click('Ask to join');
  const list = await tabOf('coach');
  await list.page.getByRole('img', { name: 'Requests to join: 1' }).waitFor();
  await list.page.locator('[part~=row]').click();
  await list.shows('.requests-bar', 'Requests to join: 1');
  await coach.page.getByRole('button', { name: /^Decline/ }).click();
  await cat.shows('.toast', 'was declined');
  await cat.lacks('dialog');

  // The link ends while the page of this user is closed.
  const ben = await tabOf('ben');
  const follow = (tab) => tab.page.evaluate((x) => { location.hash = x; }, link.hash);
  await follow(ben);
  await ben.click('Ask to join');
  await ben.shows('dialog .hint', 'You have asked to join.');
  const page = ben.page.url();
  await ben.page.goto('about:blank');
  await coach.shows('dialog .member', 'ben');
  await coach.click('Revoke the link');
  await coach.shows('dialog', 'The requests that wait because of it are deleted.');
  await coach.click('Revoke the link');
  await coach.shows('dialog', 'New link');
  await list.lacks('.requests-bar');
  await ben.page.goto(page);
  await ben.shows('.toast', 'is no longer valid');
  await follow(ben);
  await ben.shows('dialog .problem', 'This link is no longer valid.');

  const { token } = await node.must('/channel/invite_add', { channel_id: 'club', channel_type: 2 });
  await ben.page.evaluate((x) => { document.getElementById('a').invite = x; }, token);
  await ben.click('Join');
  await ben.say('Hello');
  await ann.shows('.message', 'Hello');
});
