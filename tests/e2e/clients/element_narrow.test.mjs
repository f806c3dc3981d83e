// On the narrowest phones, no label of <jindou-chat> breaks inside a word or leaves the screen.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { phone, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';

const languages = ['ar', 'de', 'de-x-formal', 'es', 'fr', 'ja', 'ko', 'pt', 'ru', 'zh', 'zh-TW', 'en'];

/** Runs in the page. Chinese and Japanese sentences can break anywhere, but their buttons must not. */
function brokenWords(frame) {
  const found = [];
  const texts = document.createTreeWalker(frame.querySelector('dialog') ?? frame, NodeFilter.SHOW_TEXT);
  for (let text; (text = texts.nextNode());) {
    const parent = text.parentElement;
    const isCut = (x) => x && (getComputedStyle(x).textOverflow === 'ellipsis' || isCut(x.parentElement));
    if (parent.closest('.unseen') || isCut(parent)) continue;
    const isButton = parent.closest('.button, .link, .segments, .filters');
    for (const { 0: word, index } of text.data.matchAll(isButton ? /\p{L}+/gu : /[^\P{L}\p{scx=Han}\p{scx=Hira}\p{scx=Kana}]+/gu)) {
      const range = new Range();
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      const boxes = [...range.getClientRects()].filter((x) => x.width > 0);
      if (boxes.some((x) => x.top > boxes[0].top + 8 || x.left < 0 || x.right > innerWidth)) found.push(word);
    }
  }
  return found;
}

test('at 320 pixels, each word of each language stays whole', async (t) => {
  const node = await NodeProcess.startFor(t, ...signerOptions, '--cluster.groups=2', '--moderation.on', '--files.dir=files');
  const [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
  t.after(() => Promise.all([browser.close(), site.close()]));
  await sendText(node, 'ben', 'ann', 'Hello');
  const tab = await site.open(t, browser,
    { html: site.element('ann', 'id="a" lang="en"'), css: 'body { margin: 0; } #a { height: 100vh; }' },
    { ...phone, viewport: { width: 320, height: 640 } });
  const { page } = tab;
  await tab.is('online');
  const team = await page.evaluate(() => {
    const { chat } = document.querySelector('#a');
    chat.send({ id: 'ben', type: 1 }, 'Hi');
    return chat.createGroup('Team', ['ben']);
  });

  const broken = [];
  /** A question gets its text, and a menu its place, when it opens, so `opener` opens it in each language. */
  async function check(view, opener, opened = 'dialog[open]') {
    const button = await opener?.elementHandle();
    for (const lang of languages) {
      await page.evaluate((x) => { document.querySelector('#a').lang = x; }, lang);
      await page.waitForSelector(`.frame[lang="${lang}"]`);
      await button?.evaluate((x) => x.click());
      if (button) await page.waitForSelector(opened);
      broken.push(...(await page.locator('.frame').evaluate(brokenWords)).map((x) => `${view} ${lang}: ${x}`));
      await tab.view(`narrow-${view}-${lang}`);
      if (button) await close(opened);
    }
  }
  async function close(opened = 'dialog') {
    await page.keyboard.press('Escape');
    await tab.lacks(opened);
  }
  const named = (name) => page.getByRole('button', { name, exact: true }).first();

  await check('list');
  await check('profile', page.locator('.self'));
  await tab.click('New chat');
  for (const kind of ['Person', 'Group', 'Join']) {
    await page.getByRole('radio', { name: kind, exact: true }).check();
    await check(`new-${kind}`);
  }
  await close();

  await tab.openChat('ben');
  await tab.message('Hi').focus();
  await check('recall', named('Recall'));
  await tab.message('Hello').focus();
  await check('menu', tab.message('Hello').getByRole('button', { name: 'More' }), '.menu');
  await tab.act('Hello', 'More');
  await page.getByRole('menuitem', { name: 'Forward' }).click();
  await check('forward');
  await close();
  await tab.click('Details');
  await check('person');
  for (const name of ['Block', 'Report user', 'Delete chat']) await check(name, named(name));
  await tab.click('Block');
  await tab.click('Block', 'dialog');
  await tab.lacks('dialog');
  await tab.click('Close');
  await check('blocked');
  await tab.click('Back to the chats');
  await tab.click('Blocked users and groups');
  await check('blocks');
  await tab.click('Unblock', 'dialog');
  await close();

  await tab.openChat('Team');
  await tab.click('Details');
  await check('group');
  for (const name of ['Add members', 'Make ben the owner', 'Remove ben', 'Leave group', 'Disband group'])
    await check(name, named(name));
  await tab.click('Close');

  await page.setInputFiles('.composer input[type=file]', { name: 'a.heic', mimeType: 'image/heic', buffer: Buffer.from('\0\0\0\x18ftypheic') });
  await tab.shows('.uploads', 'May contain a location');
  await check('attached');
  await page.click('.send');
  await tab.shows('dialog', 'Send the original');
  await check('original');
  await close();
  await page.evaluate((id) => { document.querySelector('#a').chat.send(id, 'a '.repeat(1e6)); }, team);
  await tab.shows('.failure', 'too long');
  await check('failed');
  await node.must('/user/device_quit', { uid: 'ann', device_flag: -1 });
  await tab.shows('.ended', 'Reconnect');
  await check('ended');
  assert.equal(broken.join('\n'), '');
});
