import { checkCanLogIn, checked, checkKeys, optionalFlag, optionalLabels } from './arguments.js';
import { optionalUids, readOnce, uidsIn } from './arguments.js';
import { type Channel, groupChannel } from './channels.js';
import { type Json, toJson } from './encoding.js';
import { JindouError } from './errors.js';
import { needFeature } from './features.js';
import { listIds } from './listing.js';
import { changeMembers, changeObservers, readMembers, readObservers } from './members.js';
import { readStaff, writeStaff } from './members.js';
import { differences, type Profile, profileOf, type ProfileRow } from './profiles.js';
import { profileFieldsOf, profileKeys, readProfile, writeProfile } from './profiles.js';
import type { Call, Nodes } from './transport.js';
import type { ErasureState } from './users.js';

export interface AddOptions {
  /** Each user who becomes a member by this call gets the chat unread, with one push. */
  unread?: boolean;
}

/** A field that you omit stays as it is. All flags are off in a new group. */
export interface GroupOptions extends Partial<Profile>, AddOptions {
  /** Everybody else is removed, except `admins` and `owner` of the same call. */
  members?: Iterable<string>;
  /** They become members too. Every other administrator becomes a plain member. */
  admins?: Iterable<string>;
  /** A group needs no owner, and `''` takes the role away. */
  owner?: string;
  /** They read the group, but plain members do not see them. A member among them stays one. */
  observers?: Iterable<string>;
  /** The observers get unread counts, pushes and reminders. */
  alertObservers?: boolean;
  /** The staff of a second group, which is hidden from all other users. */
  notes?: Iterable<string>;
  /** They filter the lists of chats. Each member can read them. */
  labels?: Iterable<string>;
  /** No user can change anything in the group. */
  frozen?: boolean;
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
  observers: string[];
  alertObservers: boolean;
  /** The staff of the notes. */
  notes: string[];
  /** The id of the group that has the notes. */
  notesGroup?: string;
  /** If this group has the notes of another one, the id of that one. */
  notesOf?: string;
  labels: string[];
  frozen: boolean;
  readOnly: boolean;
  disbanded: boolean;
  /** The row of `/channel/get`, which has the other flags. */
  raw: Json;
}

const role = { member: 0, owner: 1, admin: 2 };

const adminsMax = 100;
const observersMax = 500;
const staffMax = 500;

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
  observers?: string[];
  labels?: string[];
  frozen?: number;
  alertObservers?: number;
  notes?: string[];
  unread: boolean;
}

/** The changes of the members and the observers. */
interface Moves {
  added: string[];
  removed: string[];
  /** The observers who become members. They are not in `added`. */
  promoted: string[];
  /** They can be members now, and are then not in `removed`. */
  newObservers: string[];
  oldObservers: string[];
}

function wantedIn(options: GroupOptions): Wanted {
  const keys = ['members', 'admins', 'owner', 'observers', 'labels', 'frozen'];
  const inboxKeys = ['alertObservers', 'notes', 'unread'];
  checkKeys(options, [...profileKeys, ...keys, ...inboxKeys, ...Object.keys(settingNames)]);
  const { owner, frozen, alertObservers, unread } = options;
  const lists = readOnce(options, ['members', 'admins', 'observers', 'labels', 'notes']);
  const { members, admins, observers, labels } = lists;
  const notes = optionalUids('notes', lists.notes);
  if (notes && notes.length > staffMax) throw new TypeError(`notes has at most ${staffMax} uids`);
  const flags = Object.entries(settingNames).map(
    ([key, name]) => [name, optionalFlag(key, (options as Json)[key])] as const,
  );
  return {
    profile: profileFieldsOf(options),
    settings: Object.fromEntries(flags),
    members: optionalUids('members', members),
    admins: optionalUids('admins', admins),
    owner: owner === undefined || owner === '' ? owner : checked('owner', owner),
    observers: optionalUids('observers', observers),
    labels: optionalLabels('labels', labels),
    frozen: optionalFlag('frozen', frozen),
    alertObservers: optionalFlag('alertObservers', alertObservers),
    notes,
    unread: optionalFlag('unread', unread) === 1,
  };
}

function without(uids: string[], ...others: string[][]): string[] {
  const excluded = new Set(others.flat());
  return uids.filter((x) => !excluded.has(x));
}

/** `members` and `observers` are the present ones. */
function movesOf(wanted: Wanted, members: string[], observers: string[]): Moves {
  const { members: kept = members, admins = [], owner } = wanted;
  const inside = [...new Set([...kept, ...admins, ...(owner ? [owner] : [])])];
  const watching = without(wanted.observers ?? observers, inside);
  // The node would reject the new observers only after the old ones are removed.
  if (watching.length > observersMax)
    throw new TypeError(`a group has at most ${observersMax} observers`);
  const added = without(inside, members, observers);
  return {
    added,
    removed: without(members, inside, watching),
    promoted: without(inside, members, added),
    newObservers: without(watching, observers),
    oldObservers: without(observers, inside, watching),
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

/** Returns false if it must begin again. */
async function writeMoves(
  call: Call,
  channel: Channel,
  row: ProfileRow,
  wanted: Wanted,
  moves: Moves,
): Promise<boolean> {
  // These two come first, because the observers have a limit.
  await changeObservers(call, 'remove', channel, moves.oldObservers);
  await changeMembers(call, 'add', channel, moves.promoted, wanted.unread);
  // The alert must not reach the users above. New observers need it to get the chat unread.
  if (wanted.alertObservers === 1 && !row.alert_observers)
    await call.write('/channel/settings', { ...channel, alert_observers: 1 });
  // An observer leaves the members before a new member can see them. Only the owner waits for the
  // roles, so that nobody else inherits the group.
  const late = moves.newObservers.filter((x) => x === row.owner_uid);
  const early = without(moves.newObservers, late);
  await changeObservers(call, 'add', channel, early);
  await changeMembers(call, 'add', channel, moves.added, wanted.unread);
  const admins = without(row.admin_uids ?? [], early);
  if (!(await writeRoles(call, channel, { ...row, admin_uids: admins }, wanted))) return false;
  await changeObservers(call, 'add', channel, late);
  await changeMembers(call, 'remove', channel, moves.removed);
  return true;
}

/** Reads the group, and writes what differs. It returns false if it must begin again. */
async function writeGroup(call: Call, channel: Channel, wanted: Wanted): Promise<boolean> {
  const row = await readProfile(call, channel);
  if (row.disband) throw new JindouError('the group is disbanded', 'final', 'channel_disbanded');
  if (wanted.alertObservers || wanted.notes?.length || wanted.unread)
    await needFeature(call, 'team_inbox');
  const textOf = (labels: string[] = []) => toJson([...labels].sort());
  const relabels = wanted.labels && textOf(wanted.labels) !== textOf(row.labels);
  const settings = differences(row, {
    ...wanted.settings,
    labels: relabels ? wanted.labels : undefined,
    alert_observers: wanted.alertObservers === 0 ? 0 : undefined,
  });
  const freezes = wanted.frozen === 1 && !row.frozen;
  const needsNewNode = freezes || relabels || wanted.observers?.length;
  // A node that lacks this call would ignore `frozen` and `labels`, and report success.
  const observers = needsNewNode || wanted.observers ? await readObservers(call, channel) : [];
  if (needsNewNode && !observers) {
    const text = 'labels, observers and frozen need release 0.8.0';
    throw new JindouError(text, 'final', 'needs_upgrade');
  }
  const namesUsers =
    wanted.members || wanted.admins?.length || wanted.owner || wanted.observers?.length;
  const members = namesUsers ? await readMembers(call, channel) : [];
  const moves = movesOf(wanted, members, observers ?? []);
  const staff = wanted.notes ? await readStaff(call, channel, row) : [];
  const notes = wanted.notes ?? [];
  const newStaff = without(notes, staff);
  const keptStaff = without(notes, newStaff);
  [...moves.added, ...moves.newObservers, ...newStaff].forEach(checkCanLogIn);

  if (row.exists === 0) await call.write('/channel', channel);
  // Freezing is the first change and lifting it is the last, so no failure lets a user write.
  if (freezes) await call.write('/channel/settings', { ...channel, frozen: 1 });
  // Staff read the notes while they can read the group. So their list shrinks before the group
  // gains users, and grows after it has lost users.
  await writeStaff(call, channel, staff, keptStaff);
  // The name comes before the settings, so that no system line calls a new group renamed.
  await writeProfile(call, channel, row, wanted.profile);
  // The settings come before the members, so that nobody can write in a new read-only group.
  if (settings) await call.write('/channel/settings', { ...channel, ...settings });
  if (!(await writeMoves(call, channel, row, wanted, moves))) return false;
  await writeStaff(call, channel, keptStaff, notes);
  if (wanted.frozen === 0 && row.frozen)
    await call.write('/channel/settings', { ...channel, frozen: 0 });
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
        observers: (await readObservers(call, channel)) ?? [],
        alertObservers: row.alert_observers === 1,
        notes: await readStaff(call, channel, row),
        notesGroup: row.notes_group,
        notesOf: row.notes_of,
        labels: row.labels ?? [],
        frozen: row.frozen === 1,
        readOnly: row.read_only === 1,
        disbanded: row.disband === 1,
        raw: row,
      };
    });
  }

  /** Iterates over the ids of the groups that begin with `prefix`, also those of notes. */
  list(prefix: string): AsyncGenerator<string> {
    return listIds(this.#nodes, '/channel/list', 'channel_ids', prefix);
  }

  async add(id: string, members: Iterable<string>, options: AddOptions = {}): Promise<void> {
    checkKeys(options, ['unread']);
    const unread = optionalFlag('unread', options.unread) === 1;
    const [channel, uids] = [groupChannel(id), uidsIn('members', members)];
    uids.forEach(checkCanLogIn);
    await this.#nodes.run(async (call) => {
      if (unread) await needFeature(call, 'team_inbox');
      await changeMembers(call, 'add', channel, uids, unread);
    });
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

  /** Hides the group and its notes, and starts to remove their data. You cannot undo this. */
  async erase(id: string): Promise<ErasureState> {
    const channel = groupChannel(id);
    try {
      return (await this.#nodes.write<{ state: ErasureState }>('/channel/erase', channel)).state;
    } catch (error) {
      if (!(error instanceof JindouError) || error.status !== 404) throw error;
      const text = 'erasing a group needs release 0.8.0';
      throw new JindouError(text, error.outcome, 'needs_upgrade', error.status);
    }
  }

  async erasureState(id: string): Promise<ErasureState> {
    const body = groupChannel(id);
    return (await this.#nodes.read<{ state: ErasureState }>('/channel/erase_status', body)).state;
  }

  async #silence(id: string, uid: string, silenced: number): Promise<void> {
    const body = { ...groupChannel(id), member_uid: checked('uid', uid), silenced };
    await this.#nodes.write('/channel/silence', body);
  }
}
