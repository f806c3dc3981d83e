// The calls to server.mjs.

export interface Listing {
  readonly id: string;
  readonly emoji: string;
  readonly title: string;
  readonly price: number;
  readonly shop: string;
}

export interface Person {
  readonly uid: string;
  readonly name: string;
}

export interface Market {
  readonly server: string;
  readonly users: readonly string[];
  readonly listings: readonly Listing[];
  /** A buyer has no shop and no colleagues. */
  readonly shop?: string;
  readonly colleagues: readonly Person[];
}

export const user = new URLSearchParams(location.search).get('user') ?? 'alice';

export async function call<Result>(
  method: string, name: string, query: Record<string, string> = {},
): Promise<Result> {
  const response = await fetch(`/api/${name}?${new URLSearchParams({ user, ...query })}`, { method });
  if (!response.ok)
    throw new Error(response.status === 409 ? 'Somebody else has changed the ticket.'
      : `The request has failed with status ${response.status}.`);
  return await response.json() as Result;
}
