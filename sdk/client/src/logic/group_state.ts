// Takes the events of a crowd. They carry their data, so that thousands of pages need not call.
import type { Verdict } from '../rights_types.js';
import type { Profile } from '../types.js';
import type { Access } from './access.js';
import type { ChatState } from './chat_state.js';
import type { MessageRow } from './messages.js';
import { applyTotals } from './reaction_notices.js';
import type { CountsRow } from './reactions.js';

type Flag =
  | 'public_read'
  | 'public_write'
  | 'read_only'
  | 'frozen'
  | 'final_messages'
  | 'readers_react'
  | 'disband';

/** The data of the event `group_state`. */
export interface GroupState extends Record<Flag, number> {
  watchers: number;
  member_count: number;
  name: string;
  slow_seconds: number;
  pin_version: number;
  pinned_seqs: number[];
  pinned?: Omit<MessageRow, 'message_idstr' | 'message_id'> & { message_id: string };
  totals?: unknown;
}

export const profileAfter = (known: Profile, x: GroupState): Profile => ({
  ...known,
  name: x.name.trim() || known.name,
  memberCount: x.member_count,
  publicRead: !!x.public_read,
  publicWrite: !!x.public_write,
  slowSeconds: x.slow_seconds,
  readOnly: !!x.read_only,
  readersReact: !!x.readers_react,
  frozen: !!x.frozen,
  finalMessages: !!x.final_messages,
  disbanded: !!x.disband,
});

/** Only a setting of the group leads to these. Any other verdict is about the user, and stays. */
const ofSettings: readonly Verdict[] = [
  'allowed',
  'disbanded',
  'frozen',
  'final_messages',
  'not_member',
  'read_only',
];

/** Returns the rights of a user without a role under new settings. */
export function accessAfter(access: Access, { silenced }: Profile, x: GroupState): Access {
  const closed = x.disband ? 'disbanded' : x.frozen ? 'frozen' : undefined;
  const outside = access.watcher && !x.public_write ? 'not_member' : undefined;
  const barrier = closed ?? outside ?? (silenced ? 'silenced' : undefined);
  const readOnly = x.read_only ? 'read_only' : undefined;
  const final = x.final_messages ? 'final_messages' : undefined;
  const rights = { ...access.rights };
  const set = (name: 'send' | 'react' | 'edit' | 'recall', verdict: Verdict = 'allowed') => {
    if (ofSettings.includes(rights[name])) rights[name] = verdict;
  };
  set('send', barrier ?? readOnly);
  set('react', barrier ?? (x.readers_react ? undefined : readOnly));
  set('edit', barrier ?? final ?? readOnly);
  set('recall', closed ?? final);
  return { ...access, rights };
}

/**
 * The pins must be read only if one of them is neither loaded nor in the event, or if it can have
 * an own vote that this page does not know. It knows those from the message `knownFrom` on.
 */
export function takePins(state: ChatState, x: GroupState, now: number, knownFrom: number): void {
  const { pins } = state;
  if (x.pin_version <= pins.version) return;
  const { message_id: id = '', ...row } = x.pinned ?? {};
  const carried = x.pinned && state.convert({ ...row, message_idstr: id } as MessageRow, false);
  if (carried && !state.loaded(carried.seq)) {
    const { reaction_seq, poll } = row as MessageRow;
    applyTotals(state, { counts: reaction_seq ? [row as CountsRow] : [], polls: poll && [poll] });
    pins.stale ||= !!poll?.voters && carried.seq < knownFrom;
  }
  const before = pins.after(0);
  const all = x.pinned_seqs.flatMap((seq) => {
    const message = state.loaded(seq) ?? (carried?.seq === seq ? carried : undefined);
    const known = before.find((pin) => pin.message.seq === seq);
    return known ?? (message ? { by: '', time: now, message } : []);
  });
  pins.replace(x.pin_version, all, (seq) => state.find(seq));
  pins.stale ||= all.length < x.pinned_seqs.length;
}
