// Tests @jindou/client with files on the node's disk: their order, and what outlasts a recall.
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';

import { becomes, chatNode, person } from '../support/adapter.mjs';
import { online } from '../support/js_client.mjs';
import { Browser, Tab } from '../support/tabs.mjs';

const fileOf = (text) => new File([text], `${text}.txt`, { type: 'text/plain' });
const read = async (chat, id, key) => (await fetch(await chat.link(id, key))).text();

describe('the files of @jindou/client', { concurrency: true }, () => {
  let node;
  before(async () => { node = await chatNode('--files.dir=files'); });
  after(() => node.discard());

  const users = (t, ...uids) => Promise.all(uids.map((x) => online(t, node.url, x)));

  it('sends files and texts in the order of the calls', async (t) => {
    const [ann, ben] = await users(t, 'ann', 'ben');
    ann.queueFile(person('ben'), fileOf('one'));
    ann.send(person('ben'), 'two');
    ann.queueFile(person('ben'), fileOf('three'));
    await becomes(() => ben.heard.length, 3);
    const contentOf = (x) => x.file ? read(ben, x.chat, x.file.key) : x.text;
    assert.deepEqual(await Promise.all(ben.heard.map(contentOf)), ['one', 'two', 'three']);
  });

  it('lets a file leave with its message, but not one of an own payload', async (t) => {
    const [cem, dan] = await users(t, 'cem', 'dan');
    const own = await cem.upload(person('dan'), fileOf('own'));
    cem.send(person('dan'), { type: 3001, scan: own });
    await cem.sendFile(person('dan'), fileOf('sent'));
    await becomes(() => dan.heard.length, 2);
    const message = dan.heard[1];
    const { key } = message.file;
    await dan.forward(message, person('eve'));
    await becomes(() => [cem.heard.length, dan.heard.length], [2, 3]);
    await Promise.all(cem.heard.map((x) => cem.recall(x)));
    await assert.rejects(dan.link(person('cem'), key), { code: 'unknown_file' });
    await assert.rejects(dan.forward(message, person('fay')), { code: 'file_not_found' });
    assert.deepEqual([await read(dan, person('cem'), own), await read(dan, person('eve'), key)],
      ['own', 'sent']);
    await dan.recall(dan.heard[2]);
    await assert.rejects(dan.link(person('eve'), key), { code: 'unknown_file' });
  });

  it('fails an old stored message whose file is gone', async (t) => {
    const [gus] = await users(t, 'gus');
    const peer = person('peer');
    const [gone, kept] = await Promise.all(['gone', 'kept']
      .map((x) => gus.upload(peer, fileOf(x), { tracked: true })));
    await node.must('/file/delete', { key: gone });
    const browser = new Browser();
    for (const [i, url] of [gone, kept].entries()) {
      browser.values.set(`"gus"outbox n${i}`, JSON.stringify({ chat: peer, clientMsgNo: `n${i}`,
        payload: btoa(JSON.stringify({ type: 8, url })), time: i + 1, after: 0 }));
    }
    const { chat } = await Tab.online(t, browser, node.url, 'gus');
    await chat.open(peer);
    await becomes(() => chat.timeline(peer).messages.map((x) => [x.file.key, x.fileError ?? x.state]),
      [[kept, 'sent'], [gone, 'file_not_found']]);
  });
});
