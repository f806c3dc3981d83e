// The errors that name a likely mistake in the set-up. None of them contains a token.
import { ChatError } from './chat_error.js';
import { retryAfterMs } from './logic/backoff.js';
import { objectIn, textOr } from './logic/payloads.js';

const jwtForm = /^[\w=-]+\.[\w=-]+\.[\w=-]*$/;

const setupError = (code: string, message: string) => new ChatError(0, code, message, 0, true);

/** Without a network, a failed request says nothing about the set-up. */
export const mayBeOnline = (): boolean => globalThis.navigator?.onLine !== false;

export const tokenFailure = (cause: string): ChatError =>
  new ChatError(0, 'no_token', `the token function has failed: ${cause}`, 0, mayBeOnline());

function flawOf(value: unknown, needsJwt: boolean): string | undefined {
  if (typeof value === 'object' && value)
    return 'an object. It must return only the token, as a string';
  if (typeof value !== 'string')
    return `${value === null ? 'null' : typeof value}. It must return the token as a string`;
  const text = value.trim();
  if (!text) return 'an empty string';
  if (!needsJwt || jwtForm.test(text)) return undefined;
  if (/^["{[]/.test(text)) return 'JSON. It must return only the token';
  if (text.startsWith('<')) return 'HTML. Check the URL from which it gets the token';
  return /^bearer /i.test(text)
    ? 'a text that begins with "Bearer". It must return only the token'
    : 'a text that is not a JWT. A stored token needs options.uid';
}

/** Returns the token in the result of the token function, or throws. */
export function tokenIn(value: unknown, needsJwt: boolean): string {
  const flaw = flawOf(value, needsJwt);
  if (flaw) throw setupError('no_token', `the token function has returned ${flaw}`);
  return (value as string).trim();
}

export const uidUnknown = (): ChatError =>
  setupError('no_token', 'the node has not named the user of the token. Pass options.uid');

export const notTheApi = (address: string): string =>
  `${address} does not answer as the client ` +
  'API of jindou. Check that the URL leads to client-api.addr, and has no further path';

/** Returns the error of a response. `untried` is its address, until a node has executed a call. */
export function refusal(
  path: string,
  response: Response,
  text: string,
  now: number,
  untried?: string,
) {
  const { status, headers } = response;
  const { code, msg } = objectIn(text) ?? {};
  const foreign = status === 404 || status === 405 || (!code && status < 500 && status !== 429);
  const advice =
    foreign && untried !== undefined
      ? `. ${notTheApi(untried)}`
      : status === 401
        ? '. The node has rejected the token'
        : '';
  return new ChatError(
    status,
    textOr(code, 'unknown'),
    `${path}: ${textOr(msg, `status ${status}`)}${advice}`,
    retryAfterMs(headers.get('Retry-After'), now),
    !!advice,
  );
}

/** `answers` finds out whether a server responds, even if the page may not read the response. */
export async function unreachable(
  address: string,
  cause: string,
  answers: () => Promise<boolean>,
): Promise<ChatError> {
  const page = globalThis.location as Location | undefined;
  const text = (advice: string) =>
    setupError('network', `cannot reach ${address} (${cause}). ${advice}`);
  const absolute = /^https?:\/\//i.test(address);
  if (!absolute && !(page && /^(\/|$)/.test(address)))
    return text('The URL of the client API must begin with http:// or https://');
  if (page && absolute && !`${address}/`.startsWith(`${page.origin}/`) && (await answers())) {
    return text(
      `The server responds, but does not allow this page (CORS). Add ${page.origin} to ` +
        'client-api.origins, and check that the URL leads to client-api.addr',
    );
  }
  if (page?.protocol === 'https:' && /^http:/i.test(address))
    return text('A page with HTTPS needs a URL with https://');
  return text(
    'Check the URL, its certificate, and that the node runs with client-api.addr' +
      (page ? '. A Content-Security-Policy must allow it in connect-src' : ''),
  );
}

export const noSocket = (url: string, cause = ''): ChatError =>
  setupError(
    'network',
    `no login at ${url || 'an empty address'}${cause && ` (${cause})`}. ` +
      'Check options.socketUrl, or gateway.external-ws-addr and gateway.external-wss-addr, ' +
      'and that a proxy passes WebSockets',
  );

export const loginRejected = (uid: string): ChatError =>
  new ChatError(
    401,
    'unauthorized',
    `the node has rejected the login of "${uid}" with reason 2 (AuthFail), but its client API ` +
      'accepts the token. Check that the WebSocket leads to the same node',
    0,
    true,
  );
