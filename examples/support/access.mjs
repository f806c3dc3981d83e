// Checks who has sent a request: a visitor, the team or the node. Signs the tokens for the chat.
import { createHash, createHmac, timingSafeEqual } from 'node:crypto';

import { secretIn } from './jindou.mjs';

/** @typedef {import('node:http').IncomingHttpHeaders} Headers */

const jwtSecret = secretIn('jwt.secret');
const webhookSecret = secretIn('webhook.secret');
const password = secretIn('inbox.password');

/** @param {string} text */
const hash = (text) => createHash('sha256').update(text).digest();

/** Compares in constant time. @param {string} a @param {string} b */
const isSame = (a, b) => timingSafeEqual(hash(a), hash(b));

/** @param {string} text */
const signed = (text) =>
  `${text}.${createHmac('sha256', jwtSecret).update(text).digest('base64url')}`;

/** @param {string} uid @param {string} name */
export function tokenFor(uid, name) {
  const iat = Math.floor(Date.now() / 1000);
  const parts = [{ alg: 'HS256' }, { sub: uid, name, iat, exp: iat + 3600 }];
  return signed(parts.map((x) => Buffer.from(JSON.stringify(x)).toString('base64url')).join('.'));
}

/** The signature stops anybody from choosing an id. No JWT begins like this. @param {string} id */
export const cookieFor = (id) => signed(`visitor=${id}`);

/** Returns the id in the visitor's cookie. @param {Headers} headers */
export function visitorOf({ cookie = '' }) {
  const [found, id] = /(?<=^|; )visitor=([0-9a-f]{32})\.[\w-]+/.exec(cookie) ?? [];
  return found && isSame(found, cookieFor(id)) ? id : undefined;
}

/** Replace this with the login of your staff. @param {Headers} headers */
export const isTeam = ({ authorization = '' }) =>
  isSame(authorization, `Basic ${Buffer.from(`team:${password}`).toString('base64')}`);

/** @param {Headers} headers @param {Buffer} body */
export function isFromNode(headers, body) {
  const [, time, mac] = /^t=(\d+),v1=(\w+)$/.exec(`${headers['x-jindou-signature']}`) ?? [];
  if (!mac || Math.abs(Date.now() / 1000 - Number(time)) > 300) return false;
  return isSame(
    mac,
    createHmac('sha256', webhookSecret).update(`${time}.`).update(body).digest('hex'),
  );
}
