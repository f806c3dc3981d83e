// The roles and the states of the table, and the chats that have them.
import { group } from '../../e2e/support/api.mjs';
import { clientApiOn } from '../../e2e/support/client_api.mjs';
import { putFile } from '../../e2e/support/file_store.mjs';
import { peer, say } from '../../e2e/support/pushes.mjs';

const common = [clientApiOn, '--cluster.groups=2', '--storage.reserve-bytes=0', '--search.on', '--files.dir=files',
  '--moderation.on', '--moderation.mention-all-members-max=2', '--client-api.calls-per-second=0',
  '--rates.user-per-second=0', '--client-api.presence-interval=0s', '--client-api.offline-delay=0s'];

/** The options of each node. */
export const services = {
  public: [...common, '--client-api.groups-on'],
  closed: [...common, '--client-api.groups-on', '--client-api.closed-on', '--client-api.tenant-separator=:'],
  'groups off': [...common, '--moderation.channel-types=1,2,7'],
};

// A step is a function from a chat and a uid to a call of the back end.
const settings = (fields) => ({ of }) => ['/channel/settings', { ...of, ...fields }];
const flags = (fields) => ({ of }) => ['/channel/flags', { ...of, ...fields }];
const list = (path, field) => ({ of }, uid) => [`/channel/${path}`, { ...of, [field]: [uid] }];
const rank = (role) => ({ of }, member_uid) => ['/channel/role', { ...of, member_uid, role }];
const silence = ({ of }, member_uid) => ['/channel/silence', { ...of, member_uid, silenced: 1 }];
const [deny, allow] = [list('blacklist_add', 'uids'), list('whitelist_add', 'uids')];
const blockedBy = (name) => (chat, target_uid) => ['/user/block', { uid: chat[name], target_uid, blocked: 1 }];
const userFlags = (fields) => (uid) => ['/channel/flags', { ...peer(uid), ...fields }];
const systemAccount = (uid) => ['/user/systemuids_add', { uids: [uid] }];

/**
 * The columns. `account` changes the user after its login, and `steps` give it its place in a chat.
 * The user is a member of a new group, unless it is an `outsider`. "+" marks an administrator.
 */
const groupRoles = {
  owner: { steps: [rank(1)] },
  admin: { steps: [rank(2)] },
  member: {},
  observer: { steps: [list('observer_add', 'observers')] },
  former: { steps: [list('subscriber_remove', 'subscribers')] },
  denied: { steps: [deny] },
  'silenced+': { steps: [rank(2), silence] },
  'blocked+': { steps: [rank(2)], isBlocked: true },
  'muted+': { steps: [rank(2)], account: userFlags({ send_ban: 1 }) },
  bot: { account: systemAccount },
  stranger: { outsider: true },
  foreign: { outsider: true, tenant: 'other' },
  system: { outsider: true, account: systemAccount },
};

/** The columns for the notes of a ticket. The steps change the ticket. All but the `owner` are in the staff. */
const notesRoles = {
  staff: {},
  'staff+': groupRoles.admin,
  observer: groupRoles.observer,
  denied: groupRoles.denied,
  former: groupRoles.former,
  stranger: groupRoles.stranger,
  owner: groupRoles.owner,
};

const pairRoles = {
  contact: { steps: [allow] },
  blocked: { steps: [allow, blockedBy('author')] },
  blocker: { steps: [allow, ({ author }, uid) => ['/user/block', { uid, target_uid: author, blocked: 1 }]] },
  muted: { steps: [allow], account: userFlags({ send_ban: 1 }) },
  stranger: {},
  foreign: { tenant: 'other' },
  system: { tenant: 'other', account: systemAccount },
};

const allRules = settings({ members_leave: 1, admins_change_members: 1, admins_change_profile: 1,
  owner_sets_roles: 1, owner_disbands: 1 });
const [readOnly, frozen] = [settings({ read_only: 1 }), settings({ frozen: 1 })];
const [banned, disbanded] = [flags({ ban: 1 }), flags({ disband: 1 })];
const joinable = settings({ open: 1 });
const erased = ({ of }) => ['/channel/erase', of];
const isHiding = async (node, { of }) => (await node.must('/channel/erase_status', of)).state === 'hiding';
const outsiders = ['stranger', 'foreign', 'system'];
const withoutRank = ['member', 'former', 'denied', 'bot', 'stranger', 'system'];

/**
 * The blocks of the table. One with `like` lists only its differences from that earlier block.
 * The `steps` of a state follow those of the roles. `only` selects roles. A state that ends by itself has `lasts`.
 */
export const states = {
  open: { steps: [allRules] },
  'read-only': { like: 'open', steps: [allRules, readOnly] },
  'read-only, readers react': { like: 'read-only', steps: [allRules, readOnly, settings({ readers_react: 1 })],
    only: ['admin', 'member', 'observer', 'denied', 'stranger'] },
  frozen: { like: 'open', steps: [allRules, frozen] },
  'final messages': { like: 'open', steps: [allRules, settings({ final_messages: 1 })] },
  banned: { like: 'open', steps: [allRules, banned] },
  'send ban': { like: 'open', steps: [allRules, settings({ send_ban: 1 })],
    only: ['owner', 'member', 'observer', 'bot', 'stranger'] },
  disbanded: { like: 'banned', steps: [allRules, disbanded] },
  'being erased': { steps: [allRules, erased], lasts: isHiding },
  unknown: { like: 'open', only: outsiders, isUnknown: true },
  'closed service': { like: 'open', service: 'closed', steps: [allRules] },
  'closed service, banned': { like: 'banned', service: 'closed', steps: [allRules, banned],
    only: ['member', 'observer', 'former', ...outsiders] },
  'closed service, unknown': { like: 'unknown', service: 'closed', only: outsiders, isUnknown: true },
  'allow list': { like: 'open', steps: [allRules, (chat) => allow(chat, chat.uids.admin)],
    only: ['owner', 'admin', 'member', 'observer', 'bot', 'stranger'] },
  joinable: { like: 'open', steps: [allRules, joinable], only: ['member', 'observer', 'former', 'denied', 'stranger'] },
  'frozen, read-only, joinable': { like: 'frozen', steps: [allRules, readOnly, joinable, frozen],
    only: ['member', 'observer', 'stranger'] },
  'frozen, banned, disbanded': { like: 'frozen', steps: [allRules, frozen, flags({ ban: 1, disband: 1 })],
    only: ['owner', 'observer', 'denied', 'stranger'] },
  'alerted observers': { like: 'open', steps: [allRules, settings({ alert_observers: 1 })],
    only: ['owner', 'admin', 'member', 'observer', 'former', 'denied', 'silenced+', 'stranger'] },
  'rules off': { like: 'open', only: ['owner', 'admin', ...withoutRank] },
  'no roles': { like: 'rules off', only: withoutRank },
  'user group': { like: 'open', ofUser: true,
    only: ['owner', 'admin', 'member', 'observer', 'denied', 'silenced+', 'muted+', 'stranger'] },
  'groups off': { like: 'open', service: 'groups off', steps: [allRules], only: ['owner', 'member', 'observer', 'stranger'] },
  'groups off, user group': { like: 'user group', service: 'groups off', ofUser: true,
    only: ['owner', 'member', 'muted+', 'stranger'] },
  notes: { isNotes: true, steps: [allRules] },
  'notes, closed service, frozen, banned, disbanded ticket': { like: 'notes', isNotes: true, service: 'closed',
    only: ['staff', 'observer', 'owner'], steps: [allRules, frozen, flags({ ban: 1, disband: 1 })] },
  'data channel': { like: 'no roles', service: 'groups off', type: 7, only: withoutRank },
  'public data channel': { like: 'data channel', service: 'groups off', type: 7, steps: [flags({ public_read: 1 })],
    only: withoutRank },
  'data channel, banned': { like: 'data channel', service: 'groups off', type: 7, steps: [banned],
    only: ['member', 'stranger'] },
  'data channel, type turned off': { like: 'data channel', type: 7, only: ['member', 'stranger'] },
  'one-to-one': { isPair: true },
  'one-to-one, banned peer': { like: 'one-to-one', isPair: true, only: ['contact'], steps: [banned] },
  'one-to-one, closed service': { like: 'one-to-one', isPair: true, service: 'closed' },
  'one-to-one, closed service, peer is a system account': { like: 'one-to-one, closed service', isPair: true,
    service: 'closed', only: ['blocked', 'foreign'], steps: [(x) => systemAccount(x.author)] },
};

function rolesOf({ isPair, isNotes, only }) {
  const all = isNotes ? notesRoles : groupRoles;
  return Object.fromEntries(Object.entries(isPair ? pairRoles : all).filter(([x]) => only?.includes(x) ?? true));
}

let names = 0;
const newName = (kind, tenant = 'acme') => `${tenant}:${kind}${++names}`;

/** The users of one state, one for each role. */
export class Cast {
  uids = {};
  clients = {};
  /** Other members write to the group and are the targets of its calls. The newcomer is no member. */
  others = { author: newName('author'), target: newName('target'), newcomer: newName('newcomer') };

  constructor(node, state) { Object.assign(this, { node, state, roles: rolesOf(state) }); }

  async logIn() {
    const { node, uids, others } = this;
    for (const [role, { tenant }] of Object.entries(this.roles))
      uids[role] = newName('user', tenant);
    const of = group(newName('lobby'));
    await node.must('/channel', { ...of, subscribers: [others.author, ...Object.values(uids)] });
    // Files are forwarded from and to this group, in which everybody is a member.
    this.lobby = { of, key: await this.#newFile(of, others.author) };
    await Promise.all(Object.entries(this.roles).map(async ([role, { account, isBlocked }]) => {
      await node.addUsers(uids[role]);
      this.clients[role] = await node.login(uids[role]);
      if (account)
        await node.must(...account(uids[role]));
      for (const name of isBlocked ? Object.keys(others) : [])
        await node.must(...blockedBy(name)(others, uids[role]));
    }));
  }

  async #newFile(of, login_uid) {
    const upload = await this.node.must('/file/upload', { ...of, login_uid, size: 1 });
    await putFile(upload, 'x');
    return upload.key;
  }

  async #newGroup() {
    const { node, state, roles, uids, others } = this;
    const members = Object.keys(roles).filter((x) => !roles[x].outsider).map((x) => uids[x]);
    const { channel_id } = !state.ofUser ? group(newName('group'))
      : await node.must('/channel/create', { login_uid: uids.owner, request_id: newName('request') });
    const of = { channel_id, channel_type: state.type ?? 2 };
    await node.must('/channel/subscriber_add', { ...of, subscribers: [others.author, others.target, ...members] });
    return state.isNotes ? this.#notesOf(of) : { of, ofAuthor: of };
  }

  async #notesOf(ticket) {
    const { node, uids, others } = this;
    await node.must('/channel/notes_set',
      { ...ticket, uids: [others.author, others.target, ...Object.values(uids).filter((x) => x !== uids.owner)] });
    const of = group((await node.must('/channel/get', { channels: [ticket] })).channels[0].notes_group);
    return { of, ofAuthor: of, ticket };
  }

  /**
   * Returns a new chat with a message of its `author`. A group serves all roles, and a one-to-one chat only `role`.
   * `fill` adds what an action needs for one user, before the roles and the state can forbid that.
   * A chat that `isFull` also has a file and an open stream.
   */
  async newChat(role, { fill, isFull }) {
    const { node, state, uids, lobby } = this;
    const author = state.isPair ? newName('peer') : this.others.author;
    const chat = { ...this.others, author, uids, lobby, filled: {} };
    if (state.isUnknown)
      return { ...chat, of: group(newName('unknown')), message_id: '7', key: lobby.key };
    Object.assign(chat, state.isPair ? { of: peer(author), ofAuthor: peer(uids[role]) } : await this.#newGroup());
    chat.message_id = (await say(node, author, chat.ofAuthor, 'Hello')).message_id;
    if (isFull) {
      if (state.isPair)
        await node.must(...allow({ of: chat.ofAuthor }, author));
      chat.key = await this.#newFile(chat.ofAuthor, author);
      await say(node, author, chat.ofAuthor, '', { client_msg_no: 'stream', is_stream: 1 });
    }
    const changed = { ...chat, of: chat.ticket ?? chat.of };
    await Promise.all((state.isPair ? [role] : Object.keys(this.roles)).map(async (x) => {
      chat.filled[uids[x]] = await fill?.(node, chat, uids[x]);
      for (const step of this.roles[x].steps ?? [])
        await node.must(...step(changed, uids[x]));
    }));
    for (const step of state.steps ?? [])
      await node.must(...step(changed));
    return chat;
  }
}
