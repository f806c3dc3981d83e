// The web server of the marketplace. It signs tokens, and decides who may do what. See README.md.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Jindou, WebhookError } from '@jindou/server';

import { Desk, listings, names, shopOf, staffOf } from './desk.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const {
  JINDOU_DATA = join(here, '../../data'),
  JINDOU_API = 'http://127.0.0.1:5001',
  JINDOU_CLIENT_API = 'http://127.0.0.1:5002',
  JINDOU_SOCKET = `${JINDOU_CLIENT_API.replace(/^http/, 'ws')}/socket`,
  ADDRESS = '127.0.0.1:8080',
} = process.env;
const secret = (name) => readFileSync(join(JINDOU_DATA, name), 'utf8');
const chat = new Jindou(JINDOU_API,
  { token: secret('manager.token'), jwtSecret: secret('jwt.secret'), webhookSecret: secret('webhook.secret') });
const desk = new Desk(chat);

/** The shops that have left. */
const gone = new Set();
const users = () => [...names.keys()].filter((x) => !gone.has(shopOf(x)));
const offers = () => listings.filter((x) => !gone.has(x.shop));
const notFound = [404, { error: 'not found' }];

async function answerBuyer(route, query, uid) {
  const listing = offers().find(({ id }) => id === query.get('listing'));
  if (listing && route === 'GET /api/chat')
    return [200, { group: await desk.find(listing, uid) }];
  if (listing && route === 'POST /api/chat')
    return [200, { group: await desk.open(listing, uid) }];
  // With the key of the page, a second click orders nothing.
  const key = query.get('key') ?? '';
  if (listing && route === 'POST /api/order' && /^\w{1,64}$/.test(key))
    return [200, { group: await desk.order(listing, uid, `buy-${key}`) }];
  return notFound;
}

async function answerStaff(route, query, uid) {
  const shop = shopOf(uid);
  if (route === 'POST /api/leave') {
    // From here on, its staff get no tokens, and buyers open no tickets.
    gone.add(shop);
    await desk.eraseShop(shop);
    return [200, {}];
  }
  const group = query.get('group') ?? '';
  const action = new Map([
    ['POST /api/offer', () => desk.offer(shop, group)],
    ['POST /api/assign', () => desk.assign(shop, group, query.get('agent'), query.get('from') || undefined)],
    ['POST /api/close', () => desk.change(shop, group, { closed: true })],
    ['POST /api/reopen', () => desk.change(shop, group, { closed: false })],
  ]).get(route);
  if (!action)
    return notFound;
  return await action() ? [200, {}] : [409, { error: 'the ticket has changed, or does not exist' }];
}

/** Returns the status and the JSON body. */
async function answer(route, query, request) {
  if (route === 'POST /webhook') {
    for (const message of (await chat.webhooks.parse(request)).messages)
      await desk.receive(message);
    return [200, {}];
  }
  // For this example only. Your product must take the user from its own login session.
  const uid = query.get('user');
  if (!users().includes(uid))
    return [401, { error: 'not logged in' }];
  if (route === 'GET /api/token')
    return [200, { token: await chat.token(uid, { name: names.get(uid) }) }];
  const shop = shopOf(uid);
  if (route === 'GET /api/market') {
    const colleagues = staffOf(shop).filter((x) => x !== uid).map((x) => ({ uid: x, name: names.get(x) }));
    return [200, { server: JINDOU_CLIENT_API, users: users(), listings: offers(), shop, colleagues }];
  }
  return (shop ? answerStaff : answerBuyer)(route, query, uid);
}

const read = (path) => readFileSync(join(here, path), 'utf8');
const files = new Map([
  ['/', ['text/html', read('public/index.html').replace('{server}', JINDOU_CLIENT_API)]],
  ['/style.css', ['text/css', read('public/style.css')]],
  ['/main.js', ['text/javascript', read('build/main.js')]],
]);
const policy = `default-src 'self'; script-src 'self' ${JINDOU_CLIENT_API}; `
  + `img-src 'self' data: ${JINDOU_CLIENT_API}; media-src blob: ${JINDOU_CLIENT_API}; `
  + `connect-src 'self' ${JINDOU_CLIENT_API} ${JINDOU_SOCKET}`;

const [host, port] = ADDRESS.split(':');
createServer(async (request, response) => {
  const [path, query] = request.url.split('?');
  if (files.has(path)) {
    const [type, text] = files.get(path);
    response.writeHead(200, { 'content-type': `${type}; charset=utf-8`,
      'content-security-policy': policy }).end(text);
    return;
  }
  const [status, body] = await answer(`${request.method} ${path}`, new URLSearchParams(query), request)
    .catch((error) => {
      if (error instanceof WebhookError)
        return [401, { error: error.message }];
      console.error(error);
      return [502, { error: 'the chat server has failed' }];
    });
  response.writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' })
    .end(JSON.stringify(body));
}).listen(Number(port), host, () => console.log(`Open http://${ADDRESS}/?user=alice`));
