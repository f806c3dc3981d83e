// Cards, Stop and status lines, with the real client and a real node.
import assert from 'node:assert/strict';
import { after, before, it } from 'node:test';

import { becomes, chatNode, person, say, sign, textsOf } from '../support/adapter.mjs';
import { bundleFolder, jindou, online } from '../support/js_client.mjs';
import { settleChats } from '../support/settle_chats.mjs';
import { Browser, Tab } from '../support/tabs.mjs';

const { cardOf, press } = await import(`${bundleFolder}/cards.mjs`);

let node;
before(async () => {
  node = await chatNode('--cluster.groups=2', '--moderation.on', '--client-api.calls-per-second=0');
});
after(() => node.discard());

const shop = person('shop');
const buttons = [{ label: 'Refund', id: 'yes' }, { label: 'Keep', id: 'no' }];
const card = { type: 1200, content: 'Refund?', title: 'Order 42', buttons };
const line = { type: 1100, action: 'status', content: 'Closed' };
const base64 = (x) => btoa(JSON.stringify(x));
const to = (uid, from = 'shop') => ({ from_uid: from, channel_id: uid, channel_type: 1 });
const post = (where, payload, more, at = node) =>
  at.must('/message/send', { ...where, payload: base64(payload), ...more });

const first = (chat, id = shop) => chat.timeline(id).messages[0];
const chosen = (chat) => Object.values(cardOf(chat, first(chat)).chosen ?? {}).join(' ');

const setButtons = (chat, version, next, more, keep_presses) => node.must('/message/update', { login_uid: 'shop',
  channel_id: chat.uid, channel_type: 1, message_id: first(chat).id, expected_version: `${version}`, keep_presses,
  expected_content_epoch: '0', request_id: `r${version}`, payload: base64({ ...card, buttons: next, ...more }) });

async function tabOf(t, uid, browser = new Browser()) {
  const tab = await Tab.online(t, browser, node.url, uid, { uid, keepChats: true });
  await tab.chat.open(shop);
  return tab;
}

async function cut(...tabs) {
  tabs.forEach((x) => x.cut());
  await becomes(() => tabs.every((x) => x.chat.status === 'offline'), true);
}

it('stores one press after a double click, a reload, a second tab and a second device', async (t) => {
  await post(to('ann'), card);
  await node.must('/channel/profile', { channel_id: 'shop', channel_type: 1, name: 'The shop' });
  const browser = new Browser();
  const tabs = [await tabOf(t, 'ann', browser), await tabOf(t, 'ann', browser), await tabOf(t, 'ann')];
  await becomes(() => browser.text.includes('messages'), true);
  await cut(...tabs);
  for (const { chat } of tabs) {
    assert.deepEqual(['forged', 'yes', 'yes', 'no'].map((x) => press(chat, first(chat), x)?.text),
      [undefined, 'Refund', undefined, undefined]);
  }
  await becomes(() => browser.text.includes('outbox'), true);
  await tabs[0].crash();
  tabs[0] = new Tab(t, browser, node.url, 'ann', { uid: 'ann', keepChats: true, offline: true });
  const chats = tabs.map((x) => x.chat);
  await becomes(() => first(chats[0])?.seq && chosen(chats[0]), 'yes sending');
  tabs.forEach((x) => x.restore());
  await becomes(() => chats.map(chosen), Array(3).fill('yes sent'));
  await settleChats(node, chats);
  for (const chat of chats)
    assert.deepEqual(textsOf(chat.timeline(shop).messages), ['Refund?', 'Refund']);
});

it('shows the first of two different presses on all devices, and none to the other user', async (t) => {
  await post(to('ben'), card);
  const chats = [(await tabOf(t, 'ben')).chat, (await tabOf(t, 'ben')).chat];
  const other = await online(t, node.url, 'shop');
  await other.open(person('ben'));
  chats.forEach((x, i) => press(x, first(x), buttons[i].id));
  await settleChats(node, [...chats, other]);
  chats.push((await tabOf(t, 'ben')).chat);
  const { choice } = chats[2].timeline(shop).messages[1];
  assert.deepEqual(chats.map(chosen), Array(3).fill(`${choice} sent`));
  assert.equal(cardOf(other, first(other, person('ben'))).chosen, undefined);
});

it('keeps a choice after its removal, forbids its edit and recall, and follows the edit of the card', async (t) => {
  await post(to('cem'), card);
  const [{ chat }, away] = [await tabOf(t, 'cem'), await tabOf(t, 'cem')];
  await cut(away);
  const old = first(chat);
  assert.equal(cardOf(chat, old), cardOf(chat, old));
  press(chat, old, 'no');
  await becomes(() => chosen(chat), 'no sent');
  const pressed = chat.timeline(shop).messages[1];
  await assert.rejects(chat.edit(pressed, 'Refund'), { code: 'not_allowed' });
  for (const x of [old, pressed])
    assert.deepEqual((await chat.forward(x, person('friend'))).payload, { type: 1, content: x.text });
  await assert.rejects(chat.recall(pressed), { code: 'not_allowed' });
  await node.must('/message/delete', { login_uid: 'shop', channel_id: 'cem', channel_type: 1, message_ids: [pressed.id] });
  away.restore();
  await becomes(() => [chat, away.chat].map(chosen), ['no sent', 'no sent']);

  await setButtons(chat, 0, [{ label: 'Rate us', id: 'rate' }]);
  await becomes(() => [first(chat).version, first(chat).edited, chosen(chat)], [1, false, '']);
  assert.deepEqual([press(chat, old, 'yes'), press(chat, old, 'rate'), press(chat, first(chat), 'rate').text],
    [undefined, undefined, 'Rate us']);
});

function screenOf(chat) {
  const { changed, canPress } = cardOf(chat, first(chat));
  return changed && canPress ? 'changed' : chosen(chat);
}

for (const [uid, when, act] of [
  ['hal', 'is stored before the edit', async ({ chat }, edit) => {
    press(chat, first(chat), 'yes');
    await settleChats(node, [chat]);
    await edit();
  }],
  ['ivo', 'waits offline during the edit', async (tab, edit) => {
    await cut(tab);
    press(tab.chat, first(tab.chat), 'yes');
    await edit();
    tab.restore();
  }],
  ['jan', 'lands just after the edit', async ({ chat }, edit) => {
    const seen = first(chat);
    await edit();
    await becomes(() => first(chat).version, 1);
    assert.equal(press(chat, seen, 'yes').payload.card_version, 0);
  }],
]) {
  it(`asks again on all devices if a press ${when}`, async (t) => {
    await post(to(uid), card);
    const browser = new Browser();
    const [tab, other] = [await tabOf(t, uid, browser), await tabOf(t, uid)];
    await act(tab, () => setButtons(tab.chat, 0, buttons, { price: 2000 }));
    await becomes(() => [tab.chat, other.chat].map(screenOf), ['changed', 'changed']);
    await becomes(() => /changed\W+true/.test(browser.text), true);
    await tab.crash();
    const chats = [await tabOf(t, uid, browser), other, await tabOf(t, uid)].map((x) => x.chat);
    await settleChats(node, chats);
    assert.deepEqual(chats.map(screenOf), Array(3).fill('changed'));
    press(chats[0], first(chats[0]), 'yes');
    await settleChats(node, chats);
    assert.deepEqual(chats.map(screenOf), Array(3).fill('yes sent'));
    assert.equal((await node.must('/message/choice', { login_uid: 'shop', channel_id: uid, channel_type: 1, uid,
      message_id: first(other.chat).id, choice: 'yes', press_seq: 3 })).first, 1);
  });
}

it('keeps a choice through a new text with keep_presses, and goes back in a menu', async (t) => {
  await post(to('kai'), card);
  const { chat } = await tabOf(t, 'kai');
  const old = first(chat);
  const edit = async (...args) => {
    const { version } = first(chat);
    await setButtons(chat, version, ...args);
    await becomes(() => first(chat).version, version + 1);
    await settleChats(node, [chat]);
    return screenOf(chat);
  };
  await edit(buttons, { content: 'One vote' }, 1);
  press(chat, old, 'yes');
  await settleChats(node, [chat]);
  assert.deepEqual([screenOf(chat), await edit(buttons, {}, 1)], ['yes sent', 'yes sent']);
  for (const id of ['back', 'yes', 'back', 'yes']) {
    assert.equal(await edit(id === 'back' ? [{ id, label: 'Back' }] : buttons), '');
    press(chat, first(chat), id);
    await settleChats(node, [chat]);
    assert.equal(screenOf(chat), `${id} sent`);
  }
});

it('takes a new press on a card that was closed during the first one', async (t) => {
  await post(to('ida'), card);
  const tab = await tabOf(t, 'ida');
  const { chat } = tab;
  await cut(tab);
  press(chat, first(chat), 'yes');
  await setButtons(chat, 0, []);
  tab.restore();
  await becomes(() => chat.heard.length, 1);
  await setButtons(chat, 1, buttons);
  await becomes(() => [first(chat).version, chosen(chat)], [2, '']);
  press(chat, first(chat), 'yes');
  await becomes(() => [chat.heard.length, chosen(chat)], [2, 'yes sent']);
});

it('shows the same verdicts live, after a reload and on another device', async (t) => {
  await post(to('pia'), { ...card, pressable_by: ['pia'] });
  const browser = new Browser();
  const tab = await tabOf(t, 'pia', browser);
  const { chat } = tab;
  const other = await online(t, node.url, 'shop');
  await other.open(person('pia'));
  const statesOf = (x) => x.timeline(x.uid === 'pia' ? shop : person('pia')).messages.slice(1).map((y) => y.pressState);
  const allShow = (chats, ...states) => becomes(() => chats.map(statesOf), chats.map(() => states));
  const theirs = first(other, person('pia'));
  assert.deepEqual([cardOf(other, theirs).pressableBy, press(other, theirs, 'yes')], [['pia'], undefined]);

  press(chat, first(chat), 'yes');
  await allShow([chat, other], 'accepted');
  assert.equal(other.heard.at(-1).pressState, 'accepted', 'the push has the verdict');
  await setButtons(chat, 0, buttons, { price: 2000 });
  await allShow([chat, other], 'ended');
  await becomes(() => first(chat).version, 1);
  press(chat, first(chat), 'no');
  await allShow([chat, other], 'ended', 'accepted');
  const seen = first(other, person('pia'));
  await cut(tab);
  await setButtons(chat, 1, []);
  other.send(person('pia'), { type: 1, content: 'Keep', choice: 'no', card_version: 1,
    reply: { message_id: seen.id, message_seq: seen.seq } });
  await settleChats(node, [other]);
  await tab.crash();
  await allShow([other, (await tabOf(t, 'pia', browser)).chat, (await tabOf(t, 'pia')).chat], 'ended', 'accepted', 'rejected');
});

it('makes no call for the verdicts of a vote, and one when an edit ends them', async (t) => {
  const [id, poll] = [jindou.group('poll'), { channel_id: 'poll', channel_type: 2 }];
  await node.must('/channel', { ...poll, subscribers: ['una'] });
  await post(poll, card);
  let reads = 0;
  const chat = await online(t, node.url, 'una', { fetch: (url, init) => {
    reads += String(url).endsWith('/messages') && JSON.parse(init.body).message_seqs.some((x) => x > 1);
    return fetch(url, init);
  } });
  await chat.open(id);
  const reply = { message_id: first(chat, id).id, message_seq: 1 };
  const edit = (version, more) => node.must('/message/update', { ...poll, message_id: reply.message_id,
    expected_version: `${version}`, expected_content_epoch: '0', request_id: `r${version}`,
    payload: base64({ ...card, votes: version }), ...more });
  async function resultIs(version, state, expected) {
    await becomes(() => first(chat, id).version, version);
    await settleChats(node, [chat]);
    assert.deepEqual([chat.timeline(id).messages.slice(1).map((x) => x.pressState), reads], [Array(10).fill(state), expected]);
  }
  for (let i = 0; i < 10; ++i) {
    await post({ ...poll, from_uid: `voter${i}` }, { type: 1, content: 'Refund', choice: 'yes', card_version: i, reply });
    await edit(i, { keep_presses: 1 });
  }
  await resultIs(10, 'accepted', 0);
  await edit(10);
  await resultIs(11, 'ended', 1);
});

it('enables the buttons again after a rejected press, once the user may write', async (t) => {
  const [id, named] = [jindou.group('g'), { channel_id: 'g', channel_type: 2 }];
  await node.must('/channel', { ...named, subscribers: ['dan'] });
  await post(named, card);
  const tab = await tabOf(t, 'dan');
  const { chat } = tab;
  await chat.open(id);
  const view = (x = cardOf(chat, first(chat, id))) => [x.canPress, x.chosen?.id ?? '',
    ...chat.timeline(id).messages.slice(1).map((y) => `${y.choice} ${y.state}`)];
  for (const choice of ['yes', 'no']) {
    await cut(tab);
    press(chat, first(chat, id), choice);
    await node.must('/channel/settings', { ...named, frozen: 1 });
    tab.restore();
    await becomes(view, [false, '', `${choice} failed`]);
    await node.must('/channel/settings', { ...named, frozen: 0 });
    await becomes(view, [true, '', `${choice} failed`]);
  }
  press(chat, first(chat, id), 'no');
  await becomes(view, [false, 'no', 'no sent']);
});

it('lets only the named user stop a stream, also after a reload', async (t) => {
  await post(to('eva'), { type: 1, content: '', stoppable_by: ['eva'] }, { is_stream: 1, client_msg_no: 's' });
  await node.must('/message/event', { ...to('eva'), client_msg_no: 's', event_id: 'e',
    event_type: 'stream.delta', payload: { kind: 'text', delta: 'So far' } });
  const [{ chat }, other] = [await tabOf(t, 'eva'), await online(t, node.url, 'shop')];
  await other.open(person('eva'));
  const theirs = () => first(other, person('eva'));
  assert.deepEqual([chat.canStop(first(chat)), other.canStop(theirs())], [true, false]);
  await assert.rejects(other.stop(theirs()), { status: 403 });
  await chat.stop(first(chat));
  assert.deepEqual([first(chat).stream, chat.canStop(first(chat))], ['cancelled', false]);
  await chat.stop(first(chat));
  await becomes(() => [theirs().stream, theirs().text], ['cancelled', 'So far']);
});

it('offers a Stop only for a stream of the back end, live and after a reload', async (t) => {
  const payload = { type: 1, content: '', stoppable_by: ['lea'] };
  await node.addUsers('max');
  const [{ chat }, max] = [await tabOf(t, 'lea'), await node.login('max')];
  const stops = (x) => x.timeline(person('max')).messages.map((y) => [y.stream, x.canStop(y)]);
  await chat.open(person('max'));
  let wasOffered = false;
  chat.subscribe(() => { wasOffered ||= stops(chat)[0]?.[1] ?? false; });
  const streamBit = 2;
  assert.equal((await max.send(JSON.stringify(payload), 'lea', 1, { setting: streamBit })).reason, 1);
  await post(to('lea', 'max'), payload, { is_stream: 1, client_msg_no: 'real' });
  const fresh = await online(t, node.url, 'lea');
  await fresh.open(person('max'));
  await settleChats(node, [chat, fresh]);
  assert.deepEqual([wasOffered, stops(chat), stops(fresh)], [false, ...Array(2).fill([['open', false], ['open', true]])]);
});

/** Sends lines in both names, and compares the counts of both users with those of the node. */
async function countLines(t, at, options) {
  const chats = [await online(t, at.url, 'fay', options), await online(t, at.url, 'gil', options)];
  await say(chats[1], person('fay'), 'hello');
  for (const [where, redDot, expected] of [[to('fay', 'gil'), false, [1, 0]], [to('gil', 'fay'), false, [1, 0]],
    [to('fay', 'gil'), true, [2, 0]], [to('gil', 'fay'), true, [2, 1]]]) {
    await settleChats(at, chats);
    await post(where, line, { keep_unread: true, header: { red_dot: redDot } }, at);
    await settleChats(at, chats);
    const atNode = await Promise.all(chats.map((x) => jindou.fetchUnread(at.url, () => sign(x.uid))));
    assert.deepEqual([chats.map((x) => x.unread()), atNode], [expected, expected]);
  }
  return chats;
}

it('counts the lines of a one-to-one chat as the node does, also in the archive', async (t) => {
  const chats = await countLines(t, node);
  assert.ok(chats.every((x) => x.isLine(x.heard.at(-1))));
  await Promise.all(chats.map((x) => x.changeSettings(x.chats()[0].chat, { archived: true })));
  await settleChats(node, chats);
  await post(to('fay', 'gil'), line, { keep_unread: true });
  chats.push(await online(t, node.url, 'fay'), await online(t, node.url, 'gil'));
  await settleChats(node, chats);
  assert.deepEqual(chats.map((x) => x.chats()[0].archived), Array(4).fill(true));
});

/** A node of an earlier release can let users send both types, and says so in `/features`. */
async function fetchUnreserved(url, request) {
  const res = await fetch(url, request);
  return url.endsWith('/features') ? Response.json({ ...await res.json(), cards: 0, lines: 0 }) : res;
}

it('shows no card or line that a user can have sent, and still counts as the node does', async (t) => {
  const open = await chatNode('--cluster.groups=2');
  t.after(() => open.discard());
  const [fay, gil] = await countLines(t, open, { fetch: fetchUnreserved });
  for (const payload of [card, line]) {
    gil.send(person('fay'), payload);
    await becomes(() => gil.timeline(person('fay')).messages.at(-1).state, 'failed');
  }
  for (const payload of [card, line])
    await post(to('fay', 'gil'), payload, { header: { red_dot: true } }, open);
  await settleChats(open, [fay]);
  assert.deepEqual([cardOf(fay, fay.heard.at(-2)), fay.isLine(fay.heard.at(-1)), fay.unread()],
    [undefined, false, 4]);
});

it('counts a press in a large group only for the sender of the card', async (t) => {
  const team = { channel_id: 'vote', channel_type: 2 }, id = { id: 'vote', type: 2 };
  await node.must('/channel/subscriber_add', { ...team, subscribers: [...'abcdefghijk'].map((x) => `voter-${x}`) });
  const chats = await Promise.all([...'abc'].map((x) => online(t, node.url, `voter-${x}`)));
  const [, voter, other] = chats;
  await post({ ...team, from_uid: 'voter-a' }, card);
  await settleChats(node, chats);
  await voter.open(id);
  await voter.changeSettings(id, { archived: true });
  await settleChats(node, chats);
  press(voter, first(voter, id), 'yes');
  await becomes(() => other.heard.at(-1)?.choice, 'yes');
  await settleChats(node, chats);
  assert.equal(voter.summary(id).archived, true);
  assert.deepEqual([chats.map((x) => x.summary(id).unread), other.heard.at(-1).quiet], [[1, 1, 1], true]);
  const late = await online(t, node.url, 'voter-d');
  await late.open(id);
  assert.deepEqual([late.unread(), late.timeline(id).messages.map((x) => x.quiet)], [1, [undefined, true]]);
});
