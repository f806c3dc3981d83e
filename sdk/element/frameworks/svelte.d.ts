// Lets the markup of Svelte 5 know <jindou-chat>.
import type { JindouChatElement, JindouChatListeners, JindouChatProps } from '@jindou/element';
import type { HTMLAttributes } from 'svelte/elements';

declare module 'svelte/elements' {
  interface SvelteHTMLElements {
    'jindou-chat': HTMLAttributes<JindouChatElement> & JindouChatProps & JindouChatListeners;
  }
}
