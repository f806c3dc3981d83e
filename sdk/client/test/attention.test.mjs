// Passes the client's rule through the table that a test of the node checks too.
import assert from 'node:assert/strict';
import { it } from 'node:test';

import { readTable } from '../../../tests/access/attention/table_text.mjs';
import { row } from './chats.mjs';
import { GroupNode } from './fake_groups.mjs';

const lastSeq = 2;
const statusLine = btoa('{"type":1100,"action":"status","content":"Moved"}');

/** What the node pushes for the last step of a case. The first match counts, and the other cases push no message. */
const pushes = [
  [/recall|not stored|^command$|no note/, undefined],
  [/status line( with redDot)?$/, { fromUid: '', payload: statusLine }],
  [/, own text/, { fromUid: 'me' }],
  [/blocked user$/, { fromUid: 'rude' }],
  [/^press in a large group$/, { header: { quiet: true } }],
  [/text|mention|press|(^|, )note$/, {}],
];

/** The row before the last step, if that step brings unread messages but no new one. */
function earlierRow({ name }) {
  if (['joins', 'joins, since-join'].includes(name))
    return '-';
  return ['assigned', 'waits again'].includes(name) ? '0,mute,observer' : undefined;
}

function setRow(node, id, cell, fields) {
  const [unread, ...flags] = cell.split(',');
  node.groups.delete(id);
  node.set(id, { unread: Number(unread), last_msg_seq: lastSeq, readed_to_msg_seq: lastSeq - Number(unread) || 0,
    marks_seq: lastSeq, recents: [row(1), row(2)], hidden: cell === '-', ...Object.fromEntries(flags.map((x) => [x, 1])), ...fields });
}

/** Each line of the table gets its own ticket and label. */
function nodeWith(t, table) {
  const node = new GroupNode(t);
  const features = node.routes['/features']();
  Object.assign(node.routes, {
    '/features': () => ({ ...features, blocks: 1 }),
    '/user/blocks': () => ({ blocks: [{ uid: 'rude', name: '', logo: '' }], more: 0 }),
    // The table shows the moment before the client has brought a ticket and its notes in step.
    '/conversation/settings': () => new Promise(() => {}),
  });
  for (const x of table.filter(({ reader }) => reader !== 'former')) {
    setRow(node, x.id, earlierRow(x) ?? x.row, { labels: [x.id] });
    if (x.notes !== '-')
      setRow(node, `${x.id}n`, x.notes, { labels: [x.id], notes_of: x.id, ...x.name.endsWith('no note') && { recents: [] } });
  }
  return node;
}

function cellsOf(chat, { id, name }) {
  const labels = [id];
  const mark = (x) => x ? '1' : '-';
  const [{ chats, unread, alerting }] = chat.counts([labels]);
  const lists = (filter) => mark(chat.chats({ filter, labels }).length);
  return { filter: lists('alerting'), total: mark(chat.unread({ labels })),
    // The node lists these notes as a row of their own. The client leaves them in the archive with their ticket.
    ...name !== 'archived, muted notes, note' && { unread: lists('unread') },
    tab: alerting ? 'alerting' : unread ? 'unread' : chats ? 'listed' : '-' };
}

it('lists, counts and sounds as the table says', async (t) => {
  const table = readTable().map((x, i) => ({ ...x, id: `t${i}` }));
  const node = nodeWith(t, table);
  const chat = await node.start();
  const sounds = new Set();
  chat.on('message', (x) => chat.silenceOf(x) || sounds.add(x.chat.id.replace(/n$/, '')));
  chat.on('assigned', (x) => sounds.add(x.id));
  table.filter(earlierRow).forEach((x) => setRow(node, x.id, x.row, { labels: [x.id] }));
  chat.refresh();
  await node.pass();
  chat.chats();
  await node.pass();
  const cells = table.map((x) => cellsOf(chat, x));

  for (const x of table.filter(({ reader }) => reader !== 'former')) {
    const [, params] = pushes.find(([pattern]) => pattern.test(x.name)) ?? [];
    if (params)
      node.push(lastSeq + 1, { channelId: x.name.endsWith('note') ? `${x.id}n` : x.id, channelType: 2, ...params });
  }
  await node.pass();
  const differences = table.flatMap((x, i) => Object.entries({ ...cells[i], sound: sounds.has(x.id) ? '1' : '-' })
    .filter(([column, cell]) => x[column] !== cell).map(([column, cell]) => `[${x.name}] ${x.reader}: ${column} is ${cell}`));
  assert.deepEqual(differences, []);
});
