// Checks that data directories from released versions open without loss. One is
// from a node that was stopped, and one is from a node that was killed.
import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';

import { Client } from './support/client5.mjs';
import { readAll } from './support/golden_talk.mjs';
import { NodeProcess } from './support/node_process.mjs';

const golden = fileURLToPath(new URL('../golden/data-v3', import.meta.url));
const { read } = JSON.parse(readFileSync(join(golden, 'read.json')));

for (const name of ['stopped', 'killed'])
  describe(`the data of a ${name} node of store format 3`, () => {
    let node;

    before(async () => {
      node = new NodeProcess();
      cpSync(join(golden, name), node.dataFolder, { recursive: true });
      await node.run();
    });

    after(async () => node.discard());

    test('is read as it was', async () => {
      assert.deepEqual(await readAll(node), read[name]);
    });

    test('goes on where it ended', async () => {
      const cem = new Client('cem', 'cem-0');
      assert.equal((await cem.login(node.tcp)).reason, 1);
      const before = read[name];
      const last = before.messages['ann and cem'].length;
      assert.equal((await cem.send('good morning', 'ann')).seq, last + 1);
      cem.close();
      await node.stop();
      await node.run();
      const now = await readAll(node);
      assert.equal(now.messages['ann and cem'].length, last + 1);
      assert.deepEqual(now.messages.crew, before.messages.crew);
      assert.deepEqual(now.logins, before.logins);
    });
  });
