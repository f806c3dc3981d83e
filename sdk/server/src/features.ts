// Asks the cluster what it can do.
import type { Json } from './encoding.js';
import { JindouError } from './errors.js';
import type { Call } from './transport.js';

const needs = {
  card_versions: 'keepPresses: false needs release 0.9.0 and `upgrade finalize`',
  cards: 'buttons need release 0.8.0, `upgrade finalize`, and 1200 in moderation.reserved-types',
  lines:
    'a line to one user needs release 0.8.0, `upgrade finalize`, and 1100 in ' +
    'moderation.reserved-types',
  once: 'idempotencyKey and keepUnread need release 0.7.0 and `upgrade finalize`',
  pressable_by: 'pressableBy needs release 0.10.0 and `upgrade finalize`',
  stream_stop: 'stoppableBy needs release 0.8.0 and `upgrade finalize`',
  team_inbox: 'unread needs release 0.9.0 and `upgrade finalize`',
  threads: 'threads need release 0.8.0 and `upgrade finalize`',
};

export type Feature = keyof typeof needs;

/** Only a missing feature is asked for again, because an upgrade can add it. */
export async function hasFeature(call: Call, name: Feature): Promise<boolean> {
  const { features } = call.nodes;
  if (features.has(name)) return true;
  const found = await call.read<Json>('/features', {}).catch((error: unknown): Json => {
    if (error instanceof JindouError && error.status === 404) return {};
    throw error;
  });
  for (const x of Object.keys(needs)) if (found[x] === 1) features.add(x);
  return features.has(name);
}

/** Without this check, a node would accept the request and ignore what it does not know. */
export async function needFeature(call: Call, name: Feature): Promise<void> {
  if (!(await hasFeature(call, name))) throw new JindouError(needs[name], 'final', 'needs_upgrade');
}
