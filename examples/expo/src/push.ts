// Push notifications. The node calls APNs and FCM itself, so Expo's push service is not used.
import * as Notifications from 'expo-notifications';
import { useEffect, useState } from 'react';
import { Platform } from 'react-native';

async function registration() {
  // Android 13 asks for the permission only if the app has a channel.
  await Notifications.setNotificationChannelAsync('messages', {
    name: 'Messages',
    importance: Notifications.AndroidImportance.HIGH,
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

export interface Tap {
  uid: string;
  channel_id: string;
  channel_type: string;
}

/** Calls `open` once for each tap on a notification, also for the one that has started the app. */
export function useTaps(isReady: boolean, open: (tap: Tap) => void): void {
  const response = Notifications.useLastNotificationResponse();
  useEffect(() => {
    if (!response || !isReady) return;
    Notifications.clearLastNotificationResponse();
    const { uid, channel_id, channel_type } = response.notification.request.content.data ?? {};
    if (typeof channel_id === 'string')
      open({ uid: String(uid), channel_id, channel_type: String(channel_type) });
  }, [response, isReady, open]);
}

export const showBadge = (count: number) => void Notifications.setBadgeCountAsync(count);
