import { optionalObject, optionalText } from './arguments.js';
import type { Channel } from './channels.js';
import { type Json, toJson } from './encoding.js';
import type { Call } from './transport.js';

export interface Profile {
  name: string;
  /** The address of a picture, or the key of an uploaded one. */
  picture: string;
  /** Your own fields. */
  extra: Json;
}

/** A row of `/channel/get`. */
export interface ProfileRow extends Json {
  name: string;
  logo: string;
  extra: Json;
  exists: number;
}

/** The node removes these from a name, which would then differ at each call. */
const controls = /[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;

export async function readProfile(call: Call, channel: Channel): Promise<ProfileRow> {
  const { channels } = await call.read<{ channels: ProfileRow[] }>('/channel/get', {
    channels: [channel],
  });
  if (!channels[0]) throw new TypeError('this is not the id of a user or a group');
  return channels[0];
}

export const profileOf = (row: Pick<ProfileRow, 'name' | 'logo' | 'extra'>): Profile => ({
  name: row.name,
  picture: row.logo,
  extra: row.extra,
});

/** Returns the wanted fields that `row` does not have yet, or nothing if there is none. */
function differences(row: Json, wanted: Json): Json | undefined {
  const changed = Object.entries(wanted).filter(
    ([name, value]) => value !== undefined && toJson(value) !== toJson(row[name] ?? 0),
  );
  return changed.length > 0 ? Object.fromEntries(changed) : undefined;
}

/** Returns the fields of `/channel/profile`. `null` means omitted. */
export const profileFieldsOf = (x: Partial<Profile>): Json => ({
  name: optionalText('name', x.name ?? undefined)?.replace(controls, ''),
  logo: optionalText('picture', x.picture ?? undefined),
  extra: optionalObject('extra', x.extra ?? undefined),
});

export async function writeProfile(
  call: Call,
  channel: Channel,
  row: ProfileRow,
  fields: Json,
): Promise<void> {
  const changed = differences(row, fields);
  if (changed) await call.write('/channel/profile', { ...channel, ...changed });
}

export const profileKeys = ['name', 'picture', 'extra'];
