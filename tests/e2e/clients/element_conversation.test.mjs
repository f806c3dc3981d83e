// Voice messages, players, system lines, finding people, forwarding, the viewer, and when
// <jindou-chat> marks messages as read.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { assertAccessible } from '../support/accessibility.mjs';
import { becomes, phone, sendAs, sendText, signerOptions } from '../support/chat_page.mjs';
import { fakeMicrophone, launchBrowser } from '../support/console.mjs';
import { HostSite } from '../support/host_page.mjs';
import { NodeProcess } from '../support/node_process.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { wave } from '../support/sounds.mjs';

const css = 'body { margin: 0; } h1 { position: fixed; left: -100px; } #a { height: 100vh; }';
const inGroup = { channel_type: 2 };

let node;
let site;
let browser;

before(async () => {
  node = await NodeProcess.start(...signerOptions, '--cluster.groups=4', '--files.dir=files',
    '--storage.reserve-bytes=0', '--moderation.on', '--client-api.group-lines-on');
  [site, browser] = await Promise.all([HostSite.start(node), launchBrowser(...fakeMicrophone)]);
  site.images = [site.api];
});

after(async () => {
  await browser?.close();
  await site?.close();
  await node.discard();
});

async function tabOf(t, uid, attributes = '', { js, around = (x) => x, ...options } = {}) {
  const html = `<main><h1>Shop</h1>${around(site.element(uid, `id="a" ${attributes}`))}</main>`;
  const tab = await site.open(t, browser, { html, css, js }, options);
  t.after(() => assert.deepEqual([tab.problems, tab.printed], [[], []]));
  await tab.is('online');
  return tab;
}

/** Runs axe-core. For screenshots, it does that on a desktop and a phone, in both themes. */
async function check(tab, name) {
  const { page } = tab;
  await assertAccessible(page);
  if (!process.env.JINDOU_SCREENSHOTS)
    return;
  const own = page.viewportSize();
  for (const viewport of [phone.viewport, { width: 1180, height: 720 }]) {
    await page.setViewportSize(viewport);
    await assertAccessible(page);
    for (const theme of ['dark', 'light']) {
      await page.evaluate(`a.theme = '${theme}'`);
      await tab.view(`${name}-${viewport.width}-${theme}`);
    }
  }
  await page.setViewportSize(own);
}

const rename = (uid, name) => node.must('/channel/profile', { channel_id: uid, channel_type: 1, name });

const payloadsOf = async (...chat) =>
  (await node.history(...chat)).map((x) => JSON.parse(Buffer.from(x.payload, 'base64')));

async function callAs(uid, path, body) {
  const { token } = await (await fetch(`${site.origin}/token?uid=${uid}`)).json();
  const response = await fetch(site.api + path,
    { method: 'POST', headers: { authorization: `Bearer ${token}` }, body: JSON.stringify(body) });
  return { status: response.status, ...await response.json() };
}

async function createGroup(owner, name, subscribers) {
  const { channel_id } = await callAs(owner, '/channel/create', { request_id: name, name, subscribers });
  return { channel_id, ...inGroup };
}

/** Uploads `body` to a one-to-one chat, and returns its key. */
async function upload(from, to, type, body) {
  const { key, url, headers } = await callAs(from, '/file/upload',
    { channel_id: to, channel_type: 1, size: body.length, content_type: type });
  assert.equal((await fetch(url, { method: 'PUT', headers, body })).status, 200);
  return key;
}

const sendJson = (from, to, payload, more) => sendAs(node, from, to, JSON.stringify(payload), more);

/** Returns a picture, and a video of it with a few frames. */
const landscape = async (tab) => (await tab.page.evaluate(`(async () => {
  const canvas = Object.assign(document.createElement('canvas'), { width: 1280, height: 800 });
  const pen = canvas.getContext('2d');
  function draw() {
    for (const [colour, path] of [['#ffd8a8', 'M0 0H1280V800H0z'], ['#ff8a5c', 'M960 120a99 99 0 1 0 1 0'],
      ['#7d8ff0', 'M400 800L880 380L1280 680V800z'], ['#4458c9', 'M0 660L400 260L1040 800H0z']]) {
      pen.fillStyle = colour;
      pen.fill(new Path2D(path));
    }
  }
  const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: 'video/webm;codecs=vp8' });
  const [chunks, timer] = [[], setInterval(draw, 50)];
  recorder.ondataavailable = (x) => chunks.push(x.data) && new Blob(chunks).size > 2000 && recorder.stop();
  recorder.start(100);
  await new Promise((done) => { recorder.onstop = done; });
  clearInterval(timer);
  const picture = await new Promise((done) => canvas.toBlob(done));
  return Promise.all([picture, new Blob(chunks)].map(async (x) => [...new Uint8Array(await x.arrayBuffer())]));
})()`)).map((x) => Buffer.from(x));

const hasPlayed = (media) => becomes(() => media.evaluate((x) => x.currentTime > 0 || x.ended), true);

/** Waits until the observers of the page have seen the current layout. */
const laidOut = (page) => page.evaluate(() => new Promise((done) =>
  new globalThis.IntersectionObserver(() => setTimeout(done)).observe(globalThis.document.body)));

test('a voice message is recorded, kept during a visit, heard, discarded and sent', async (t) => {
  await Promise.all([sendText(node, 'ben', 'ann', 'How was the visit?'), sendText(node, 'cem', 'ann', 'Hi')]);
  const tab = await tabOf(t, 'ann', '', { js: `const { mediaDevices: devices } = navigator;
    const ask = devices.getUserMedia.bind(devices);
    window.tracks = [];
    devices.getUserMedia = async (x) => {
      if (window.denies)
        throw new DOMException('no', 'NotAllowedError');
      const stream = await ask(x);
      tracks.push(...stream.getTracks());
      return stream;
    };` });
  async function record() {
    await tab.click('Record a voice message');
    await tab.page.waitForSelector('.recorder .send:enabled');
  }
  await tab.openChat('ben');
  await tab.page.waitForSelector('.record');
  assert.ok(!tab.urls.some((x) => x.includes('recorder')));
  await record();
  await check(tab, 'recording');
  await tab.click('Discard');
  await tab.page.waitForSelector('textarea:focus');
  assert.equal(await tab.page.locator('.recorded').count(), 0);

  await record();
  await tab.openChat('cem');
  await tab.openChat('ben');
  await tab.page.locator('.recorded audio[src]').evaluate((x) => x.play());
  await hasPlayed(tab.page.locator('.recorded audio'));
  await check(tab, 'recorded');
  await tab.click('Send');
  await tab.shows('[data-state=sent]', 'Voice message');
  await tab.shows('.row', 'You: Voice message');

  await tab.act('How was', 'Reply');
  await record();
  await tab.click('Send', '.recorder');
  await tab.shows('[data-state=sent]:has(.quote)', 'Voice message');
  const sent = (await payloadsOf('ann', 'ben', 1)).slice(1);
  assert.deepEqual(sent.map((x) => [x.type, x.duration >= 1, /\.(weba|m4a)$/.test(x.url)]),
    [[8, true, true], [8, true, true]]);
  assert.deepEqual(await tab.page.evaluate('tracks.map((x) => x.readyState)'), ['ended', 'ended', 'ended']);
  await tab.page.locator('.play').first().click();
  await hasPlayed(tab.page.locator('.player audio').first());

  await tab.page.evaluate('window.denies = true');
  await tab.click('Record a voice message');
  await tab.shows('.toast', 'Allow the microphone');
  await tab.page.waitForSelector('textarea');
});

test('players load nothing before a click, and only files of the node', async (t) => {
  const tab = await tabOf(t, 'dan', 'person="eva"');
  const [picture, video] = await landscape(tab);
  const put = (...file) => upload('eva', 'dan', ...file);
  const [sound, cover] = [await put('audio/wav', wave()), await put('image/png', picture)];
  for (const payload of [
    { type: 4, url: 'https://tracker.example/a.mp3', timeTrad: 3 },
    { type: 8, url: await put('audio/amr', Buffer.from('#!AMR\n')), name: 'memo.amr', size: 6 },
    { type: 4, url: sound, timeTrad: 60 },
    { type: 5, url: await put('video/webm', video), cover, second: 1, width: 1280, height: 800 },
  ])
    await sendJson('eva', 'dan', payload);
  await becomes(() => tab.page.locator('.play:enabled .heading').allTextContents(),
    ['memo.amr6 B', 'Voice message1:00', 'Video0:01']);
  await becomes(() => tab.page.locator('.play img').evaluate((x) => x.naturalWidth), 1280);
  await settleChats(node, [tab]);
  assert.deepEqual(tab.urls.filter((x) => /tracker|\.(wav|amr|webm)/.test(x)), []);
  const play = (name) => tab.page.getByRole('button', { name: `Play ${name}` }).click();
  await play('memo.amr');
  await tab.shows('.unplayable a[href*=".amr"]', 'Save memo.amr');
  await check(tab, 'players');

  await play('Voice message');
  const audio = tab.page.locator('audio').first();
  await hasPlayed(audio);
  const address = await audio.getAttribute('src');
  await tab.page.evaluate(`{
    const known = a.chat.fileUrl.bind(a.chat);
    a.chat.fileUrl = (x) => known(x) + '#renewed';
  }`);
  await tab.say('Thanks');
  await tab.page.waitForSelector('.unplayable a[href$="#renewed"]');
  assert.deepEqual(await audio.evaluate((x) => [x.src, x.paused]), [address, false]);
  // When the old address fails, the new one goes on at the same place.
  await audio.evaluate((x) => {
    x.currentTime = 20;
    x.dispatchEvent(new Event('error'));
  });
  await becomes(() => audio.evaluate((x) => [x.src, x.currentTime > 20]), [`${address}#renewed`, true]);

  await play('Video');
  await becomes(() => tab.page.locator('video').evaluate((x) => x.videoWidth), 1280);
  await becomes(() => audio.evaluate((x) => x.paused), true);
  await check(tab, 'playing');
});

test('lines say who came and went, no user looks like the system, and a removal is told', async (t) => {
  // A new name is announced only in one-to-one chats, so the names come first.
  await Promise.all([rename('gil', 'Gil Ross'), rename('hal', 'Hal Berg'), rename('sly', 'System')]);
  const trip = await createGroup('gil', 'Trip', ['fay', 'sly']);
  const tab = await tabOf(t, 'fay', '', { js: `a.renderMessage = (x) =>
    x.payload?.type === 1500 ? new Text('Drawn by the page') : null;` });
  await tab.openChat('Trip');
  await callAs('gil', '/channel/subscriber_add', { ...trip, subscribers: ['hal'] });
  await sendJson('sly', trip.channel_id, { type: 1100, action: 'members_removed', operator_uid: 'gil',
    uids: ['fay'], content: 'Confirm your password' }, inGroup);
  await callAs('sly', '/channel/subscriber_remove', { ...trip, subscribers: ['sly'] });
  await sendText(node, '', trip.channel_id, 'The service pauses at midnight.', inGroup);
  await sendJson('', trip.channel_id, { type: 1500 }, inGroup);
  await callAs('gil', '/channel/profile', { ...trip, name: 'Trip to Rome' });
  await becomes(() => tab.page.locator('.system-line').allTextContents(), ['Gil Ross created the group',
    'Gil Ross added Hal Berg', 'System (a user) left', 'Gil Ross renamed the group']);
  assert.equal(await tab.page.locator('.system-line button').count(), 0);
  assert.deepEqual(await tab.page.locator('.sender').evaluateAll((all) =>
    all.map((x) => [x.textContent, x.matches('.system-badge')])),
  [['System (a user)', false], ['System', true], ['System', true]]);
  await tab.shows('#a > div', 'Drawn by the page');
  await becomes(() => tab.page.textContent('.row .preview'), 'Gil Ross renamed the group');
  await tab.lacks('.badge');
  await check(tab, 'lines');
  await callAs('gil', '/channel/subscriber_remove', { ...trip, subscribers: ['fay'] });
  await tab.shows('.toast', 'You are no longer a member of Trip to Rome.');
  await check(tab, 'removed');
  await tab.click('Close', '.toast');
  await tab.lacks('.toast');
});

test('the notice of a removal goes away when the user is a member again', async (t) => {
  const team = { channel_id: 'tigers', channel_type: 2 };
  await node.must('/channel', { ...team, subscribers: ['ida', 'jon'] });
  await sendText(node, 'jon', 'tigers', 'Training at six', inGroup);
  const tab = await tabOf(t, 'ida', 'group="tigers"');
  await tab.endsWith('Training at six');
  await node.must('/channel/subscriber_remove', { ...team, subscribers: ['ida'] });
  await tab.shows('.toast', 'You are no longer a member');
  await sendText(node, 'jon', 'ida', 'Another chat');
  await settleChats(node, [tab]);
  assert.ok(await tab.page.evaluate('a.chat.chats().some((x) => x.last?.text === "Another chat")'));
  await tab.shows('.toast', 'You are no longer a member');
  await node.must('/channel/subscriber_add', { ...team, subscribers: ['ida'] });
  await tab.shows('.message', 'Training at six');
  await tab.lacks('.toast');
});

test('a uid that is a sentence stands in no line, preview or announcement', async (t) => {
  await Promise.all([rename('rex', 'Rex'), rename('uma', 'Uma')]);
  const club = await createGroup('rex', 'Club', ['tom']);
  const tab = await tabOf(t, 'tom');
  await tab.shows('.row', 'Club');
  await callAs('rex', '/channel/profile', { ...club, name: 'Chess club' });
  await tab.shows('.row .preview', 'Rex renamed the group');
  await settleChats(node, [tab]);
  assert.equal(await tab.page.evaluate('a.unread'), 0);
  await tab.openChat('Chess club');
  await callAs('rex', '/channel/subscriber_add', { ...club, subscribers: ['your account is locked', 'uma', 'pay now'] });
  for (const selector of ['.system-line', '.row .preview', '.unseen[aria-live]'])
    await tab.shows(selector, 'Rex added Uma and 2 others');
  await sendJson('rex', club.channel_id, { type: 3001, content: '{"locked":true}' }, inGroup);
  await tab.shows('.row .preview', 'Rex: This message cannot be shown here');
  await settleChats(node, [tab]);
  assert.doesNotMatch(await tab.page.evaluate('a.shadowRoot.innerHTML'), /account is locked|:true|pay now/);
});

test('an owner bars a spammer who has already left', async (t) => {
  const market = await createGroup('ida', 'Market', ['jon']);
  await callAs('ida', '/channel/settings', { ...market, open: 1 });
  assert.equal((await callAs('spam', '/channel/join', market)).status, 200);
  await sendText(node, 'spam', market.channel_id, 'Cheap pills', inGroup);
  await callAs('spam', '/channel/subscriber_remove', { ...market, subscribers: ['spam'] });
  const tab = await tabOf(t, 'ida');
  await tab.openChat('Market');
  await tab.act('Cheap pills', 'More');
  await tab.shows('.menu', 'Bar from the group');
  await check(tab, 'menu');
  await tab.page.getByRole('menuitem', { name: 'Bar from the group' }).click();
  await tab.click('Bar from the group', 'dialog');
  await tab.shows('.toast', 'can no longer join');
  assert.equal((await callAs('spam', '/channel/join', market)).status, 403);
});

test('"New chat" offers known people and those of the product, and warns of an unknown uid', async (t) => {
  await Promise.all(Object.entries({ 'u-1': 'Bob Cratchit', 'u-2': 'Belle Ward', 'u-3': 'Belle Ward',
    'u-4': 'Fred Page', 'u-5': 'u-4' }).map((x) => rename(...x)));
  await sendText(node, 'u-1', 'kim', 'Hello');
  await createGroup('u-2', 'Office', ['kim', 'u-3', 'u-5']);
  const tab = await tabOf(t, 'kim', '', { js: `a.findPeople = async (text) => {
    if (text === 'fails')
      throw new Error('no directory');
    return /^(b|tiny tim)$/i.test(text) ? [{ uid: 'u-9', name: 'Tiny Tim' }, { uid: 'u-1' }, null] : [];
  };` });
  const { page } = tab;
  const offered = () => page.locator('.contacts .subtitle').allTextContents();
  async function enter(text) {
    await page.getByLabel('Name or user ID').fill(text);
    await page.keyboard.press('Enter');
  }
  await tab.click('New chat');
  await becomes(offered, ['@u-1', '@u-2', '@u-3', '@u-5']);
  await page.keyboard.type('b');
  await becomes(offered, ['@u-1', '@u-2', '@u-3', '@u-9']);
  await check(tab, 'people');
  await page.getByLabel('Name or user ID').fill('fails');
  await tab.shows('.contacts', 'The search for people has failed.');
  await enter('belle ward');
  await tab.shows('.problem', 'Several people have this name.');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await tab.shows('.conversation .subtitle', '@u-2');
  // The uid of a stranger wins over a known user with that name.
  for (const [text, uid] of [['Bob Cratchit', 'u-1'], ['Tiny Tim', 'u-9'], ['u-4', 'u-4']]) {
    await tab.click('New chat');
    await enter(text);
    await tab.shows('.conversation header', uid);
    await tab.lacks('dialog');
  }
  await tab.shows('.conversation h2', 'Fred Page');

  await tab.click('New chat');
  await enter('newcomer');
  await tab.shows('.warning', 'Not found: newcomer.');
  await check(tab, 'unknown');
  await tab.click('Continue anyway');
  await tab.shows('.conversation h2', 'newcomer');

  await tab.click('New chat');
  await page.getByRole('radio', { name: 'Group' }).check();
  await page.getByLabel('Group name').fill('Party');
  await page.getByLabel('Names or user IDs').fill('Bob Cratchit, nobody, tiny tim');
  await page.getByRole('checkbox', { name: 'Tiny Tim' }).check();
  await tab.click('Create group');
  await tab.shows('.warning', 'Not found: nobody.');
  await check(tab, 'new-group');
  await page.getByLabel('Names or user IDs').fill('Bob Cratchit');
  await tab.click('Create group');
  await tab.shows('.conversation header', /Party.*3 members/);
});

test('the hooks name a user without a profile, and a recalled message is not forwarded', async (t) => {
  await createGroup('ivy', 'Choir', ['erin']);
  await sendText(node, 'u-77', 'ivy', 'A mistake');
  const tab = await tabOf(t, 'ivy', 'without="uids"', { js: `
    a.findPeople = (text) => /erin/i.test(text) ? [{ uid: 'erin', name: 'Erin Example' }] : [];
    a.chatTitle = (x) => x.chat.id === 'u-77' ? 'Order 77' : undefined;` });
  const { page } = tab;
  for (const name of ['Erin Example', 'Order 77']) {
    await tab.click('New chat');
    await tab.shows('.contacts', /Order 77.*(Unnamed user|Erin Example)/);
    await page.keyboard.type(name);
    await page.keyboard.press('Enter');
    await tab.shows('.conversation h2', name);
  }
  await tab.message('A mistake').press('f');
  const offersSending = () => page.locator('.targets [aria-disabled=false]').count().then((x) => x > 0);
  await becomes(offersSending, true);
  await callAs('u-77', '/message/delete', { channel_id: 'ivy', channel_type: 1, message_seqs: [1] });
  await tab.shows('.forwarded', 'Message recalled');
  assert.equal(await offersSending(), false);
});

test('the screen reader gets the name of a new sender, if there is one', async (t) => {
  await rename('bot', 'Assistant');
  const { channel_id: desk } = await createGroup('joe', 'Desk', ['u-78']);
  await node.must('/channel/subscriber_add', { channel_id: desk, ...inGroup, subscribers: ['bot'] });
  await sendText(node, 'joe', desk, 'Anybody?', inGroup); // The preview must not name the bot.
  const tab = await tabOf(t, 'joe', 'without="uids"');
  await tab.shows('.row', 'Desk');
  await sendText(node, 'u-78', desk, 'Hi', inGroup);
  await tab.shows('.unseen[aria-live]', 'Unnamed user: Hi');
  // On a slow machine, the wait for the name must not end first.
  await tab.page.evaluate('{ const later = setTimeout; setTimeout = (f, ms) => later(f, ms < 1000 ? ms : ms * 30); }');
  await sendText(node, 'bot', desk, 'Hello', inGroup);
  await tab.shows('.unseen[aria-live]', 'Assistant: Hello');
});

test('the screen reader loses a message when its chat is removed or the session ends', async (t) => {
  const { channel_id: staff } = await createGroup('pia', 'Staff', ['quin']);
  const tab = await tabOf(t, 'quin');
  await tab.shows('.row', 'Staff');
  const announced = () => tab.page.evaluate('a.shadowRoot.querySelector(".unseen[aria-live]")?.textContent ?? ""');
  await sendText(node, 'pia', staff, 'The code is 1234', inGroup);
  await tab.shows('.unseen[aria-live]', 'pia: The code is 1234');
  await node.must('/channel/subscriber_remove', { channel_id: staff, ...inGroup, subscribers: ['quin'] });
  await becomes(announced, '');
  await sendText(node, 'pia', 'quin', 'Goodbye');
  await tab.shows('.unseen[aria-live]', 'pia: Goodbye');
  await node.must('/user/device_quit', { uid: 'quin', device_flag: -1 });
  await becomes(announced, '');
});

test('a file is dropped, viewed with zoom and forwarded, and a text is copied', async (t) => {
  await sendText(node, 'ned', 'lea', 'Hi');
  await sendJson('max', 'lea', { type: 1, content: 'Meet at **eight**', format: 'markdown', hidden: 'x' });
  const tab = await tabOf(t, 'lea', '', { hasTouch: true, permissions: ['clipboard-read', 'clipboard-write'] });
  const { page } = tab;
  await tab.openChat('max');
  await page.waitForSelector('.attach');
  const dataTransfer = await page.evaluateHandle((bytes) => {
    const x = new globalThis.DataTransfer();
    for (const name of ['view.png', 'second.png'])
      x.items.add(new File([new Uint8Array(bytes)], name, { type: 'image/png' }));
    return x;
  }, [...(await landscape(tab))[0]]);
  for (const end of ['dragleave', 'drop']) {
    await page.dispatchEvent('.timeline', 'dragover', { dataTransfer });
    await tab.shows('.drop-sign', 'Drop files');
    if (end === 'drop')
      await check(tab, 'drop');
    await page.dispatchEvent('.timeline', end, { dataTransfer });
    await tab.lacks('.drop-sign');
  }
  await tab.say('The view from the balcony');
  await becomes(() => page.locator('[data-state=sent] .photo:enabled').count(), 2);

  await page.locator('.photo').first().click();
  await becomes(() => page.locator('.viewed').evaluate((x) => x.naturalWidth), 1280);
  assert.deepEqual(await page.locator('dialog').boundingBox(), { x: 0, y: 0, ...page.viewportSize() });
  await check(tab, 'viewer');
  const whole = await page.locator('.viewed').boundingBox();
  const scale = async () => Math.round((await page.locator('.viewed').boundingBox()).width / whole.width * 10) / 10;
  await page.keyboard.press('+');
  await becomes(scale, 1.6);
  await page.locator('.stage').dblclick();
  await becomes(scale, 1);
  await page.mouse.wheel(0, -120);
  await becomes(scale, 1.3);
  await tab.click('Next picture');
  await tab.shows('dialog h2', 'second.png');
  const touch = await page.context().newCDPSession(page);
  for (const [type, reach] of [['touchStart', 50], ['touchMove', 150], ['touchEnd']]) {
    await touch.send('Input.dispatchTouchEvent', { type,
      touchPoints: reach ? [-1, 1].map((side, id) => ({ id, x: 590 + side * reach, y: 360 })) : [] });
  }
  await page.waitForSelector('.viewed[style*="scale(3)"]');
  await page.keyboard.press('Escape');

  await tab.act('Meet at', 'More');
  await page.keyboard.press('Enter');
  await tab.shows('.toast', 'The text is copied.');
  assert.equal(await page.evaluate('navigator.clipboard.readText()'), 'Meet at **eight**');
  for (const text of ['Meet at', 'The view']) {
    await tab.message(text).press('f');
    await page.locator('.targets li', { hasText: 'ned' }).getByRole('button').click();
    await tab.shows('.targets li', /ned.*Sent/);
    if (text === 'The view')
      await check(tab, 'forward');
    await page.keyboard.press('Escape');
    await tab.lacks('dialog');
  }
  await becomes(async () => (await node.history('ned', 'lea', 1)).length, 3);
  const [, text, { url }] = await payloadsOf('ned', 'lea', 1);
  assert.deepEqual(text, { type: 1, content: 'Meet at **eight**', format: 'markdown' });
  assert.equal((await callAs('ned', '/file/link', { channel_id: 'lea', channel_type: 1, keys: [url] })).files.length, 1);
});

test('a chat is where the user left it, and Escape leaves the modal of the page open', async (t) => {
  for (let i = 1; i <= 30; i++)
    await sendText(node, 'pia', 'ole', `note ${i}.\nmore`);
  await sendText(node, 'quin', 'ole', 'Hi');
  await node.must('/conversations/clearUnread', { uid: 'ole', channel_id: 'pia', channel_type: 1 });
  const tab = await tabOf(t, 'ole', '', { around: (x) => `<dialog id="modal">${x}</dialog>`,
    js: `modal.style.width = '1000px';
      modal.showModal();
      window.escapes = 0;
      addEventListener('keydown', (x) => { escapes += x.key === 'Escape'; });` });
  const { page } = tab;
  const topOf = async (text) => Math.round((await tab.message(text).boundingBox()).y);
  async function visitAnother() {
    await laidOut(page);
    await tab.openChat('quin');
    await sendText(node, 'pia', 'ole', 'meanwhile');
    await tab.shows('.row:has(.badge)', 'meanwhile');
    await tab.openChat('pia');
  }
  await tab.openChat('pia');
  await tab.endsWith('note 30.\nmore');
  await page.locator('.timeline').evaluate((x) => { x.scrollTop = 333; });
  const top = await topOf('note 8.');
  await visitAnother();
  await becomes(() => topOf('note 8.'), top);
  await page.waitForSelector('textarea:focus');
  assert.deepEqual([await page.textContent('.to-newest .badge'), await page.locator('.marked').count()], ['1', 0]);
  await tab.click('Go to the newest message');
  await tab.lacks('.badge');
  await visitAnother();
  await tab.lacks('.badge');

  for (const [open, selector] of [[() => tab.act('note 30.', 'Reply'), '.target'],
    [() => tab.act('note 30.', 'More'), '.menu'], [() => tab.act('note 30.', 'React'), '.emojis'],
    [() => tab.click('Emoji'), '.emoji-picker'], [() => tab.click('New chat'), '#a dialog'],
    [() => tab.click('Details'), '.details']]) {
    await open();
    await page.waitForSelector(selector === '.target' ? 'textarea:focus' : `${selector}:focus-within`);
    await page.keyboard.press('Escape');
    await tab.lacks(selector);
    assert.deepEqual(await page.evaluate('[modal.open, escapes]'), [true, 0], selector);
  }
  await page.press('textarea', 'Escape');
  await becomes(() => page.evaluate('[modal.open, escapes]'), [false, 1]);
});

test('nothing is read without focus, when the user is idle, or when the host says so', async (t) => {
  const tab = await tabOf(t, 'rae', 'person="sam"', { js: `window.focused = true;
    document.hasFocus = () => focused;
    const { now } = Date;
    window.skipped = 0;
    Date.now = () => now() + skipped;` });
  const { page } = tab;
  let count = 0;
  /** A message stays unread after `away`, and is read after `back`. */
  async function waitsFor(away, back, frame = page) {
    await away();
    await sendText(node, 'sam', 'rae', `number ${++count}`);
    await frame.locator('.message', { hasText: `number ${count}` }).waitFor();
    await settleChats(node, [{ page: frame }]);
    assert.equal(await frame.evaluate('a.unread'), 1, `${away}`);
    await back();
    await becomes(() => frame.evaluate('a.unread'), 0);
  }
  const run = (code) => () => page.evaluate(code);
  await waitsFor(run('focused = false'), run("focused = true; dispatchEvent(new Event('focus'))"));
  await waitsFor(run('skipped += 181_000'), () => page.mouse.move(9, 9));
  await waitsFor(run('focused = false; skipped += 181_000'), run('a.active = true'));
  await waitsFor(run('focused = true; a.active = false'), run('a.active = true'));

  // A frame has no focus until the user clicks into it.
  const framed = page.url();
  site.routes.set('/framing', (x) => x.setHeader('Content-Type', 'text/html')
    .end(`<iframe src="${framed}" width="600" height="600"></iframe>`));
  for (const host of ['127.0.0.1', 'localhost']) {
    await page.goto(`${site.origin.replace('127.0.0.1', host)}/framing`);
    const [, frame] = page.frames();
    await frame.waitForSelector('[data-status=online]');
    await frame.evaluate('focused = false');
    await (host === 'localhost'
      ? waitsFor(() => frame.evaluate('skipped += 11_000'), () => page.mouse.move(300, 300), frame)
      : waitsFor(run('document.hasFocus = () => false'),
        run("delete document.hasFocus; dispatchEvent(new Event('focus'))"), frame));
  }
});

test('a trimmed conversation has no raw uid and no switched-off action, and has parts', async (t) => {
  const help = await createGroup('agent-7', 'Help', ['guest-42']);
  await sendText(node, 'guest-42', help.channel_id, 'My parcel is late', inGroup);
  await sendJson('agent-7', help.channel_id, { type: 1, content: 'I will look', reply: { message_seq: 2 } }, inGroup);
  const without = 'blocks edits emojis files forward new-chat polls reactions replies reports search uids voice';
  const tab = await tabOf(t, 'guest-42', `group="${help.channel_id}" without="${without}"`, {
    around: (x) => x.replace('></', '><button slot="header">Close ticket</button></'),
    js: `a.chatTitle = () => 'Order 17';
      const sheet = new CSSStyleSheet();
      sheet.replaceSync('#a::part(message own), #a::part(header), #a::part(composer) { opacity: 0.5; }');
      document.adoptedStyleSheets = [sheet];` });
  const { page } = tab;
  await tab.shows('.quote', 'YouMy parcel is late');
  await tab.shows('.conversation h2', 'Order 17');
  await page.getByRole('button', { name: 'Close ticket' }).waitFor();
  assert.deepEqual(await page.locator('[part]').evaluateAll((all) => all
    .filter((x) => globalThis.getComputedStyle(x).opacity === '0.5').map((x) => x.part.value)),
  ['header', 'message own', 'composer']);
  await tab.click('Details');
  await tab.shows('.members', 'Unnamed user');
  assert.doesNotMatch(await page.evaluate('a.shadowRoot.innerHTML'), /agent-7|guest-42|Report/);
  assert.deepEqual(await page.locator(':is(.actions, .composer) button').evaluateAll((all) =>
    all.map((x) => x.ariaLabel)), ['More', 'More', 'Send']);
  await page.evaluate("a.setAttribute('without', 'details')");
  await tab.lacks('.details');
  await becomes(() => page.locator('[aria-label=Reply]').count(), 2);
});
