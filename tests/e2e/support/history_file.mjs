// Makes files of history in Stream's import format, for `jindou-move --from-file`.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';

import { plain } from './api.mjs';
import { binFolder } from './node_process.mjs';

export const item = (type) => (fields) => ({ type, data: fields });
export const at = (minute) => `2024-03-01T10:${String(minute).padStart(2, '0')}:00Z`;
export const user = (id, more) => item('user')({ id, ...more });
export const channel = (id, more) => item('channel')({ id, type: 'team', created_by: 'ann', ...more });
export const member = (channel_id, user_id, more) => item('member')({ channel_id, channel_type: 'team', user_id, ...more });
export const message = (channel_id, id, minute, more) => item('message')(
  { id, channel_id, channel_type: 'team', user: 'ann', text: `text of ${id}`, created_at: at(minute), ...more });
export const reaction = (message_id, user_id, type, minute) => item('reaction')({ message_id, user_id, type, created_at: at(minute) });
export const linesOf = (items) => items.map((x) => JSON.stringify(x)).join('\n');
export const payloadOf = (x) => JSON.parse(plain(x.payload));

const words = 'the match on Sunday starts at eight so bring 水 and boots 😀 "please"'.split(' ');

/**
 * A history of `count` messages that follows from `seed`, and needs no memory. A fifth is in one group, and the rest in
 * small groups and one-to-one chats. About 10% are replies, 20% have two reactions, 5% a picture, and 1% are deleted.
 */
export class RandomHistory {
  constructor(count, seed) {
    Object.assign(this, { count, seed });
    this.slots = 20 * Math.min(100, Math.ceil(count / 500));
    this.users = 2 * this.slots;
  }

  /** A number below `limit` that depends only on the seed, `i` and `use`. */
  pick(i, use, limit) {
    let x = Math.imul(i + 1, 0x9e3779b1) ^ Math.imul(this.seed + use, 0x85ebca6b);
    x = Math.imul(x ^ (x >>> 16), 0x7feb352d);
    x = Math.imul(x ^ (x >>> 15), 0x846ca68b);
    return ((x ^ (x >>> 16)) >>> 0) % limit;
  }

  /** The chat of the message `i`. It has an `id` unless it is a one-to-one chat. */
  chat(i) {
    const slot = i % this.slots;
    const users = (first, n) => Array.from({ length: n }, (_, k) => `user-${(first + k) % this.users}`);
    if (slot < this.slots / 5)
      return (this.largest ??= { id: 'everybody', members: users(0, this.users) });
    const first = slot - slot % 4;
    return slot < this.slots * 0.6 ? { id: `club-${first}`, members: users(first, 20) } : { members: users(2 * slot, 2) };
  }

  idOf(i) {
    return `${this.pick(i, 1, 2 ** 32).toString(16).padStart(8, '0')}-4e3b-8f70-ba89-${String(i).padStart(12, '0')}`;
  }

  message(i) {
    const { id, members } = this.chat(i);
    const text = Array.from({ length: 2 + this.pick(i, 2, 24) }, (_, k) => words[this.pick(i, 10 + k, words.length)]).join(' ');
    const created_at = new Date(1_600_000_000_000 + i * 30_000).toISOString();
    return {
      id: this.idOf(i), channel_type: 'messaging', ...(id ? { channel_id: id } : { channel_member_ids: members }),
      user: members[this.pick(i, 3, members.length)], text, created_at,
      ...(i >= this.slots && this.pick(i, 4, 10) === 0 && { parent_id: this.idOf(i - this.slots) }),
      ...(this.pick(i, 5, 20) === 0 && { attachments: [{ type: 'image', image_url: `https://files.example.com/${i}.jpg` }] }),
      ...(this.pick(i, 6, 100) === 0 && { type: 'deleted', deleted_at: created_at }),
    };
  }

  reactions(i) {
    return this.pick(i, 7, 5) > 0 ? [] : this.chat(i).members.slice(0, 2).map((user_id, k) =>
      ({ message_id: this.idOf(i), user_id, type: ['like', 'love'][k], created_at: '2024-01-01T00:00:00Z' }));
  }

  /** The first message of each chat. */
  *firstMessages() {
    for (let i = 0; i < this.slots; ++i)
      if (i === 0 || this.chat(i).id === undefined || this.chat(i).id !== this.chat(i - 1).id)
        yield i;
  }

  /** The messages come in a random order, and before the items that they name. */
  *items() {
    const prime = 1_000_000_007 % this.count;
    for (let n = 0, i = this.seed % this.count; n < this.count; ++n, i = (i + prime) % this.count) {
      for (const item of this.reactions(i))
        yield { type: 'reaction', data: item };
      yield { type: 'message', data: this.message(i) };
    }
    for (const i of this.firstMessages()) {
      const { id, members } = this.chat(i);
      yield { type: 'channel', data: { type: 'messaging', created_by: members[0], ...(id ? { id, name: id } : { member_ids: members }) } };
      for (const user_id of members)
        yield { type: 'channel_member', data: { channel_type: 'messaging', user_id, ...(id ? { channel_id: id } : { channel_member_ids: members }) } };
    }
    for (let i = 0; i < this.users; ++i)
      yield { type: 'user', data: { id: `user-${i}`, name: `User ${i}` } };
  }
}

export async function writeItems(path, items) {
  function* lines() {
    for (const x of items)
      yield `${JSON.stringify(x)}\n`;
  }
  await pipeline(Readable.from(lines()), createWriteStream(path));
}

/** Starts the import of a file. `ended` resolves to its exit code or signal, and its output. */
export function startImport(node, path, ...more) {
  const folder = more.includes('--work-dir') || !node ? [] : ['--work-dir', join(node.dataFolder, 'import')];
  const to = node ? ['--to', node.http, '--to-token-file', join(node.dataFolder, 'manager.token'), ...folder] : ['--check'];
  const child = spawn(join(binFolder, 'jindou-move'), ['--from-file', path, ...to, ...more], { timeout: 900_000 });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (x) => { output += x; });
  return { child, ended: once(child, 'close').then(([code, signal]) => ({ end: signal ?? code, output })) };
}

/** Imports a text or items, or only checks them if `node` is null. Returns the output of a run with the exit code `end`. */
export async function importItems(node, path, end, content, ...more) {
  writeFileSync(path, Array.isArray(content) ? linesOf(content) : content);
  const result = await startImport(node, path, ...more).ended;
  assert.equal(result.end, end, result.output);
  return result.output;
}
