// The users of the crowd benchmark who stay connected and chat during the storm.
import { Client, type } from '../../../tests/e2e/support/client5.mjs';
import { eventually } from '../../../tests/e2e/support/eventually.mjs';

/** Counts its responses instead of keeping them. */
class Chatter extends Client {
  sentAt = new Map();

  say(to) {
    this.socket.write(this.sendFrame('{"type":1,"content":"hello"}', to.uid));
    this.sentAt.set(this.lastSeq, performance.now());
  }

  take(frame) {
    super.take(frame);
    this.frames.pop();
    if (frame.kind === type.recv)
      this.totals.received.add(this.recvs.pop().id);
    if (frame.kind !== type.sendack)
      return;
    const { clientSeq, reason, id } = this.acks.pop();
    if (reason === 1)
      this.totals.accepted.set(id, performance.now() - this.sentAt.get(clientSeq));
  }
}

/**
 * Logs in the users, who then send `rate` messages per second to users of the next node.
 * Returns a function that stops them and returns their figures.
 */
export async function startChat(nodes, uids, rate) {
  const totals = { received: new Set(), accepted: new Map() };
  const all = uids.map((x) => new Chatter(x, `${x}-token`, { deviceFlag: 1, totals }));
  await Promise.all(all.map((x, i) => x.login(nodes[i % nodes.length].tcp)));
  const began = performance.now();
  let sent = 0;
  const timer = setInterval(() => {
    for (; sent < (performance.now() - began) * rate / 1_000; ++sent)
      all[sent % all.length].say(all[(sent + 1) % all.length]);
  }, 1_000 / rate).unref();

  return async () => {
    clearInterval(timer);
    const lost = () => [...totals.accepted.keys()].filter((x) => !totals.received.has(x)).length;
    await eventually(() => totals.accepted.size === sent && lost() === 0, '', 7_000)
      .catch(() => {}); // The figures say what is missing.
    const closed = all.filter((x) => x.closed).length;
    all.forEach((x) => x.close());
    const times = [...totals.accepted.values()].sort((a, b) => a - b);
    return { sent, rejected: sent - times.length, lost: lost(), closed,
      p99: times[Math.floor(times.length * 0.99)] ?? 0 };
  };
}
