// Lets random users try each call on a group, while blocks, bans and its rules change. Each status,
// the rights that the node names, and the group after each call must equal those of a model.
import assert from 'node:assert/strict';

import { ClientApi } from '../e2e/support/client_api.mjs';

const [member, owner, administrator] = [0, 1, 2];
const setIn = (set, x, on) => set[on ? 'add' : 'delete'](x);
const ruleNames = ['admins_change_members', 'admins_change_profile', 'members_leave', 'owner_sets_roles',
  'owner_disbands', 'succession'];

class GroupModel {
  silenced = new Set();
  /** Those of `silenced` whom no user can free. */
  deniedByBackEnd = new Set();
  removed = new Set();
  sendBanned = new Set();
  blockedGroup = new Set();
  /** Each entry is "BLOCKER TARGET". */
  blocks = new Set();
  settings = { read_only: 0, open: 0 };

  constructor(first, others, hasOwnId) {
    this.hasOwnId = hasOwnId;
    this.rules = new Set(hasOwnId ? [] : ruleNames);
    this.roles = new Map([[first, owner], ...others.map((x) => [x, member])]);
  }

  isBanned(uid) { return this.silenced.has(uid) || this.sendBanned.has(uid); }

  mayActAsMember(uid) { return this.roles.has(uid) && !this.isBanned(uid); }

  manages(uid, rule) {
    return this.mayActAsMember(uid) && this.roles.get(uid) !== member && (!rule || this.rules.has(rule));
  }

  owns(uid, rule) { return this.manages(uid, rule) && this.roles.get(uid) === owner; }

  /** Returns whether each right of a member is `allowed`. */
  rightsOf(uid) {
    const [writes, manages] = [this.mayWrite(uid), this.manages(uid)];
    const members = this.manages(uid, 'admins_change_members');
    return { send: writes, react: writes, edit: writes, recall: true, recall_any: manages, pin: manages,
      mention_all: writes, change_profile: this.manages(uid, 'admins_change_profile'), set_read_only: manages,
      set_open: members, silence: manages, add_members: members, remove_members: members,
      set_roles: this.owns(uid, 'owner_sets_roles'), leave: this.rules.has('members_leave'),
      disband: this.owns(uid, 'owner_disbands') };
  }

  mayWrite(uid) { return this.settings.read_only ? this.manages(uid) : this.mayActAsMember(uid); }

  /** `byJoin` are the members in the order in which they have joined. */
  chooseOwner(byJoin) {
    const lacksOwner = this.ownerHasGone && this.rules.has('succession');
    this.ownerHasGone = false;
    if (!lacksOwner)
      return;
    const rank = (x) => 4 * this.isBanned(x) + 2 * this.silenced.has(x) + (this.roles.get(x) === member);
    this.roles.set(byJoin.toSorted((a, b) => rank(a) - rank(b))[0], owner);
  }

  setRole(by, target, role) {
    if (!this.mayActAsMember(by) || !this.rules.has('owner_sets_roles'))
      return 403;
    if (this.roles.get(target) === role && (!this.hasOwnId || role === owner))
      return 200;
    if (this.roles.get(by) !== owner)
      return 403;
    if (this.roles.get(target) === role)
      return 200;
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
    if (!on && this.deniedByBackEnd.has(target))
      return 403;
    if (on && !this.roles.has(target) && !this.silenced.has(target))
      return 404;
    setIn(this.silenced, target, on);
    return 200;
  }

  remove(by, target) {
    if (by === target ? !this.roles.has(by) || !this.rules.has('members_leave')
      : !this.manages(by, 'admins_change_members') || this.roles.get(target))
      return 403;
    this.ownerHasGone = this.roles.get(target) === owner;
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
    const allowed = m.manages(by, 'open' in change && 'admins_change_members');
    if (allowed)
      Object.assign(m.settings, change);
    return [change, statusIf(allowed)];
  },
  '/channel/subscriber_add': (m, { by, target }) => [{ subscribers: [target] }, m.admit(target,
    m.manages(by, 'admins_change_members')
    && (by === target || !(m.blockedGroup.has(target) || m.blocks.has(`${target} ${by}`))))],
  // The last member stays, so that the run can go on.
  '/channel/subscriber_remove': (m, { by, target, on }) => m.roles.size > 1
    && [{ subscribers: [on ? by : target] }, m.remove(by, on ? by : target)],
  '/channel/join': (m, { target }) => [{}, m.admit(target,
    (m.roles.has(target) && (!m.hasOwnId || m.settings.open))
    || (m.settings.open && !m.silenced.has(target) && !m.removed.has(target))), target],
  '/channel/profile': (m, { by }) => [{ name: by }, statusIf(m.manages(by, 'admins_change_profile'))],
  '/reaction/set': (m, { by, target, on, message_id }) => on || by === target
    ? [{ message_id, emoji: '👍' }, statusIf(m.mayWrite(by))]
    : [{ message_id, emoji: '', member_uid: target }, statusIf(m.manages(by))],
  '/message/pin': (m, { by, on, message_id }) => [{ message_id, pinned: 1 - on }, statusIf(m.manages(by))],
  '/channel/delete': (m, { by }) => !m.owns(by, 'owner_disbands') && [{}, 403],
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

/** Changes what only the back end can change in a group with its own id. */
async function changeRules(node, group, m, { target, on, role, rule }) {
  if (role === owner && m.roles.has(target)) {
    await node.must(on ? '/channel/blacklist_add' : '/channel/blacklist_remove', { ...group, uids: [target] });
    [m.silenced, m.deniedByBackEnd].forEach((x) => setIn(x, target, on));
  } else {
    await node.must('/channel/settings', { ...group, [rule]: 1 - on });
    setIn(m.rules, rule, !on);
  }
}

async function compareRights(node, group, m, uid, history) {
  const { channels } = await new ClientApi(node, uid).ok('/channel/get', { channels: [group] });
  assert.deepEqual(channels.map((x) => Object.fromEntries(Object.entries(x.rights)
    .map(([name, verdict]) => [name, verdict === 'allowed']))),
  m.roles.has(uid) ? [m.rightsOf(uid)] : [], history.join('\n'));
}

async function compareMembers(node, group, m, history) {
  const { members } = await node.must('/channel/members', group);
  m.chooseOwner(members.toSorted((a, b) => a.joined_at_ms - b.joined_at_ms).map((x) => x.uid));
  assert.deepEqual(members.map((x) => [x.uid, x.role, x.silenced]),
    [...m.roles].map(([uid, role]) => [uid, role, Number(m.silenced.has(uid))]).sort(), history.join('\n'));
}

async function groupWithOwnId(node, channel_id, subscribers) {
  const group = { channel_id, channel_type: 2 };
  await node.must('/channel', { ...group, subscribers });
  await node.must('/channel/role', { ...group, member_uid: subscribers[0], role: owner });
  return group;
}

async function newGroup(node, name, hasOwnId) {
  const uids = [1, 2, 3, 4, 5].map((i) => `${name}-${i}`);
  await node.addUsers(...uids);
  const group = hasOwnId ? await groupWithOwnId(node, name, uids.slice(0, 4)) : await new ClientApi(node, uids[0])
    .ok('/channel/create', { request_id: 'r', subscribers: uids.slice(1, 4) });
  const { data } = await node.must('/message/send', { ...group, from_uid: uids[0], payload: btoa('{}') });
  return { uids, group, message_id: data.message_idstr, m: new GroupModel(uids[0], uids.slice(1, 4), hasOwnId) };
}

/** Creates a group with users of its own, and makes each kind of call five times. */
export async function checkGroup(node, dice, name, hasOwnId) {
  const { uids, group, message_id, m } = await newGroup(node, name, hasOwnId);
  const history = [];
  const steps = [...Object.keys(groupCalls), 'rights', ...hasOwnId ? Array(3).fill('rules') : []];
  for (const path of dice.shuffle(Array(5).fill(steps).flat())) {
    // Few calls would succeed if all users made equally many.
    const withRole = uids.filter((x) => m.roles.get(x));
    const x = { by: dice.pick(dice.pick([uids, withRole].filter((y) => y.length))), target: dice.pick(uids), message_id,
      on: dice.pick([0, 0, 1]), role: dice.pick([member, owner, administrator, administrator]),
      rule: dice.pick(ruleNames) };
    history.push(`${path} ${JSON.stringify(x)}`);
    if (path === 'rights')
      await changeRights(node, m, x);
    if (path === 'rules')
      await changeRules(node, group, m, x);
    await compareRights(node, group, m, x.by, history);
    const [fields, expected, caller = x.by] = groupCalls[path]?.(m, x) || [];
    if (!fields)
      continue;
    const { status } = await new ClientApi(node, caller).call(path, { ...group, ...fields });
    assert.equal(status, expected, history.join('\n'));
    await compareMembers(node, group, m, history);
  }
}
