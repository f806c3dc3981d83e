// What an input can use: a node, choices from the seed, and new things that its call may destroy.
import { createHash } from 'node:crypto';
import { join } from 'node:path';

import { forAll } from '../for-all.mjs';
import { range } from '../processor-time.mjs';
import { big, group, person, sizesOf, text, upload, user } from './content.mjs';

export class Scene {
  /** @param {{ node: object, ids: object, scale: number, folder: string, seed: number }} parts */
  constructor(parts) {
    Object.assign(this, parts, { n: sizesOf(parts.scale) });
  }

  /** Gives the node connections, actors and traces, which no store keeps. */
  async addTraffic() {
    const uids = range(this.n.online, this.n.users - this.n.online).map(user);
    for (const uid of uids)
      await this.node.login(uid);
    await forAll(range(10 * uids.length), (i) => this.send(person(uids[i % uids.length]), uids[(i + 1) % uids.length]));
  }

  /** The choices depend only on the seed, the call and the round, so ONLY does not change them. */
  begin(name, round) {
    Object.assign(this, { name, round, choices: 0 });
  }

  hash() {
    return createHash('sha256').update(`${this.seed} ${this.name} ${this.round} ${this.choices++}`).digest('hex').slice(0, 12);
  }

  below(count) { return parseInt(this.hash(), 16) % count; }

  /** Returns an id that the store does not have. */
  newId() { return `x${this.hash()}`; }

  newPath() { return join(this.folder, this.newId()); }

  /** A member of `big` who has a chat with `ann`. */
  member() { return user(this.below(this.n.peers)); }

  /** One of the small groups of `ann`, which she has not blocked. */
  group() { return group(this.below(this.n.groups / 2)); }

  /** The sequence number, and also the id, of a message in `big` that is neither edited nor a reply. */
  seq() { return this.n.messages / 5 + this.below(this.n.messages / 5); }

  /** Makes a call of the manager API, and returns `body`. */
  async after(path, body) {
    await this.node.must(path, body);
    return body;
  }

  async send(chat, from, payload = text('Hello'), more = {}) {
    const { data } = await this.node.must('/message/send', { ...chat, from_uid: from, payload, ...more });
    return { ...chat, message_id: data.message_idstr };
  }

  async newUser() {
    const uid = this.newId();
    await this.node.addUsers(uid);
    return uid;
  }

  async newMember() {
    const uid = await this.newUser();
    await this.node.must('/channel/subscriber_add', { ...big, subscribers: [uid] });
    return uid;
  }

  /** A user with one message in a one-to-one chat, and one in a group. */
  async newAuthor() {
    const uid = await this.newUser();
    await this.send(person('ann'), uid);
    await this.send(await this.newGroup(uid), uid);
    return uid;
  }

  async newGroup(member = this.member()) {
    const chat = { channel_id: this.newId(), channel_type: 2 };
    await this.node.must('/channel/set', { ...chat, members: ['ann', member], owner: 'ann', owner_disbands: 1 });
    await this.send(chat, 'ann');
    return chat;
  }

  async newErasedUser() {
    const uid = await this.newUser();
    await this.node.erase(uid);
    return uid;
  }

  async newReport() {
    const uid = await this.newUser();
    const { report_id: id } = await this.node.must('/report/create', { ...person(await this.newUser()), login_uid: uid, reason: 'spam' });
    return { uid, id };
  }

  /** Replaces the links of `big`, because a group can have only a few. */
  async newInvite(needsApproval = 0) {
    await this.removeInvites();
    return (await this.node.must('/channel/invite_add', { ...big, needs_approval: needsApproval })).token;
  }

  async removeInvites() {
    for (const { token } of (await this.node.must('/channel/invites', big)).invites)
      await this.node.must('/channel/invite_remove', { ...big, token });
  }

  newFile() { return upload(this.node, 'ann', group(0)); }

  async newConnection() {
    const uid = await this.newUser();
    await this.node.login(uid);
    const res = await fetch(`http://${this.node.http}/connz?uid=${uid}`, { headers: { token: this.node.token } });
    return { uid, conn_id: (await res.json()).connections[0].id, node_id: 1 };
  }
}
