// The sanctions and the endings of a world. Each step checks the response of the node, and changes the model.
import assert from 'node:assert/strict';

import { Client } from '../../e2e/support/client5.mjs';
import { eventually } from '../../e2e/support/eventually.mjs';
import { nowInSeconds } from '../../e2e/support/jwt.mjs';
import { ask, reaches } from './contents.mjs';

/**
 * @typedef {import('./world.mjs').World} World
 * @typedef {import('./contents.mjs').Steps} Steps
 */

/** @param {World} w */
const anyModerator = (w) => w.dice.pick([w.admin, 'back end']);

/** @param {World} w @param {string} uid */
async function logOutDevice(w, uid) {
  const device = { uid, device_flag: 2, device_id: 'lost' };
  const logIn = async () => {
    const client = new Client(uid, 'own', { deviceFlag: 2, deviceId: 'lost' });
    w.t.after(() => client.close());
    await client.login(w.node.tcp);
    return client;
  };
  await w.node.must('/user/token', { ...device, token: 'own' });
  const lost = await logIn();
  assert.equal(lost.connack.reason, 1);
  w.done.push(`a device of ${uid} is logged out`);
  await w.node.must('/user/device_quit', device);
  await eventually(() => lost.disconnect, 'the DISCONNECT of the device');
  assert.equal((await logIn()).connack.reason, 2);
}

/** A further second of life keeps the node from returning an earlier link. @param {World} w */
const makeLink = async (w, more) => (await w.call(w.admin, '/channel/invite_add', { expires_in: 3_600 + ++w.count, ...more })).token;

/** @param {World} w @param {string} uid */
async function useLink(w, uid) {
  if (w.model.of(uid).member)
    return;
  w.link ??= await makeLink(w);
  await w.call(uid, '/invite/join', { token: w.link }, w.model.mayUseLink(uid));
  if (w.model.mayUseLink(uid))
    w.model.add(uid);
}

/** The user tries to write, and to use a link if the model forbids that. @param {World} w @param {string} uid */
async function probe(w, uid) {
  await w.write(uid);
  if (!w.model.mayUseLink(uid))
    await useLink(w, uid);
}

/** @param {World} w @param {string} uid @param {object} flags */
const flagUser = (w, uid, flags) => w.call('back end', '/channel/flags', { channel_id: uid, channel_type: 1, ...flags });

/** @param {'banned' | 'muted'} sanction @param {string} flag */
const userFlag = (sanction, flag, on) => async (/** @type {World} */ w) => {
  const uid = w.person((x) => x[sanction] !== on);
  await flagUser(w, uid, { [flag]: Number(on) });
  w.model.of(uid)[sanction] = on;
  await probe(w, uid);
};

/** @param {'silenced' | 'barred'} sanction @param {string} path */
const restriction = (sanction, path, on) => async (/** @type {World} */ w) => {
  const [uid, by] = [w.person((x) => on || x[sanction]), anyModerator(w)];
  if (on && !w.model.isPublic && (sanction === 'barred' || !w.model.of(uid).member))
    await w.setPublic(true);
  const succeeds = w.model.restrict(sanction, uid, by === w.admin ? 'admin' : by, on);
  await w.call(by, path, { member_uid: uid, [sanction]: Number(on) }, succeeds);
  await probe(w, uid);
};

/** @param {World} w @param {(uid: string) => Promise<{ skipped_uids?: string[] }>} add */
async function addition(w, add) {
  const uid = w.person((x) => !x.member);
  assert.deepEqual((await add(uid)).skipped_uids, w.model.add(uid) ? undefined : [uid]);
  await probe(w, uid);
}

/** The user returns at once, on a new page. @param {boolean} keepsSanctions */
const erasure = (keepsSanctions) => async (/** @type {World} */ w) => {
  const uid = w.person((x) => x.banned || x.muted || x.silenced || x.barred || x.removed || x.declined);
  const page = w.pages.find((x) => x.uid === uid);
  await page.client.close();
  w.done.push(`the back end erases ${uid}`);
  await w.node.erase(uid, { keep_ban: Number(keepsSanctions) });
  w.model.erase(uid, { keepsSanctions });
  page.load();
  await probe(w, uid);
};

/** @type {Steps} */
export const sanctions = {
  ban: userFlag('banned', 'ban', true),
  unban: userFlag('banned', 'ban', false),
  mute: userFlag('muted', 'send_ban', true),
  unmute: userFlag('muted', 'send_ban', false),
  silence: restriction('silenced', '/channel/silence', true),
  unsilence: restriction('silenced', '/channel/silence', false),
  bar: restriction('barred', '/channel/bar', true),
  unbar: restriction('barred', '/channel/bar', false),
  async remove(w, uid = w.person((x) => x.member)) {
    if (!w.model.of(uid).member)
      return;
    await w.call(anyModerator(w), '/channel/subscriber_remove', { subscribers: [uid] });
    w.model.remove(uid);
    await probe(w, uid);
  },
  async leave(w, uid = w.person((x) => x.member && !x.banned)) {
    if (!w.model.of(uid).member || w.model.of(uid).banned)
      return;
    await w.call(uid, '/channel/subscriber_remove', { subscribers: [uid] });
    w.model.remove(uid, { bySelf: true });
  },
  add: (w) => addition(w, (uid) => w.call(anyModerator(w), '/channel/subscriber_add', { subscribers: [uid] })),
  pageView: (w) => addition(w, (uid) => w.call('back end', '/channel/set',
    { admins: [w.admin], members: w.people.filter((x) => x === uid || w.model.of(x).member) })),
  join: (w) => useLink(w, w.person((x) => !x.member)),
  async decline(w, uid = w.people.find((x) => !w.model.of(x).member && w.model.mayUseLink(x))) {
    if (!uid)
      return;
    await w.call(uid, '/invite/join', { token: await makeLink(w, { needs_approval: 1 }) });
    await w.call(anyModerator(w), '/channel/request_answer', { member_uid: uid, approved: 0 });
    w.model.of(uid).declined = true;
    await probe(w, uid);
  },
  async endLink(w) {
    const token = w.link ?? await makeLink(w);
    w.link = undefined;
    await w.dice.pick([
      () => w.call(w.admin, '/channel/invite_remove', { token }),
      () => flagUser(w, w.admin, { ban: 1 }).then(() => flagUser(w, w.admin, { ban: 0 })),
      () => w.call('back end', '/channel/role', { member_uid: w.admin, role: 0 })
        .then(() => w.call('back end', '/channel/role', { member_uid: w.admin, role: 2 })),
    ])();
    await w.call(w.stranger, '/invite/join', { token }, false);
  },
  async logOut(w, uid = w.person((x) => !x.banned)) {
    const token = w.token(uid);
    const other = await w.connect(uid, token);
    if (!other)
      return;
    w.validFrom.set(uid, Math.max(nowInSeconds(), w.validFrom.get(uid) ?? 0) + 1);
    w.done.push(`${uid} logs out`);
    await w.as(uid, token).ok('/user/revoke_jwts');
    await other.gone();
    assert.equal(await w.connect(uid, token), undefined);
    await logOutDevice(w, uid);
  },
};

/** @param {World} w @param {number} seq */
const hasEnded = (w, seq) => eventually(async () =>
  (await w.node.must('/messages', { ...w.of, message_seqs: [seq] })).messages.length === 0, `the end of message ${seq}`);

/** @type {Steps} */
export const endings = {
  async recall(w) {
    const x = await w.message();
    const byAuthor = reaches(w, x.from, x) && ['text', 'poll', 'file'].includes(x.kind) && w.dice.chance(0.5);
    await w.call(byAuthor ? x.from : 'back end', '/message/delete', { message_ids: [x.id] });
    w.model.end((y) => y === x);
  },
  async expiry(w) {
    const x = await w.write(w.writer(), {}, { kind: 'expiring', expire: 1 });
    // On a slow machine, the message has already expired.
    await w.node.post('/message/pin', { ...w.of, message_id: x.id });
    await hasEnded(w, x.seq);
    w.model.end((y) => y === x);
  },
  async purge(w) {
    await w.call('back end', '/channel/purge', {});
    w.model.end(() => true);
  },
  async retention(w) {
    const old = await w.write(w.writer());
    await w.write(w.writer());
    await w.call('back end', '/retention/set', { max_count: 1 });
    await hasEnded(w, old.seq);
    await w.call('back end', '/retention/clear', {});
    w.model.end((x) => x.seq <= old.seq);
  },
  /** The report is about the user, so the node must find the group. */
  async moderatorPurge(w) {
    const { from } = await w.message((x) => x.from !== w.admin, () => ({ from: w.person() }));
    const { report_id } = await w.call(w.admin, '/report/create', { channel_id: from, channel_type: 1, reason: 'spam' });
    await w.call('back end', '/report/resolve', { report_ids: [report_id], actions: ['purge'] });
    w.model.end((x) => x.from === from);
  },
  erasure: erasure(true),
  erasureOfSanctions: erasure(false),
  async closePoll(w) {
    const x = await w.message((y) => y.poll, () => ask(w));
    await w.call(anyModerator(w), '/poll/close', { message_id: x.id });
    w.model.close(x.poll);
  },
  async unpin(w) {
    const x = await w.message((y) => y.pinned);
    await w.call('back end', '/message/pin', { message_id: x.id, pinned: 0 });
    x.pinned = false;
  },
  async deleteChat(w) {
    const page = w.pages.find((x) => !x.isViewer && x.isAllowed);
    if (!page)
      return;
    const { seq } = await w.write(w.admin);
    await w.call(page.uid, '/conversations/delete', {});
    page.standing.deletedTo = seq;
  },
  togglePublic: (w) => w.setPublic(!w.model.isPublic),
};

/** @param {World} w */
export async function eraseGroup(w) {
  await w.node.post('/channel/erase', w.of);
  await eventually(async () => (await w.node.must('/channel/erase_status', w.of)).state !== 'hiding', 'the erasure');
  w.model.end(() => true);
  w.model.isPublic = false;
  w.people.forEach((x) => w.model.remove(x));
}
