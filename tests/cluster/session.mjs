// A client connection that records its SENDs and received frames in a
// `History`.
import { Client, type } from '../e2e/support/client5.mjs';

export class Session extends Client {
  deviceFlag = 1;
  waiting = new Map();

  /** Logs in at `node`. Returns the session, or undefined if that fails. */
  static async open(history, uid, node) {
    if (!node)
      return undefined;
    const res = new Session(uid, `${uid}-token`, { history, node: node.id });
    res.open(node.tcp).then(() => res.socket.write(res.connectFrame()));
    await new Promise((done) => {
      res.onConnack = done;
      res.socket.on('close', () => {
        done();
        res.waiting.forEach((answer) => answer());
      });
    });
    if (res.connack?.reason !== 1)
      return res.close();
    res.since = performance.now();
    history.sessions.push(res);
    return res;
  }

  take(frame) {
    super.take(frame);
    this.frames.length = 0;
    if (frame.kind === type.connack)
      this.onConnack();
    if (frame.kind === type.disconnect)
      this.close();
    for (const ack of this.acks.splice(0)) {
      if (!this.waiting.has(ack.clientSeq))
        this.history.violations.push(`L2 ${this.uid} has got a second SENDACK`);
      this.waiting.get(ack.clientSeq)?.(ack);
      this.waiting.delete(ack.clientSeq);
    }
  }

  /**
   * Sends a message once. Returns the reason code of the SENDACK, or undefined
   * if the connection closes first.
   */
  async attempt(message) {
    if (this.closed)
      return undefined;
    const attempt = { session: this, start: performance.now() };
    message.attempts.push(attempt);
    const { text, channel, padding = '' } = message;
    this.socket.write(this.sendFrame(text + padding, channel.idFor(this.uid),
      channel.type, { clientMsgNo: text }));
    const ack = await new Promise((done) => this.waiting.set(this.lastSeq, done));
    Object.assign(attempt, ack, { end: performance.now() });
    if (ack?.reason === 1)
      this.history.newest = { channel, seq: ack.seq };
    return ack?.reason;
  }
}
