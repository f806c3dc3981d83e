// Uses the chat page in Chromium, by the names that a user sees.
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { eventually } from './eventually.mjs';

const waitMs = 30_000;

export const phone = { viewport: { width: 390, height: 760 }, isMobile: true, hasTouch: true };

export const signerOptions = ['--demo.on', '--demo.signer-on', '--search.on',
  '--client-api.addr=127.0.0.1:0', '--client-api.origins=*', '--client-api.groups-on'];

/** Sends bytes in the name of a user, as a back end does. */
export const sendAs = (node, from, to, payload, more = {}) => node.must('/message/send', {
  from_uid: from, channel_id: to, channel_type: 1, header: { red_dot: 1 },
  payload: Buffer.from(payload).toString('base64'), ...more,
});

export const sendText = (node, from, to, content, more) =>
  sendAs(node, from, to, JSON.stringify({ type: 1, content }), more);

/** Waits until `probe` returns `expected`. */
export async function becomes(probe, expected) {
  let last;
  await eventually(async () => JSON.stringify(last = await probe()) === JSON.stringify(expected),
    '', waitMs).catch((cause) => {
    assert.deepEqual(last, expected);
    throw cause;
  });
}

/** One browser tab. `problems` has its exceptions and its violations of the policy. */
export class ChatTab {
  problems = [];
  urls = [];
  /** What the element has written to the console. */
  printed = [];

  /** `options` are those of a browser context. The tab is closed at the end of the test `t`. */
  static async open(t, browser, options = {}) {
    const context = await browser.newContext(
      { viewport: { width: 1180, height: 720 }, reducedMotion: 'reduce', ...options });
    t.after(() => context.close());
    context.setDefaultTimeout(waitMs);
    return ChatTab.inContext(context);
  }

  /** Opens another tab of the same browser profile. */
  static async inContext(context) {
    const tab = new ChatTab();
    tab.page = await context.newPage();
    tab.page.on('pageerror', (x) => tab.problems.push(x.stack));
    tab.page.on('request', (x) => tab.urls.push(x.url()));
    tab.page.on('console', (x) =>
      /Content Security Policy|Trusted/.test(x.text()) && tab.problems.push(x.text()));
    tab.page.on('console', (x) => x.text().startsWith('jindou-chat:') && tab.printed.push(x.text()));
    return tab;
  }

  async submitLogin(password, uid) {
    if (uid !== undefined)
      await this.page.fill('[name=uid]', uid);
    await this.page.fill('[name=password]', password);
    await this.page.press('[name=password]', 'Enter');
  }

  async logIn(url, password) {
    await this.page.goto(url);
    await this.submitLogin(password);
    await this.is('online');
    return this;
  }

  is(status) {
    return this.page.waitForSelector(`[data-status=${status}]`);
  }

  /** Waits until an element that matches `selector` shows `text`. */
  shows(selector, text) {
    return this.page.locator(selector, { hasText: text }).first().waitFor();
  }

  lacks(selector, text) {
    return this.page.locator(selector, { hasText: text }).first().waitFor({ state: 'detached' });
  }

  click(name, within = 'body') {
    return this.page.locator(within).getByRole('button', { name, exact: true }).first().click();
  }

  async openChat(name) {
    await this.page.locator('.chats .row', { has: this.page.getByText(name, { exact: true }) })
      .first().click();
    await this.shows('.conversation h2', name);
  }

  async say(text) {
    await this.page.fill('textarea', text);
    await this.page.click('.send');
  }

  message(text) {
    return this.page.locator('.message', { has: this.page.locator('.text', { hasText: text }) });
  }

  /** Uses the button `name` of the message with `text`. */
  async act(text, name) {
    await this.message(text).focus();
    await this.message(text).getByRole('button', { name, exact: true }).click();
  }

  texts() {
    return this.page.locator('.message .text').allTextContents();
  }

  /** Waits until the last messages are `expected`. */
  endsWith(...expected) {
    return becomes(async () => (await this.texts()).slice(-expected.length), expected);
  }

  /** Checks that the view fits the screen, and saves a picture if the environment asks for it. */
  async view(name) {
    const { width } = this.page.viewportSize();
    assert.ok(await this.page.evaluate('document.documentElement.scrollWidth') <= width, name);
    if (process.env.JINDOU_SCREENSHOTS)
      await this.page.screenshot({ path: join(process.env.JINDOU_SCREENSHOTS, `${name}.png`) });
  }
}
