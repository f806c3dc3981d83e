// Three users chat on the chat page, each on one of three nodes, with no back end but the signer.
// Tokens expire, and a node is killed. The steps build on each other.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { runSteps, secrets } from '../support/chat_cluster.mjs';
import { becomes, sendText } from '../support/chat_page.mjs';
import { eventually } from '../support/eventually.mjs';
import { nowInSeconds, signJwt } from '../support/jwt.mjs';

/**
 * Logs a tab in again with tokens that last seconds. The signer's own last an hour, so that the
 * other steps do not depend on the speed of the machine. Returns a function that ends this.
 */
async function shortenTokens(tab, sub) {
  await tab.page.route('**/demo/token', (route) => route.fulfill({ json:
    { token: signJwt(secrets['jwt.secret'], { sub, exp: nowInSeconds() + 6 }) } }));
  await tab.page.reload();
  await tab.is('online');
  return () => tab.page.unrouteAll({ behavior: 'wait' });
}

const steps = {
  async 'names, unread counts and typing'({ alice, bob }) {
    await alice.view('no-chats');
    await alice.click('New chat');
    await alice.page.keyboard.type('bob\n');
    await alice.shows('.conversation h2', 'Bob');
    await alice.say('Hi Bob');
    await alice.say('Lunch at one?');
    await bob.shows('.row', /Alice.*Lunch at one\?2/);
    await bob.page.waitForSelector('.row .avatar img');
    await becomes(() => bob.page.title(), '(2) Bob · jindou chat');
    await bob.openChat('Alice');
    await bob.lacks('.row .badge');
    await eventually(async () => {
      await bob.page.keyboard.type('.');
      return await alice.page.textContent('.conversation .subtitle') === 'typing…';
    }, 'the typing notice', 30_000);
    await alice.view('typing');
    await bob.say('Yes');
    await alice.endsWith('Hi Bob', 'Lunch at one?', 'Yes');
  },

  async 'a group with members and roles'({ alice, bob, carol }) {
    await alice.click('New chat');
    await alice.page.getByRole('radio', { name: 'Group' }).check();
    await alice.page.getByLabel('Group name').fill('Launch');
    await alice.page.getByRole('checkbox', { name: 'Bob' }).check();
    await alice.view('new-group');
    await alice.click('Create group');
    await alice.shows('.conversation header', /Launch.*2 members/);
    await alice.click('Details');
    await alice.click('Add members');
    await alice.page.keyboard.type('carol\n');
    await alice.click('Make Bob an admin');
    await alice.shows('.members', /Alice.*Owner.*Bob.*Admin.*Carol/);
    await alice.say('Welcome, both');
    await carol.shows('.row', /Launch.*Alice: Welcome, both/);
    await carol.view('phone-list');
    await Promise.all([bob.openChat('Launch'), carol.openChat('Launch')]);
    await alice.view('group-details');
    await alice.click('Close', '.details');
  },

  async 'replies, edits and recalls'({ alice, bob, carol }) {
    await carol.act('Welcome', '回复');
    await carol.say('大家好');
    await alice.shows('.message', /Carol.*Alice.*Welcome, both.*大家好/);
    await alice.page.press('textarea', 'ArrowUp');
    await becomes(() => alice.page.inputValue('textarea'), 'Welcome, both');
    await alice.page.keyboard.type(' of you');
    await alice.view('editing');
    await alice.page.keyboard.press('Enter');
    await bob.shows('.message', /Welcome, both of you.*edited/);
    await carol.say('wrong group');
    // Bob is an admin, and uses only the keyboard.
    await bob.message('wrong group').locator('[aria-label=Recall]').waitFor({ state: 'attached' });
    await bob.page.press('textarea', 'Shift+Tab');
    await bob.page.keyboard.press('Delete');
    await bob.shows('dialog button:focus', 'Recall');
    await bob.view('confirm-dark');
    await bob.page.keyboard.press('Enter');
    await carol.endsWith('Welcome, both of you', '大家好', '消息已撤回');
    await alice.shows('.row', /Launch.*大家好/);
    await carol.view('phone-chat');
  },

  async 'a streamed answer'({ bob, cluster }) {
    const node = cluster.node(3);
    await sendText(node, 'bot', 'bob', '', { client_msg_no: 'answer', is_stream: 1 });
    const event = (id, type, delta) => node.must('/message/event', { from_uid: 'bot',
      channel_id: 'bob', channel_type: 1, client_msg_no: 'answer', event_id: id,
      event_type: `stream.${type}`, payload: delta && { kind: 'text', delta } });
    await bob.openChat('bot');
    await event('1', 'delta', '## Run this\n**Now**:\n```sh\nmake ');
    await bob.shows('[data-stream=open] pre', 'make');
    await bob.view('stream-dark');
    await event('2', 'delta', 'run\n```\n<b>Done</b>');
    await event('3', 'close');
    await bob.shows('[data-stream=closed]', 'Run thisNow:make run<b>Done</b>');
    await bob.page.click('.chats li:first-child .row');
    await bob.page.keyboard.press('Alt+ArrowDown');
    await bob.page.waitForSelector('.chats li:nth-child(2) [aria-current=true]');
    await bob.openChat('Launch');
  },

  async 'a killed node and an expired token'({ alice, bob, carol, cluster }) {
    const ends = await Promise.all([shortenTokens(alice, 'alice'), shortenTokens(bob, 'bob')]);
    await cluster.kill(1);
    bob.sockets = 0;
    await Promise.all(ends.map((end) => end()));
    for (const text of ['one', 'two', 'three'])
      await alice.say(text);
    await bob.endsWith('Message recalled', 'one', 'two', 'three');
    // Bob's node runs, so only an expired token has closed his connection.
    await eventually(() => bob.sockets > 0, 'a second login of bob', 30_000);
    await eventually(() => alice.urls.includes(`http://${cluster.node(2).http}/demo/token`),
      'a token from another signer', 30_000);
    await bob.say('four');
    await carol.shows('.message', 'four');
    await carol.say('five');
    for (const tab of [alice, bob, carol]) {
      await tab.endsWith('one', 'two', 'three', 'four', 'five');
      assert.equal((await tab.texts()).length, 8);
      await tab.lacks('[data-state=sending]');
    }
  },

  async 'search, and the same chats after a reload'({ alice, bob, cluster }) {
    await alice.page.keyboard.press('Control+k');
    await alice.page.keyboard.type('lunch');
    await alice.shows('.hit mark', 'Lunch');
    await alice.page.keyboard.press('ArrowDown');
    await alice.page.keyboard.press('Enter');
    await alice.shows('.message.marked:focus', 'Lunch at one?');
    await alice.view('search');
    assert.equal(await alice.page.locator('.attach').count(), 0, 'the nodes have no bucket');

    await bob.click('Details');
    await bob.page.getByRole('switch', { name: 'Mute' }).click();
    await bob.shows('.row', /Launch.*Muted/);
    await bob.page.fill('textarea', 'not yet');
    await bob.openChat('Alice');
    await bob.shows('.row', /Draft: not yet/);
    await eventually(async () => {
      const rows = await cluster.node(2).must('/conversation/sync', { uid: 'bob', msg_count: 1 });
      return rows.every((x) => x.unread === 0) && rows.some((x) => x.mute && x.draft);
    }, 'the settings and read positions on the node', 30_000);
    await bob.page.reload();
    await bob.endsWith('Hi Bob', 'Lunch at one?', 'Yes');
    await bob.shows('.row', /Launch.*Muted.*Draft: not yet/);
    assert.equal(await bob.page.locator('.badge').count(), 0);
  },

  async 'a new name, and a removed member'({ alice, bob, carol }) {
    await bob.page.click('.self');
    await bob.page.getByLabel('Name', { exact: true }).fill('Robert');
    await bob.view('profile-dark');
    await bob.click('Save');
    await alice.shows('.conversation h2', 'Robert');
    await carol.click('详情');
    await carol.shows('.members', 'Alice');
    await carol.view('phone-details');
    await bob.openChat('Launch');
    await bob.click('Details');
    await bob.click('Remove Carol');
    await bob.click('Remove', 'dialog');
    await carol.shows('.sidebar', '还没有聊天');
    await bob.click('Leave group');
    await bob.click('Leave group', 'dialog');
    await bob.lacks('.row', 'Launch');
  },
};

test('three users chat on three nodes', (t) => runSteps(t, steps,
  ['--jwt.connection-time-min=1s', '--jwt.close-jitter=0s']));
