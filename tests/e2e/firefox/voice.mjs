// Chromium records a voice message, and a real Firefox plays it, behind each shipped proxy.
// scripts/checks/push-test.sh runs this in a network namespace.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { proxies, startSite } from '../../deployments/proxies/site.mjs';
import { chatOptions, sign } from '../support/adapter.mjs';
import { ChatTab } from '../support/chat_page.mjs';
import { fakeMicrophone, launchBrowser } from '../support/console.mjs';
import { eventually } from '../support/eventually.mjs';
import { Firefox } from './browser.mjs';

const waitMs = 60_000;

/** Runs in Firefox. Returns true when the form was there. */
function logIn(secret) {
  const { document, Event } = globalThis;
  const field = document.querySelector('[name=password]');
  if (!field)
    return false;
  field.value = secret;
  field.dispatchEvent(new Event('input', { bubbles: true }));
  setTimeout(() => field.form.requestSubmit());
  return true;
}

/** Runs in Firefox. Clicks the player, if it is there, and says what happened until its end. */
async function play() {
  const root = globalThis.document.querySelector('jindou-chat')?.shadowRoot;
  const [button, audio] = ['.play:enabled', 'audio'].map((x) => root?.querySelector(x));
  if (!button)
    return false;
  const ended = new Promise((done) => { audio.onended = audio.onerror = done; });
  button.click();
  const { type } = await ended;
  const part = await fetch(audio.src, { headers: { range: 'bytes=4-' }, cache: 'no-store' });
  const sound = await new globalThis.OfflineAudioContext(1, 1, 48_000)
    .decodeAudioData(await (await fetch(audio.src)).arrayBuffer());
  return { event: audio.error?.message ?? type, seconds: audio.currentTime, status: part.status,
    type: part.headers.get('content-type'), isAudible: sound.getChannelData(0).some((x) => x > 0.01) };
}

for (const name of Object.keys(proxies)) {
  it(`behind ${name}, Firefox plays what Chromium has recorded`, async (t) => {
    const { port } = await startSite(t, name, false, chatOptions('127.0.0.1:0'));
    const page = `https://localhost:${port}/demo/`;

    const chromium = await launchBrowser(...fakeMicrophone);
    const ann = await ChatTab.open(t, chromium, { ignoreHTTPSErrors: true });
    t.after(() => chromium.close());
    await ann.logIn(`${page}#user=ann&to=ben`, sign('ann'));
    await ann.click('Record a voice message');
    await ann.shows('[role=timer]', /0:(0[2-9]|[1-5])/);
    await ann.click('Send', '.recorder');
    await ann.shows('[data-state=sent]', 'Voice message');
    assert.deepEqual(ann.problems, []);
    await ann.page.close();

    // A server has no sound card, and Firefox would report that as an error of the player.
    const firefox = await Firefox.start({ 'media.cubeb.force_mock_context': true });
    t.after(() => firefox.close());
    const ben = await firefox.open(`${page}#user=ben&to=ann`);
    await eventually(() => ben.run(logIn, sign('ben')), 'the login form', waitMs);
    const { seconds, type, ...rest } = await eventually(() => ben.run(play), 'the player', waitMs);
    await ben.close();
    t.diagnostic(`${seconds} seconds of ${type}`);
    assert.deepEqual(rest, { event: 'ended', status: 206, isAudible: true });
    assert.ok(seconds > 1 && /^audio\/(mp4|webm)$/.test(type));
  });
}
