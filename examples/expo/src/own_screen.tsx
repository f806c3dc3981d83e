// A screen of your own on `@jindou/client`. It also opens without a network.
import { type Chat, type ChatId, type ChatStorage, connectChat, person } from '@jindou/client';
import AsyncStorage from '@react-native-async-storage/async-storage';
import { useEffect, useState, useSyncExternalStore } from 'react';
import { FlatList, Pressable, Text, TextInput, View } from 'react-native';

import { Conversation } from './conversation';
import { Header, type ScreenProps, styles } from './layout';
import { useActive, useBackButton } from './phone';
import { showBadge, usePushRegistration, useTappedNotification } from './push';
import { clientApi, fetchToken } from './server';

const storage: ChatStorage = {
  async read(prefix) {
    const keys = (await AsyncStorage.getAllKeys()).filter((x) => x.startsWith(prefix));
    return (await AsyncStorage.multiGet(keys)).map(([key, value]) => [key, value ?? '']);
  },
  write: (key, value) => (value ? AsyncStorage.setItem(key, value) : AsyncStorage.removeItem(key)),
};

const appFlag = 0;

/** A logout must not hang on a bad network. */
const unregisterWaitMs = 5000;

function ChatList({ chat, onOpen }: { chat: Chat; onOpen: (id: ChatId) => void }) {
  const rows = useSyncExternalStore(chat.subscribe, chat.chats);
  return (
    <>
      <View style={styles.bar}>
        <TextInput
          style={styles.field}
          placeholder="Write to a uid"
          autoCapitalize="none"
          onSubmitEditing={({ nativeEvent: { text } }) => text && onOpen(person(text))}
        />
      </View>
      <FlatList
        data={rows}
        onEndReached={() => void chat.loadMoreChats().catch(console.warn)}
        renderItem={({ item: { chat: id, name, unread, last } }) => (
          <Pressable style={styles.row} accessibilityRole="button" onPress={() => onOpen(id)}>
            <Text style={styles.name}>{unread > 0 ? `${name} (${unread})` : name}</Text>
            <Text numberOfLines={1}>{last?.blocked ? '' : last?.text || last?.file?.name}</Text>
          </Pressable>
        )}
      />
    </>
  );
}

function Inbox({ chat, uid, onLoggedOut }: ScreenProps & { chat: Chat }) {
  const [open, setOpen] = useState<ChatId>();
  const status = useSyncExternalStore(chat.subscribe, () => chat.status);
  const unread = useSyncExternalStore(chat.subscribe, chat.unread);
  const active = useActive();
  const push = usePushRegistration();
  const tap = useTappedNotification();

  // A connection can die without a sign while the app is in the background.
  useEffect(() => {
    if (active) chat.reconnect();
  }, [chat, active]);
  useEffect(() => {
    if (push && status === 'online')
      chat.call('/push/register', { ...push, device_flag: appFlag }).catch(console.warn);
  }, [chat, push, status]);
  useEffect(() => {
    if (status === 'online') showBadge(unread);
  }, [status, unread]);
  useEffect(() => {
    if (tap?.uid === uid && typeof tap.channel_id === 'string')
      // eslint-disable-next-line react-hooks/set-state-in-effect -- The tap is an event of the phone.
      setOpen({ id: tap.channel_id, type: Number(tap.channel_type) });
  }, [tap, uid]);
  useBackButton(!!open, () => setOpen(undefined));

  async function logOut() {
    if (push) {
      const { provider, token } = push;
      await Promise.race([
        chat.call('/push/unregister', { provider, token }).catch(console.warn),
        new Promise((done) => setTimeout(done, unregisterWaitMs)),
      ]);
    }
    await chat.logout();
    showBadge(0);
    onLoggedOut();
  }

  return (
    <>
      <Header title={`${uid} is ${status}`} onLogOut={() => void logOut().catch(console.warn)} />
      {open ? (
        <Conversation chat={chat} id={open} onBack={() => setOpen(undefined)} />
      ) : (
        <ChatList chat={chat} onOpen={setOpen} />
      )}
    </>
  );
}

export function OwnScreen(props: ScreenProps) {
  const { uid } = props;
  const [chat, setChat] = useState<Chat>();
  useEffect(() => {
    const options = { uid, deviceFlag: appFlag, storage, keepChats: true, previewBytes: 1024 };
    const next = connectChat(clientApi, () => fetchToken(uid), options);
    // eslint-disable-next-line react-hooks/set-state-in-effect -- The effect owns the connection.
    setChat(next);
    return () => void next.close();
  }, [uid]);
  return chat && <Inbox {...props} chat={chat} />;
}
