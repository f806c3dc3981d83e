// Signs login tokens for jindou, and deletes accounts. See docs/back-end/jwt-login.md.
import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { basename } from 'node:path';

// Replace this: return the uid of the request's verified session, never one that the caller names.
const userOfSession = async () => undefined;

// Replace this too: mark the account in your database, because a restart empties this set.
const deleted = new Set();

const secretIn = (file) =>
  readFileSync(file, 'utf8').trim().split('\n')[0].trim().replace(/^literal:\s*/, '');

export function sign(uid) {
  const secret = secretIn(process.env.JWT_SECRET_FILE);
  const now = Math.floor(Date.now() / 1000);
  const text = [{ alg: 'HS256', typ: 'JWT' }, { sub: uid, iat: now, exp: now + 3600 }]
    .map((x) => Buffer.from(JSON.stringify(x)).toString('base64url')).join('.');
  return `${text}.${createHmac('sha256', secret).update(text).digest('base64url')}`;
}

async function deleteAccount(uid) {
  deleted.add(uid);
  // The erasure revokes only the tokens of earlier seconds.
  await new Promise((resolve) => setTimeout(resolve, 1000));
  const { JINDOU_API = 'http://127.0.0.1:5001', MANAGER_TOKEN_FILE } = process.env;
  const { ok, status } = await fetch(`${JINDOU_API}/user/erase`, {
    method: 'POST', headers: { token: secretIn(MANAGER_TOKEN_FILE) },
    body: JSON.stringify({ uid, keep_ban: 1, keep_reports: 1 }), signal: AbortSignal.timeout(30_000) });
  if (!ok) throw new Error(`/user/erase has returned status ${status}`);
}

async function answer(request, userOf) {
  const deletes = request.method === 'DELETE' && request.url === '/account';
  const uid = (deletes || request.url === '/token') && await (async () => userOf(request))().catch(console.error);
  if (!uid || (deleted.has(uid) && !deletes)) return [401, { error: 'not logged in' }];
  if (!deletes) return [200, { uid, token: sign(uid) }];
  return deleteAccount(uid).then(() => [200, { uid }], (error) => {
    console.error(error);
    return [502, { error: 'the data is not erased yet, try again' }];
  });
}

export const signer = (userOf) => createServer(async (request, response) => {
  const [status, body] = await answer(request, userOf);
  response.writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' });
  response.end(JSON.stringify(body));
});

if (basename(process.argv[1] ?? '') === 'signer.mjs') {
  if (process.argv[2]) console.log(sign(process.argv[2]));
  else signer(userOfSession).listen(process.env.PORT ?? 3000, '127.0.0.1');
}
