// Lets the JSX of React 19 know <jindou-chat>.
import type { JindouChatElement, JindouChatListeners, JindouChatProps } from '@jindou/element';
import type { DetailedHTMLProps, HTMLAttributes } from 'react';

declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'jindou-chat': DetailedHTMLProps<HTMLAttributes<JindouChatElement>, JindouChatElement> &
        JindouChatProps &
        JindouChatListeners;
    }
  }
}
