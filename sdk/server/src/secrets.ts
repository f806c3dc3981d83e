import { optionalText } from './arguments.js';
import { toBase64, utf8 } from './encoding.js';

/** Takes a secret or the content of a secret file, in which the first line counts. */
export function secretIn(name: string, text: unknown): string {
  const [line = ''] = (optionalText(name, text) ?? '').trim().split('\n');
  return line.replace(/^literal:/, '').trim();
}

function keyOf(secret: string): Promise<CryptoKey> {
  const hmac = { name: 'HMAC', hash: 'SHA-256' };
  return crypto.subtle.importKey('raw', utf8(secret), hmac, false, ['sign', 'verify']);
}

/** Checks an HMAC-SHA256 in constant time. */
export async function isSigned(secret: string, data: BufferSource, hex: string): Promise<boolean> {
  const mac = Uint8Array.from(hex.match(/../g) ?? [], (x) => parseInt(x, 16));
  return crypto.subtle.verify('HMAC', await keyOf(secret), mac, data);
}

const base64Url = (bytes: Uint8Array) =>
  toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

export async function signJwt(secret: string, claims: object): Promise<string> {
  const parts = [{ alg: 'HS256', typ: 'JWT' }, claims];
  const text = parts.map((x) => base64Url(utf8(JSON.stringify(x)))).join('.');
  const mac = await crypto.subtle.sign('HMAC', await keyOf(secret), utf8(text));
  return `${text}.${base64Url(new Uint8Array(mac))}`;
}
