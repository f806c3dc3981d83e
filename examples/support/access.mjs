// Checks who has sent a request: a visitor or the team.
import { createHash, createHmac, timingSafeEqual } from 'node:crypto';

import { secretIn } from './jindou.mjs';

/** @typedef {import('node:http').IncomingHttpHeaders} Headers */

const jwtSecret = secretIn('jwt.secret');
const password = secretIn('inbox.password');

/** @param {string} text */
const hash = (text) => createHash('sha256').update(text).digest();

/** Compares in constant time. @param {string} a @param {string} b */
const isSame = (a, b) => timingSafeEqual(hash(a), hash(b));

/** @param {string} text */
const signed = (text) =>
  `${text}.${createHmac('sha256', jwtSecret).update(text).digest('base64url')}`;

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
