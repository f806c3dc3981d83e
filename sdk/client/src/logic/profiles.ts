import type { CallResponse } from '../calls.js';
import type { ChatId, Profile } from '../types.js';

export type ProfileRow = CallResponse<'/channel/get'>['channels'][number];

export const unnamed = (chat: ChatId): Profile => ({
  name: chat.id,
  logo: '',
  memberCount: 0,
  hidePresence: false,
  readOnly: false,
  readersReact: false,
  open: false,
  silenced: false,
  disbanded: false,
  frozen: false,
  finalMessages: false,
  publicRead: false,
  publicWrite: false,
  slowSeconds: 0,
});

export const profileOf = (row: ProfileRow): Profile => ({
  name: row.name?.trim() || row.channel_id,
  logo: row.logo,
  memberCount: row.member_count,
  extra: row.extra,
  hidePresence: !!row.hide_presence,
  readOnly: !!row.read_only,
  readersReact: !!row.readers_react,
  open: !!row.open,
  silenced: !!row.silenced,
  ...(row.join_requests && { joinRequests: row.join_requests }),
  disbanded: !!row.disband,
  frozen: !!row.frozen,
  finalMessages: !!row.final_messages,
  publicRead: !!row.public_read,
  publicWrite: !!row.public_write,
  slowSeconds: row.slow_seconds ?? 0,
});

export const isEmpty = (row: ProfileRow): boolean =>
  !row.name && !row.logo && !row.hide_presence && Object.keys(row.extra).length === 0;
