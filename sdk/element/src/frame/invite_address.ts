// Puts the token of an invitation into the address of a page, and takes it out again.

const tokenPattern = /[#?&]jindou-invite=([\w-]+)/;

/** A router reads the part of the fragment before `?`, so the token comes after it. */
function withToken(address: string): string {
  const fragment = /#(.+)/.exec(address)?.[1];
  if (!fragment) return `${address.replace(/#$/, '')}#jindou-invite={token}`;
  return `${address}${fragment.includes('?') ? '&' : '?'}jindou-invite={token}`;
}

export const tokenIn = (hash: string): string => tokenPattern.exec(hash)?.[1] ?? '';

/** Returns the fragment without the token. */
export const withoutToken = (hash: string): string =>
  hash.replace(/([#?&])jindou-invite=[\w-]+(&?)/, (_, before: string, after) =>
    after ? before : '',
  );

/**
 * Returns the address of new links, with `{token}` in it, or '' if it is unknown. A query can
 * choose the page, but can also have secrets. So can a fragment that is no plain route.
 */
export function inviteLinkOf(chosen: string, page?: Pick<URL, 'href' | 'search' | 'hash'>): string {
  if (chosen) return chosen.includes('{token}') ? chosen : withToken(chosen);
  if (!page || page.search) return '';
  const { origin, pathname } = new URL(page.href);
  const route = withoutToken(page.hash);
  return /^(#!?\/[^?&=]*)?$/.test(route) ? withToken(origin + pathname + route) : '';
}
