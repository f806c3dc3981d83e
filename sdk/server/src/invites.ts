import { checked, checkKeys, optionalFlag, optionalSeconds } from './arguments.js';
import { groupChannel } from './channels.js';
import type { Nodes } from './transport.js';

export interface InviteOptions {
  /** In seconds. The default is 7 days, and the limit a year. */
  expiresIn?: number;
  /** Users can only ask to join. */
  needsApproval?: boolean;
}

export interface Invite {
  /** Put it into the address of your page. Everybody who has it can use the link. */
  token: string;
  expiresAt: Date;
  needsApproval: boolean;
  /** It is absent if your back end has made the link. */
  madeBy?: string;
}

/** `requested` means that the user waits for an approval. */
export type InviteState = 'invited' | 'requested' | 'member';

export interface InvitePreview {
  group: string;
  name: string;
  /** The address of the group's picture, or `''`. */
  picture: string;
  memberCount: number;
  needsApproval: boolean;
  state: InviteState;
}

interface InviteRow {
  token: string;
  expires_at: number;
  needs_approval: number;
  made_by: string;
}

interface PreviewRow {
  channel_id: string;
  name: string;
  logo: string;
  logo_url?: string;
  member_count: number;
  needs_approval: number;
  state: InviteState;
}

const inviteOf = (x: InviteRow): Invite => ({
  token: x.token,
  expiresAt: new Date(x.expires_at * 1000),
  needsApproval: x.needs_approval === 1,
  madeBy: x.made_by || undefined,
});

/** A token can be longer than an id. */
function checkedToken(token: unknown): string {
  if (typeof token !== 'string' || !token) throw new TypeError('token must be a string');
  return token;
}

/** The links that let users join a group. */
export class Invites {
  readonly #nodes: Nodes;

  constructor(nodes: Nodes) {
    this.#nodes = nodes;
  }

  /** A group has at most 20 links. The same call within a minute returns the same link. */
  async create(group: string, options: InviteOptions = {}): Promise<Invite> {
    checkKeys(options, ['expiresIn', 'needsApproval']);
    const body = {
      ...groupChannel(group),
      expires_in: optionalSeconds('expiresIn', options.expiresIn),
      needs_approval: optionalFlag('needsApproval', options.needsApproval),
    };
    return inviteOf(await this.#nodes.write<InviteRow>('/channel/invite_add', body));
  }

  /** Also deletes the requests that wait because of this link. */
  async revoke(group: string, token: string): Promise<void> {
    const body = { ...groupChannel(group), token: checkedToken(token) };
    await this.#nodes.write('/channel/invite_remove', body);
  }

  async list(group: string): Promise<Invite[]> {
    return (await this.#read(group)).invites.map(inviteOf);
  }

  /** Returns the 100 users who have waited longest for an approval. */
  async requests(group: string): Promise<string[]> {
    return (await this.#read(group)).requests.map((x) => x.uid);
  }

  approve(group: string, uid: string): Promise<void> {
    return this.#answer(group, uid, 1);
  }

  /** The user cannot use the links of the group for 30 days. */
  decline(group: string, uid: string): Promise<void> {
    return this.#answer(group, uid, 0);
  }

  /** Fails with `invite_not_found` if the link does not work, or with `barred`. */
  async preview(token: string, uid?: string): Promise<InvitePreview> {
    const x = await this.#nodes.read<PreviewRow>('/invite/preview', {
      token: checkedToken(token),
      login_uid: uid === undefined ? undefined : checked('uid', uid),
    });
    return {
      group: x.channel_id,
      name: x.name,
      picture: x.logo_url ?? x.logo,
      memberCount: x.member_count,
      needsApproval: x.needs_approval === 1,
      state: x.state,
    };
  }

  /** Lets the user join, or ask to join. It fails like `preview`. */
  async accept(token: string, uid: string): Promise<InviteState> {
    const body = { token: checkedToken(token), login_uid: checked('uid', uid) };
    return (await this.#nodes.write<PreviewRow>('/invite/join', body)).state;
  }

  #read(group: string): Promise<{ invites: InviteRow[]; requests: { uid: string }[] }> {
    return this.#nodes.read('/channel/invites', groupChannel(group));
  }

  async #answer(group: string, uid: string, approved: number): Promise<void> {
    const body = { ...groupChannel(group), member_uid: checked('uid', uid), approved };
    await this.#nodes.write('/channel/request_answer', body);
  }
}
