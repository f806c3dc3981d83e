// One chat of the own screen, with texts and photos.
import type { Chat, ChatId, ChatMessage } from '@jindou/client';
import { File } from 'expo-file-system';
import * as ImagePicker from 'expo-image-picker';
import { useEffect, useSyncExternalStore } from 'react';
import { Alert, Button, FlatList, Image, Text, TextInput, View } from 'react-native';

import { styles } from './layout';
import { useActive } from './phone';

async function sendPhoto(chat: Chat, id: ChatId) {
  const { assets } = await ImagePicker.launchImageLibraryAsync({
    quality: 0.8,
    // The client cannot remove the location from HEIC, so iOS must convert it to JPEG.
    preferredAssetRepresentationMode:
      ImagePicker.UIImagePickerPreferredAssetRepresentationMode.Compatible,
  });
  if (!assets?.[0]) return;
  const { uri, mimeType, fileName, width, height } = assets[0];
  const bytes = await new File(uri).bytes();
  const photo = { bytes, type: mimeType ?? 'image/jpeg', name: fileName ?? 'photo.jpg' };
  await chat.sendFile(id, photo, { width, height });
}

function Message({ chat, message }: { chat: Chat; message: ChatMessage }) {
  const { from, text, file, upload, state, recalled, blocked } = message;
  const name = useSyncExternalStore(chat.subscribe, () => chat.profile(from).name);
  const uri = useSyncExternalStore(chat.subscribe, () => file?.picture && chat.previewUrl(message));
  if (blocked) return null;
  return (
    <View style={styles.row}>
      <Text style={styles.name}>{name}</Text>
      {!!uri && <Image style={styles.photo} source={{ uri }} accessibilityLabel="Photo" />}
      <Text>{recalled ? '(recalled)' : text || (file ?? upload)?.name}</Text>
      {state === 'sending' && <Text>(sending)</Text>}
      {state === 'failed' && <Button title="Send again" onPress={() => chat.resend(message)} />}
    </View>
  );
}

export function Conversation({ chat, id, onBack }: { chat: Chat; id: ChatId; onBack: () => void }) {
  const { messages } = useSyncExternalStore(chat.subscribe, () => chat.timeline(id));
  const { name, draft } = useSyncExternalStore(chat.subscribe, () => chat.summary(id));
  const online = useSyncExternalStore(chat.subscribe, () => chat.status === 'online');
  const right = useSyncExternalStore(chat.subscribe, () => chat.rights(id).send);
  const active = useActive();
  useEffect(() => {
    if (online) chat.open(id).catch(console.warn);
  }, [chat, id, online]);
  // A message that is marked as read causes no push.
  useEffect(() => {
    if (active) chat.markRead(id);
  }, [chat, id, messages, active]);

  function send() {
    chat.send(id, draft);
    chat.setDraft(id, '');
  }

  return (
    <>
      <View style={styles.bar}>
        <Button title="Back" onPress={onBack} />
        <Text style={styles.name}>{name}</Text>
      </View>
      <FlatList
        inverted
        data={[...messages].reverse()}
        onEndReached={() => void chat.loadOlder(id).catch(console.warn)}
        renderItem={({ item }) => <Message chat={chat} message={item} />}
      />
      {right !== 'allowed' && <Text style={styles.row}>You cannot write here ({right}).</Text>}
      <View style={[styles.bar, right !== 'allowed' && { display: 'none' }]}>
        <Button
          title="Photo"
          onPress={() => void sendPhoto(chat, id).catch((x: Error) => Alert.alert(x.message))}
        />
        <TextInput
          style={[styles.field, styles.fill]}
          placeholder="Message"
          value={draft}
          onChangeText={(x) => chat.setDraft(id, x)}
        />
        <Button title="Send" disabled={!draft.trim()} onPress={send} />
      </View>
    </>
  );
}
