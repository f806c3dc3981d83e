// The calls that change who may read, or what there is to read. Each makes one
// random call on the node and the same change in the model.
import assert from 'node:assert/strict';

import { blockChanges } from './blocks.mjs';

const hasLists = (x) => !x.ends;
const isGroup = (x) => x.type === 2;

/** Returns a change of a list that names some users in `field`. */
const listChange = (field, apply, wanted = hasLists) => async (w, path) => {
  const [channel, uids, reset] = [w.channel(wanted), w.someUsers(), w.flag()];
  await w.must(path, { ...channel.key, [field]: uids, reset });
  apply(channel, uids, reset);
};

/** An allow list restricts only sending. */
const allowListChange = listChange('uids', () => {});

/** Any user can make these calls for any channel but a chat of two others. */
const chatChange = (apply) => async (w, path) => {
  const [channel, uid] = [w.channel(), w.user()];
  const { status } = await w.post(path, { ...channel.key, uid, unread: 1 });
  assert.equal(status, channel.isFoundFor(uid) ? 200 : 400);
  if (status === 200)
    apply(channel, uid);
};

async function flagChange(w, path) {
  const channel = w.channel(isGroup);
  const disband = w.flag();
  await w.must(path, { ...channel.key, disband });
  channel.disbanded = disband === 1;
  if (disband)
    channel.pins.clear();
}

export const changes = {
  ...blockChanges,
  '/channel': listChange('subscribers', (x, uids, reset) => {
    x.subscribe(uids, reset);
    x.disbanded = false;
  }),
  '/channel/info': flagChange,
  '/channel/flags': flagChange,
  '/channel/subscriber_add':
    listChange('subscribers', (x, uids, reset) => x.subscribe(uids, reset)),
  '/channel/subscriber_remove':
    listChange('subscribers', (x, uids) => x.unsubscribe(uids)),
  '/channel/subscriber_remove_all':
    listChange('unused', (x) => x.subscribe([], true)),
  '/channel/observer_add': listChange('observers', (x, uids) => x.observe(uids), isGroup),
  '/channel/observer_remove':
    listChange('observers', (x, uids) => x.unsubscribe(uids.filter((uid) => x.observers.has(uid))), isGroup),
  '/channel/blacklist_add': listChange('uids', (x, uids) => x.mute(uids)),
  '/channel/blacklist_set': listChange('uids', (x, uids) => x.mute(uids, true)),
  '/channel/blacklist_remove': listChange('uids', (x, uids) => x.unmute(uids)),
  '/channel/blacklist_remove_all': listChange('unused', (x) => x.mute([], true)),
  '/channel/whitelist_add': allowListChange,
  '/channel/whitelist_set': allowListChange,
  '/channel/whitelist_remove': allowListChange,
  '/channel/whitelist_remove_all': allowListChange,
  '/conversations/clearUnread': chatChange((x, uid) => x.openChat(uid)),
  '/conversations/setUnread': chatChange((x, uid) => x.openChat(uid)),
  '/conversations/delete': chatChange((x, uid) => x.deleteChat(uid)),

  async '/channel/delete'(w, path) {
    const channel = w.channel(isGroup);
    await w.must(path, channel.key);
    channel.disbanded = true;
    channel.pins.clear();
  },

  async '/tmpchannel/subscriber_set'(w, path) {
    const [channel, uids] = [w.channel((x) => x.type === 8), w.someUsers()];
    await w.must(path, { channel_id: channel.id, uids });
    channel.setSubscribers(uids);
  },

  async '/import/conversations'(w, path) {
    const [channel, uid, type] = [w.channel(), w.user(), w.flag()];
    // Only the data of v2 can give a user the conversation of two others.
    await w.must(path, { from_v2: 1, conversations: [{ ...channel.key, uid, type,
      channel_id: channel.id + (type ? '____cmd' : '') }] });
    (type ? channel.commandChats : channel.chats).set(uid, 0);
  },

  async '/import/conversations_remove'(w, path) {
    const [channel, uid] = [w.channel(), w.user()];
    await w.must(path, { conversations: [{ ...channel.key, uid }] });
    channel.chats.delete(uid);
  },

  async '/message/send'(w, path) {
    const [subscribers, text] = [w.someUsers(), w.newText()];
    await w.must(path, { subscribers, header: { sync_once: 1 }, ...w.payload(text) });
    subscribers.forEach((x) => w.model.addressed.get(x).push(text));
  },

  async '/message/syncack'(w, path) {
    const uid = w.user();
    await w.must('/message/sync', { uid, limit: 10_000 });
    await w.must(path, { uid, last_message_seq: 1 });
    w.model.acknowledgeCommands(uid);
  },
};
