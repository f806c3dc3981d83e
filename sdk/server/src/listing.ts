import { checked } from './arguments.js';
import type { Nodes } from './transport.js';

const pageSize = 1000;

export async function* listIds<Field extends string>(
  nodes: Nodes,
  path: string,
  field: Field,
  prefix: string,
): AsyncGenerator<string> {
  // Only '' lists all. A missing value must not, because the caller may erase what it gets.
  if (prefix !== '') checked('prefix', prefix);
  let after: string | undefined;
  do {
    const body = { prefix, after, limit: pageSize };
    const page = await nodes.read<Record<Field, string[]> & { next?: string }>(path, body);
    yield* page[field];
    after = page.next;
  } while (after !== undefined);
}
