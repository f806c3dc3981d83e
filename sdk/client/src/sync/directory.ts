import { ChatError, type ClientApi } from '../api.js';
import type { CallResponse } from '../calls.js';
import { type Access, accessOf, noAccess, roles, unknownAccess } from '../logic/access.js';
import { CarriedNames } from '../logic/carried_names.js';
import { accessAfter, type GroupState, profileAfter } from '../logic/group_state.js';
import { HiddenSenders } from '../logic/hidden_senders.js';
import { chatKey, chatOf, groupType, named, person, personType } from '../logic/ids.js';
import { lastOf } from '../logic/last.js';
import { LogoLinks } from '../logic/logo_links.js';
import { Meetings } from '../logic/meetings.js';
import { isEmpty, profileOf, type ProfileRow, unnamed } from '../logic/profiles.js';
import { reuse } from '../logic/reuse.js';
import type { ChatId, ChatMessage, Member, Profile } from '../types.js';
import { pageRowsMax } from './chat_loader.js';
import { type Host, Job } from './job.js';

/** Of a larger group, only this many members are loaded. */
const membersMax = 10_000;

type MemberRow = CallResponse<'/channel/members'>['members'][number];

export interface KnownChat {
  chat: ChatId;
  profile: Profile;
  access?: Access;
}

export interface DirectoryObserver {
  /** Says whether the node needs `via` for the profile of a user. */
  isClosed(): boolean;
  isCrowd(chat: ChatId): boolean;
  isOnlyWatched(chat: ChatId): boolean;
  /** Reads the newest loaded message of a user again, in each group. */
  rereadSender(uid: string): Promise<ChatMessage[]>;
  onProfile(chat: ChatId): void;
  /** Is called before the profile is taken from the row. */
  onGroup(row: ProfileRow): void;
  onMembers(group: ChatId, members: readonly Member[]): void;
}

/** The profiles, rights and member lists that the application has asked for. */
export class Directory {
  readonly profiles = new Map<string, KnownChat>();
  /** The chats whose rights can have changed without a notice of their own. */
  private outdatedRights = new Set<string>();
  private readonly groups = new Map<string, { chat: ChatId; members: readonly Member[] }>();
  private readonly logos = new LogoLinks();
  private readonly names = new CarriedNames();
  private readonly hidden = new HiddenSenders();
  private readonly meetings = new Meetings();
  private readonly wantedProfiles = new Map<string, ChatId>();
  /** The chats whose profile was asked for the first time, and has not arrived. */
  readonly awaited = new Set<string>();
  private readonly wantedGroups = new Map<string, ChatId>();
  private readonly job: Job;
  /** Is true if profiles were loaded without `via`, perhaps before the features were known. */
  private askedPlainly = false;
  private batch?: { chats: ChatId[]; loaded: Promise<void> };

  constructor(
    private readonly api: ClientApi,
    private readonly host: Host,
    private readonly observer: DirectoryObserver,
  ) {
    this.job = new Job(host, 50, () => this.loadWanted());
  }

  knownProfile(chat: ChatId): Profile {
    return this.profiles.get(chatKey(chat))?.profile ?? unnamed(chat);
  }

  /** Loads a profile now. Calls that are made together share one request. */
  async freshProfile(chat: ChatId): Promise<void> {
    if (!this.batch || this.batch.chats.length >= pageRowsMax) {
      const chats: ChatId[] = [];
      const loaded = Promise.resolve().then(() => {
        this.batch = undefined;
        return this.loadProfiles(chats);
      });
      this.batch = { chats, loaded };
    }
    this.batch.chats.push(chat);
    await this.batch.loaded;
  }

  /** Returns what is known, and loads the profile if this is the first question. */
  profile(chat: ChatId): Profile {
    const known = this.profiles.get(chatKey(chat));
    if (known) return known.profile;
    const profile = unnamed(chat);
    this.profiles.set(chatKey(chat), { chat, profile });
    if (chat.id) this.awaited.add(chatKey(chat));
    this.profileChanged(chat);
    return profile;
  }

  /** Returns the name that came with a message of a crowd, unless the profile is known. */
  carried(uid: string): Profile | undefined {
    return this.profiles.has(chatKey(person(uid))) ? undefined : this.names.of(uid);
  }

  /** Returns what a chat shows of a user. */
  user(uid: string, via?: ChatId): Profile {
    if (via && uid !== this.api.uid && this.hidden.has(via, uid)) return unnamed(person(uid));
    return this.carried(uid) ?? this.profile(person(uid));
  }

  /** The pause that slow mode demands of this user. */
  pauseMs(chat: ChatId): number {
    const { profile, access } = this.profiles.get(chatKey(chat)) ?? {};
    return access?.role === 'member' ? (profile?.slowSeconds ?? 0) * 1000 : 0;
  }

  /** Only the few users with a role ask the node for their new rights. */
  takeState(group: ChatId, state: GroupState): void {
    const { profile: known, access } = this.profiles.get(chatKey(group)) ?? {};
    if (!known || !access) return;
    const profile = profileAfter(known, state);
    const isPlain = access.role === 'member';
    this.remember(group, profile, isPlain ? accessAfter(access, known, state) : access);
    const rules = (x: Profile) => [x.frozen, x.disbanded, x.finalMessages].join();
    if (!isPlain && rules(known) !== rules(profile)) this.profileChanged(group);
  }

  /** Returns what is known. Outdated rights are loaded only when they are wanted. */
  access(chat: ChatId): Access {
    this.profile(chat);
    if (this.outdatedRights.delete(chatKey(chat))) this.profileChanged(chat);
    return this.profiles.get(chatKey(chat))?.access ?? unknownAccess;
  }

  /** A ban of the user, or an option of the node, concerns all chats. */
  outdateRights(): void {
    this.outdatedRights = new Set(this.profiles.keys());
    this.host.changed();
  }

  /** The conversation of a new member can arrive after the change of the members. */
  listed(chat: ChatId, observed: boolean): void {
    const send = this.profiles.get(chatKey(chat))?.access?.rights.send;
    if (send === 'not_member' || (send && observed !== (send === 'observer')))
      this.profileChanged(chat);
  }

  /** Notes that a user has written in a chat, or is a member. That can reveal the profile. */
  met(uid: string, chat: ChatId, message?: ChatMessage): void {
    if (message) this.hidden.noteMessage(message);
    const name = message?.senderName?.trim();
    if (uid !== this.api.uid && (name || this.observer.isOnlyWatched(chat))) {
      const make = () => ({ ...unnamed(person(uid)), name: name || uid });
      return this.names.note(uid, name || uid, name ? (message?.time ?? 0) : -1, make);
    }
    if (!this.observer.isCrowd(chat)) this.names.forget(uid); // Other chats show the picture too.
    if (this.observer.isClosed() && this.meetings.note(uid, chat)) this.profileChanged(person(uid));
  }

  left(chat: ChatId): void {
    this.meetings.forget(chat);
    this.outdatedRights.add(chatKey(chat));
  }

  /** Drops the profile and the members of an erased group. Its id can be in use again. */
  forget(group: ChatId): void {
    const key = chatKey(group);
    if (this.profiles.has(key)) this.remember(group, unnamed(group), noAccess);
    if (this.groups.has(key)) {
      this.groups.set(key, { chat: group, members: [] });
      this.observer.onMembers(group, []);
    }
    this.membersChanged(group);
  }

  /** Call it when the features are known. */
  synced(): void {
    this.renewLogos();
    if (!this.askedPlainly || !this.observer.isClosed()) return;
    this.askedPlainly = false;
    for (const { chat } of this.profiles.values()) this.profileChanged(chat);
  }

  /** Shows a stored profile until the current one is loaded. */
  restore({ chat, profile, access }: KnownChat): void {
    this.remember(chat, profile, access);
    this.profileChanged(chat);
  }

  members(group: ChatId): readonly Member[] {
    if (!this.groups.has(chatKey(group))) {
      this.groups.set(chatKey(group), { chat: group, members: [] });
      this.membersChanged(group);
    }
    return this.groups.get(chatKey(group))?.members ?? [];
  }

  reload(chat: ChatId): void {
    this.profile(chat);
    this.profileChanged(chat);
  }

  profileChanged(chat: ChatId): void {
    if (!chat.id || !this.profiles.has(chatKey(chat))) return;
    this.wantedProfiles.set(chatKey(chat), chat);
    this.job.request();
  }

  membersChanged(group: ChatId): void {
    this.profileChanged(group); // It has the number of members.
    if (!this.groups.has(chatKey(group))) return;
    this.wantedGroups.set(chatKey(group), group);
    this.job.request();
  }

  /** The conversation sync does not name the user, nor the users who only share a group. */
  loggedIn(isListed: (chat: ChatId) => boolean): void {
    this.outdateRights();
    for (const { chat, access } of this.profiles.values()) {
      // Only a notice announces a request to join.
      if (!isListed(chat) || access?.rights.addMembers === 'allowed') this.profileChanged(chat);
    }
    this.job.request();
  }

  /** Reads the profiles again whose pictures have addresses that will soon expire. */
  private renewLogos(): void {
    if (!this.logos.expire(Date.now())) return;
    for (const { chat, profile } of this.profiles.values()) {
      if (profile.logoUrl) this.profileChanged(chat);
    }
    for (const { chat, members } of this.groups.values()) {
      if (members.some((x) => x.logoUrl)) this.membersChanged(chat);
    }
  }

  stop(): void {
    this.job.stop();
  }

  private async loadProfiles(chats: readonly ChatId[]): Promise<void> {
    const closed = this.observer.isClosed();
    this.askedPlainly ||= !closed;
    chats.forEach((x) => this.outdatedRights.delete(chatKey(x)));
    const asked = chats.flatMap((x) =>
      closed && x.type === personType
        ? this.meetings.viasOf(x.id).map((via) => ({ ...named(x), via: named(via) }))
        : [named(x)],
    );
    const rows = new Map<string, ProfileRow>();
    while (asked.length > 0) {
      const page = await this.api.call('/channel/get', { channels: asked.splice(0, pageRowsMax) });
      for (const row of page.channels) {
        const key = chatKey(chatOf(row));
        if (!rows.has(key) || !isEmpty(row)) rows.set(key, row);
      }
    }
    for (const row of rows.values()) {
      const chat = chatOf(row);
      if (chat.type === groupType) this.observer.onGroup(row);
      const profile = { ...profileOf(row), ...this.logos.take(chat, row, Date.now()) };
      if (chat.type === personType) await this.checkRenaming(chat.id, profile);
      this.remember(chat, profile, accessOf(row));
    }
    for (const key of chats.filter((x) => x.type === groupType).map(chatKey)) {
      const known = this.profiles.get(key);
      if (!known || rows.has(key)) continue;
      this.profiles.set(key, { ...known, access: noAccess });
      this.host.changed();
    }
  }

  async loadMembers(group: ChatId): Promise<readonly Member[]> {
    const members: Member[] = [];
    for (let more = true; more && members.length < membersMax;) {
      const page = await this.api.call('/channel/members', {
        ...named(group),
        after: lastOf(members)?.uid,
      });
      members.push(...page.members.map((x) => this.memberOf(x)));
      more = page.more === 1 && page.members.length > 0;
    }
    this.groups.set(
      chatKey(group),
      reuse(this.groups.get(chatKey(group)), { chat: group, members }),
    );
    members.forEach((x) => this.hidden.noteMember(group, x));
    for (const { uid, name, logo, logoUrl, silenced } of members) {
      const known = this.profiles.get(chatKey(person(uid)))?.profile;
      if (known && !silenced && (known.name !== name || known.logo !== logo)) {
        await this.checkRenaming(uid, { name, logo });
        this.remember(person(uid), { ...known, name, logo, logoUrl });
      }
      this.met(uid, group);
    }
    this.observer.onMembers(group, members);
    this.host.changed();
    return members;
  }

  private memberOf(row: MemberRow): Member {
    const { uid, name, logo, role, silenced } = row;
    return {
      uid,
      name: name?.trim() || uid,
      logo,
      role: roles[role] ?? 'member',
      silenced: !!silenced,
      ...(!!row.silenced_by_back_end && { silencedByBackEnd: true }),
      ...this.logos.take(person(uid), row, Date.now()),
    };
  }

  /** No notice names a barred user, whose new name must not appear above the loaded messages. */
  private async checkRenaming(uid: string, now: Pick<Profile, 'name' | 'logo'>): Promise<void> {
    const key = chatKey(person(uid));
    const known = this.awaited.has(key) ? undefined : this.profiles.get(key)?.profile;
    if (uid === this.api.uid || !known || (known.name === now.name && known.logo === now.logo))
      return;
    for (const x of await this.observer.rereadSender(uid)) this.hidden.noteCurrent(x);
  }

  private remember(chat: ChatId, profile: Profile, access?: Access): void {
    const known = this.profiles.get(chatKey(chat));
    this.profiles.set(
      chatKey(chat),
      reuse(known, { chat, profile, access: access ?? known?.access }),
    );
    this.observer.onProfile(chat);
    this.host.changed();
  }

  private async loadWanted(): Promise<void> {
    await this.drain(this.wantedProfiles, pageRowsMax, (x) => this.loadProfiles(x));
    await this.drain(this.wantedGroups, 1, ([x]) => x && this.loadMembers(x));
  }

  private async drain(
    wanted: Map<string, ChatId>,
    size: number,
    load: (chats: ChatId[]) => Promise<unknown> | undefined,
  ): Promise<void> {
    while (wanted.size > 0) {
      const batch = [...wanted.values()].slice(0, size);
      batch.forEach((x) => wanted.delete(chatKey(x)));
      try {
        await load(batch);
      } catch (error) {
        if (!(error instanceof ChatError) || error.temporary || error.status === 401) {
          batch.forEach((x) => wanted.set(chatKey(x), x));
          throw error;
        }
        // A uid can come from a payload. An invalid one must not hide the other names.
        for (const x of batch.length > 1 && error.status === 400 ? batch : [])
          await load([x])?.catch(() => undefined);
      }
      if (wanted === this.wantedProfiles) batch.forEach((x) => this.awaited.delete(chatKey(x)));
    }
  }
}
