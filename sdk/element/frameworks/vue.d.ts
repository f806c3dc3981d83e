// Lets the templates of Vue 3 know <jindou-chat>.
import type { JindouChatEvents, JindouChatProps } from '@jindou/element';
import type { HTMLAttributes, PublicProps } from 'vue';

declare module 'vue' {
  interface GlobalComponents {
    'jindou-chat': new () => {
      $props: HTMLAttributes & PublicProps & JindouChatProps & Listeners;
    };
  }
}

type Listeners = {
  [T in keyof JindouChatEvents as T extends `jindou-${infer Name}`
    ? `onJindou${Capitalize<Name>}`
    : never]?: (event: JindouChatEvents[T]) => void;
};
