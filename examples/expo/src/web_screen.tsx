// The whole chat, as the page /embed of the node. docs/clients/phones.md has its messages.
import { useCallback, useEffect, useRef, useState } from 'react';
import { Alert, Button, Linking, StyleSheet, Text, View } from 'react-native';
import { WebView, type WebViewMessageEvent } from 'react-native-webview';

import { Header, type ScreenProps, styles } from './layout';
import { useActive, useBackButton } from './phone';
import { showBadge, usePushRegistration, useTaps } from './push';
import { clientApi, fetchToken } from './server';

const page = new URL(`${clientApi}/embed`);

type FromPage =
  | { type: 'ready' | 'logout' }
  | { type: 'token'; id: number }
  | { type: 'unread'; count: number }
  | { type: 'status'; status: string }
  | { type: 'opened'; canGoBack: boolean }
  | { type: 'link'; url: string }
  | { type: 'error'; message: string };

/** The script checks the origin, so that no other page can get a token. */
const scriptOf = (message: object) =>
  `if (location.origin === ${JSON.stringify(page.origin)})
    window.jindou?.receive(${JSON.stringify(JSON.stringify(message))}); true`;

const Failure = ({ text, onRetry }: { text: string; onRetry: () => void }) => (
  <View style={[styles.form, { flex: 1, backgroundColor: 'white' }]}>
    <Text>{text}</Text>
    <Button title="Try again" onPress={onRetry} />
  </View>
);

export function WebScreen({ uid, onLoggedOut }: ScreenProps) {
  const view = useRef<WebView>(null);
  // The system can end the process of a WebView. A new key makes a new one.
  const [viewKey, setViewKey] = useState(0);
  // Counts the message `ready`, after which the page needs all state again.
  const [loads, setLoads] = useState(0);
  const [status, setStatus] = useState('connecting');
  const [canGoBack, setCanGoBack] = useState(false);
  // A WebView shows the body of a response such as status 502, and does not call `renderError`.
  const [hasErrorPage, setHasErrorPage] = useState(false);
  const active = useActive();
  const push = usePushRegistration();
  const send = useCallback((x: object) => view.current?.injectJavaScript(scriptOf(x)), []);

  useEffect(() => {
    if (loads > 0) send({ type: 'start', uid, theme: 'light' });
  }, [loads, send, uid]);
  useEffect(() => {
    if (loads > 0) send({ type: 'active', active });
  }, [loads, send, active]);
  useEffect(() => {
    if (loads > 0 && push) send({ type: 'push', body: push });
  }, [loads, send, push]);
  useTaps(
    loads > 0,
    useCallback((tap) => send({ ...tap, type: 'open' }), [send]),
  );
  useBackButton(canGoBack, () => send({ type: 'back' }));

  async function onMessage({ nativeEvent: { url, data } }: WebViewMessageEvent) {
    if (new URL(url).origin !== page.origin) return;
    const x = JSON.parse(data) as FromPage;
    if (x.type === 'ready') {
      setLoads((count) => count + 1);
      setCanGoBack(false);
    }
    if (x.type === 'token')
      send({ type: 'token', id: x.id, token: await fetchToken(uid).catch(() => null) });
    if (x.type === 'unread') showBadge(x.count);
    if (x.type === 'status') setStatus(x.status);
    if (x.type === 'opened') setCanGoBack(x.canGoBack);
    if (x.type === 'link') await Linking.openURL(x.url);
    if (x.type === 'error') console.warn(x.message);
    if (x.type === 'logout') onLoggedOut();
  }

  function logOut() {
    if (loads > 0) send({ type: 'logout' });
    // Only the page can remove the stored chats and end the pushes.
    else Alert.alert('The logout needs a network.');
  }

  function restart() {
    setLoads(0);
    setCanGoBack(false);
    setHasErrorPage(false);
    setViewKey(viewKey + 1);
  }

  function onHttpError({ nativeEvent: { url } }: { nativeEvent: { url: string } }) {
    if (url !== page.href) return;
    setLoads(0);
    setHasErrorPage(true);
  }

  return (
    <>
      <Header title={`${uid} is ${status}`} onLogOut={logOut} />
      {hasErrorPage ? (
        <Failure text="The chat is not available now." onRetry={restart} />
      ) : (
        <WebView
          key={viewKey}
          ref={view}
          source={{ uri: page.href }}
          // The WebView would open each address that is not in this list in another app.
          originWhitelist={['*']}
          onShouldStartLoadWithRequest={(x) => x.url === page.href}
          onMessage={(x) => void onMessage(x).catch(console.warn)}
          onContentProcessDidTerminate={restart}
          onRenderProcessGone={restart}
          allowsInlineMediaPlayback
          onHttpError={onHttpError}
          renderError={() => (
            <View style={StyleSheet.absoluteFill}>
              <Failure text="The chat needs a network." onRetry={restart} />
            </View>
          )}
        />
      )}
    </>
  );
}
