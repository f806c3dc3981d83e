import { checkCanLogIn, checked, checkKeys, isNeverStored, optionalCount } from './arguments.js';
import { optionalFlag, optionalLabels, optionalSeconds, optionalUids } from './arguments.js';
import { readOnce, uidsIn } from './arguments.js';
import { type Channel, groupChannel } from './channels.js';
import type { Json } from './encoding.js';
import { hasCode } from './errors.js';
import { listIds } from './listing.js';
import { changeMembers, type Skipped } from './members.js';
import { type Profile, profileFieldsOf, profileKeys, profileOf, readProfile } from './profiles.js';
import type { Call, Nodes } from './transport.js';
import type { ErasureState } from './users.js';

export interface AddOptions {
  /** Each user who becomes a member by this call gets the chat unread, with one push. */
  unread?: boolean;
}

/** A field that you omit stays as it is. All flags are off in a new group. */
export interface GroupOptions extends Partial<Profile>, AddOptions {
  /**
   * Everybody else is removed, except `admins` and `owner` of the same call. Omit it for a group
   * that users join by themselves.
   */
  members?: Iterable<string>;
  /** They become members too. Every other administrator becomes a plain member. */
  admins?: Iterable<string>;
  /** A group needs no owner, and `''` takes the role away. */
  owner?: string;
  /** They read the group, but plain members do not see them. A member among them stays one. */
  observers?: Iterable<string>;
  /** The observers get unread counts, pushes and reminders. */
  alertObservers?: boolean;
  /** If this call turns `alertObservers` on, all observers get the chat unread, with a push. */
  alertAgain?: boolean;
  /** The staff of a second group, which is hidden from all other users. */
  notes?: Iterable<string>;
  /** They filter the lists of chats. Each member can read them. */
  labels?: Iterable<string>;
  /** No user can change anything in the group. */
  frozen?: boolean;
  /** No user can edit or remove a message in the group. */
  finalMessages?: boolean;
  /** Only the owner and the administrators can write. */
  readOnly?: boolean;
  /** In a group with `readOnly`, the other members can still react and vote. */
  readersReact?: boolean;
  /** Nobody can write in the group, not even your back end. */
  sendBan?: boolean;
  /** Every user of the group's tenant can watch it and read its history. */
  publicRead?: boolean;
  /** With `publicRead`, watchers can also write and react. */
  publicWrite?: boolean;
  /** A sender waits this long between two messages, at most 3600. Administrators do not wait. */
  slowSeconds?: number;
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
  /** If the group has another `version` and differs, the call fails with `version_conflict`. */
  expectedVersion?: number;
  /** `set` adds no barred user. If it has skipped some, it calls this with their uids. */
  onSkipped?: (uids: string[]) => unknown;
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
  finalMessages: boolean;
  readOnly: boolean;
  readersReact: boolean;
  sendBan: boolean;
  publicRead: boolean;
  publicWrite: boolean;
  slowSeconds: number;
  disbanded: boolean;
  /** It changes with the group, but not with its messages. */
  version?: number;
  /** The row of `/channel/get`, which has the other flags. */
  raw: Json;
}

/** A response of `/channel/describe`. */
interface GroupPage {
  exists: number;
  version?: number;
  name: string;
  logo: string;
  extra: Json;
  members: string[];
  more: number;
  admins: string[];
  owner: string;
  observers: string[];
  notes: string[];
  notes_group?: string;
  notes_of?: string;
  labels: string[];
  alert_observers: number;
  frozen: number;
  final_messages: number;
  read_only: number;
  readers_react?: number;
  send_ban?: number;
  public_read?: number;
  public_write?: number;
  slow_seconds?: number;
  disband: number;
}

const staffMax = 500;

/** The node can need many seconds for more members than these. */
const quickMembersMax = 1000;

/** The flags of `GroupOptions`, with their names in `/channel/set`. */
const flagNames = {
  frozen: 'frozen',
  finalMessages: 'final_messages',
  alertObservers: 'alert_observers',
  alertAgain: 'alert_again',
  unread: 'unread',
  readOnly: 'read_only',
  readersReact: 'readers_react',
  sendBan: 'send_ban',
  publicRead: 'public_read',
  publicWrite: 'public_write',
  open: 'open',
  adminsChangeMembers: 'admins_change_members',
  adminsChangeProfile: 'admins_change_profile',
  membersLeave: 'members_leave',
  ownerSetsRoles: 'owner_sets_roles',
  ownerDisbands: 'owner_disbands',
  succession: 'succession',
  systemLines: 'system_lines',
};

/** Returns the body of `/channel/set`. */
function requestOf(id: string, options: GroupOptions) {
  const channel = groupChannel(id);
  if (id.endsWith('____cmd')) throw new TypeError('this is not the id of a user or a group');
  const listKeys = ['members', 'admins', 'observers', 'labels', 'notes'] as const;
  const otherKeys = ['owner', 'expectedVersion', 'slowSeconds', 'onSkipped'];
  checkKeys(options, [...profileKeys, ...listKeys, ...otherKeys, ...Object.keys(flagNames)]);
  if (typeof (options.onSkipped ?? Boolean) !== 'function')
    throw new TypeError('onSkipped must be a function');
  const lists = readOnce(options, [...listKeys]);
  const { owner } = options;
  const users = {
    members: optionalUids('members', lists.members),
    admins: optionalUids('admins', lists.admins),
    owner: owner === undefined || owner === '' ? owner : checked('owner', owner),
    observers: optionalUids('observers', lists.observers),
    notes: optionalUids('notes', lists.notes),
  };
  if (users.notes && users.notes.length > staffMax)
    throw new TypeError(`notes has at most ${staffMax} uids`);
  // Only the node knows which other uids are new, and a user who is already there can stay.
  for (const uid of Object.values(users).flat()) if (uid && isNeverStored(uid)) checkCanLogIn(uid);
  const flags = Object.entries(flagNames).map(
    ([key, name]) => [name, optionalFlag(key, (options as Json)[key])] as const,
  );
  const version = optionalCount('expectedVersion', options.expectedVersion);
  if (version === Infinity) throw new TypeError('expectedVersion must be a version');
  return {
    ...channel,
    ...profileFieldsOf(options),
    ...users,
    ...Object.fromEntries(flags),
    labels: optionalLabels('labels', lists.labels),
    slow_seconds: optionalSeconds('slowSeconds', options.slowSeconds),
    expected_version: version,
  };
}

/** The other fields are those of the first page, so the version is never newer than a member. */
async function readGroup(call: Call, channel: Channel): Promise<GroupPage> {
  const res = await call.read<GroupPage>('/channel/describe', channel);
  for (let { more } = res; more;) {
    const body = { ...channel, after: res.members.at(-1) };
    const page = await call.read<GroupPage>('/channel/describe', body);
    res.members.push(...page.members);
    more = page.more;
  }
  return res;
}

export class Groups {
  readonly #nodes: Nodes;

  constructor(nodes: Nodes) {
    this.#nodes = nodes;
  }

  /**
   * Creates or changes a group in one step, and returns true if it has written anything. It writes
   * only what differs, so you can call it at each page view.
   */
  async set(id: string, options: GroupOptions = {}): Promise<boolean> {
    const path = '/channel/set';
    const body = requestOf(id, options);
    const spanMs = (body.members?.length ?? 0) > quickMembersMax ? Infinity : undefined;
    const write = async (call: Call) => {
      // A failed read needs no wait for a late write, and its retry has the same result.
      const plan = await call.read<Skipped & { changed: number }>(path, { ...body, dry_run: 1 });
      const done = plan.changed
        ? await call.request<Skipped>('repeatable', path, body, spanMs)
        : plan;
      return { hasWritten: call.hasWritten, skipped: done.skipped_uids };
    };
    const { hasWritten, skipped } = await this.#nodes.run(write).catch((error: unknown) => {
      throw hasCode(error, 'invalid_list') ? new TypeError(error.message) : error;
    });
    if (skipped) await options.onSkipped?.(skipped);
    return hasWritten;
  }

  /** Returns nothing if the group does not exist. */
  async get(id: string): Promise<Group | undefined> {
    const channel = groupChannel(id);
    return this.#nodes.run(async (call) => {
      const raw = await readProfile(call, channel);
      const group = raw.exists === 0 ? undefined : await readGroup(call, channel);
      if (!group?.exists) return undefined;
      return {
        id,
        ...profileOf(group),
        members: group.members,
        admins: group.admins,
        owner: group.owner || undefined,
        observers: group.observers,
        alertObservers: group.alert_observers === 1,
        notes: group.notes,
        notesGroup: group.notes_group,
        notesOf: group.notes_of,
        labels: group.labels,
        frozen: group.frozen === 1,
        finalMessages: group.final_messages === 1,
        readOnly: group.read_only === 1,
        readersReact: group.readers_react === 1,
        sendBan: group.send_ban === 1,
        publicRead: group.public_read === 1,
        publicWrite: group.public_write === 1,
        slowSeconds: group.slow_seconds ?? 0,
        disbanded: group.disband === 1,
        version: group.version,
        raw,
      };
    });
  }

  /** Iterates over the ids of the groups that begin with `prefix`, also those of notes. */
  list(prefix: string): AsyncGenerator<string> {
    return listIds(this.#nodes, '/channel/list', 'channel_ids', prefix);
  }

  /** Returns the users whom it has skipped, because they are barred. */
  async add(id: string, members: Iterable<string>, options: AddOptions = {}): Promise<string[]> {
    checkKeys(options, ['unread']);
    const unread = optionalFlag('unread', options.unread) === 1;
    const [channel, uids] = [groupChannel(id), uidsIn('members', members)];
    uids.forEach(checkCanLogIn);
    return this.#nodes.run((call) => changeMembers(call, 'add', channel, uids, unread));
  }

  async remove(id: string, members: Iterable<string>): Promise<void> {
    const [channel, uids] = [groupChannel(id), uidsIn('members', members)];
    await this.#nodes.run((call) => changeMembers(call, 'remove', channel, uids));
  }

  /** The member can still read the group, but cannot write in it. */
  silence(id: string, uid: string): Promise<void> {
    return this.#restrict('/channel/silence', id, uid, { silenced: 1 });
  }

  unsilence(id: string, uid: string): Promise<void> {
    return this.#restrict('/channel/silence', id, uid, { silenced: 0 });
  }

  /** The user cannot watch or join the public group, nor be added. A member is removed. */
  bar(id: string, uid: string): Promise<void> {
    return this.#restrict('/channel/bar', id, uid, { barred: 1 });
  }

  unbar(id: string, uid: string): Promise<void> {
    return this.#restrict('/channel/bar', id, uid, { barred: 0 });
  }

  /** Nobody can write in the group any more. Its messages stay. */
  async disband(id: string): Promise<void> {
    await this.#nodes.write('/channel/delete', groupChannel(id));
  }

  /** Hides the group and its notes, and starts to remove their data. You cannot undo this. */
  async erase(id: string): Promise<ErasureState> {
    const body = groupChannel(id);
    return (await this.#nodes.write<{ state: ErasureState }>('/channel/erase', body)).state;
  }

  async erasureState(id: string): Promise<ErasureState> {
    const body = groupChannel(id);
    return (await this.#nodes.read<{ state: ErasureState }>('/channel/erase_status', body)).state;
  }

  async #restrict(path: string, id: string, uid: string, change: Json): Promise<void> {
    const body = { ...groupChannel(id), member_uid: checked('uid', uid), ...change };
    await this.#nodes.write(path, body);
  }
}
