// The back end of the marketplace. It signs tokens, opens a chat for each listing and buyer, and
// sends the order cards. See README.md.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Jindou } from '@jindou/server';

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
  { token: secret('manager.token'), jwtSecret: secret('jwt.secret') });

/** With `moderation.on`, the node rejects the types from 1000 to 2000 if a client sends them. */
const orderType = 1500;

// A real marketplace has these in its database.
const names = new Map([['alice', 'Alice Liddell'], ['bob', 'Bob Cratchit'], ['sam', 'Sam Weller']]);
const listings = [
  { id: 'bike', emoji: '🚲', title: 'City bike', price: 180, seller: 'sam' },
  { id: 'guitar', emoji: '🎸', title: 'Electric guitar', price: 240, seller: 'sam' },
  { id: 'camera', emoji: '📷', title: 'Film camera', price: 95, seller: 'bob' },
];

/** Two users can talk about several listings, so each chat is a group of two. */
async function openChat(listing, buyer) {
  const group = `listing-${listing.id}-${buyer}`;
  await chat.groups.set(group,
    { name: `${listing.title}: ${names.get(buyer)}`, members: [buyer, listing.seller] });
  return group;
}

async function placeOrder(listing, buyer) {
  const group = await openChat(listing, buyer);
  // The list of chats shows `content`. The page draws the other fields as a card.
  const card = { type: orderType, content: `Order: ${listing.title}`, title: listing.title,
    price: listing.price, buyer: names.get(buyer) };
  await chat.send({ group, payload: card });
  return group;
}

const actions = new Map([['POST /api/chat', openChat], ['POST /api/order', placeOrder]]);

/** Returns the status and the JSON body. */
async function answer(route, query) {
  // For this example only. Your product must take the user from its own login session.
  const uid = query.get('user');
  if (!names.has(uid))
    return [401, { error: 'not logged in' }];
  if (route === 'GET /api/token')
    return [200, { token: await chat.token(uid, { name: names.get(uid) }) }];
  if (route === 'GET /api/shop')
    return [200, { server: JINDOU_CLIENT_API, users: [...names.keys()], listings }];
  const listing = listings.find(({ id }) => id === query.get('listing'));
  if (!actions.has(route) || !listing || listing.seller === uid)
    return [404, { error: 'not found' }];
  return [200, { group: await actions.get(route)(listing, uid) }];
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
  const [status, body] = await answer(`${request.method} ${path}`, new URLSearchParams(query))
    .catch((error) => {
      console.error(error);
      return [502, { error: 'the chat server has failed' }];
    });
  response.writeHead(status, { 'content-type': 'application/json', 'cache-control': 'no-store' })
    .end(JSON.stringify(body));
}).listen(Number(port), host, () => console.log(`Open http://${ADDRESS}/?user=alice`));
