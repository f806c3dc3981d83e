// A spammer, one report, and the moderator who removes the spam in Chromium.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { assertAccessible } from './accessibility.mjs';
import { ClientApi, clientApiOn } from './client_api.mjs';
import { launchBrowser, secretOf, submitLogin } from './console.mjs';
import { outcomeOf } from './jwt.mjs';
import { eventually } from './node_process.mjs';

export const moderatorOptions = ['--moderation.on=true', '--files.dir=files', clientApiOn,
  '--storage.reserve-bytes=0', '--console.moderator-addr=127.0.0.1:0'];

/** Returns the address of the moderators' console, from the start banner. */
export const moderatorAddress = (node) => node.address(/moderators http:\/\/([^/]+)/, node.banner);

const picture = readFileSync(new URL('../../../docs/images/chat.png', import.meta.url));
const market = { channel_id: 'market', channel_type: 2 };
const person = (channel_id) => ({ channel_id, channel_type: 1 });
const [accepted, banned] = [1, 19];

/** Uses the node's own port, because this process trusts no certificate of a proxy. */
const direct = (node, url) => url.replace(/^.*?\/files\//, `http://${node.clientApi}/files/`);

async function upload(node, chat) {
  const { key, url, headers } = await new ClientApi(node, 'spam').ok('/file/upload',
    { ...chat, size: picture.length, content_type: 'image/png', tracked: 1 });
  assert.equal((await fetch(direct(node, url), { method: 'PUT', headers, body: picture })).status, 200);
  return key;
}

/** Posts 25 messages and a picture in a group and a one-to-one chat. Returns the picture's key. */
async function postSpam(node) {
  await node.addUsers('ann', 'ben', 'spam');
  await node.must('/channel', { ...market, subscribers: ['ann', 'spam'] });
  await node.must('/channel/profile', { ...person('ann'), name: 'Ann Lee' });
  await node.must('/channel/profile', { ...market, name: 'Flea market' });
  await new ClientApi(node, 'spam').ok('/channel/profile',
    { ...person('spam'), name: 'Pills at shop.example', logo: await upload(node, person('spam')) });
  const say = async (from_uid, chat, payload) => (await node.must('/message/send',
    { ...chat, from_uid, payload: btoa(JSON.stringify(payload)) })).data.message_idstr;
  for (let i = 1; i <= 25; ++i)
    await say('spam', i <= 5 ? person('ben') : market, { type: 1, content: `<b>Buy</b> pills ${i}` });
  await say('ann', market, { type: 1, content: 'Please stop' });
  const key = await upload(node, market);
  const message_id = await say('spam', market, { type: 2, url: key, name: 'pills.png', content: 'Cheap' });
  await new ClientApi(node, 'ann').ok('/report/create', { ...market, message_id, reason: 'spam' });
  return key;
}

async function checkEvidence(card) {
  await card.locator('[data-show]').click();
  for (const part of ['message', 'profile'])
    await eventually(() => card.locator(`.copy.${part} img`).evaluate((x) => x.naturalWidth > 0),
      `the picture of the ${part}`);
  assert.deepEqual((await card.locator('[data-evidence]').allTextContents()).slice(-3),
    ['<b>Buy</b> pills 25', 'Please stop', 'Cheap']);
  const text = await card.textContent();
  for (const name of ['Pills at shop.example', 'Ann Lee', 'Flea market', 'pills.png'])
    assert.ok(text.includes(name), name);
  assert.doesNotMatch(text, /[{}"]/);
}

async function checkRemoval(node, key) {
  const senders = async (...chat) => (await node.history(...chat)).map((x) => x.from_uid);
  assert.deepEqual([await senders('ann', 'market', 2), await senders('ben', 'spam', 1)], [['ann'], []]);
  const ann = new ClientApi(node, 'ann');
  const { members } = await node.must('/channel/members', market);
  assert.deepEqual(members.map((x) => [x.uid, x.name, x.logo]), [['ann', 'Ann Lee', ''], ['spam', '', '']]);
  assert.deepEqual((await ann.ok('/file/link', { ...market, keys: [key] })).files, []);
}

/** `origin` serves the console. `filesOrigin` is the only other one that the page may use. */
export async function moderateSpamWave(t, node, origin, filesOrigin = origin) {
  const key = await postSpam(node);
  const browser = await launchBrowser();
  t.after(() => browser.close());
  const page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce', ignoreHTTPSErrors: true });
  const [faults, origins] = [[], new Set()];
  page.on('pageerror', (e) => faults.push(e.message));
  page.on('request', (x) => origins.add(new URL(x.url()).origin));
  const confirm = async (button) => {
    await button.click();
    await page.click('dialog [type=submit]');
    await page.locator('dialog').waitFor({ state: 'detached' });
  };
  await page.goto(`${origin}/console/`);
  await submitLogin(page, secretOf(node, 'moderate'), 'Mia');
  const card = page.locator('[data-target="1/spam"]');
  await checkEvidence(card);
  for (const action of ['purge', 'ban'])
    await card.locator(`[data-action=${action}]`).check();
  await assertAccessible(page);
  await confirm(card.locator('[data-resolve]'));
  await page.getByText('Removed messages: 26').waitFor();
  await checkRemoval(node, key);
  const login = () => outcomeOf(node, 'spam', 'spam-token', { deviceFlag: 1 });
  assert.equal(await login(), banned);

  await page.click('[data-value=closed]');
  await card.getByText('Banned by a moderator').waitFor();
  await confirm(card.locator('[data-change=unban]'));
  assert.equal(await login(), accepted);
  assert.deepEqual([faults, origins], [[], new Set([origin, filesOrigin])]);
  return page;
}
