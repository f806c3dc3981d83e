// Sends messages to one load of the page /embed.
import { within } from '../../client/src/storage/storage';
import type { ChatId, ChatOptions, LogoutResult } from './types';

/** The page itself waits 5 seconds for the node. */
const logoutWaitMs = 15_000;
/** On Android, the messages of a covered WebView can wait until it is shown again. */
const coveredWaitMs = 1000;

interface Message {
  type: string;
  [field: string]: unknown;
}

export class Page {
  /** The user for whom the page was started. */
  uid?: string;
  /** Takes the result of a running logout, or nothing if the page is gone. */
  endLogout?: (result?: LogoutResult) => void;
  private readonly sent = new Map<string, string>();

  constructor(
    private readonly origin: string,
    private readonly inject: (script: string) => void,
  ) {}

  send(message: Message): void {
    this.run(`window.jindou.receive(${JSON.stringify(JSON.stringify(message))})`);
  }

  /** Makes a living page post a message. */
  probe(): void {
    this.run(`window.ReactNativeWebView.postMessage('{"type":"alive"}')`);
  }

  activate(active: boolean): void {
    this.sendChange({ type: 'active', active });
  }

  start(options: ChatOptions): void {
    const { uid, deviceFlag = 0, person, group, live, labels, tabs, without, push } = options;
    const { lang, theme, colours, texts, formatting } = options;
    const looks = { lang, theme, colours, texts, formatting, without: [without].flat().join(' ') };
    this.uid = uid;
    this.sendChange({
      type: 'start',
      exclusive: true,
      uid,
      deviceFlag,
      person,
      group,
      live,
      labels,
      tabs,
      ...looks,
    });
    if (push) this.sendChange({ type: 'push', body: { device_flag: deviceFlag, ...push } });
  }

  open(chat?: ChatId): void {
    this.send({ type: 'open', channel_id: chat?.id, channel_type: chat?.type });
  }

  /** Returns nothing if the page does not respond. */
  logOut(isCovered: boolean): Promise<LogoutResult | undefined> {
    this.uid = undefined;
    this.sent.clear();
    const result = new Promise<LogoutResult | undefined>((done) => (this.endLogout = done));
    this.send({ type: 'logout' });
    return within(isCovered ? coveredWaitMs : logoutWaitMs, result);
  }

  /** Each render makes new objects, so their content is compared. */
  private sendChange(message: Message): void {
    const text = JSON.stringify(message);
    if (text !== this.sent.get(message.type)) this.send(message);
    this.sent.set(message.type, text);
  }

  /** The WebView can have another page when the script arrives. iOS needs a simple result. */
  private run(code: string): void {
    this.inject(
      `if (location.origin === ${JSON.stringify(this.origin)} && window.jindou) ${code}; true`,
    );
  }
}
