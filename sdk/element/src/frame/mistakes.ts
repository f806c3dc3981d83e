// Checks the attributes, and names the mistakes of a set-up in the browser's console.
import { features } from './host';

/** A text that changes at each attempt must not fill the console. */
const linesMax = 20;

/** Splits an attribute that is a list. */
export const wordsIn = (text: string) => text.split(/[\s,]+/).filter((x) => x);

/** The error of a host page's function can quote a token. */
const withoutTokens = (text: string) => text.replace(/eyJ[\w-]{8,}[\w.-]*/g, '[token]');

/** Returns a function that prints each mistake once, although the client keeps trying. */
export function mistakePrinter(): (text: string) => void {
  const printed = new Set<string>();
  return (text) => {
    const line = withoutTokens(text);
    // Each call fails under its own path, and the node's reason can have a time.
    const key = line.replace(/^\/\S+: /, '').replace(/(status \d+|https?:\S+)|\d+/g, '$1');
    if (!printed.has(key) && printed.size < linesMax) {
      printed.add(key);
      console.error(`jindou-chat: ${line}`);
    }
  };
}

/** Returns the URLs in the attribute `server`, or nothing if one of them is invalid. */
export function urlsIn(server: string): string[] | undefined {
  try {
    return server.split(/[\s,]+/).map((x) => new URL(x, document.baseURI).href);
  } catch {
    return undefined;
  }
}

/** Says why an element with these settings cannot connect. */
export function mistakeIn(server: string, tokenUrl: string, getToken: unknown): string | undefined {
  if (!server) return 'the attribute "server" is missing. Set it to the URL of the client API';
  if (!urlsIn(server)?.every((x) => /^https?:/.test(x)))
    return 'the attribute "server" must be the URL of the client API, with https:// or http://';
  if (getToken && typeof getToken !== 'function')
    return 'the property getToken must be a function that returns a token';
  return getToken || tokenUrl
    ? undefined
    : 'the attribute "token-url" is missing. Set it, or the property getToken';
}

/** Says which choice of the host page has no effect. `lost` is a property that is an attribute. */
export function ignoredChoice(without: string, lost?: string): string | undefined {
  const unknown = wordsIn(without).find((x) => !features.some((name) => name === x));
  if (lost)
    return (
      `${lost} was set as an attribute, but must be a property. ` +
      'Import the element before your framework renders it, or set the property through a ref'
    );
  return unknown && `the attribute "without" has "${unknown}". It knows: ${features.join(' ')}`;
}
