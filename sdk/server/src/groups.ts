import { checkCanLogIn, checked, checkKeys, optionalFlag, uidsIn } from './arguments.js';
import { type Channel, groupChannel } from './channels.js';
import type { Json } from './encoding.js';
import { JindouError } from './errors.js';
import { changeMembers, readMembers } from './members.js';
import { differences, type Profile, profileOf, type ProfileRow } from './profiles.js';
import { profileFieldsOf, profileKeys, readProfile, writeProfile } from './profiles.js';
import type { Call, Nodes } from './transport.js';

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

const adminsMax = 100;

/** The flags of `GroupOptions`, with their names in `/channel/settings`. */
const settingNames = {
  readOnly: 'read_only',
  open: 'open',
  adminsChangeMembers: 'admins_change_members',
  adminsChangeProfile: 'admins_change_profile',
  membersLeave: 'members_leave',
  ownerSetsRoles: 'owner_sets_roles',
  ownerDisbands: 'owner_disbands',
  succession: 'succession',
  systemLines: 'system_lines',
};

/** The checked options of `set`. */
interface Wanted {
  profile: Json;
  settings: Json;
  members?: string[];
  admins?: string[];
  owner?: string;
}

function wantedIn(options: GroupOptions): Wanted {
  checkKeys(options, [...profileKeys, 'members', 'admins', 'owner', ...Object.keys(settingNames)]);
  const { members, admins, owner } = options;
  const flags = Object.entries(settingNames).map(
    ([key, name]) => [name, optionalFlag(key, (options as Json)[key])] as const,
  );
  return {
    profile: profileFieldsOf(options),
    settings: Object.fromEntries(flags),
    members: members === undefined ? undefined : uidsIn('members', members),
    admins: admins === undefined ? undefined : uidsIn('admins', admins),
    owner: owner === undefined || owner === '' ? owner : checked('owner', owner),
  };
}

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

/** Returns false if a role was rejected only because another call has changed the group. */
async function writeRoles(call: Call, channel: Channel, row: ProfileRow, wanted: Wanted) {
  const { admins, owner } = wanted;
  for (const [uid, given] of roleChanges(row, admins, owner)) {
    try {
      await call.write('/channel/role', { ...channel, member_uid: uid, role: given });
    } catch (error) {
      const code = error instanceof JindouError ? error.code : undefined;
      // The other call has removed the member, added administrators, or made this member the owner.
      if (code === 'member_not_found') return false;
      if (code === 'limit_reached' && admins && admins.length <= adminsMax) return false;
      if (code === 'invalid_request' && (owner || uid !== row.owner_uid)) return false;
      throw error;
    }
  }
  return true;
}

/** Reads the group, and writes what differs. It returns false if it must begin again. */
async function writeGroup(call: Call, channel: Channel, wanted: Wanted): Promise<boolean> {
  const { members, admins, owner } = wanted;
  const uids = new Set([...(members ?? []), ...(admins ?? []), ...(owner ? [owner] : [])]);
  const row = await readProfile(call, channel);
  if (row.disband) throw new JindouError('the group is disbanded', 'final', 'channel_disbanded');
  const present = new Set(members || uids.size > 0 ? await readMembers(call, channel) : []);
  const added = [...uids].filter((x) => !present.has(x));
  added.forEach(checkCanLogIn);

  if (row.exists === 0) await call.write('/channel', channel);
  // The name comes before the settings, so that no system line calls a new group renamed.
  await writeProfile(call, channel, row, wanted.profile);
  // The settings come before the members, so that nobody can write in a new read-only group.
  const settings = differences(row, wanted.settings);
  if (settings) await call.write('/channel/settings', { ...channel, ...settings });
  await changeMembers(call, 'add', channel, added);
  if (!(await writeRoles(call, channel, row, wanted))) return false;
  const removed = members ? [...present].filter((x) => !uids.has(x)) : [];
  await changeMembers(call, 'remove', channel, removed);
  return true;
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
    const [channel, wanted] = [groupChannel(id), wantedIn(options)];
    return this.#nodes.run(async (call) => {
      for (let round = 1; !(await writeGroup(call, channel, wanted)); round += 1)
        if (!(await call.pause(round)))
          throw new JindouError('other calls keep changing the group', 'unknown', 'conflict');
      return call.hasWritten;
    });
  }

  /** Returns nothing if the group does not exist. */
  async get(id: string): Promise<Group | undefined> {
    const channel = groupChannel(id);
    return this.#nodes.run(async (call) => {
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
    });
  }

  async add(id: string, members: Iterable<string>): Promise<void> {
    const [channel, uids] = [groupChannel(id), uidsIn('members', members)];
    uids.forEach(checkCanLogIn);
    await this.#nodes.run((call) => changeMembers(call, 'add', channel, uids));
  }

  async remove(id: string, members: Iterable<string>): Promise<void> {
    const [channel, uids] = [groupChannel(id), uidsIn('members', members)];
    await this.#nodes.run((call) => changeMembers(call, 'remove', channel, uids));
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
    await this.#nodes.write('/channel/delete', groupChannel(id));
  }

  async #silence(id: string, uid: string, silenced: number): Promise<void> {
    const body = { ...groupChannel(id), member_uid: checked('uid', uid), silenced };
    await this.#nodes.write('/channel/silence', body);
  }
}
