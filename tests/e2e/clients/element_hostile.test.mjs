// What one user sends cannot break the element of another, or put words into another's mouth.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { becomes, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { HostilePayloads, longClusterLinks } from '../support/hostile_payloads.mjs';
import { NodeProcess } from '../support/node_process.mjs';

let node;
let site;
let browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=4', '--moderation.on');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser()]);
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

async function tabOf(t, uid, attributes = '') {
  const tab = await site.open(t, browser,
    { html: site.element(uid, `id="a" ${attributes}`), css: '#a { height: 700px; }' });
  await tab.is('online');
  return tab;
}

const sendJson = (from, to, fields) => sendAs(node, from, to, JSON.stringify({ type: 1, ...fields }));

async function report(tab, row) {
  await row.press('!');
  await tab.page.getByRole('radio', { name: 'Spam or fraud' }).check();
  await tab.click('Send report');
  await tab.shows('.toast', 'A moderator will read');
}

test('generated payloads are drawn in bounded rows, and the next message appears', async (t) => {
  const random = new HostilePayloads(20_000);
  t.diagnostic(`JINDOU_SEED=${random.seed}`);
  const inGroup = { channel_type: 2 };
  await node.must('/channel', { channel_id: 'crowd', channel_type: 2, subscribers: ['ann', 'rex'] });
  const tab = await tabOf(t, 'ann');
  await sendAs(node, 'rex', 'crowd', JSON.stringify(
    { type: 1, content: 'hello @you', mention: { uids: ['a'.repeat(40_000)] } }), inGroup);
  await tab.openChat('crowd');
  let row;
  for (let seq = 2; seq <= 40; seq++) {
    await sendAs(node, 'rex', 'crowd', random.payload(), inGroup);
    await tab.page.evaluate("a.shadowRoot.querySelector('.to-newest button')?.click()");
    row = tab.page.locator(`.message[data-seq="${seq}"]`);
    const size = await row.evaluate((x) => ({ characters: x.textContent.length,
      elements: x.querySelectorAll('*').length, buttons: x.querySelectorAll('[aria-label=Report]').length,
      widens: x.closest('.timeline').scrollWidth > x.closest('.timeline').clientWidth }));
    assert.ok(size.characters < 6000 && size.elements < 2500 && size.buttons === 1 && !size.widens,
      `message ${seq}: ${JSON.stringify(size)}`);
  }
  await row.press('r');
  await tab.shows('.target', 'Reply to rex');
  await tab.say('still here');
  await tab.shows('[data-state=sent]:has(.quote bdi)', 'still here');
  await report(tab, row);
  await tab.page.fill('#search', 'ann');
  await tab.page.waitForSelector('.hit, p.empty');
  assert.ok((await tab.page.locator('.preview').allTextContents()).every((x) => x.length < 700));
  assert.deepEqual([tab.problems, tab.printed], [[], []]);
});

test('a chain of joined characters stays in its bubble', async (t) => {
  for (const link of longClusterLinks)
    await sendText(node, 'rex', 'ada', link.repeat(200));
  const tab = await tabOf(t, 'ada', 'person="rex"');
  const overflows = () => tab.page.locator('.bubble').evaluateAll((all) =>
    all.map((x) => x.scrollWidth > x.clientWidth));
  await becomes(overflows, longClusterLinks.map(() => false));
});

test('a row that throws leaves the others, and can be reported', async (t) => {
  await sendText(node, 'rex', 'bea', 'before');
  await sendText(node, 'cem', 'bea', 'another chat');
  const tab = await tabOf(t, 'bea');
  await tab.openChat('rex');
  await tab.page.evaluate(() => {
    const { chat } = window.a;
    const failFor = (name, isBad) => {
      const original = chat[name].bind(chat);
      chat[name] = (x) => isBad(x) ? null.bug : original(x);
    };
    failFor('previewUrl', (x) => x.text === 'poison');
    failFor('presence', (uid) => uid === 'cem');
  });
  await sendText(node, 'rex', 'bea', 'poison');
  await sendText(node, 'rex', 'bea', 'after');
  await tab.endsWith('before', 'This message cannot be shown here', 'after');
  await tab.lacks('.badge');
  await tab.page.hover('.message.broken');
  await tab.view('broken-row');
  await report(tab, tab.page.locator('.message.broken'));
  await tab.click('This cannot be shown', '.chats');
  await tab.endsWith('another chat');
  assert.deepEqual(tab.problems, []);
});

test('a long text is folded, and unfolds in small blocks', async (t) => {
  const [mixed, tall] = [`${'aب'.repeat(1400)}\n`.repeat(3), `${'line\n'.repeat(200)}end`];
  await sendText(node, 'rex', 'cat', mixed);
  const tab = await tabOf(t, 'cat', 'person="rex"');
  await tab.endsWith(mixed.slice(0, 400));
  await tab.view('folded-text');
  await tab.click('Show the rest');
  await tab.endsWith(mixed);
  assert.ok((await tab.page.locator('.part').allTextContents()).every((x) => x.length <= 401));
  assert.equal(await tab.page.locator('.timeline').evaluate((x) => x.scrollTop), 0);
  await sendText(node, 'rex', 'cat', tall);
  await tab.endsWith('line\n'.repeat(60));
  await tab.click('Show the rest');
  await tab.endsWith(tall);
});

test('a quote has the author and the text of the real message', async (t) => {
  const idOf = async (...args) => {
    const { data } = await sendText(node, ...args);
    return (await node.must('/messages', { login_uid: args[0], channel_id: args[1], channel_type: 1,
      client_msg_nos: [data.client_msg_no] })).messages[0].message_idstr;
  };
  const ids = [await idOf('dan', 'rex', 'I owe you nothing'), await idOf('dan', 'rex', 'to be recalled')];
  const foreign = await idOf('eva', 'rex', 'of another chat');
  for (let i = 0; i < 120; i++)
    await sendText(node, 'dan', 'rex', 'filler');
  for (const [seq, id] of [[1, ids[0]], [2, ids[1]], [1, foreign], [9999]]) {
    await sendJson('rex', 'dan', { content: 'As you said', reply: { message_seq: seq, message_id: id,
      from_uid: 'boss', from_name: 'boss', payload: { type: 1, content: 'invented' } } });
  }
  const tab = await site.open(t, browser, { html: site.element('dan', 'id="a" person="rex"') });
  const quotes = () => tab.page.locator('.quote').allTextContents();
  const missing = 'The quoted message is not available';
  await becomes(quotes, ['danI owe you nothing', 'danto be recalled', missing, missing]);
  assert.equal(await tab.page.evaluate("a.chat.timeline({ id: 'rex', type: 1 }).messages[0].seq > 2"), true);
  await tab.page.evaluate(async () => {
    const [first, second] = [1, 2].map((x) => window.a.chat.message({ id: 'rex', type: 1 }, x));
    await window.a.chat.edit(first, 'I owe you a coffee');
    await window.a.chat.recall(second);
  });
  await becomes(quotes, ['danI owe you a coffee', 'danMessage recalled', missing, missing]);
  assert.doesNotMatch(await tab.page.evaluate('a.shadowRoot.textContent'), /boss|invented/);
  await tab.view('quotes');
  await tab.page.locator('.quote').first().click();
  await tab.shows('.message.marked', 'I owe you a coffee');
});

test('a quote shows nothing of a message that is hidden from the reader, or erased', async (t) => {
  const club = { channel_id: 'club', channel_type: 2 };
  const say = (from, content, seq) => sendAs(node, from, 'club', JSON.stringify({ type: 1, content,
    reply: seq && { message_seq: seq, from_uid: 'gil', payload: { type: 1, content: 'secret' } } }), club);
  await node.must('/channel', { ...club, subscribers: ['fay', 'gil', 'rex'] });
  await say('gil', 'old secret');
  const tab = await tabOf(t, 'fay', 'group="club"');
  await tab.endsWith('old secret');
  await tab.page.evaluate("a.chat.deleteChat({ id: 'club', type: 2 })");
  await say('gil', 'new secret');
  await say('rex', 'about the old one', 1);
  await say('rex', 'about the new one', 2);
  const quotes = () => tab.page.locator('.quote span').allTextContents();
  await becomes(quotes, ['The quoted message is not available', 'new secret']);
  await node.post('/user/erase', { uid: 'gil' });
  await becomes(async () => (await node.must('/user/erase_status', { uid: 'gil' })).state !== 'hiding', true);
  await tab.page.reload();
  await becomes(async () => (await quotes()).map((x) => /recalled|not available/.test(x)), [true, true]);
});
