// One WebView. Android cannot use it again after its process has ended.
import type { Ref } from 'react';
import { WebView } from 'react-native-webview';

import type { ChatHost } from '../host';

interface Props {
  host: ChatHost;
  attempt: number;
  /** Without a type argument, the types of WebView 14 allow no properties. */
  webView: Ref<WebView<object>>;
}

export function PageView({ host, attempt, webView }: Props) {
  const { loader } = host;
  const { page } = host.address;
  // A WebView that was given up can send events until React has removed it.
  const isCurrent = () => attempt === loader.attempt;
  const fail = (why: string) => isCurrent() && loader.fail(why);
  const onProcessGone = () => isCurrent() && loader.onProcessGone();

  function mayLoad({ url }: { url: string }): boolean {
    if (url !== page && loader.phase === 'loading') rejectAddress(url);
    return url === page;
  }

  function rejectAddress(url: string): void {
    if (url !== page && /^https?:/.test(url)) fail(`${page} leads to another address`);
  }

  return (
    <WebView
      ref={webView}
      source={{ uri: page }}
      style={{ backgroundColor: 'transparent' }}
      // The library would open each address that is not in this list in another app.
      originWhitelist={['*']}
      onShouldStartLoadWithRequest={mayLoad}
      // Android loads an address if the app has not rejected it within 250 ms.
      onLoadStart={(x) => rejectAddress(x.nativeEvent.url)}
      // Without this handler, Android would load a new window in a hidden WebView.
      onOpenWindow={() => undefined}
      onMessage={({ nativeEvent: x }) => isCurrent() && host.receive(x.url, x.data)}
      onError={(x) => fail(x.nativeEvent.description)}
      onHttpError={(x) => fail(`${page} has responded with status ${x.nativeEvent.statusCode}`)}
      onRenderProcessGone={onProcessGone}
      onContentProcessDidTerminate={onProcessGone}
      // On iOS, the page itself avoids the notch and the keyboard.
      automaticallyAdjustContentInsets={false}
      contentInsetAdjustmentBehavior="never"
      bounces={false}
      hideKeyboardAccessoryView
      allowsLinkPreview={false}
      allowsInlineMediaPlayback
      allowsFullscreenVideo
      // A player must continue without a tap when the address of its file is renewed.
      mediaPlaybackRequiresUserAction={false}
      mediaCapturePermissionGrantType="grantIfSameHostElseDeny"
    />
  );
}
