import { flag } from './api.js';
import type { CallResponse } from './calls.js';
import type {
  GroupInvites,
  Invitations,
  Invite,
  InviteOptions,
  InvitePreview,
  InviteState,
} from './invite_types.js';
import { chatOf, named } from './logic/ids.js';
import { logoUrlIn } from './logic/logo_links.js';
import type { Session } from './session.js';
import type { ChatId } from './types.js';

const inviteOf = (row: CallResponse<'/channel/invite_add'>): Invite => ({
  token: row.token,
  expiresAt: row.expires_at * 1000,
  needsApproval: !!row.needs_approval,
});

/** The actions of `Invitations`. `Client` adds the rest of `Chat`. */
export class InviteClient implements Invitations {
  constructor(protected readonly session: Session) {}

  async invite(group: ChatId, options: InviteOptions = {}): Promise<Invite> {
    return inviteOf(
      await this.session.api.call('/channel/invite_add', {
        ...named(group),
        expires_in: options.expiresIn,
        needs_approval: flag(options.needsApproval),
      }),
    );
  }

  async revokeInvite(group: ChatId, token: string): Promise<void> {
    await this.session.api.call('/channel/invite_remove', { ...named(group), token });
    this.session.directory.profileChanged(group);
  }

  async loadInvites(group: ChatId): Promise<GroupInvites> {
    const { invites, requests } = await this.session.api.call('/channel/invites', named(group));
    return {
      invites: invites.map(inviteOf),
      requests: requests.map(({ uid, name }) => ({ uid, name: name.trim() || uid })),
    };
  }

  async answerRequest(group: ChatId, uid: string, approved: boolean): Promise<void> {
    const { api, directory } = this.session;
    const body = { ...named(group), member_uid: uid, approved: Number(approved) };
    await api.call('/channel/request_answer', body);
    directory.profileChanged(group);
    directory.membersChanged(group);
  }

  async previewInvite(token: string): Promise<InvitePreview> {
    const row = await this.session.api.call('/invite/preview', { token });
    const entry = { chat: chatOf(row), state: row.state };
    this.session.requests.note(token, entry);
    return {
      ...entry,
      name: row.name.trim(),
      logo: row.logo,
      logoUrl: logoUrlIn(row),
      memberCount: row.member_count,
      needsApproval: !!row.needs_approval,
    };
  }

  async acceptInvite(token: string): Promise<InviteState> {
    const { api, directory, list, requests } = this.session;
    const row = await api.call('/invite/join', { token });
    const chat = chatOf(row);
    requests.note(token, { chat, state: row.state });
    if (row.state === 'member') {
      directory.membersChanged(chat);
      list.request(chat);
    }
    return { chat, state: row.state };
  }
}
