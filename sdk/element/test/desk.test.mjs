// The attribute `tabs`, and the way from the id of notes to their ticket.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { load } from './load.mjs';

const { Navigation } = await load('frame/navigation.ts');
const { tabsOf } = await load('frame/tabs.ts');

it('adds the labels of the element to each tab', () => {
  assert.deepEqual(tabsOf('[{"title":"Mine\\nnow","labels":["me","b"]},{"title":"All"}]', ['b']),
    { tabs: [{ title: 'Mine now', labels: ['b', 'me'] }, { title: 'All', labels: ['b'] }] });
  assert.deepEqual(tabsOf('', []), { tabs: [] });
});

it('says why it shows no tabs', () => {
  const one = (fields) => JSON.stringify([{ title: 'A', ...fields }]);
  for (const [text, why] of [['[object Object]', /JSON/], ['{}', /up to 8/], ['[null]', /title/], [one({ title: ' ' }), /title/],
    [one({ labels: 'open' }), /"labels"/], [one({ labels: [...'abcd'] }), /up to 4/],
    [JSON.stringify(Array(9).fill({ title: 'A' })), /up to 8/]]) {
    const { tabs, mistake } = tabsOf(text, ['own']);
    assert.deepEqual(tabs, []);
    assert.match(mistake, why);
  }
});

const [ticket, notes] = ['t', 'n'].map((id) => ({ id, type: 2 }));

function navigationOf() {
  const client = { status: 'connecting', isKnown: false, features: () => ({ teamInbox: true }),
    isProfileLoading: () => !client.isKnown,
    summary: ({ id }) => ({ time: 0, notesOf: client.isKnown && id === 'n' ? ticket : undefined }) };
  const opened = [];
  return { client, opened, navigation: new Navigation(() => client, (x) => opened.push(x?.id)) };
}

it('reports only the ticket, also if the notes are opened before they are known', () => {
  const { client, opened, navigation } = navigationOf();
  navigation.open(notes, 7);
  assert.deepEqual([navigation.lateNotes(), opened], [undefined, []]);
  client.isKnown = true;
  const { chat, at } = navigation.lateNotes();
  navigation.open(chat, at);
  assert.deepEqual([navigation.route.value, navigation.lateNotes(), opened],
    [{ chat: ticket, notes: { at: 7 } }, undefined, ['t']]);
});

it('reports an unknown group when the client is offline', () => {
  const { client, opened, navigation } = navigationOf();
  navigation.open(ticket);
  client.status = 'offline';
  navigation.report();
  assert.deepEqual(opened, ['t']);
});

it('opens the notes of the only chat, but no others', () => {
  const { client, navigation } = navigationOf();
  client.isKnown = true;
  for (const [only, expected] of [[ticket, { chat: ticket, notes: { at: undefined } }], [notes, { chat: notes, at: undefined }],
    [{ id: 'x', type: 2 }, { chat: { id: 'x', type: 2 }, at: undefined }]]) {
    navigation.only = only;
    navigation.open(notes);
    assert.deepEqual(navigation.route.value, expected);
  }
});
