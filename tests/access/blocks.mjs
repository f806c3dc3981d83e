// The changes and probes for blocks, and for what else users keep to themselves.
import assert from 'node:assert/strict';

import { senders, users } from './model.mjs';
import { hiddenBy, sorted } from './probes.mjs';

const rowsMax = 100;

/** Returns a user and some others, among them those who write in the groups. */
function someBlocks(w) {
  const uid = w.user();
  return [uid, w.dice.shuffle([...users, ...senders].filter((x) => x !== uid)).slice(0, 4)];
}

export const blockChanges = {
  /** Users, and the back end for them, change the same list. */
  async '/user/block'(w, path) {
    for (let i = 0; i < users.length; ++i) {
      const [uid, targets] = someBlocks(w);
      const blocked = w.dice.pick([0, 1, 1]);
      const change = w.dice.pick([
        (target_uid) => w.client(uid, path, { target_uid, blocked }),
        (target_uid) => w.post(path, { uid, target_uid, blocked }),
        (target) => w.post(`/channel/blacklist_${blocked ? 'add' : 'remove'}`,
          { channel_id: uid, channel_type: 1, uids: [target] })]);
      for (const { status } of await Promise.all(targets.map(change)))
        assert.equal(status, 200);
      targets.forEach((x) => w.model.blocks.get(uid)[blocked ? 'add' : 'delete'](x));
      w.history.push(`${uid} ${blocked ? 'blocks' : 'unblocks'} ${targets}`);
    }
  },

  /** The back end pins the last message of each channel. Then the users of the chat repeat that. */
  '/message/pin': (w, path) => Promise.all(w.model.channels.map(async (x) => {
    const { status } = await w.post(path, { ...x.key, message_id: x.lastId });
    const fits = x.pins.size < 20 || x.pins.has(x.messages.at(-1));
    assert.equal(status, x.disbanded ? 403 : fits ? 200 : 409, x.id);
    if (status !== 200)
      return;
    x.pins.add(x.messages.at(-1));
    for (const uid of x.type === 1 ? x.ends.filter((end) => x.undeleted(end).length > 0) : []) {
      const peer = x.ends.find((end) => end !== uid);
      assert.equal((await w.client(uid, path, { ...x.key, channel_id: peer, message_id: x.lastId })).status,
        x.ends.some((end) => w.model.blocks.get(end).has(uid)) ? 403 : 200, `${uid} in ${x.id}`);
    }
  })),

  /** All users try to react. The model knows who may write only for the chat of two. */
  '/reaction/set': (w, path) => Promise.all(w.model.channels.flatMap((x) => users.map(async (uid) => {
    const { status } = await w.post(path, { ...x.key, login_uid: uid, emoji: '👍', message_id: x.lastId });
    if (status === 200)
      x.reactions.add(`${x.messages.length} ${uid}`);
    if (x.observers.has(uid))
      assert.equal(status, 403, `the observer ${uid} in ${x.id}`);
    if (x.type === 1 || !x.mayRead(uid))
      assert.equal(status, x.mayRead(uid)
        && !x.ends.some((end) => w.model.blocks.get(end).has(uid)) ? 200 : 403, `${uid} in ${x.id}`);
  }))),
};

/** Returns the probes of calls that the manager and a user make alike. */
const ownDataProbes = (ask) => ({
  '/user/blocks': async (w, path, uid) =>
    [(await ask(w, uid, path)).body.blocks.map((x) => x.uid), sorted(w.model.blocks.get(uid))],
  '/user/block_group': async (w, path, uid) => [
    (await ask(w, uid, path, { channel_id: `not for ${uid}`, channel_type: 2, blocked: 1 })).status, 200],
  '/user/blocked_groups': async (w, path, uid) =>
    [(await ask(w, uid, path)).body.groups.map((x) => x.channel_id), [`not for ${uid}`]],
  async '/user/privacy'(w, path, uid) {
    const dice = w.diceFor(`${path} ${uid}`);
    const setting = { hide_read_marks: dice.pick([0, 1]), only_contacts_add: dice.pick([0, 1]) };
    await ask(w, uid, path, setting);
    const { body } = await ask(w, uid, path);
    await ask(w, uid, path, { only_contacts_add: 0 }); // Later changes add any user to groups.
    return [body, setting];
  },
  // Each draft of the other probes ends in the uid of its user too.
  async '/conversation/drafts'(w, path, uid) {
    await ask(w, uid, '/conversation/settings', { channel_id: 'new', channel_type: 1, draft: `by ${uid}` });
    const { drafts } = (await ask(w, uid, path)).body;
    return [[drafts.filter((x) => !x.draft.endsWith(uid)), drafts.some((x) => x.channel_id === 'new')],
      [[], true]];
  },
});

export const managerBlockProbes = ownDataProbes((w, uid, path, body) => w.post(path, { uid, ...body }));

/** Every message mentions all members. */
function expectedMentions(w, x, uid, readTo) {
  return x.messages.map((_, i) => i + 1)
    .filter((seq) => seq > readTo && !w.model.blocks.get(uid).has(x.senders[seq - 1]))
    .reverse().slice(0, 10);
}

function expectedReactions(w, x, uid) {
  const hidden = Math.max(x.chats.get(uid) ?? 0, hiddenBy(w, x, uid));
  return sorted(x.reactions).filter((one) => {
    const [seq, by] = one.split(' ');
    return Number(seq) > hidden && !w.model.blocks.get(uid).has(by);
  });
}

const briefly = (reactions) =>
  sorted(reactions.filter((x) => x && !x.is_deleted).map((x) => `${x.message_seq} ${x.uid}`));

export const clientBlockProbes = {
  ...ownDataProbes((w, uid, path, body) => w.client(uid, path, body)),
  '/user/block': async (w, path, uid) =>
    [(await w.client(uid, path, { target_uid: uid, blocked: 1 })).status, 400],
};

/** What blocks remove from the reads of a user. */
export const blockedReadProbes = {
  async 'mentions'(w, _, uid) {
    const rows = (await w.client(uid, '/conversation/sync', { msg_count: 1 })).body;
    const channelOf = (row) => w.model.channels
      .find((x) => x.type === row.channel_type && (x.type === 1 || x.id === row.channel_id));
    return [rows.map((x) => x.mentions?.map((one) => one.message_seq) ?? []),
      rows.map((x) => expectedMentions(w, channelOf(x), uid, x.readed_to_msg_seq))];
  },
  async 'reactions'(w, _, uid) {
    const [got, expected] = [[], []];
    for (const x of w.model.channels.filter((one) => one.mayRead(uid))) {
      const key = x.type === 1 ? { ...x.key, channel_id: x.ends.find((end) => end !== uid) } : x.key;
      const all = expectedReactions(w, x, uid);
      const { messages } = (await w.client(uid, '/channel/messagesync', key)).body;
      const feed = (await w.client(uid, '/reaction/sync', key)).body;
      got.push(briefly(messages.flatMap((one) => one.reactions)), feed.more ? all : briefly(feed.reactions));
      expected.push(all.filter((one) => parseInt(one, 10) > x.messages.length - rowsMax), all);
    }
    return [got, expected];
  },
};
