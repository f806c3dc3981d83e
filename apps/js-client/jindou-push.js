// The service worker for Web Push from jindou. Serve a copy of this file from the origin of your
// page. See docs/operate/push.md.

/** Returns the notification that the node has sent, or an empty object. */
function notificationOf({ data }) {
  try {
    return data.json().notification ?? {};
  } catch {
    return {};
  }
}

// Safari takes the permission away if a push shows nothing, so every push is shown.
self.addEventListener('push', (event) => {
  const { title, body, tag, data, navigate } = notificationOf(event);
  event.waitUntil(self.registration.showNotification(title || 'New message',
    { body, tag, renotify: Boolean(tag), data: { ...data, navigate } }));
});

/** Opens the chat in a tab that shows the page already, or otherwise in a new one. */
async function openChat({ navigate = self.origin, uid, channel_id: id, channel_type: type }) {
  const [page] = navigate.split('#');
  const tabs = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  const tab = tabs.find(({ url }) => url.split('#')[0] === page);
  if (!tab)
    return self.clients.openWindow(navigate);
  if (id) // A push of `push test` has no chat.
    tab.postMessage({ jindouOpen: { uid, chat: { id, type: Number(type) } } });
  return tab.focus();
}

self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(openChat(event.notification.data ?? {}));
});

self.addEventListener('install', () => self.skipWaiting());
