import { type Channel, checked, checkKeys, groupChannel, uidsIn } from './channels.js';
import { flag, type Json } from './encoding.js';
import { JindouError } from './errors.js';
import { differences, type Profile, profileOf, type ProfileRow } from './profiles.js';
import { profileKeys, readProfile, writeProfile } from './profiles.js';
import { Call, type Nodes } from './transport.js';

/** A field that you omit stays as it is. All flags are off in a new group. */
export interface GroupOptions extends Partial<Profile> {
  /** Everybody else is removed, except `admins` and `owner` of the same call. */
  members?: Iterable<string>;
  /** They become members too. Every other administrator becomes a plain member. */
  admins?: Iterable<string>;
  /** A group needs no owner, and `''` takes the role away. */
  owner?: string;
  /** Only the owner and the administrators can write. */
  readOnly?: boolean;
  /** Every user who knows the id can join. */
  open?: boolean;
  adminsChangeMembers?: boolean;
  adminsChangeProfile?: boolean;
  membersLeave?: boolean;
  ownerSetsRoles?: boolean;
  ownerDisbands?: boolean;
  /** A member becomes the owner when the owner leaves. */
  succession?: boolean;
  /** The chat shows a line for each change, such as a new member. */
  systemLines?: boolean;
}

export interface Group extends Profile {
  id: string;
  /** All members, including the administrators and the owner. */
  members: string[];
  admins: string[];
  owner?: string;
  readOnly: boolean;
  disbanded: boolean;
  /** The row of `/channel/get`, which has the other flags. */
  raw: Json;
}

const role = { member: 0, owner: 1, admin: 2 };

/** The node writes this many members well within its deadline. */
const batchSize = 1000;

const settingsOf = (x: GroupOptions): Json => ({
  read_only: flag(x.readOnly),
  open: flag(x.open),
  admins_change_members: flag(x.adminsChangeMembers),
  admins_change_profile: flag(x.adminsChangeProfile),
  members_leave: flag(x.membersLeave),
  owner_sets_roles: flag(x.ownerSetsRoles),
  owner_disbands: flag(x.ownerDisbands),
  succession: flag(x.succession),
  system_lines: flag(x.systemLines),
});

const settingKeys = Object.keys(settingsOf({})).map((name) =>
  name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase()),
);

/** Returns the roles to set. Demotions come first, because the administrators have a limit. */
function roleChanges(row: ProfileRow, admins?: string[], owner?: string): [string, number][] {
  const now = new Map((row.admin_uids ?? []).map((x) => [x, role.admin]));
  if (row.owner_uid) now.set(row.owner_uid, role.owner);
  const wanted = new Map(now);
  for (const [uid, held] of now)
    if ((held === role.admin ? admins : owner) !== undefined) wanted.set(uid, role.member);
  for (const uid of admins ?? []) wanted.set(uid, role.admin);
  if (owner) wanted.set(owner, role.owner);
  // The owner of a user group loses the role only to a new owner, who must therefore be first.
  const order = [role.owner, role.member, role.admin];
  return [...wanted]
    .filter(([uid, x]) => x !== now.get(uid))
    .sort(([, a], [, b]) => order.indexOf(a) - order.indexOf(b));
}

const readMembers = (call: Call, { channel_id: id, channel_type: type }: Channel) =>
  call.read<string[]>(`/cluster/channels/${encodeURIComponent(id)}/${type}/subscribers`);

async function changeMembers(call: Call, verb: 'add' | 'remove', channel: Channel, uids: string[]) {
  for (let at = 0; at < uids.length; at += batchSize) {
    const subscribers = uids.slice(at, at + batchSize);
    await call.write(`/channel/subscriber_${verb}`, { ...channel, subscribers });
  }
}

export class Groups {
  readonly #nodes: Nodes;

  constructor(nodes: Nodes) {
    this.#nodes = nodes;
  }

  /**
   * Creates or changes a group, and returns true if it has written anything. It writes only what
   * differs, so you can call it at each page view.
   */
  async set(id: string, options: GroupOptions = {}): Promise<boolean> {
    checkKeys(options, [...profileKeys, 'members', 'admins', 'owner', ...settingKeys]);
    const [call, channel, { owner }] = [new Call(this.#nodes), groupChannel(id), options];
    const members = options.members === undefined ? undefined : uidsIn('members', options.members);
    const admins = options.admins === undefined ? undefined : uidsIn('admins', options.admins);
    const owners = owner ? [checked('owner', owner)] : [];
    const wanted = new Set([...(members ?? []), ...(admins ?? []), ...owners]);

    const row = await readProfile(call, channel);
    if (row.disband) throw new JindouError('the group is disbanded', 'final', 'channel_disbanded');
    const present = new Set(members || wanted.size > 0 ? await readMembers(call, channel) : []);

    if (row.exists === 0) await call.write('/channel', channel);
    // The name comes before the settings, so that no system line calls a new group renamed.
    await writeProfile(call, channel, row, options);
    // The settings come before the members, so that nobody can write in a new read-only group.
    const settings = differences(row, settingsOf(options));
    if (settings) await call.write('/channel/settings', { ...channel, ...settings });
    const added = [...wanted].filter((x) => !present.has(x));
    await changeMembers(call, 'add', channel, added);
    for (const [uid, given] of roleChanges(row, admins, owner))
      await call.write('/channel/role', { ...channel, member_uid: uid, role: given });
    const removed = members ? [...present].filter((x) => !wanted.has(x)) : [];
    await changeMembers(call, 'remove', channel, removed);
    return call.hasWritten;
  }

  /** Returns nothing if the group does not exist. */
  async get(id: string): Promise<Group | undefined> {
    const [call, channel] = [new Call(this.#nodes), groupChannel(id)];
    const row = await readProfile(call, channel);
    if (row.exists === 0) return undefined;
    return {
      id,
      ...profileOf(row),
      members: await readMembers(call, channel),
      admins: row.admin_uids ?? [],
      owner: row.owner_uid || undefined,
      readOnly: row.read_only === 1,
      disbanded: row.disband === 1,
      raw: row,
    };
  }

  async add(id: string, members: Iterable<string>): Promise<void> {
    const uids = uidsIn('members', members);
    await changeMembers(new Call(this.#nodes), 'add', groupChannel(id), uids);
  }

  async remove(id: string, members: Iterable<string>): Promise<void> {
    const uids = uidsIn('members', members);
    await changeMembers(new Call(this.#nodes), 'remove', groupChannel(id), uids);
  }

  /** The member can still read the group, but cannot write in it. */
  silence(id: string, uid: string): Promise<void> {
    return this.#silence(id, uid, 1);
  }

  unsilence(id: string, uid: string): Promise<void> {
    return this.#silence(id, uid, 0);
  }

  /** Nobody can write in the group any more. Its messages stay. */
  async disband(id: string): Promise<void> {
    await new Call(this.#nodes).write('/channel/delete', groupChannel(id));
  }

  async #silence(id: string, uid: string, silenced: number): Promise<void> {
    const body = { ...groupChannel(id), member_uid: checked('uid', uid), silenced };
    await new Call(this.#nodes).write('/channel/silence', body);
  }
}
