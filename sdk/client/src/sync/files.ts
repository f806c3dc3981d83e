import { ChatError, type ClientApi, isFinal } from '../api.js';
import { cleanName, isFileKey } from '../logic/attachments.js';
import { chatKey, named } from '../logic/ids.js';
import type { ChatId } from '../types.js';
import { pageRowsMax } from './chat_loader.js';
import { type Host, Job } from './job.js';

/** An address is renewed after this part of its life. */
const renewalPoint = 0.8;
const linksMax = 10_000;
const probeMs = 10_000;

/** `url` is empty if the file has no address. A very old file has no `size`. */
interface Link {
  url: string;
  size?: number;
  renewAt: number;
}

interface Wanted {
  chat: ChatId;
  key: string;
  name: string;
}

const idOf = ({ chat, key, name }: Wanted) => JSON.stringify([chatKey(chat), key, name]);

/** The size limit of the node, and the addresses of the files that the application shows. */
export class Files {
  private limit = { bytesMax: 0, wanted: false, stale: true };
  private readonly links = new Map<string, Link>();
  private readonly wanted = new Map<string, Wanted>();
  private readonly job: Job;

  constructor(
    private readonly api: ClientApi,
    private readonly host: Host,
  ) {
    this.job = new Job(host, 50, () => this.loadWanted());
  }

  bytesMax(): number {
    if (!this.limit.wanted) this.job.request();
    this.limit.wanted = true;
    return this.limit.bytesMax;
  }

  /** Returns the known address, and asks for a new one if that is missing or old. */
  link(file: Wanted): Link | undefined {
    const id = idOf(file);
    const link = this.links.get(id);
    if ((link?.renewAt ?? 0) <= Date.now() && !this.wanted.has(id)) {
      this.wanted.set(id, file);
      this.job.request();
    }
    return link;
  }

  /** A missing file has no address until the next renewal, which finds it after a restore. */
  async isGone(url: string): Promise<boolean> {
    const control = globalThis.AbortController && new AbortController();
    const timer = setTimeout(() => control?.abort(), probeMs);
    // A bucket's address is not signed for HEAD. A cached picture has no CORS headers.
    const request = { method: 'GET', cache: 'no-store', signal: control?.signal } as const;
    const response = await (this.api.options.fetch ?? fetch)(url, request).catch(() => undefined);
    clearTimeout(timer);
    control?.abort();
    if (response?.status !== 404) return false;
    for (const link of this.links.values()) if (link.url === url) link.url = '';
    this.host.changed();
    return true;
  }

  async freshUrl(chat: ChatId, key: string, name = ''): Promise<string> {
    const page = isFileKey(key)
      ? await this.ask(chat, [{ chat, key, name: cleanName(name) }])
      : undefined;
    if (!page?.files[0])
      throw new ChatError(404, 'unknown_file', 'the key does not belong to this chat');
    return page.files[0].url;
  }

  forget(chat: ChatId): void {
    const start = `[${JSON.stringify(chatKey(chat))},`;
    for (const id of this.links.keys()) if (id.startsWith(start)) this.links.delete(id);
  }

  /** The node can have other options now, and the user can have joined a group again. */
  loggedIn(): void {
    this.limit.stale = true;
    [...this.links].filter(([, x]) => !x.url).forEach(([id]) => this.links.delete(id));
    this.job.request();
  }

  stop(): void {
    this.job.stop();
  }

  private ask(chat: ChatId, files: readonly Wanted[]) {
    const names = Object.fromEntries(files.filter((x) => x.name).map((x) => [x.key, x.name]));
    return this.api.call('/file/link', { ...named(chat), keys: files.map((x) => x.key), names });
  }

  private async loadWanted(): Promise<void> {
    for (const first of this.wanted.values()) {
      // A call names one chat, and has one name for each key.
      const ofChat = [...this.wanted.values()].filter(
        (x) => chatKey(x.chat) === chatKey(first.chat),
      );
      const byKey = new Map(
        ofChat
          .slice(0, pageRowsMax)
          .reverse()
          .map((x) => [x.key, x]),
      );
      await this.loadLinks(first.chat, [...byKey.values()]);
    }
    if (this.limit.wanted && this.limit.stale) {
      const x = await this.api.call('/file/limits', {});
      this.limit = { bytesMax: x.enabled ? x.bytes_max : 0, wanted: true, stale: false };
    }
  }

  private async loadLinks(chat: ChatId, files: readonly Wanted[]): Promise<void> {
    const page = await this.ask(chat, files).catch((error: unknown) => {
      if (!isFinal(error)) throw error;
      return { files: [], expires_in: 60 };
    });
    const renewAt = Date.now() + page.expires_in * 1000 * renewalPoint;
    for (const file of files) {
      const { url = '', size } = page.files.find((x) => x.key === file.key) ?? {};
      this.wanted.delete(idOf(file));
      this.links.delete(idOf(file)); // A map keeps the order of insertion.
      this.links.set(idOf(file), { url, size, renewAt });
    }
    [...this.links.keys()].slice(0, -linksMax).forEach((x) => this.links.delete(x));
  }
}
