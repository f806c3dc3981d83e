// The service worker for Web Push from jindou. Serve a copy of this file from the origin of your
// page. See docs/operate/push.md.

/**
 * @typedef {{ navigate?: string, uid?: string, channel_id?: string, channel_type?: string,
 *   notes_of?: string }} Target
 * @typedef {NotificationOptions & { title?: string, navigate?: string, data?: Target }} Shown
 */

// TypeScript cannot know which kind of worker `self` is.
const pushWorker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));

/**
 * Returns the notification that the node has sent, or an empty object.
 * @param {PushEvent} event
 * @returns {Shown}
 */
function notificationOf({ data }) {
  try {
    return data?.json().notification ?? {};
  } catch {
    return {};
  }
}

// Safari takes the permission away if a push shows nothing, so every push is shown.
pushWorker.addEventListener('push', (event) => {
  // A silent push replaces the preview of a recalled message.
  const { title, body, tag, silent, data, navigate } = notificationOf(event);
  const renotify = Boolean(tag) && !silent;
  const options = { body, tag, silent, renotify, data: { ...data, navigate } };
  event.waitUntil(pushWorker.registration.showNotification(title || 'New message', options));
});

/**
 * Is true if a tab shows a page. Its last slash may differ, and its query may have more fields.
 * @param {URL} tab
 * @param {URL} page
 */
function shows(tab, page) {
  const pathOf = (/** @type {URL} */ x) => x.origin + x.pathname.replace(/\/$/, '');
  let same = pathOf(tab) === pathOf(page);
  page.searchParams.forEach((value, name) => {
    same &&= tab.searchParams.getAll(name).includes(value);
  });
  return same;
}

/**
 * Returns the best tab for a chat of `uid`, if there is one. An inbox holds a lock with its uid,
 * because its address can be any: a router changes it, and a pop-up is on many pages.
 * @param {URL} page
 * @param {string | undefined} uid
 */
async function tabFor(page, uid) {
  const [tabs, locks] = await Promise.all([
    pushWorker.clients.matchAll({ type: 'window', includeUncontrolled: true }),
    pushWorker.navigator.locks?.query().catch(() => undefined),
  ]);
  const inboxes = tabs.filter(({ id }) =>
    locks?.held?.some((x) => x.clientId === id && x.name === `jindou-inbox ${uid}`),
  );
  const showsPage = (/** @type {Client} */ { url }) => shows(new URL(url), page);
  return inboxes.find(showsPage) ?? inboxes[0] ?? tabs.find(showsPage);
}

/**
 * Opens the chat in a tab that is open already, or otherwise in a new one.
 * @param {Target} target
 */
async function openChat({ navigate = pushWorker.origin, uid, ...target }) {
  const { channel_id: id, channel_type: type, notes_of: ticket } = target;
  const tab = await tabFor(new URL(navigate), uid);
  if (!tab) return pushWorker.clients.openWindow(navigate);
  // A push of `push test` has no chat.
  const chat = { id: ticket || id, type: Number(type), ...(ticket && { notes: true }) };
  if (id) tab.postMessage({ jindouOpen: { uid, chat } });
  return tab.focus();
}

pushWorker.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(openChat(event.notification.data ?? {}));
});

pushWorker.addEventListener('install', () => pushWorker.skipWaiting());
