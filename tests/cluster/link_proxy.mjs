// The wire between two nodes.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

export class LinkProxy {
  faults = {};
  sockets = new Map(); // to the id of the node that writes into it

  /** Takes the calls of `dialer` for `listener`, at `address`. */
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

  /** A close travels behind the bytes, so a mute link is half open, too. */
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
   * Has these faults from now on: `cut` closes, `mute` lists the nodes whose
   * bytes wait, `delayMs` holds all of them up.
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
