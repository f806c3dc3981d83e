import { ChatError } from '../api.js';
import type { Command } from '../link/link.js';
import { rateLimit, success, systemError } from '../logic/outbox.js';
import { Watches } from '../logic/watches.js';
import type { ChatId, Payload, Watch } from '../types.js';
import { type Host, Job } from './job.js';

/** The node answers a list within its `presence-interval`, which is 5 seconds by default. */
const confirmMs = 10_000;

export interface WatcherLinks {
  command: Command;
  onPresence(uid: string): void;
}

/** Sends the list of watched users whenever the node needs it. */
export class Watcher {
  readonly watches = new Watches();
  private readonly job: Job;
  private readonly timers = new Set<ReturnType<typeof setTimeout>>();

  constructor(
    private readonly host: Host,
    private readonly links: WatcherLinks,
  ) {
    this.job = new Job(host, 500, () => this.sendList());
  }

  watch(list: readonly Watch[]): void {
    if (!this.watches.replace(list)) return;
    this.job.request();
    this.host.changed();
  }

  /** Call this after each login, because the list ends with the connection. */
  repeat(): void {
    if (this.watches.size > 0) this.job.request();
  }

  onMessage(from: string, chat: ChatId): void {
    if (this.watches.opensWith(from, chat)) this.repeat();
  }

  onChatChanged(chat: ChatId): void {
    if (this.watches.dependsOn(chat)) this.repeat();
  }

  onNotice(param: Payload): void {
    this.watches.take(param);
    this.links.onPresence(String(param.uid));
  }

  stop(): void {
    this.job.stop();
    this.timers.forEach((x) => clearTimeout(x));
  }

  private async sendList(): Promise<void> {
    const { channels, round } = this.watches.nextList();
    const timer = setTimeout(() => {
      this.timers.delete(timer);
      this.watches.expire(round).forEach((x) => this.links.onPresence(x));
    }, confirmMs);
    this.timers.add(timer);
    const { reason } = await this.links.command('watchPresence', { channels });
    if (reason !== success) {
      const status = reason === rateLimit ? 429 : reason === systemError ? 503 : 403;
      throw new ChatError(status, 'not_watching', `watchPresence has got reason ${reason}`);
    }
  }
}
