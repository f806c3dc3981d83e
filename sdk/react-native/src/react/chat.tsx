// The component. It connects a `ChatHost` with the WebView and with the events of the phone.
import {
  forwardRef,
  type ForwardRefExoticComponent,
  type ReactNode,
  type RefAttributes,
  useEffect,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import {
  AppState,
  BackHandler,
  type Insets,
  Linking,
  type StyleProp,
  useColorScheme,
  View,
  type ViewStyle,
} from 'react-native';
import type { WebView } from 'react-native-webview';

import { ChatHost, type Screen } from '../host';
import type { ChatOptions, JindouChatRef } from '../types';
import { Cover, paletteOf } from './cover';
import { PageView } from './page_view';
import { useKeyboardOverlap } from './use_keyboard';

export interface JindouChatProps extends ChatOptions {
  style?: StyleProp<ViewStyle>;
  /** The safe area, such as `useSafeAreaInsets()`, for the edges that touch the screen's. */
  insets?: Insets;
  /** Replaces the text and the button that appear if the page cannot load. */
  renderFailure?: (retry: () => void) => ReactNode;
}

function usePhoneEvents(host: ChatHost, takesBack: boolean): void {
  useEffect(() => {
    // The state can be unknown at the start.
    const follow = (state: string) => host.onAppState(!['background', 'inactive'].includes(state));
    const subscription = AppState.addEventListener('change', follow);
    follow(AppState.currentState ?? 'unknown');
    return () => subscription.remove();
  }, [host]);
  // The newest listener is asked first. So this one comes before that of the app's navigator.
  useEffect(() => {
    if (!takesBack) return undefined;
    const subscription = BackHandler.addEventListener('hardwareBackPress', () => host.back());
    return () => subscription.remove();
  }, [host, takesBack]);
}

const ChatOfServer = forwardRef<JindouChatRef, JindouChatProps>(function ChatOfServer(props, ref) {
  const webView = useRef<WebView<object>>(null);
  const [screen, render] = useState<Screen>({ attempt: 0, phase: 'loading' });
  const [host] = useState(
    () =>
      new ChatHost(props, {
        inject: (script) => webView.current?.injectJavaScript(script),
        openLink: (url) => Linking.openURL(url),
        render,
      }),
  );
  useLayoutEffect(() => host.update(props));
  useEffect(() => host.mount(), [host]);
  useImperativeHandle(
    ref,
    () => ({ open: (x) => host.open(x), back: () => host.back(), logOut: () => host.logOut() }),
    [host],
  );
  usePhoneEvents(host, !!screen.canGoBack && props.active !== false);

  const { frame, measure, overlap } = useKeyboardOverlap();
  const palette = paletteOf(props, useColorScheme());
  const { top, right, bottom = 0, left } = props.insets ?? {};
  const margins = {
    marginTop: top,
    marginRight: right,
    marginLeft: left,
    marginBottom: Math.max(bottom, overlap),
  };
  const hidden = screen.uid !== props.uid;
  return (
    <View
      ref={frame}
      onLayout={measure}
      style={[{ flex: 1, backgroundColor: palette.surface }, props.style]}>
      <View
        style={{ flex: 1, ...margins }}
        accessibilityElementsHidden={hidden}
        importantForAccessibility={hidden ? 'no-hide-descendants' : 'auto'}
        collapsable={false}>
        {(screen.phase === 'loading' || screen.phase === 'ready') && (
          <PageView key={screen.attempt} attempt={screen.attempt} host={host} webView={webView} />
        )}
      </View>
      {hidden && (
        <Cover
          screen={screen}
          palette={palette}
          texts={props.texts}
          renderFailure={props.renderFailure}
          retry={() => host.loader.retry()}
        />
      )}
    </View>
  );
});

/** Shows the whole chat, and fills its parent. Only a change of `server` loads the page again. */
export const JindouChat: ForwardRefExoticComponent<JindouChatProps & RefAttributes<JindouChatRef>> =
  forwardRef(function JindouChat(props, ref) {
    return <ChatOfServer key={props.server} {...props} ref={ref} />;
  });
