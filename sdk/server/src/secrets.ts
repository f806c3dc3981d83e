import { optionalText } from './arguments.js';
import { toBase64, utf8 } from './encoding.js';

/** Takes a secret or the content of a secret file, in which the first line counts. */
export function secretIn(name: string, text: unknown): string {
  const [line = ''] = (optionalText(name, text) ?? '').trim().split('\n');
  return line.replace(/^literal:/, '').trim();
}

/** Node.js 18 has no global `crypto`. The variable hides the import from bundlers. */
export async function webCrypto(): Promise<Crypto> {
  if (typeof crypto !== 'undefined') return crypto;
  const name = 'node:crypto';
  const module: unknown = await import(/* webpackIgnore: true */ /* @vite-ignore */ name);
  return (module as { webcrypto: Crypto }).webcrypto;
}

export const randomId = async () => (await webCrypto()).randomUUID();

async function keyOf(secret: string) {
  const { subtle } = await webCrypto();
  const hmac = { name: 'HMAC', hash: 'SHA-256' };
  const key = await subtle.importKey('raw', utf8(secret), hmac, false, ['sign', 'verify']);
  return { subtle, key };
}

/** Checks an HMAC-SHA256 in constant time. */
export async function isSigned(secret: string, data: BufferSource, hex: string): Promise<boolean> {
  const { subtle, key } = await keyOf(secret);
  const mac = Uint8Array.from(hex.match(/../g) ?? [], (x) => parseInt(x, 16));
  return subtle.verify('HMAC', key, mac, data);
}

const base64Url = (bytes: Uint8Array) =>
  toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

export async function signJwt(secret: string, claims: object): Promise<string> {
  const { subtle, key } = await keyOf(secret);
  const parts = [{ alg: 'HS256', typ: 'JWT' }, claims];
  const text = parts.map((x) => base64Url(utf8(JSON.stringify(x)))).join('.');
  return `${text}.${base64Url(new Uint8Array(await subtle.sign('HMAC', key, utf8(text))))}`;
}
