// <jindou-chat> and /embed with labels, for an observer, and in frozen and erased groups.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, sendText, signerOptions } from '../support/chat_page.mjs';
import { launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';
import { WebView } from '../support/web_view.mjs';

let browser;
let node;
let site;

const named = (id) => ({ channel_id: id, channel_type: 2 });
const settings = (id, fields) => node.must('/channel/settings', { ...named(id), ...fields });
const post = (id, text, from = 'res') => sendText(node, from, id, text, { channel_type: 2 });

before(async () => {
  [browser, node] = await Promise.all([launchBrowser(), NodeProcess.start(...signerOptions, '--cluster.groups=2')]);
  site = await HostSite.start(node);
  for (const [id, name, labels, agent] of [['t1', 'Heating', ['open', 'b:7'], 'ann'],
    ['t2', 'Window', ['open', 'b:8'], 'ann'], ['t3', 'Lift', ['open', 'b:7'], 'ben']]) {
    await node.must('/channel', { ...named(id), subscribers: ['res', agent] });
    await node.must('/channel/profile', { ...named(id), name });
    await node.must('/channel/observer_add', { ...named(id), observers: [agent === 'ann' ? 'ben' : 'ann'] });
    await settings(id, { labels });
    await post(id, `${name} is broken`);
  }
  await settle(node);
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node?.discard();
});

const namesIn = (page, list) => async () => (await page.locator(`${list} .name`).allTextContents()).sort();

const actionsOf = (tab, text) => tab.message(text).locator('.actions > button').evaluateAll((all) =>
  all.map((x) => x.ariaLabel).filter((x) => /^(React|Reply|Edit|Recall)/.test(x)).join());

async function check(tab, name) {
  await tab.view(name);
  await assertAccessible(tab.page);
}

test('/embed takes labels, and opens any chat', async (t) => {
  const { token } = await (await fetch(`${site.origin}/token?uid=ben`)).json();
  const view = await WebView.open(t, browser, `${site.api}/embed`, { tokenFor: () => token, bridges: ['JindouHost'] });
  const start = { type: 'start', uid: 'ben', deviceFlag: 1, lang: 'ar', theme: 'dark' };
  await view.send({ ...start, labels: ['b 7'] });
  assert.match((await view.next('error')).message, /"labels"/);
  await view.send({ ...start, labels: 'b:7' });
  await view.next('unread', { count: 1 });
  await becomes(namesIn(view.page, '.chats'), ['Heating', 'Lift']);
  await view.tab.view('tickets-phone-list');
  await view.send({ ...start, labels: ['b:8'] });
  await view.next('unread', { count: 0 });
  await becomes(namesIn(view.page, '.chats'), ['Window']);
  await view.send({ type: 'open', ...named('t1') });
  await view.tab.shows('.barrier', 'يمكنك قراءتها فقط');
  await check(view.tab, 'tickets-phone-observer');
  assert.deepEqual(view.tab.problems, []);
});

test('the element follows its labels, observers, freezing and an erasure', async (t) => {
  const tab = await site.open(t, browser, { html: `<main><h1>Desk</h1>${site.element('ann', 'id="a" labels="open b:7"')}</main>`,
    js: "document.querySelector('#a').texts = { frozen: 'This ticket is closed.' };" });
  const { page } = tab;
  const lists = (...expected) =>
    becomes(async () => [await page.evaluate('a.unread'), ...await namesIn(page, '.chats')()], expected);
  await lists(1, 'Heating', 'Lift');
  await page.fill('#search', 'broken');
  await becomes(namesIn(page, '.hits'), ['Heating', 'Lift']);
  await page.evaluate('a.labels = "b:8"');
  await becomes(namesIn(page, '.hits'), ['Window']);
  await page.fill('#search', '');
  await page.evaluate('a.labels = "a b c d e"');
  await lists(0);
  await becomes(() => tab.printed.some((x) => x.includes('up to 4 labels')), true);
  await page.evaluate('a.labels = "open"');
  await lists(2, 'Heating', 'Lift', 'Window');

  await tab.openChat('Lift');
  await tab.shows('.barrier', 'You observe this chat');
  await tab.click('Details');
  await becomes(namesIn(page, '.observers'), ['ann']);
  assert.deepEqual([await actionsOf(tab, 'Lift is broken'), await page.getByRole('switch', { name: 'Mute' }).count(),
    await page.locator('.details').getByRole('button', { name: /Add|Leave/ }).count()], ['', 0, 0]);
  await check(tab, 'tickets-observer');

  await tab.openChat('Heating');
  await tab.click('Details');
  await becomes(namesIn(page, '.members'), ['ann', 'res']);
  await tab.say('It costs 200');
  await becomes(() => actionsOf(tab, 'It costs 200'), 'React,Reply,Edit,Recall');
  assert.equal(await page.locator('.observers').count(), 0);
  await node.must('/channel/role', { ...named('t1'), member_uid: 'ann', role: 2 });
  await becomes(namesIn(page, '.observers'), ['ben']);
  await settings('t1', { frozen: 1, labels: ['closed'] });
  await tab.shows('.barrier', 'This ticket is closed.');
  await lists(1, 'Lift', 'Window');
  await page.evaluate("void a.chat.send({ id: 't1', type: 2 }, 'Make that 300')");
  await tab.shows('.failure', 'Not sent. This ticket is closed.');
  assert.deepEqual([await actionsOf(tab, 'It costs 200'),
    await page.locator('.details').getByRole('button', { name: /Add|Leave|Silence|Remove|Edit/ }).count()], ['', 0]);
  await check(tab, 'tickets-frozen');

  await node.must('/channel/erase', named('t1'));
  await tab.shows('.welcome', 'Choose a chat');
  await becomes(() => page.evaluate('a.chat.chats().length'), 2);
  assert.deepEqual(tab.problems, []);
});

test('a user who cannot write keeps the draft, can discard it, and sees the last message', async (t) => {
  await node.must('/channel', { ...named('t4'), subscribers: ['res', 'cem'] });
  await post('t4', 'The door is broken');
  const tab = await site.open(t, browser, { html: `<main><h1>Desk</h1>${site.element('cem', 'id="a"')}</main>` });
  const { page } = tab;
  await tab.openChat('t4');
  await page.fill('textarea', 'I will come');
  for (const cause of ['read_only', 'frozen']) {
    await page.evaluate('a.open()');
    await tab.shows('.row', 'Draft: I will come');
    await settings('t4', { [cause]: 1 });
    await tab.shows('.row', 'The door is broken');
    await tab.openChat('t4');
    await tab.shows('.kept-draft', 'I will come');
    await check(tab, 'tickets-draft');
    await settings('t4', { [cause]: 0 });
    await becomes(() => page.inputValue('textarea'), 'I will come');
  }
  await settings('t4', { frozen: 1 });
  await tab.click('Discard', '.kept-draft');
  await tab.lacks('.kept-draft');
  await settings('t4', { frozen: 0 });
  await becomes(() => page.inputValue('textarea'), '');
});

test('an open stream in a frozen chat is incomplete and read, unless it grows', async (t) => {
  await node.must('/channel', { ...named('t5'), subscribers: ['bot', 'dan'] });
  await sendText(node, 'bot', 't5', '', { channel_type: 2, client_msg_no: 'answer', is_stream: 1 });
  const write = (delta) => node.must('/message/event', { ...named('t5'), from_uid: 'bot', client_msg_no: 'answer',
    event_id: delta, event_type: 'stream.delta', payload: { kind: 'text', delta } });
  await write('One');
  const tab = await site.open(t, browser, { html: site.element('dan', 'id="a" group="t5"') });
  await tab.shows('.message', 'Onewriting…');
  await settings('t5', { frozen: 1 });
  await tab.shows('.marks', 'The answer is incomplete');
  await becomes(() => tab.page.evaluate('a.unread'), 0);
  await tab.page.clock.install();
  await write('Two');
  await tab.shows('.marks', 'writing…');
  await tab.page.clock.runFor(11_000);
  await tab.shows('.marks', 'The answer is incomplete');
});
