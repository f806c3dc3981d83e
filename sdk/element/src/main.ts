// The script jindou-chat.js. It defines the element, and does nothing else.
import { ChatElement } from './frame/element';

if (typeof customElements !== 'undefined' && !customElements.get('jindou-chat'))
  customElements.define('jindou-chat', ChatElement);
