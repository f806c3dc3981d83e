// Signs login tokens for jindou, and deletes accounts. See docs/back-end/jwt-login.md.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { basename } from 'node:path';
import { Jindou } from '@jindou/server';

// Replace this: return the uid of the request's verified session, never one that the caller names.
const userOfSession = async () => undefined;

// Replace this too: mark the account in your database, because a restart empties this set.
const deleted = new Set();

const { JINDOU_API = 'http://127.0.0.1:5001', JWT_SECRET_FILE, MANAGER_TOKEN_FILE } = process.env;
const [jwtSecret, token] = [JWT_SECRET_FILE, MANAGER_TOKEN_FILE].map((x) => x && readFileSync(x, 'utf8'));
const chat = new Jindou(JINDOU_API, { token, jwtSecret });

async function answer(request, userOf) {
  const deletes = request.method === 'DELETE' && request.url === '/account';
  const uid = (deletes || request.url === '/token') && await (async () => userOf(request))().catch(console.error);
  if (!uid || (deleted.has(uid) && !deletes)) return [401, { error: 'not logged in' }];
  if (!deletes) return [200, { uid, token: await chat.token(uid) }];
  deleted.add(uid);
  return chat.users.erase(uid, { keepReports: true }).then(() => [200, { uid }], (error) => {
    console.error(error);
    return [502, { error: 'the data is not erased yet, try again' }];
  });
}

export const signer = (userOf) => createServer(async (request, response) => {
  const [status, body] = await answer(request, userOf).catch((error) => {
    console.error(error); // For example, an e-mail address is no uid.
    return [500, { error: 'no token' }];
  });
  response.writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' });
  response.end(JSON.stringify(body));
});

if (basename(process.argv[1] ?? '') === 'signer.mjs') {
  if (process.argv[2]) console.log(await chat.token(process.argv[2]));
  else signer(userOfSession).listen(process.env.PORT ?? 3000, '127.0.0.1');
}
