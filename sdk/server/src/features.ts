// Asks the cluster what it can do.
import type { Json } from './encoding.js';
import { JindouError } from './errors.js';
import type { Call } from './transport.js';

const needs = {
  cards: 'buttons need 1200 in moderation.reserved-types',
  lines: 'a line to one user needs 1100 in moderation.reserved-types',
};

export type Feature = keyof typeof needs;

/**
 * Without this check, a node would store a message that clients do not trust. Only a missing
 * feature is asked for again, because the operator can add it.
 */
export async function needFeature(call: Call, name: Feature): Promise<void> {
  const { features } = call.nodes;
  if (features.has(name)) return;
  if ((await call.read<Json>('/features', {}))[name] !== 1)
    throw new JindouError(needs[name], 'final', 'needs_option');
  features.add(name);
}
