// Push notifications. The node calls APNs and FCM itself, so Expo's push service is not used.
import * as Notifications from 'expo-notifications';
import { useEffect, useState } from 'react';
import { Platform } from 'react-native';

async function registration() {
  // The node's pushes name these two channels. Android 13 also needs one to ask for the permission.
  await Notifications.setNotificationChannelAsync('messages', {
    name: 'Messages',
    importance: Notifications.AndroidImportance.HIGH,
  });
  await Notifications.setNotificationChannelAsync('jindou_updates', {
    name: 'Edited and recalled messages',
    importance: Notifications.AndroidImportance.LOW,
  });
  if (!(await Notifications.requestPermissionsAsync()).granted) return undefined;
  const token = String((await Notifications.getDevicePushTokenAsync()).data);
  return Platform.OS === 'ios'
    ? ({ provider: 'apns', token, format: 'expo', sandbox: __DEV__ ? 1 : 0 } as const)
    : ({ provider: 'fcm', token, format: 'expo' } as const);
}

/** Returns the body of `/push/register`, once the user has allowed notifications. */
export function usePushRegistration() {
  const [body, setBody] = useState<Awaited<ReturnType<typeof registration>>>();
  useEffect(() => {
    // It fails in Expo Go, and on Android without google-services.json.
    registration().then(setBody, console.warn);
  }, []);
  return body;
}

/**
 * Returns the data of the last tapped notification, also of one that has started the app. Expo's
 * `useLastNotificationResponse` would miss the second tap for a chat, which has the same tag.
 */
export function useTappedNotification() {
  const [response, setResponse] = useState<Notifications.NotificationResponse | null>(null);
  useEffect(() => {
    const subscription = Notifications.addNotificationResponseReceivedListener(setResponse);
    // eslint-disable-next-line react-hooks/set-state-in-effect -- The tap can have come before the listener.
    setResponse(Notifications.getLastNotificationResponse());
    return () => subscription.remove();
  }, []);
  useEffect(() => {
    if (response) Notifications.clearLastNotificationResponse();
  }, [response]);
  return response?.notification.request.content.data;
}

export const showBadge = (count: number) => void Notifications.setBadgeCountAsync(count);
