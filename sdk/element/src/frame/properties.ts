// The base class of the element, with its attributes and properties.
import type { Connection } from './connection';
import type { Attributes, Properties } from './host';

interface Given extends Properties {
  /** Takes the place of `server` and the token. Only the pages of the node use it. */
  connector?: () => Connection;
}

const properties: (keyof Given)[] = [
  'getToken',
  'texts',
  'active',
  'renderMessage',
  'messageText',
  'chatStatus',
  'chatTitle',
  'chatFilter',
  'findPeople',
  'messageActions',
  'chatActions',
  'linkPreview',
  'connector',
];

/** Every element has `lang` already. */
const texts = [
  'server',
  'tokenUrl',
  'person',
  'group',
  'live',
  'labels',
  'tabs',
  'invite',
  'inviteLink',
  'theme',
  'pushWorker',
  'pushPage',
  'without',
];
const switches = ['popup', 'expanded', 'sound', 'backButton', 'formatting'];

const attributeOf = (name: string) => name.replace(/[A-Z]/, (x) => `-${x.toLowerCase()}`);

/** A server has no DOM, and must still be able to import this file. */
const Base = (globalThis.HTMLElement ?? Object) as new () => HTMLElement & Attributes & Given;

export abstract class ElementWithProperties extends Base {
  static readonly observedAttributes = [...texts, ...switches, 'lang'].map(attributeOf);

  static {
    const define = (name: string, x: PropertyDescriptor & ThisType<ElementWithProperties>) =>
      Object.defineProperty(this.prototype, name, x);
    for (const name of properties)
      define(name, {
        get() {
          return this.#given[name];
        },
        set(value: unknown) {
          Object.assign(this.#given, { [name]: value ?? undefined });
          this.changed();
        },
      });
    for (const name of texts)
      define(name, {
        get() {
          return this.getAttribute(attributeOf(name)) ?? '';
        },
        set(value?: string | string[] | null) {
          if (value === undefined || value === null) this.removeAttribute(attributeOf(name));
          else if (name === 'tabs' && typeof value !== 'string')
            this.setAttribute(name, JSON.stringify(value));
          // A label can have a comma, so a list must not become a text with commas.
          else this.setAttribute(attributeOf(name), [value].flat().join(' '));
        },
      });
    // Frameworks write `false` as a text while the element is not defined.
    for (const name of switches)
      define(name, {
        get() {
          return (this.getAttribute(attributeOf(name)) ?? 'false') !== 'false';
        },
        set(value: unknown) {
          if (value === '' || (value && value !== 'false'))
            this.setAttribute(attributeOf(name), '');
          else this.removeAttribute(attributeOf(name));
        },
      });
  }

  readonly #given: Given = {};

  attributeChangedCallback(): void {
    this.changed();
  }

  protected abstract changed(): void;

  /** A value that was set before the element was defined hides the setter. */
  protected adoptProperties(): void {
    for (const name of [...properties, ...texts, ...switches]) {
      if (Object.hasOwn(this, name)) {
        const value: unknown = Reflect.get(this, name);
        Reflect.deleteProperty(this, name);
        Reflect.set(this, name, value);
      }
    }
  }

  /** Returns a property that a framework has turned into an attribute, so that it is lost. */
  protected lostProperty(): string | undefined {
    return properties.find((x) => this.hasAttribute(x) && this[x] === undefined);
  }
}
