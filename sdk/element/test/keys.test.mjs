// The shortcuts, the order of "next chat", the meaning of a paste, and a change of the time zone.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { load } from './load.mjs';

const [{ shortcutOf, stepOf }, { SeenOrder }, { isPastedText }, { clockText, dateText }] = await Promise.all(
  ['frame/shortcuts.tsx', 'list/seen_order.ts', 'conversation/files/transfers.ts', 'text/times.ts'].map(load));

function keyOf(text) {
  const [key, ...modifiers] = text.split('+').reverse();
  return { key, code: 'KeyK', ...Object.fromEntries(modifiers.map((x) => [`${x}Key`, true])) };
}

it('takes no key that edits text', () => {
  // The results elsewhere, and in a text on a Mac.
  const table = {
    'alt+ArrowDown': [1, 0], 'alt+ArrowUp': [-1, 0], 'ctrl+k': ['search', 0], 'meta+k': ['search', 'search'],
    'alt+shift+ArrowDown': [0, 0], 'alt+ctrl+ArrowUp': [0, 0], 'alt+meta+ArrowDown': [0, 0], 'ArrowDown': [0, 0],
    'ctrl+shift+K': [0, 0], 'ctrl+alt+k': [0, 0], 'k': [0, 0],
  };
  for (const [key, results] of Object.entries(table))
    assert.deepEqual([false, true].map((x) => shortcutOf(keyOf(key), x)), results, key);
  assert.equal(shortcutOf({ ...keyOf('alt+ArrowDown'), isComposing: true }, false), 0);
  assert.deepEqual(['ArrowDown', 'shift+ArrowDown', 'meta+ArrowUp', 'ctrl+ArrowUp'].map((x) => stepOf(keyOf(x))), [1, 0, 0, 0]);
});

/** Returns the chats above and below `from`, after the list has had each of `lists`. */
function neighbours(from, first, ...lists) {
  const order = new SeenOrder();
  order.restart([...first]);
  lists.forEach((x) => order.add([...x]));
  return [-1, 1].map((step) => order.neighbour([...lists.at(-1) ?? first], from, step) ?? '-').join('');
}

it('keeps the order that the user has seen', () => {
  assert.equal(neighbours('c', 'abcde'), 'bd');
  assert.equal(neighbours('c', 'abcde', 'cabde'), 'bd', 'an answer moves the chat');
  assert.equal(neighbours('c', 'abcde', 'dcabe'), 'bd', 'the next one moves too');
  assert.equal(neighbours('c', 'abcde', 'abde'), 'bd', 'the chat leaves the list');
  assert.equal(neighbours('c', 'abcde', 'ace'), 'ae', 'its neighbours leave');
  assert.equal(neighbours('e', 'abcde', 'eabcd'), 'd-', 'the end does not lead to the top');
  assert.equal(neighbours('x', 'abc'), '-a', 'the open chat is not listed');
});

it('adds new chats where they appear', () => {
  assert.equal(neighbours('a', 'ab', 'nab'), 'nb');
  assert.equal(neighbours('b', 'ab', 'ba', 'baxy'), 'ax', 'a further page');
  assert.equal(neighbours('c', '', 'c', 'abcd'), 'bd', 'the list loads after the chat has opened');
});

it('prefers a pasted file to its own address or name, and any other text to a picture of it', () => {
  const isText = (text, html = '', ...names) => isPastedText({
    getData: (type) => (type === 'text/html' ? html : text),
    files: (names.length > 0 ? names : ['image.png']).map((name) => ({ name })),
  });
  for (const x of [[''], ['https://shop.example/p?id=7', '<img src="p">'], ['https://shop.example/p'],
    ['data:image/png;base64,AAAA'], ['file:///pictures/my%20cat.gif\r\n'], ['My cat.JPG'], ['My cat', '', 'My cat.jpg'],
    ['C:\\Scans\\bill.pdf', '', 'bill.pdf'], ['a.txt\rb.txt', '', 'a.txt', 'b.txt']])
    assert.equal(isText(...x), false, x[0]);
  for (const x of [['12\t34'], ['Dear Rita', '<p>Dear Rita<img src="logo">'], ['https://shop.example', '<table>'],
    ['image', '<table>'], ['See https://shop.example'], ['image.png\nand more']])
    assert.equal(isText(...x), true, x[0]);
});

it('formats a time in the current time zone', () => {
  const t = { locale: 'en' };
  const [winter, summer] = [Date.UTC(2026, 0, 15, 23, 30), Date.UTC(2026, 6, 15, 23, 30)];
  function textsIn(zone) {
    process.env.TZ = zone;
    return [dateText(t, winter), clockText(t, winter), clockText(t, summer)];
  }
  assert.deepEqual(textsIn('Europe/Berlin'), ['Jan 16, 2026', '00:30', '01:30']);
  assert.deepEqual(textsIn('Africa/Lagos'), ['Jan 16, 2026', '00:30', '00:30']);
  assert.deepEqual(textsIn('America/St_Johns'), ['Jan 15, 2026', '20:00', '21:00']);
});
