// The part of the public interface for invitation links.
import type { ChatId, Profile } from './data_types.js';

export interface Invite {
  /** Put it into the address of your page. Everybody who has it can use the link. */
  readonly token: string;
  /** In milliseconds since 1970. */
  readonly expiresAt: number;
  readonly needsApproval: boolean;
}

export interface InviteOptions {
  /** In seconds. The default is 7 days, and the limit a year. */
  readonly expiresIn?: number;
  /** Users can only ask to join. */
  readonly needsApproval?: boolean;
}

export interface GroupInvites {
  readonly invites: readonly Invite[];
  /** The 100 users who have waited longest for an approval. */
  readonly requests: readonly { readonly uid: string; readonly name: string }[];
}

export interface InviteState {
  readonly chat: ChatId;
  /** `requested` means that the user waits for an approval. */
  readonly state: 'invited' | 'requested' | 'member';
}

/** A request to join that has ended without an approval. */
export interface RequestEnd {
  readonly chat: ChatId;
  readonly token: string;
  readonly cause: 'declined' | 'link_ended';
}

export interface InvitePreview
  extends InviteState, Pick<Profile, 'name' | 'logo' | 'logoUrl' | 'memberCount'> {
  readonly needsApproval: boolean;
}

/** The functions that take a group need the right `addMembers`. */
export interface Invitations {
  invite(group: ChatId, options?: InviteOptions): Promise<Invite>;
  /** Also deletes the requests that wait because of this link. */
  revokeInvite(group: ChatId, token: string): Promise<void>;
  /** Load them again when `joinRequests` of the group's summary changes. */
  loadInvites(group: ChatId): Promise<GroupInvites>;
  answerRequest(group: ChatId, uid: string, approved: boolean): Promise<void>;
  /** Fails with `invite_not_found` if the link has ended, and with `barred` for a removed user. */
  previewInvite(token: string): Promise<InvitePreview>;
  /** Joins the group, or asks to join it. The event `requestEnded` can follow. */
  acceptInvite(token: string): Promise<InviteState>;
}
