// Lets random users try each call on a user group, while blocks and bans change.
// Each status, and the group after each call, must equal those of a model.
import assert from 'node:assert/strict';

import { ClientApi } from '../e2e/support/client_api.mjs';

const [member, owner, administrator] = [0, 1, 2];
const setIn = (set, x, on) => set[on ? 'add' : 'delete'](x);

class GroupModel {
  silenced = new Set();
  removed = new Set();
  sendBanned = new Set();
  blockedGroup = new Set();
  /** Each entry is "BLOCKER TARGET". */
  blocks = new Set();
  settings = { read_only: 0, open: 0 };

  constructor(first, others) {
    this.roles = new Map([[first, owner], ...others.map((x) => [x, member])]);
  }

  isBanned(uid) { return this.silenced.has(uid) || this.sendBanned.has(uid); }

  mayActAsMember(uid) { return this.roles.has(uid) && !this.isBanned(uid); }

  manages(uid) { return this.mayActAsMember(uid) && this.roles.get(uid) !== member; }

  mayWrite(uid) { return this.settings.read_only ? this.manages(uid) : this.mayActAsMember(uid); }

  /** `byJoin` are the members in the order in which they have joined. */
  chooseOwner(byJoin) {
    if ([...this.roles.values()].includes(owner))
      return;
    const rank = (x) => 4 * this.isBanned(x) + 2 * this.silenced.has(x) + (this.roles.get(x) === member);
    this.roles.set(byJoin.toSorted((a, b) => rank(a) - rank(b))[0], owner);
  }

  setRole(by, target, role) {
    if (!this.mayActAsMember(by))
      return 403;
    if (this.roles.get(target) === role)
      return 200;
    if (this.roles.get(by) !== owner)
      return 403;
    if (!this.roles.has(target) || target === by)
      return target === by ? 400 : 404;
    this.roles.set(target, role);
    if (role === owner)
      this.roles.set(by, member);
    return 200;
  }

  silence(by, target, on) {
    const role = this.roles.get(target) ?? member;
    if (!this.manages(by) || role === owner || (role !== member && this.roles.get(by) !== owner))
      return 403;
    if (on && !this.roles.has(target) && !this.silenced.has(target))
      return 404;
    setIn(this.silenced, target, on);
    return 200;
  }

  remove(by, target) {
    if (by === target ? !this.roles.has(by) : !this.manages(by) || this.roles.get(target))
      return 403;
    if (this.roles.delete(target) || this.settings.open)
      setIn(this.removed, target, by !== target);
    return 200;
  }

  admit(uid, allowed) {
    if (allowed && !this.roles.has(uid))
      this.roles.set(uid, member);
    return allowed ? 200 : 403;
  }
}

const statusIf = (allowed) => allowed ? 200 : 403;

/** Each entry changes the model, and returns the fields of the call and its status. */
const groupCalls = {
  '/channel/role': (m, { by, target, role }) =>
    [{ member_uid: target, role }, m.setRole(by, target, role)],
  '/channel/silence': (m, { by, target, on }) =>
    [{ member_uid: target, silenced: on }, m.silence(by, target, on)],
  '/channel/settings'(m, { by, on, role }) {
    const change = role === owner ? { read_only: on } : { open: 1 - on };
    if (m.manages(by))
      Object.assign(m.settings, change);
    return [change, statusIf(m.manages(by))];
  },
  '/channel/subscriber_add': (m, { by, target }) => [{ subscribers: [target] }, m.admit(target,
    m.manages(by) && (by === target || !(m.blockedGroup.has(target) || m.blocks.has(`${target} ${by}`))))],
  // The last member stays, so that the run can go on.
  '/channel/subscriber_remove': (m, { by, target, on }) => m.roles.size > 1
    && [{ subscribers: [on ? by : target] }, m.remove(by, on ? by : target)],
  '/channel/join': (m, { target }) => [{}, m.admit(target, m.roles.has(target)
    || (m.settings.open && !m.silenced.has(target) && !m.removed.has(target))), target],
  '/channel/profile': (m, { by }) => [{ name: by }, statusIf(m.manages(by))],
  '/reaction/set': (m, { by, target, on, message_id }) => on || by === target
    ? [{ message_id, emoji: '👍' }, statusIf(m.mayWrite(by))]
    : [{ message_id, emoji: '', member_uid: target }, statusIf(m.manages(by))],
  '/channel/delete': (m, { by }) => !(m.manages(by) && m.roles.get(by) === owner) && [{}, 403],
  '/user/block_group'(m, { target, on }) {
    setIn(m.blockedGroup, target, on);
    return [{ blocked: on }, 200, target];
  },
};

async function changeRights(node, m, { by, target, on, role }) {
  if (role === owner || by === target) {
    await node.must('/channel/info', { channel_id: target, channel_type: 1, send_ban: on });
    setIn(m.sendBanned, target, on);
  } else {
    await node.must('/user/block', { uid: target, target_uid: by, blocked: on });
    setIn(m.blocks, `${target} ${by}`, on);
  }
}

async function compareMembers(node, group, m, history) {
  const { members } = await node.must('/channel/members', group);
  m.chooseOwner(members.toSorted((a, b) => a.joined_at_ms - b.joined_at_ms).map((x) => x.uid));
  assert.deepEqual(members.map((x) => [x.uid, x.role, x.silenced]),
    [...m.roles].map(([uid, role]) => [uid, role, Number(m.silenced.has(uid))]).sort(), history.join('\n'));
}

async function newGroup(node, name) {
  const uids = [1, 2, 3, 4, 5].map((i) => `${name}-${i}`);
  await node.addUsers(...uids);
  const group = await new ClientApi(node, uids[0])
    .ok('/channel/create', { request_id: 'r', subscribers: uids.slice(1, 4) });
  const { data } = await node.must('/message/send', { ...group, from_uid: uids[0], payload: btoa('{}') });
  return { uids, group, message_id: data.message_idstr, m: new GroupModel(uids[0], uids.slice(1, 4)) };
}

/** Creates a group with users of its own, and makes each kind of call five times. */
export async function checkUserGroup(node, dice, name) {
  const { uids, group, message_id, m } = await newGroup(node, name);
  const history = [];
  for (const path of dice.shuffle(Array(5).fill([...Object.keys(groupCalls), 'rights']).flat())) {
    // Few calls would succeed if all users made equally many.
    const withRole = uids.filter((x) => m.roles.get(x));
    const x = { by: dice.pick(dice.pick([uids, withRole])), target: dice.pick(uids), message_id,
      on: dice.pick([0, 0, 1]), role: dice.pick([member, owner, administrator, administrator]) };
    history.push(`${path} ${JSON.stringify(x)}`);
    if (path === 'rights')
      await changeRights(node, m, x);
    const [fields, expected, caller = x.by] = groupCalls[path]?.(m, x) || [];
    if (!fields)
      continue;
    const { status } = await new ClientApi(node, caller).call(path, { ...group, ...fields });
    assert.equal(status, expected, history.join('\n'));
    await compareMembers(node, group, m, history);
  }
}
