// Shows receipts, reactions, mentions, presence and files on the chat page, between users on
// different nodes and after a reload. The steps build on each other.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { Bucket, bucketOptions } from '../support/bucket.mjs';
import { runSteps } from '../support/chat_cluster.mjs';
import { becomes } from '../support/chat_page.mjs';
import { settleChats } from '../support/settle_chats.mjs';

/** "URL ACCESS_KEY_ID SECRET REGION" of a real store, whose CORS rule allows every origin. */
const realBucket = process.env.JINDOU_TEST_BUCKET?.split(' ');

const markup = '<img src=x onerror=alert(1)>';

const labelled = (tab, label, within = '') =>
  tab.page.locator(`${within} [aria-label="${label}"]`).first();

async function reload(...tabs) {
  await Promise.all(tabs.map((x) => x.page.reload().then(() => x.is('online'))));
}

/** Returns a PNG file of 640 by 400 pixels. */
async function drawPicture({ page }) {
  const url = await page.evaluate(`{
    const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 400 });
    const pen = canvas.getContext('2d');
    for (const [colour, path] of [['#ffd8a8', 'M0 0H640V400H0z'], ['#ff8a5c', 'M480 60a50 50 0 1 0 1 0'],
      ['#7d8ff0', 'M200 400L440 190L640 340V400z'], ['#4458c9', 'M0 330L200 130L520 400H0z']]) {
      pen.fillStyle = colour;
      pen.fill(new Path2D(path));
    }
    canvas.toDataURL();
  }`);
  return { name: 'view.png', mimeType: 'image/png', buffer: Buffer.from(url.split(',')[1], 'base64') };
}

const steps = {
  async 'ticks and presence'({ alice, bob, cluster }) {
    await alice.click('New chat');
    await alice.page.keyboard.type('bob\n');
    await alice.say('Are you there?');
    await alice.shows('[data-step=delivered]', 'Delivered');
    await bob.openChat('Alice');
    await bob.shows('.conversation .subtitle', '@alice · online');
    await settleChats(cluster, [alice], { timersOf: ['watching'] });
    assert.equal(await alice.page.locator('.dot').count(), 0, 'Bob has not written yet');
    await bob.say('Yes');
    await labelled(alice, 'online', '.row').waitFor();
    await alice.shows('[data-step=read]', 'Read');
    await alice.view('ticks-and-presence');
  },

  async 'mentions follow edits and recalls, until they are read'({ alice, bob, carol, cluster }) {
    await alice.click('New chat');
    await alice.page.getByRole('radio', { name: 'Group' }).check();
    await alice.page.getByLabel('Group name').fill('Launch');
    await alice.page.getByLabel('User IDs').fill('bob, carol');
    await alice.click('Create group');
    await alice.shows('.conversation header', /Launch.*3 members/);
    await alice.page.locator('textarea').pressSequentially('Ask @');
    await alice.shows('.suggestions', /Bob.*Carol.*Everyone/);
    await alice.view('mention-list');
    await alice.page.keyboard.press('ArrowDown');
    await alice.page.keyboard.press('Enter');
    await becomes(() => alice.page.inputValue('textarea'), 'Ask @Carol ');
    await alice.page.keyboard.type('or me@bob.org\n');
    const [ofBob, ofCarol] = [labelled(bob, 'You are mentioned'), labelled(carol, '有人提到了你')];
    await ofCarol.waitFor();
    await carol.view('phone-mentioned');
    await bob.shows('.row', 'me@bob.org');
    await settleChats(cluster, [bob]);
    assert.equal(await ofBob.count(), 0);
    await alice.act('Ask', 'Edit');
    await alice.shows('.target', 'Edit your message');
    await alice.say('@Bob, is it ready?');
    await Promise.all([ofBob.waitFor(), ofCarol.waitFor({ state: 'detached' })]);
    await alice.lacks('.target');
    await alice.say('@all too early');
    await ofCarol.waitFor();
    await alice.act('too early', 'Recall');
    await alice.click('Recall', 'dialog');
    await ofCarol.waitFor({ state: 'detached' });
    await reload(bob);
    await ofBob.waitFor();
    await bob.openChat('Launch');
    await bob.shows('.of-me', '@Bob');
    await ofBob.waitFor({ state: 'detached' });
  },

  async '"read by", and reactions by keyboard and with markup'({ alice, bob, carol, cluster }) {
    await alice.click('Read by 1 of 2');
    await alice.shows('.readers', /Read.*Bob.*Delivered.*Carol/);
    await alice.view('read-by');
    await carol.openChat('Launch');
    await bob.message('ready').press('+');
    await bob.shows('.emojis :focus', '👍');
    await bob.page.keyboard.press('ArrowRight');
    await bob.view('emojis-dark');
    await bob.page.keyboard.press('Enter');
    await carol.click('❤️ 1 Bob');
    await carol.shows('.reaction', '❤️2');
    await carol.act('ready', '回应');
    await carol.view('phone-emojis');
    await carol.click('🎉');
    await alice.shows('.readers', /^ReadBob@bobCarol@carol$/);
    await alice.page.keyboard.press('Escape');
    const [{ channel_id: id, recents }] = (await cluster.node(2).must('/conversation/sync',
      { uid: 'bob', msg_count: 2 })).filter((x) => x.channel_type === 2);
    await cluster.node(2).must('/reaction/set', { login_uid: 'alice', channel_id: id, channel_type: 2,
      message_id: recents.find((x) => x.message_seq === 1).message_idstr, emoji: markup });
    await bob.shows('.reaction', markup);
    await alice.page.click('.reaction[aria-pressed=true]');
  },

  async 'a picture and a file'({ alice, bob, carol }) {
    const notes = { name: `报告 ${markup}.html`, mimeType: 'text/html', buffer: Buffer.from(markup) };
    await labelled(alice, 'Attach a picture or a file').waitFor();
    await alice.page.setInputFiles('[type=file]',
      { name: 'big.bin', mimeType: 'text/plain', buffer: Buffer.alloc(200_001) });
    await alice.shows('.toast', 'The file is too large.');
    await alice.page.setInputFiles('[type=file]', [await drawPicture(alice), notes]);
    await alice.shows('.uploads', /view\.png.*报告/);
    await alice.view('uploads');
    await alice.page.keyboard.press('Enter');
    await bob.shows('.file[href]', notes.name);
    await becomes(() => bob.page.locator('.reaction').allTextContents(), ['❤️1', '🎉1']);
    const [download] = await Promise.all([bob.page.waitForEvent('download'), bob.page.click('.file')]);
    assert.match(download.suggestedFilename(), /^报告.*\.html$/);
    assert.equal(readFileSync(await download.path(), 'utf8'), markup);
    await carol.page.click('.photo:enabled');
    await becomes(() => carol.page.locator('.viewed').evaluate((x) => x.naturalWidth), 640);
    await carol.view('phone-picture');
    await carol.click('关闭', 'dialog');
  },

  async 'the same after a reload'({ alice, bob, carol }) {
    await reload(alice, bob, carol);
    for (const [name, tab] of Object.entries({ 'group': alice, 'group-dark': bob, 'phone-group': carol })) {
      await becomes(() => tab.page.locator('.reaction').allTextContents(), ['❤️1', '🎉1']);
      await becomes(() => tab.page.locator('.photo img').evaluate((x) => x.naturalWidth), 640);
      await tab.page.waitForSelector('.file[href]');
      await tab.lacks('.badge');
      await tab.view(name);
    }
    await becomes(() => alice.page.getByRole('button', { name: 'Read by 2 of 2' }).count(), 3);
    await carol.click('详情');
    await labelled(carol, '在线', '.members').waitFor();
    await carol.view('phone-members');
    await alice.openChat('Bob');
    await alice.shows('[data-step=read]', 'Read');
    await alice.shows('.conversation .subtitle', '@bob · online');
  },

  async 'the privacy switch, and "last seen"'({ alice, bob }) {
    async function flip(from) {
      await bob.page.click('.self');
      await bob.page.getByRole('switch', { name: 'Show when I am online', checked: from }).click();
      await bob.view('privacy-dark');
      await bob.click('Save');
      await bob.lacks('dialog');
    }
    await flip(true);
    await alice.shows('.conversation .subtitle', /^@bob$/);
    await flip(false);
    await alice.shows('.conversation .subtitle', '@bob · online');
    await bob.click('Log out');
    await alice.shows('.conversation .subtitle', /last seen.* at \d\d:\d\d/);
    await reload(alice);
    await alice.shows('.conversation .subtitle', /last seen.* at \d\d:\d\d/);
    await alice.view('last-seen');
  },
};

test('users on three nodes see receipts, reactions, mentions, presence and files', async (t) => {
  const bucket = await Bucket.start();
  t.after(() => bucket.stop());
  const store = realBucket
    ? [...bucketOptions(...realBucket), `--files.region=${realBucket[3]}`] : bucket.options;
  await runSteps(t, steps, [...store,
    '--files.bytes-max=200000', '--client-api.offline-delay=500ms',
    '--client-api.presence-interval=200ms']);
});
