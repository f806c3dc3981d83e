// Reads the rights and the roles in a row of `/channel/get`.
import type { CallResponse } from '../calls.js';
import type { ChatRights, Verdict } from '../rights_types.js';
import type { Role } from '../types.js';

type Row = CallResponse<'/channel/get'>['channels'][number];

/** The roles, at the positions of their numbers in the client API. */
export const roles: readonly Role[] = ['member', 'owner', 'admin'];

/** The user's place in a chat. It is stored with the chats, so it is plain JSON. */
export interface Access {
  readonly rights: ChatRights;
  readonly role: Role;
  /** Is true in a public group of which the user is not a member. */
  readonly watcher?: true;
  readonly owner?: string;
  readonly admins?: readonly string[];
}

const rightsFrom = (write: Verdict, manage: Verdict): ChatRights => ({
  send: write,
  react: write,
  edit: write,
  recall: write === 'not_member' ? write : 'allowed',
  recallAny: manage,
  pin: manage,
  mentionAll: write,
  changeProfile: manage,
  setReadOnly: manage,
  setOpen: manage,
  silence: manage,
  addMembers: manage,
  removeMembers: manage,
  setRoles: manage,
  leave: manage,
  disband: manage,
});

export const unknownAccess: Access = { rights: rightsFrom('allowed', 'unknown'), role: 'member' };

/** The node leaves out a group of which the user is not a member. */
export const noAccess: Access = { rights: rightsFrom('not_member', 'not_member'), role: 'member' };

const inCamelCase = (name: string) => name.replace(/_(.)/g, (_, x: string) => x.toUpperCase());

export function accessOf(row: Row): Access {
  const role = roles[row.role] ?? 'member';
  const named = Object.entries(row.rights ?? {}).map(([name, x]) => [inCamelCase(name), x]);
  return {
    rights: { ...unknownAccess.rights, ...(Object.fromEntries(named) as object) },
    role,
    ...(!!row.watcher && { watcher: true }),
    ...(row.admin_uids && { owner: row.owner_uid, admins: row.admin_uids }),
  };
}

export function roleIn({ role, owner, admins }: Access, uid: string, ownUid: string): Role {
  if (!uid) return 'member'; // The system account, and `owner` of a group that has none.
  if (uid === ownUid) return role;
  return uid === owner ? 'owner' : admins?.includes(uid) ? 'admin' : 'member';
}
