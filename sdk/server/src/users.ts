import { checkCanLogIn, checked, checkKeys, optionalFlag } from './arguments.js';
import { optionalCount, optionalText } from './arguments.js';
import { personType, userChannel } from './channels.js';
import { listIds } from './listing.js';
import { type Profile, profileFieldsOf, profileKeys, profileOf } from './profiles.js';
import { readProfile, writeProfile } from './profiles.js';
import { type Nodes, sleep } from './transport.js';

/**
 * `hiding`: reads can still return data. `erasing`: they cannot, but the data can be in files.
 * `done`: it has left the files too. `none`: the node knows no such erasure.
 */
export type ErasureState = 'none' | 'hiding' | 'erasing' | 'done';

export interface EraseOptions {
  /** By default, a banned user stays banned until `unban`. */
  keepBan?: boolean;
  /** Open reports about the user keep their evidence. */
  keepReports?: boolean;
}

export interface LogOutOptions {
  /** Logs out only this device. The other devices return with a new token. */
  deviceId?: string;
  /** Closes only this session, and revokes nothing. It excludes `deviceId`. */
  sessionId?: number;
  /** The text and the code of the DISCONNECT. */
  reason?: string;
  reasonCode?: number;
}

/** A node revokes only the tokens of earlier seconds, so this waits for the next second. */
const outlastTokens = () => sleep(1001 - (Date.now() % 1000));

export class Users {
  readonly #nodes: Nodes;

  constructor(nodes: Nodes) {
    this.#nodes = nodes;
  }

  /** Changes the given fields of a profile. It returns true if one of them was different. */
  async set(uid: string, profile: Partial<Profile>): Promise<boolean> {
    checkKeys(profile, profileKeys);
    const [channel, fields] = [userChannel(uid), profileFieldsOf(profile)];
    return this.#nodes.run(async (call) => {
      await writeProfile(call, channel, await readProfile(call, channel), fields);
      return call.hasWritten;
    });
  }

  /** The profile of an unknown user is empty. */
  async get(uid: string): Promise<Profile> {
    const channel = userChannel(uid);
    return profileOf(await this.#nodes.run((call) => readProfile(call, channel)));
  }

  /** Iterates over the uids that begin with `prefix`, and of which the node has data. */
  list(prefix: string): AsyncGenerator<string> {
    return listIds(this.#nodes, '/user/list', 'uids', prefix);
  }

  /** Closes the user's connections, and rejects further logins. */
  ban(uid: string): Promise<void> {
    return this.#change('/channel/flags', uid, { ban: 1 });
  }

  /** It also lifts the ban of an erased user. */
  unban(uid: string): Promise<void> {
    return this.#change('/channel/flags', uid, { ban: 0 });
  }

  /** The user can still log in and read, but cannot write anywhere. */
  silence(uid: string): Promise<void> {
    return this.#change('/channel/flags', uid, { send_ban: 1 });
  }

  unsilence(uid: string): Promise<void> {
    return this.#change('/channel/flags', uid, { send_ban: 0 });
  }

  /** `other` can no longer write to `uid` in their one-to-one chat. */
  async block(uid: string, other: string): Promise<void> {
    await this.#change('/channel/blacklist_add', uid, { uids: [checked('other', other)] });
  }

  async unblock(uid: string, other: string): Promise<void> {
    await this.#change('/channel/blacklist_remove', uid, { uids: [checked('other', other)] });
  }

  /** Closes all connections of the user, and revokes the tokens that were signed until now. */
  async logOut(uid: string, options: LogOutOptions = {}): Promise<void> {
    checkKeys(options, ['deviceId', 'sessionId', 'reason', 'reasonCode']);
    const { deviceId, sessionId } = options;
    // The node takes 0 for an absent id, and would log out all devices.
    if (sessionId === 0 || sessionId === Infinity)
      throw new TypeError('sessionId names no session');
    const body = {
      uid: checked('uid', uid),
      device_flag: -1,
      device_id: deviceId === undefined ? undefined : checked('deviceId', deviceId),
      session_id: optionalCount('sessionId', sessionId),
      reason: optionalText('reason', options.reason),
      reason_code: optionalCount('reasonCode', options.reasonCode),
    };
    if (sessionId === undefined) await outlastTokens();
    await this.#nodes.write('/user/device_quit', body);
  }

  /** Logs the user out, and starts to remove all data of the user. You cannot undo this. */
  async erase(uid: string, options: EraseOptions = {}): Promise<ErasureState> {
    checkKeys(options, ['keepBan', 'keepReports']);
    const body = {
      uid: checked('uid', uid),
      keep_ban: optionalFlag('keepBan', options.keepBan ?? undefined),
      keep_reports: optionalFlag('keepReports', options.keepReports ?? undefined),
    };
    await outlastTokens();
    return (await this.#nodes.write<{ state: ErasureState }>('/user/erase', body)).state;
  }

  async erasureState(uid: string): Promise<ErasureState> {
    const body = { uid: checked('uid', uid) };
    return (await this.#nodes.read<{ state: ErasureState }>('/user/erase_status', body)).state;
  }

  async #change(path: string, uid: string, fields: object): Promise<void> {
    await this.#nodes.write(path, { ...userChannel(uid), ...fields });
  }
}

/** Who may write to whom in a closed service. In any other service, everybody may. */
export class Contacts {
  readonly #nodes: Nodes;

  constructor(nodes: Nodes) {
    this.#nodes = nodes;
  }

  /** Lets two users write to each other. */
  async add(uid: string, other: string): Promise<void> {
    [checked('uid', uid), checked('other', other)].forEach(checkCanLogIn);
    await this.#change('add', uid, other);
  }

  remove(uid: string, other: string): Promise<void> {
    return this.#change('remove', uid, other);
  }

  /** Returns the users who may write to `uid`. */
  async get(uid: string): Promise<string[]> {
    const id = encodeURIComponent(checked('uid', uid));
    const path = `/channel/whitelist?channel_type=${personType}&channel_id=${id}`;
    return (await this.#nodes.read<{ uid: string }[]>(path)).map((x) => x.uid);
  }

  async #change(verb: string, uid: string, other: string): Promise<void> {
    const [first, second] = [userChannel(uid), userChannel(other)];
    await this.#nodes.run(async (call) => {
      await call.write(`/channel/whitelist_${verb}`, { ...first, uids: [other] });
      await call.write(`/channel/whitelist_${verb}`, { ...second, uids: [uid] });
    });
  }
}
