// Edits messages with wukongimjssdk 1.4, the first version that can. Each user
// has a small back end, which adds the uid and passes the epoch on.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { after, before, test } from 'node:test';

import { Api, group } from '../support/api.mjs';
import { eventually, NodeProcess } from '../support/node_process.mjs';
import { settle } from '../support/settle.mjs';

const require = createRequire(import.meta.url);
console.log = () => {}; // The SDK writes much.
console.debug = () => {};

let node, api, ann, ben;

class Editor {
  constructor(uid) {
    // The SDK is a singleton in each loaded module.
    delete require.cache[require.resolve('wukongimjssdk-edit')];
    this.lib = require('wukongimjssdk-edit');
    this.sdk = this.lib.WKSDK.shared();
    Object.assign(this.sdk.config, { addr: `ws://${node.ws}`, uid, token: 't', deviceFlag: 1 });
    this.errors = [];
    this.received = [];
    this.updates = [];
    this.lib.installMessageEditing(this.sdk, {
      conversationRoute: '/conversation/sync',
      onError: (e) => this.errors.push(e),
      async transport(path, body) {
        const res = await api.call(path, { ...body, uid, login_uid: uid });
        return { status: res.status, body: res.body, contentEpoch: res.epoch };
      } });
    this.sdk.chatManager.addMessageListener((x) => this.received.push(x));
    this.sdk.chatManager.addMessageUpdateListener((all) =>
      this.updates.push(...all.map((x) => x.content.text)));
  }

  async connect() {
    this.sdk.connect();
    await eventually(() => this.sdk.messageUpdateManager.hintsReady, 'the opt-in');
  }

  /** Opens a chat as a user would, and returns its history. */
  open(id, type) {
    const channel = new this.lib.Channel(id, type);
    this.sdk.conversationManager.openConversation
      = Object.assign(new this.lib.Conversation(), { channel });
    return this.sdk.chatManager.syncMessages(channel, new this.lib.SyncOptions());
  }

  send(text, id, type) {
    return this.sdk.chatManager.send(new this.lib.MessageText(text),
      new this.lib.Channel(id, type));
  }

  edit(message, text) {
    return this.sdk.chatManager.updateMessage(message, new this.lib.MessageText(text));
  }

  sees(text) {
    return eventually(() => this.updates.includes(text), `the edit "${text}"`);
  }
}

before(async () => {
  node = await NodeProcess.start('--cluster.groups=2', '--auth.token-auth-on=false',
    '--http.peer-channel-id=true');
  api = await Api.of(node);
  await api.ok('/channel', { ...group('team'), subscribers: ['ann', 'ben'] });
  [ann, ben] = [new Editor('ann'), new Editor('ben')];
  await Promise.all([ann.connect(), ben.connect()]);
});

after(async () => {
  [ann, ben].forEach((x) => x?.sdk.disconnect());
  await node.discard();
  // The SDK leaves timers behind that would keep the process alive.
  setTimeout(() => process.exit(), 1_000).unref();
});

for (const [name, annsId, bensId, type] of [['a group', 'team', 'team', 2],
  ['a one-to-one chat', 'ben', 'ann', 1]])
  test(`in ${name}, the other user sees an edit live and after a reconnect`, async () => {
    const [sent, live, missed, back] = ['sent', 'live', 'missed', 'back'].map((x) => x + type);
    await ann.send(sent, annsId, type);
    await eventually(() => ben.received.some((x) => x.content.text === sent), 'the RECV');
    const [original] = await ann.open(annsId, type);
    assert.deepEqual((await ben.open(bensId, type)).map((x) => x.content.text), [sent]);

    const first = await ann.edit(original, live);
    assert.equal(first.contentVersion, '1');
    await ben.sees(live);

    ben.sdk.disconnect();
    await ann.edit(first, missed);
    await assert.rejects(ann.edit(first, 'stale'), { code: 'version_conflict' });
    await settle(node);
    assert.ok(!ben.updates.includes(missed));
    await ben.connect();
    await ben.sees(missed);

    const listed = (await ben.sdk.conversationManager.sync())
      .find((x) => x.channel.channelID === bensId);
    assert.equal(listed.lastMessage.content.text, missed);
    await ben.edit(listed.lastMessage, back);
    await ann.sees(back);
    assert.deepEqual([...ann.errors, ...ben.errors], []);
  });

test('a request can ask for the form of v2 although the option is set', async () => {
  await api.ok('/message/send', { from_uid: 'cem', channel_id: 'dan', channel_type: 1,
    payload: 'aGk=' });
  const chat = { login_uid: 'dan', channel_id: 'cem', channel_type: 1 };
  assert.equal((await api.last(chat)).channel_id, 'cem');
  assert.equal((await api.last({ ...chat, peer_channel_id: 0 })).channel_id, 'dan');
});
