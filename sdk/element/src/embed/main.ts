// The page at /embed, for the WebView of an app. It reads nothing from its query or fragment.
import '../../styles/embed.css';
import '../main';

import { keepPageAtDrop } from '../conversation/files/transfers';
import type { ChatElement } from '../frame/element';
import type { FromPage } from './from_page';
import { EmbedPage } from './page';
import { version } from './protocol';
import { followViewport, paint } from './screen';

interface Bridge {
  postMessage(text: string): void;
}

const scope = window as {
  ReactNativeWebView?: Bridge;
  JindouHost?: Bridge;
  webkit?: { messageHandlers?: { jindou?: Bridge } };
  jindou?: { receive(text: unknown): void };
};

const bridge =
  scope.ReactNativeWebView ?? scope.JindouHost ?? scope.webkit?.messageHandlers?.jindou;

const post = (message: FromPage) => bridge?.postMessage(JSON.stringify(message));

/** Another page in this WebView could ask the app for tokens, so the app opens all links. */
function passLink(event: Event): void {
  const link = event.composedPath().find((x) => x instanceof HTMLAnchorElement);
  if (!link?.href) return;
  event.preventDefault();
  if (event.type === 'click' && /^(https?|mailto):$/.test(link.protocol))
    post({ type: 'link', url: link.href });
}

paint({ theme: '', colours: {} });
followViewport();
keepPageAtDrop(window);
if (bridge) {
  const element = document.querySelector('jindou-chat') as ChatElement;
  const page = new EmbedPage(element, new URL('.', location.href).href, post);
  scope.jindou = { receive: (text) => page.receive(text) };
  addEventListener('click', passLink, true);
  addEventListener('auxclick', passLink, true);
  post({ type: 'ready', version });
} else {
  document.querySelector('#no-app')?.removeAttribute('hidden');
}
