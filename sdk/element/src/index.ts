// The npm package. In a browser, it defines the element. On a server, it does nothing.
import './main';

import type { Attributes, JindouChatElement, JindouChatEvents, Properties } from './frame/host';

export type { Chat, ChatId, ChatMessage, ChatSummary } from '@jindou/client';
export type {
  FoundPerson,
  GetToken,
  HostAction,
  LinkPreview,
  RenderedMessage,
  RenderOptions,
  Tab,
} from './frame/host';
export type { Texts } from './text/language';
export type { JindouChatElement, JindouChatEvents };

/** What the markup of a framework can set. Only attributes work before the element is defined. */
export type JindouChatProps = Partial<Attributes> &
  Properties & {
    'token-url'?: string;
    'invite-link'?: string;
    'push-worker'?: string;
    'push-page'?: string;
    'back-button'?: boolean;
  };

/** The listeners in the markup of React and Svelte, such as `onjindou-unread`. */
export type JindouChatListeners = {
  [T in keyof JindouChatEvents as `on${T}`]?: (event: JindouChatEvents[T]) => void;
};

declare global {
  interface HTMLElementTagNameMap {
    'jindou-chat': JindouChatElement;
  }
  // eslint-disable-next-line @typescript-eslint/no-empty-object-type -- The events bubble, so every element gets them.
  interface GlobalEventHandlersEventMap extends JindouChatEvents {}
}
