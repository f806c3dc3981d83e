import type { Watching } from '../link/link.js';
import type { Ack } from '../link/outgoing.js';
import { changeEvents, takeChange } from '../logic/endings.js';
import { type GroupState, takePins } from '../logic/group_state.js';
import { isGuest } from '../logic/identity.js';
import { chatOf, groupType, type Named } from '../logic/ids.js';
import type { Notice } from '../logic/notices.js';
import type { ProfileRow } from '../logic/profiles.js';
import { takeTotals } from '../logic/reaction_notices.js';
import type { StorageHost } from '../storage/storage_host.js';
import type { ChatId, Payload } from '../types.js';
import type { GroupWatch } from '../watch_types.js';
import { Watch } from './group_watch.js';

/** In a crowd, an event has the data of each of these notices. */
const hints = ['channelUpdate', 'memberUpdate', 'syncMessageExtra', 'syncPinnedMessage'];

/** The event `group_state` comes within this time of such a notice, before or after it. */
const stateWaitMs = 6000;

type Timer = ReturnType<typeof setTimeout>;

interface CrowdHost extends StorageHost {
  /** The adapter lacks it, and goes on with the notices. */
  readonly watching?: Watching;
}

/**
 * The groups that are public or very large, and those that the user watches. What another user
 * does there must cause no call, because thousands of pages would make it at once.
 */
export class Crowds {
  /** For each crowd: when its last `group_state` came, and the wait for the next one. */
  private readonly known = new Map<string, { stateAt: number; timer?: Timer }>();
  /** The watched groups of which the node has said that the user is a member. */
  private readonly joined = new Set<string>();
  private readonly watches = new Map<string, Watch>();
  /** The groups for which the node has named the wait of slow mode. */
  private readonly askedForWait = new Set<string>();

  constructor(private readonly host: CrowdHost) {}

  has(chat: ChatId): boolean {
    return (chat.type === groupType && this.known.has(chat.id)) || this.isWatched(chat);
  }

  isWatched(chat: ChatId): boolean {
    return chat.type === groupType && this.watches.has(chat.id);
  }

  /** Is true if the node expects no RECVACK for the messages of this chat. */
  isOutside(chat: ChatId): boolean {
    return (
      this.isWatched(chat) && !this.joined.has(chat.id) && !this.host.list.find(chat)?.state.listed
    );
  }

  /** Is true for a notice that needs no call. The next sync of the list brings the rest. */
  covers({ name, chat, param, feed }: Notice): boolean {
    if (chat?.type !== groupType || !this.host.watching || param.removed || param.own_rights)
      return false;
    if (!this.host.list.find(chat)?.state.listed) return false;
    const isBare = name === 'syncMessageReaction' && !feed;
    if (isBare) this.host.directory.profile(chat); // Only the profile says that it is a crowd.
    if (!this.has(chat)) return false;
    if (name === 'channelUpdate' || name === 'memberUpdate') this.expectState(chat);
    return hints.includes(name) || isBare;
  }

  watch(group: ChatId): GroupWatch {
    const { watching, directory } = this.host;
    if (!watching || group.type !== groupType)
      throw new TypeError('watchGroup needs a group, and @jindou/client');
    const watch =
      this.watches.get(group.id) ??
      new Watch(group, this.host, () => this.subscribe(watching, group));
    this.watches.set(group.id, watch);
    watch.users += 1;
    directory.profile(group);
    let isOpen = true;
    return {
      view: () => this.host.cache.of(`watch ${group.id}`, () => watch.view()),
      pause: () => void (isOpen && watch.pause(true)),
      resume: () => void (isOpen && watch.pause(false)),
      close: () => {
        if (isOpen && --watch.users === 0) this.unwatch(watch);
        isOpen = false;
      },
    };
  }

  /** Only a SUB says whether an earlier page has begun a wait of slow mode. */
  askForWait(chat: ChatId): void {
    const { watching, directory } = this.host;
    if (!watching || !this.host.connected() || directory.pauseMs(chat) === 0) return;
    if (this.askedForWait.has(chat.id) || this.isWatched(chat)) return;
    void this.subscribe(watching, chat);
    if (directory.knownProfile(chat).publicRead) void watching.unsubscribe(chat);
  }

  onGroup(row: ProfileRow): void {
    const id = row.channel_id;
    if (row.watcher || !this.watches.has(id)) this.joined.delete(id);
    else this.joined.add(id);
    if (row.crowd) this.known.set(id, this.known.get(id) ?? { stateAt: 0 });
    else this.known.delete(id);
    if (row.crowd) this.host.watching?.enableEvents();
  }

  /** Returns false for an event of a stream. */
  onEvent(type: string, event: Payload): boolean {
    if (type.startsWith('stream.')) return false;
    const chat = chatOf(event as unknown as Named);
    const watch = this.isWatched(chat) ? this.watches.get(chat.id) : undefined;
    if (type === 'messages_skipped') watch?.read();
    else if (type === 'watch_ended') watch?.end('ended', Number(event.reason));
    else if (type === 'group_state') this.onState(chat, event as unknown as GroupState, watch);
    else if (changeEvents.includes(type) && this.has(chat)) this.onChange(chat, type, event);
    return true;
  }

  loggedIn(): void {
    if (this.known.size > 0) this.host.watching?.enableEvents();
    this.watches.forEach((x) => x.users > 0 && x.restart());
  }

  check(): void {
    this.watches.forEach((x) => x.check());
  }

  stop(): void {
    this.watches.forEach((x) => x.stop());
    this.known.forEach((x) => clearTimeout(x.timer));
  }

  private async subscribe(watching: Watching, group: ChatId): Promise<Ack> {
    this.askedForWait.add(group.id);
    const ack = await watching.subscribe(group);
    if (ack.retryAfterMs)
      this.takeWait(group, ack.retryAfterMs).catch((x: unknown) => this.host.failed(x));
    return ack;
  }

  /** The wait needs the group's pause and the user's role. */
  private async takeWait(group: ChatId, waitMs: number): Promise<void> {
    const { directory, slowMode } = this.host;
    const now = Date.now();
    if (directory.pauseMs(group) === 0) await directory.freshProfile(group);
    if (directory.pauseMs(group) > 0) slowMode.rejected(group, now, waitMs);
    this.host.changed();
  }

  /** A group that stops being a crowd sends no event, and an event can be lost. */
  private expectState(chat: ChatId): void {
    const crowd = this.known.get(chat.id);
    if (!crowd || crowd.timer) return;
    const since = Date.now() - stateWaitMs / 2;
    crowd.timer = setTimeout(() => {
      crowd.timer = undefined;
      if (crowd.stateAt < since) this.host.directory.profileChanged(chat);
    }, stateWaitMs);
  }

  /** Messages are on their way until the node has responded. They must not open a chat. */
  private unwatch(watch: Watch): void {
    const { chat } = watch;
    watch.end('starting');
    void this.host.watching?.unsubscribe(chat).then(() => {
      if (watch.users > 0) return watch.restart();
      watch.end();
      this.watches.delete(chat.id);
    });
  }

  private onState(chat: ChatId, event: GroupState, watch?: Watch): void {
    const crowd = this.known.get(chat.id);
    if (crowd) crowd.stateAt = Date.now();
    if (watch) watch.watchers = event.watchers;
    this.host.directory.takeState(chat, event);
    this.inOrder(chat, ({ state }) => {
      const { api } = this.host;
      takePins(state, event, api.nodeTime(), isGuest(api.uid) ? 0 : (watch?.knownFrom ?? Infinity));
      takeTotals(state, event.totals);
    });
  }

  private onChange(chat: ChatId, type: string, event: Payload): void {
    this.inOrder(chat, (loader) => {
      if (!takeChange(loader.state, type, event))
        void loader.refresh({ seq: Number(event.message_seq) });
    });
  }

  /** A page that is under way can be older than the event. */
  private inOrder(chat: ChatId, change: Parameters<StorageHost['touch']>[1]): void {
    const { list } = this.host;
    const loader = list.find(chat);
    if (!loader || !(loader.state.listed || this.isWatched(chat))) return;
    loader.inOrder(() => this.host.touch(chat, change)).catch((x: unknown) => this.host.failed(x));
  }
}
