// Serves the client's calls with the calls below /demo/, for a login with a stored token.
// They need no client API, but they have no profiles, members or settings.
import { ChatError } from '@jindou/client';

import { objectIn } from '../../../client/src/logic/payloads';
import { followBody, limitSilence } from '../../../client/src/silence';
import { type Setup, urlOf } from './setup';

interface Named {
  channel_id: string;
  channel_type: number;
}

interface Row {
  message_idstr: string;
  message_seq: number | string;
}

interface Request extends Named {
  start_message_seq?: number;
  extra_version?: number;
  message_seqs?: number[];
  message_ids?: string[];
  channels?: Named[];
}

interface FeedPage {
  updates: Row[];
  deletions: Row[];
  next_update_cursor: string;
  more: boolean;
}

/** The update feed of a chat. `changed` has the sequence number of each change that was read. */
interface Feed {
  chat: Named;
  cursor?: string;
  changed: number[];
}

const keyOf = (x: Named) => `${x.channel_type}:${x.channel_id}`;

const namedIn = ({ channel_id, channel_type }: Named): Named => ({ channel_id, channel_type });

async function fetchText(url: URL, request: RequestInit) {
  const control = new AbortController();
  const silence = limitSilence(() => control.abort());
  try {
    const response = await fetch(url, { ...request, signal: control.signal });
    followBody(response, silence.restart);
    return { response, text: await response.text() };
  } finally {
    silence.stop();
  }
}

/** It has no stream, so the client knows that it cannot see the progress of a call. */
const responseOf = (status: number, body: unknown) =>
  ({
    status,
    ok: status === 200,
    headers: new Headers(),
    text: () => Promise.resolve(JSON.stringify(body)),
  }) as Response;

export class DemoCalls {
  private readonly feeds = new Map<string, Feed>();
  private epoch = '0';

  constructor(
    private readonly setup: Setup,
    private readonly uid: string,
    private readonly token: string,
  ) {}

  /** Checks the token, and returns the device flag that it is stored for. */
  async deviceFlag(): Promise<number | undefined> {
    return this.setup.data_on
      ? (await this.call<{ device_flag: number }>('chats?msg_count=0')).device_flag
      : undefined;
  }

  /** Takes the place of `fetch` in the client. */
  readonly fetch = async (path: string, request: RequestInit): Promise<Response> => {
    try {
      const body = await this.serve(path, JSON.parse(request.body as string) as Request);
      return responseOf(200, body);
    } catch (error) {
      if (!(error instanceof ChatError)) throw error;
      const { code, message: msg, status } = error;
      return responseOf(status, { code, msg });
    }
  };

  /** Reads the edits and recalls of a chat, because no notice names them. True if it has any. */
  async poll(chat: Named): Promise<boolean> {
    const feed = this.feeds.get(keyOf(chat));
    const known = feed?.changed.length;
    if (feed) await this.follow(feed);
    return feed?.changed.length !== known;
  }

  private serve(path: string, x: Request): Promise<unknown> | object {
    switch (path) {
      case '/route':
        // The client takes this response as a proof that HTTP works.
        return this.call('setup');
      case '/conversation/sync':
        return this.conversations();
      case '/channel/messagesync':
        return this.history(x);
      case '/messages':
        return this.messages(x);
      case '/message/extra/sync':
        return this.extras(x);
      case '/message/update':
        return this.call('edit', { ...x, expected_content_epoch: this.epoch });
      case '/message/delete':
        return this.call('recall', x);
      case '/message/search':
        return this.call('search', x);
      case '/message/readed':
        return {};
      case '/channel/get':
        // A group that is left out would count as one that the user has left.
        return {
          channels: x.channels?.map((y) => ({ ...y, logo: '', extra: {}, member_count: 0 })),
        };
      default:
        throw new ChatError(403, 'not_allowed', 'this needs the client API');
    }
  }

  private async conversations() {
    const { chats } = this.setup.data_on
      ? await this.call<{ chats: Named[] }>('chats')
      : { chats: [] };
    const conversations = chats.map((x) => ({
      ...x,
      changes: [],
      extra_version: this.feeds.get(keyOf(x))?.changed.length ?? 0,
    }));
    return { conversations, removed: [], cursor: '', more: 0, reset: 0 };
  }

  private async history(x: Request): Promise<{ messages?: Row[] | null }> {
    if (!this.setup.data_on) return {};
    // The feed starts before the first page, so that no change falls between them.
    if (!this.feeds.has(keyOf(x))) {
      const feed = { chat: namedIn(x), changed: [] };
      await this.follow(feed);
      this.feeds.set(keyOf(x), feed);
    }
    return this.call('history', { ...x, include_deleted: 1, event_summary_mode: 'full' });
  }

  /** The client asks by id only for open streams, which are among the newest messages. */
  private async messages(x: Request) {
    const found = new Map<number, Row>();
    for (const seq of x.message_seqs?.slice().sort((a, b) => b - a) ?? [0]) {
      const page = found.has(seq)
        ? {}
        : await this.history({ ...namedIn(x), start_message_seq: seq });
      page.messages?.forEach((row) => found.set(Number(row.message_seq), row));
    }
    return { messages: [...found.values()] };
  }

  private extras(x: Request) {
    const changed = this.feeds.get(keyOf(x))?.changed ?? [];
    const extras = changed.slice(x.extra_version).map((seq) => ({ message_seq: seq }));
    return { extras, extra_version: changed.length, more: 0 };
  }

  private async follow(feed: Feed): Promise<void> {
    for (let more = true; more;) {
      const page = await this.call<FeedPage>('updates', {
        ...feed.chat,
        update_cursor: feed.cursor,
        include_deleted: 1,
      });
      feed.changed.push(...[...page.updates, ...page.deletions].map((x) => Number(x.message_seq)));
      feed.cursor = page.next_update_cursor;
      more = page.more;
    }
  }

  private async call<Result>(path: string, body?: object): Promise<Result> {
    const { uid } = this;
    const url = new URL(urlOf(path));
    url.searchParams.set('uid', uid);
    const { response, text } = await fetchText(url, {
      headers: { token: encodeURIComponent(this.token) },
      ...(body && { method: 'POST', body: JSON.stringify({ ...body, uid, login_uid: uid }) }),
    });
    this.epoch = response.headers.get('X-WK-Content-Epoch') ?? this.epoch;
    if (response.ok) return JSON.parse(text) as Result;
    const { code, msg } = (objectIn(text) ?? {}) as Record<string, string>;
    throw new ChatError(response.status, code ?? 'unknown', msg ?? '');
  }
}
