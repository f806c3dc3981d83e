// A TCP proxy between two nodes that can close, block or delay their link.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

export class LinkProxy {
  faults = {};
  /** Maps each socket to its sender's node id, its target and held data. */
  sockets = new Map();

  /**
   * Starts a proxy for the connections from the node `dialer` to the node
   * `listener`. The result's `address` is where the proxy listens.
   */
  static async open(dialer, listener) {
    const res = new LinkProxy();
    const [host, port] = listener.peerAddress.split(':');
    res.ends = [dialer.id, listener.id];
    res.server = createServer((near) => {
      if (res.faults.cut)
        return near.destroy();
      const far = connect({ host, port });
      res.carry(near, far, dialer.id);
      res.carry(far, near, listener.id);
    });
    await once(res.server.listen(0, '127.0.0.1'), 'listening');
    res.address = `127.0.0.1:${res.server.address().port}`;
    return res;
  }

  carry(from, to, id) {
    const way = { id, to, held: [] };
    const hold = (bytes) => {
      way.held.push({ bytes, at: performance.now() });
      this.pass(from, way);
    };
    this.sockets.set(from, way);
    from.setNoDelay(true).on('error', () => {}).on('data', hold)
      .on('close', () => hold(undefined));
  }

  /**
   * Forwards the held data that is due. A close is queued after the data, so a
   * blocked link also hides a close and stays half open.
   */
  pass(from, way) {
    clearTimeout(way.timer);
    while (way.held.length > 0 && !this.faults.mute?.includes(way.id)) {
      const wait = way.held[0].at + (this.faults.delayMs ?? 0) - performance.now();
      if (wait > 0) {
        way.timer = setTimeout(() => this.pass(from, way), wait);
        return;
      }
      const { bytes } = way.held.shift();
      if (bytes) {
        way.to.write(bytes);
      } else {
        way.to.destroySoon();
        this.sockets.delete(from);
      }
    }
  }

  /**
   * Replaces the current failures. `cut` closes all connections. `mute` lists
   * the nodes whose data is held back. `delayMs` delays all data.
   */
  set(faults) {
    this.faults = faults;
    for (const [from, way] of this.sockets) {
      if (faults.cut)
        from.destroy();
      this.pass(from, way);
    }
  }

  close() {
    this.set({ cut: true });
    this.server.close();
  }
}
