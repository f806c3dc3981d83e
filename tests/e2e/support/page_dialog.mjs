// What must work while <jindou-chat> is in a modal dialog of the page. The page has a dialog with
// the class `host-dialog`, which holds the element and a button with the id `close`. The user is ann.
import assert from 'node:assert/strict';

import { becomes, sendText } from './chat_page.mjs';

/** Gives `uid` a chat with ben that is longer than the screen, and has no unread message. */
export async function fillChat(node, uid) {
  await Promise.all(Array.from({ length: 25 }, (_, i) => sendText(node, 'ben', uid, `line ${i}`)));
  await sendText(node, uid, 'ben', 'my text');
}

/** The tab needs `hasTouch`. */
export async function checkScrolling({ page }) {
  const timeline = page.locator('.timeline');
  const top = () => timeline.evaluate((x) => x.scrollTop);
  await timeline.hover(); // It waits for the dialog's animation.
  const box = await timeline.boundingBox();
  const [x, y] = [box.x + box.width - 60, box.y + box.height / 2];
  const cdp = await page.context().newCDPSession(page);
  async function swipe() {
    for (let i = 0; i < 8; i += 1) {
      await cdp.send('Input.dispatchTouchEvent',
        { type: i ? 'touchMove' : 'touchStart', touchPoints: [{ x, y: y - 40 + 12 * i }] });
    }
    await cdp.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] });
  }
  for (const gesture of [() => page.mouse.wheel(0, -100), swipe]) {
    const before = await top();
    await gesture();
    await becomes(async () => await top() < before, true);
  }
}

/** Presses `key` until the focus is back at the button, and returns the names of the stops. */
export async function roundOfTabs({ page }, key) {
  const names = [];
  await page.focus('#close');
  while (names.length < 30) {
    await page.keyboard.press(key);
    const name = await page.evaluate(() => {
      const x = document.activeElement.shadowRoot?.activeElement ?? document.activeElement;
      return x.id || x.ariaLabel || x.localName;
    });
    if (name === 'close')
      break;
    names.push(name);
  }
  // A dialog can let the focus visit the browser's own controls.
  return names.filter((x) => x !== 'body');
}

/** `own` names the controls that the page has put into the slot `chat-bar`. */
export async function checkTabs(tab, own = []) {
  const header = ['Search in this chat', 'Details', ...own, 'ann'];
  const composer = ['Write a message', 'Emoji'];
  // The actions of a message appear when it has the focus, so only the way forward passes them.
  assert.deepEqual(await roundOfTabs(tab, 'Tab'),
    [...header, 'React', 'Reply', 'Edit', 'Recall', 'More', ...composer]);
  assert.deepEqual(await roundOfTabs(tab, 'Shift+Tab'), [...header, ...composer].reverse());
}

/** Escape closes each view of the element, and only then the dialog. */
export async function checkEscape(tab) {
  const { page } = tab;
  const act = (name) => () => tab.act('my text', name);
  for (const [open, view] of [[act('Edit'), '.target'], [act('Reply'), '.target'], [act('More'), '.menu'],
    [act('React'), '.emojis'], [act('Recall'), 'jindou-chat dialog'], [() => tab.click('Emoji'), '.emoji-picker'],
    [() => tab.click('Details'), '.details'], [() => tab.click('Search in this chat'), '#search']]) {
    await open();
    await page.waitForSelector(view);
    await page.keyboard.press('Escape');
    await tab.lacks(view);
    assert.ok(await page.isVisible('.host-dialog'), view);
  }
  await page.press('textarea', 'Escape');
  await page.waitForSelector('.host-dialog', { state: 'hidden' });
}
