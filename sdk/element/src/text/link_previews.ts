// Asks the host page for the previews of links. The reader's page asks, and no payload has a part
// in it, so a sender cannot forge a preview.
import type { Hooks, LinkPreview } from '../frame/host';
import { oneLine } from './plain';

type Hook = NonNullable<Hooks['linkPreview']>;

/** A chat full of links must not flood the back end of the product. */
const runningMax = 4;
const keptMax = 500;
const waitMs = 10_000;

const textOf = (x: unknown) => (typeof x === 'string' ? oneLine(x).trim() : '');

/** Takes what the hook has returned. It comes from the linked site, so it can be anything. */
export function previewIn(value: unknown): LinkPreview | null {
  const { title, description, image } = (value ?? {}) as Record<string, unknown>;
  const isAddress = typeof image === 'string' && /^(https?:|data:image\/|blob:|\/)/i.test(image);
  return textOf(title)
    ? { title: textOf(title), description: textOf(description), image: isAddress ? image : '' }
    : null;
}

interface Request {
  hook: Hook;
  listeners: Set<() => void>;
  running?: boolean;
}

export class LinkPreviews {
  private readonly known = new Map<string, LinkPreview | null>();
  private readonly requests = new Map<string, Request>();

  of(url: string): LinkPreview | null | undefined {
    return this.known.get(url);
  }

  /** Calls `listener` when `of` has the preview. The result ends that, and a request that waits. */
  want(url: string, hook: Hook, listener: () => void): () => void {
    if (this.known.has(url)) {
      listener(); // It can have arrived since the caller has looked.
      return () => undefined;
    }
    const request = this.requests.get(url) ?? { hook, listeners: new Set() };
    request.listeners.add(listener);
    this.requests.set(url, request);
    queueMicrotask(() => this.startNext());
    return () => {
      request.listeners.delete(listener);
      if (!request.running && request.listeners.size === 0) this.requests.delete(url);
    };
  }

  /** The newest message is usually on the screen, and has asked last. */
  private startNext(): void {
    const all = [...this.requests];
    const next = all.filter(([, x]) => !x.running).at(-1);
    if (next && all.filter(([, x]) => x.running).length < runningMax) void this.run(...next);
  }

  /** A failure is not kept, so the next visit of the chat asks again. */
  private async run(url: string, request: Request): Promise<void> {
    request.running = true;
    const controller = new AbortController();
    const { signal } = controller;
    const timer = setTimeout(() => controller.abort(), waitMs);
    const late = new Promise((_, reject) => signal.addEventListener('abort', reject));
    try {
      this.known.set(url, previewIn(await Promise.race([request.hook(url, { signal }), late])));
      if (this.known.size > keptMax) this.known.delete(this.known.keys().next().value as string);
      request.listeners.forEach((listener) => listener());
    } catch {
      // The message has its link also without a preview.
    }
    clearTimeout(timer);
    this.requests.delete(url);
    this.startNext();
  }
}
