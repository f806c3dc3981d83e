// Signs login tokens for jindou. See docs/back-end/jwt-login.md.
import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { basename } from 'node:path';

// Replace this: return the uid of the request's verified session, never one that the caller names.
const userOfSession = async () => undefined;

export function sign(uid) {
  const line = readFileSync(process.env.JWT_SECRET_FILE, 'utf8').trim().split('\n')[0].trim();
  const secret = line.replace(/^literal:\s*/, '');
  const now = Math.floor(Date.now() / 1000);
  const text = [{ alg: 'HS256', typ: 'JWT' }, { sub: uid, iat: now, exp: now + 3600 }]
    .map((x) => Buffer.from(JSON.stringify(x)).toString('base64url')).join('.');
  return `${text}.${createHmac('sha256', secret).update(text).digest('base64url')}`;
}

export const signer = (userOf) => createServer(async (request, response) => {
  const uid = request.url === '/token' && await (async () => userOf(request))().catch(console.error);
  response.writeHead(uid ? 200 : 401, { 'content-type': 'application/json', 'cache-control': 'no-store' });
  response.end(JSON.stringify(uid ? { uid, token: sign(uid) } : { error: 'not logged in' }));
});

if (basename(process.argv[1] ?? '') === 'signer.mjs') {
  if (process.argv[2]) console.log(sign(process.argv[2]));
  else signer(userOfSession).listen(process.env.PORT ?? 3000, '127.0.0.1');
}
