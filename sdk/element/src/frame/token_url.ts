// Gets a token from `token-url`, and names the cause if that fails.

/** The client gives up on a token after 10 seconds, and the cause must be known before that. */
const tokenWaitMs = 9500;

const jwtForm = /^eyJ[\w-]+\.[\w-]+\.[\w-]*$/;

const expected = 'It must respond with {"token":"..."} or with the JWT alone';

/** Its message has nothing of the response's body or of a query, because they can hold a token. */
export class TokenFailure extends Error {
  /** A `visitor` is not logged in. A `mistake` is worth a line in the console. */
  constructor(
    message: string,
    readonly kind: { visitor?: boolean; mistake?: boolean },
  ) {
    super(message);
  }
}

function pathOf(address: string): string {
  const { origin, pathname } = new URL(address);
  return origin + pathname;
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function tokenIn(body: string): string | undefined {
  const json = jsonIn(body);
  const { token } = (json ?? {}) as { token?: unknown };
  if (typeof token === 'string' && token) return token;
  const bare = typeof json === 'string' ? json : body.trim();
  return jwtForm.test(bare) ? bare : undefined;
}

function kindOfBody(body: string): string {
  const json = jsonIn(body);
  if (typeof json === 'object' && json) {
    const names = Object.keys(json)
      .filter((x) => /^[a-z_]{1,20}$/i.test(x))
      .slice(0, 8);
    return `JSON without a text in the field "token" (its fields: ${names.join(', ') || 'none'})`;
  }
  if (body.trimStart().startsWith('<'))
    return 'HTML, perhaps a login page or the start page of your application';
  return body.trim() ? 'a text that is not a JWT' : 'an empty body';
}

function failureOfResponse(url: URL, response: Response, body: string): TokenFailure {
  const { status } = response;
  const at = `(${pathOf(url.href)})`;
  const mistake = (text: string, visitor = false) =>
    new TokenFailure(`token-url ${text}`, { mistake: true, visitor });
  if (status === 401 && url.origin === location.origin)
    return new TokenFailure('token-url has status 401', { visitor: true });
  if (status === 401) {
    return mistake(
      `has status 401 ${at}. It has another origin than the page, so it gets no ` +
        'cookies. If the user is logged in, use getToken instead',
      true,
    );
  }
  if (response.redirected) {
    return mistake(
      `${at} redirects to ${pathOf(response.url)}, which has status ${status} and no ` +
        'token. If nobody is logged in, respond with status 401 and not with a login page',
      true,
    );
  }
  if (status === 403)
    return mistake(`has status 403 ${at}. If nobody is logged in, respond with status 401`, true);
  if (!response.ok)
    return mistake(`has status ${status} ${at}. Check that your back end serves GET at this URL`);
  return mistake(`${at} has responded with ${kindOfBody(body)}. ${expected}`);
}

/** A browser does not tell a script why a request has failed, but two more requests show it. */
async function failureOfRequest(url: URL, signal: AbortSignal): Promise<TokenFailure> {
  const at = `token-url (${pathOf(url.href)})`;
  const probe = (options: RequestInit) =>
    fetch(url, { cache: 'no-store', signal, ...options }).catch(() => undefined);
  if (signal.aborted) return new TokenFailure(`${at} has not responded in time`, { mistake: true });
  if ((await probe({ redirect: 'manual' }))?.type === 'opaqueredirect') {
    return new TokenFailure(
      `${at} redirects to another origin, probably to a login page. If ` +
        'nobody is logged in, respond with status 401',
      { mistake: true, visitor: true },
    );
  }
  if (url.origin !== location.origin && (await probe({ mode: 'no-cors' }))) {
    return new TokenFailure(
      `${at} has another origin, and does not allow ${location.origin} ` +
        '(CORS). Serve it from the origin of the page, or add the header ' +
        'Access-Control-Allow-Origin',
      { mistake: true },
    );
  }
  return new TokenFailure(
    `${at} cannot be reached. Check the URL, and connect-src in the page's ` +
      'Content-Security-Policy',
    { mistake: navigator.onLine },
  );
}

/** Fails with `TokenFailure`. */
export async function fetchToken(address: string): Promise<string> {
  let url: URL;
  try {
    url = new URL(address, document.baseURI);
  } catch {
    throw new TokenFailure('token-url is not a valid URL', { mistake: true });
  }
  const signal = AbortSignal.timeout(tokenWaitMs);
  const { response, body } = await fetch(url, {
    cache: 'no-store',
    headers: { Accept: 'application/json' },
    signal,
  })
    .then(async (x) => ({ response: x, body: await x.text() }))
    .catch(async () => {
      throw await failureOfRequest(url, signal);
    });
  const token = response.ok ? tokenIn(body) : undefined;
  if (!token) throw failureOfResponse(url, response, body);
  return token;
}
