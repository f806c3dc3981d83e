// An HTTP proxy in front of a node, which loses or replaces responses.
import { once } from 'node:events';
import { createServer, request } from 'node:http';

export class LossyProxy {
  /** All requests, each as { path, headers, text }. */
  requests = [];

  /**
   * Decides what happens to a request. With nothing, it passes. With 'lose' and 'hang', the node
   * gets it, and the caller gets a reset or nothing. With [status, body, headers], the node does
   * not get it. The request waits for a rule that returns a promise.
   */
  rule = () => undefined;

  /** `target` is the address of the node. It can also be set later. */
  static async start(t, target) {
    const res = Object.assign(new LossyProxy(), { target });
    const server = createServer((...both) => res.#serve(...both).catch(() => both[0].socket.destroy()));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    res.url = `http://127.0.0.1:${server.address().port}`;
    t.after(() => server.close().closeAllConnections());
    return res;
  }

  /** Loses the response to each request, and passes that to its repetition. */
  loseEachOnce() {
    const lost = new Set();
    this.rule = ({ path, text }) => lost.delete(path + text) ? undefined : lost.add(path + text) && 'lose';
    return this;
  }

  /** Returns a rule that treats the first requests to `path` in these ways. */
  static first(path, ...ways) {
    return (x) => x.path === path ? ways.shift() : undefined;
  }

  count(path) {
    return this.requests.filter((x) => x.path === path).length;
  }

  async #serve(req, res) {
    const { method, url: path, headers } = req;
    const body = Buffer.concat(await req.toArray());
    const seen = { path, headers, text: body.toString() };
    this.requests.push(seen);
    const how = await this.rule(seen);
    if (Array.isArray(how)) {
      const [status, content, more] = how;
      const isText = typeof content === 'string';
      res.writeHead(status, { 'content-type': isText ? 'text/html' : 'application/json', ...more });
      res.end(isText ? content : JSON.stringify(content));
      return;
    }
    const sent = request(`http://${this.target}${path}`, { method, headers, agent: false });
    const [answer] = await once(sent.end(body), 'response');
    const content = Buffer.concat(await answer.toArray());
    if (how === 'lose')
      req.socket.destroy();
    else if (how !== 'hang')
      res.writeHead(answer.statusCode, answer.headers).end(content);
  }
}
