// Keeps the manager token away from the proxy that a variable such as HTTP_PROXY names.
//
// `fetch` of Bun and Deno follows these variables, and so can their `node:http`. No option turns
// that off in all their versions. So if such a variable is set, this file writes HTTP to a socket.
import { utf8 } from './encoding.js';

interface Runtime {
  Bun?: unknown;
  Deno?: {
    env?: { get(name: string): string | undefined };
    permissions?: { querySync?(x: { name: 'env'; variable: string }): { state: string } };
  };
  process?: { env?: Record<string, string | undefined>; execArgv?: string[] };
  [dispatcher: symbol]: object | undefined;
}

interface Socket {
  on(event: 'data', listener: (part: Uint8Array) => void): void;
  on(
    event: 'connect' | 'secureConnect' | 'error' | 'end' | 'close',
    listener: (error?: Error) => void,
  ): void;
  write(part: Uint8Array): void;
  destroy(error?: Error): void;
  getPeerCertificate(): object;
  destroyed: boolean;
}

interface SocketModule {
  connect(options: object): Socket;
  checkServerIdentity(host: string, certificate: object): Error | undefined;
}

const variables = ['http_proxy', 'https_proxy', 'all_proxy'].flatMap((x) => [x, x.toUpperCase()]);

/** True if the global `fetch` may send a request to the proxy of a variable. */
export function mayUseProxy(): boolean {
  const runtime = globalThis as unknown as Runtime;
  const { env = {}, execArgv = [] } = runtime.process ?? {};
  // Deno follows a variable even if the program may not read it.
  const isHidden = (variable: string) =>
    (runtime.Deno?.permissions?.querySync?.({ name: 'env', variable }).state ?? 'granted') !==
    'granted';
  if (!variables.some((x) => isHidden(x) || (runtime.Deno?.env?.get(x) ?? env[x]))) return false;
  if (runtime.Bun || runtime.Deno) return true;
  // Node.js follows the variables only if the program asks for that, in one of these ways.
  const dispatchers = [1, 2].map((x) => runtime[Symbol.for(`undici.globalDispatcher.${x}`)]);
  return (
    env.NODE_USE_ENV_PROXY === '1' ||
    [...execArgv, env.NODE_OPTIONS].join().includes('--use-env-proxy') ||
    dispatchers.some((x) => x?.constructor.name.includes('Proxy'))
  );
}

async function connect({ protocol, hostname, port }: URL): Promise<Socket> {
  const isSecure = protocol === 'https:';
  // The variable hides the import from bundlers.
  const name = isSecure ? 'node:tls' : 'node:net';
  const module = (await import(/* webpackIgnore: true */ /* @vite-ignore */ name)) as SocketModule;
  const host = hostname.replace(/^\[|\]$/g, '');
  const servername = /:|^[\d.]+$/.test(host) ? undefined : host;
  const socket = module.connect({ host, port: Number(port || (isSecure ? 443 : 80)), servername });
  // For an IP address, Bun 1.2 accepts the certificate of any host.
  if (!servername && 'Bun' in globalThis)
    socket.on('secureConnect', () => {
      const error = module.checkServerIdentity(host, socket.getPeerCertificate());
      if (error) socket.destroy(error);
    });
  return socket;
}

type Bytes = Uint8Array<ArrayBuffer>;

/** Reads a response from its start. Each method throws if the response ends too early. */
class Reader {
  constructor(public rest: Bytes) {}

  take(size: number): Bytes {
    if (!(size >= 0 && size <= this.rest.length)) throw new Error('the response is incomplete');
    const part = this.rest.subarray(0, size);
    this.rest = this.rest.subarray(size);
    return part;
  }

  line(): string {
    const line = this.take(this.rest.indexOf(0x0a));
    this.take(1);
    return String.fromCharCode(...line).trim();
  }

  chunks(): Bytes[] {
    const parts = [];
    for (let size; (size = parseInt(this.line(), 16)) !== 0; this.line())
      parts.push(this.take(size));
    return parts;
  }
}

function responseIn(reader: Reader): Response {
  const status = Number(/^HTTP\/1\.[01] (\d{3})/.exec(reader.line())?.[1]);
  if (!status) throw new Error('the response is not HTTP');
  const headers = new Headers();
  for (let line; (line = reader.line());) {
    const colon = line.indexOf(':');
    headers.append(line.slice(0, colon), line.slice(colon + 1));
  }
  if (status < 200) return responseIn(reader);
  if ([204, 205, 304].includes(status)) return new Response(null, { status, headers });
  const parts = /chunked/i.test(headers.get('transfer-encoding') ?? '')
    ? reader.chunks()
    : [reader.take(Number(headers.get('content-length') ?? reader.rest.length))];
  return new Response(new Blob(parts), { status, headers });
}

function headOf(url: URL, init: RequestInit, bodyBytes: number): Uint8Array {
  const headers = new Headers(init.headers);
  headers.set('host', url.host);
  headers.set('connection', 'close');
  if (init.method !== 'GET') headers.set('content-length', String(bodyBytes));
  const lines = [...headers].map(([name, value]) => `${name}: ${value}\r\n`);
  return utf8(`${init.method} ${url.pathname}${url.search} HTTP/1.1\r\n${lines.join('')}\r\n`);
}

/** Makes one request on a connection of its own. It follows no redirect. */
export async function fetchDirectly(
  address: string,
  init: RequestInit,
  onProgress?: () => void,
): Promise<Response> {
  const url = new URL(address);
  const body = new Uint8Array(await new Response(init.body).arrayBuffer());
  const head = headOf(url, init, body.length);
  const socket = await connect(url);
  const parts: Bytes[] = [];
  const failure = await new Promise<unknown>((resolve) => {
    socket.on('data', (part) => {
      parts.push(part as Bytes);
      onProgress?.();
    });
    for (const event of ['error', 'end', 'close'] as const) socket.on(event, resolve);
    init.signal?.addEventListener('abort', resolve);
    if (init.signal?.aborted) resolve(undefined);
    // No byte may leave before the certificate is checked.
    socket.on(url.protocol === 'https:' ? 'secureConnect' : 'connect', () => {
      if (!socket.destroyed) for (const part of [head, body]) socket.write(part);
    });
  });
  socket.destroy();
  init.signal?.throwIfAborted();
  // A server can reject a request, and reset the connection before it has read the body.
  if (failure instanceof Error && parts.length === 0) throw failure;
  return responseIn(new Reader(new Uint8Array(await new Blob(parts).arrayBuffer())));
}
