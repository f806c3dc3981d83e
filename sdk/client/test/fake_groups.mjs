// A fake node with groups. It has pages, a catch-up and counts, like the real one.
import { conversation } from './chats.mjs';
import { FakeNode } from './fake_node.mjs';

export const group = (id) => ({ id, type: 2 });

export const ids = (chat, which) => chat.chats(which).map((x) => x.chat.id);

const select = (rows, { labels = [], channels }) => rows.filter((x) =>
  labels.every((y) => x.labels?.includes(y)) && (channels?.some((y) => y.channel_id === x.channel_id) ?? true));

export class GroupNode extends FakeNode {
  /** The rows by their ids, newest first. One with `hidden` was deleted by the user. */
  groups = new Map();
  /** The ids of the changed groups. A cursor is a length of this list. */
  changed = [];
  /** A cursor below this gets the full list. */
  oldestCursor = 0;
  countedMax = 1000;

  constructor(t) {
    super(t);
    const listed = () => [...this.groups.values()].filter((x) => !x.hidden);
    const absent = ({ channel_id: id }) => this.groups.get(id)?.hidden ?? !this.groups.has(id);
    Object.assign(this.routes, {
      '/features': () => ({ lines: 1 }),
      '/conversation/page': ({ after = '0', limit = 100, ...which }) => {
        const all = listed();
        const rest = select(all.slice(Number(after)), which);
        return { conversations: rest.slice(0, limit), cursor: `${this.changed.length}`,
          next: rest[limit] && `${all.indexOf(rest[limit])}`,
          removed: which.channels?.filter(absent)
            .map((x) => ({ ...x, reason: this.groups.has(x.channel_id) ? 'deleted' : 'left' })) };
      },
      '/conversation/unread': (which) => ({ conversations:
        select(listed(), which).filter((x) => x.unread && !x.observer).slice(0, this.countedMax) }),
      '/conversation/sync': ({ cursor }) => {
        const reset = !cursor || Number(cursor) < this.oldestCursor;
        const named = this.changed.slice(Number(cursor));
        return { cursor: `${this.changed.length}`, more: 0, reset: Number(reset),
          conversations: listed().filter((x) => reset || named.includes(x.channel_id)),
          removed: (reset ? [] : named).filter((x) => !this.groups.has(x))
            .map((x) => ({ channel_id: x, channel_type: 2, reason: 'left' })) };
      },
      '/channel/get': (which) => ({ channels: select([...this.groups.values()], which)
        .map((x) => ({ logo: '', extra: {}, member_count: 2, role: 0, ...x })) }),
      '/conversation/drafts': () => ({ more: 0, drafts: [] }),
      '/message/readed': () => ({}),
    });
  }

  /** The next call of `path` reads its result at once, but responds when the returned function is called. */
  delay(path) {
    const route = this.routes[path];
    let respond;
    this.routes[path] = (body) => {
      const result = structuredClone(route(body));
      this.routes[path] = route;
      return new Promise((done) => { respond = () => done(result); });
    };
    return () => {
      respond();
      return this.pass();
    };
  }

  /** Adds or changes a group. */
  set(id, fields = {}) {
    const before = this.groups.get(id) ?? conversation(0, { channel_id: id, channel_type: 2, mute: 0 });
    this.groups.set(id, { ...before, ...fields });
    this.changed.push(id);
  }

  remove(id) {
    this.groups.delete(id);
    this.changed.push(id);
  }

  erase(id) {
    this.remove(id);
    this.oldestCursor = this.changed.length;
  }

  notify(cmd, id) {
    this.push(0, { header: { noPersist: true }, channelId: '____system', fromUid: '',
      payload: btoa(JSON.stringify({ type: 99, cmd, param: { channel_id: id, channel_type: 2 } })) });
    return this.pass();
  }

  pushTo(id, seq) {
    this.push(seq, { channelId: id, channelType: 2 });
    return this.pass();
  }

  callsOf(path) {
    return this.calls.filter(([x]) => x === path).map(([, body]) => body);
  }
}
