// A back end that receives webhooks with a real gRPC server, which is
// grpc_back_end.py. Each test decides how it responds.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

import { BackEnd } from './back_end.mjs';
import { freeAddresses } from './cluster.mjs';
import { python, pythonEnv } from './python.mjs';

const program = fileURLToPath(new URL('grpc_back_end.py', import.meta.url));

/**
 * Each of its `requests` is { event, text, body, headers, peer, bytes, seconds,
 * taken }. `peer` names the connection, `bytes` is the size of `EventReq`, and
 * `seconds` is the time until the deadline of the call.
 */
export class GrpcBackEnd extends BackEnd {
  /**
   * Decides the response to a request. It returns 'hang', or the `EventResp` as
   * 'success', 'error' or 'empty'. It can also return { code, text, message },
   * where `code` is a name such as 'UNKNOWN'. With a `message`, that status is
   * in the trailers. Without one, it is in the headers.
   */
  answer = () => 'success';

  /**
   * Starts a back end that stops when the test `t` ends. `settings` holds
   * options of the gRPC library, such as `grpc.max_receive_message_length`.
   */
  static async start(t, { address, settings = {} } = {}) {
    const res = new GrpcBackEnd();
    res.address = address ?? (await freeAddresses(1))[0];
    res.settings = Object.entries(settings).map((x) => x.join('='));
    t.after(() => res.down());
    await res.up();
    return res;
  }

  async up() {
    const child = spawn(python, [program, this.address, ...this.settings],
      { env: pythonEnv, stdio: ['pipe', 'pipe', 'inherit'] });
    this.child = child;
    this.ended = once(child, 'close');
    child.stdin.on('error', () => {});
    await new Promise((done, fail) => {
      this.ended.then(() => fail(new Error('the gRPC server has ended')), fail);
      createInterface(child.stdout).on('line', (line) => {
        // A server that is killed can leave half a line.
        if (child.killed)
          return;
        const x = JSON.parse(line);
        if (x.id)
          this.serve(x, child);
        else
          done();
      });
    });
  }

  async down() {
    this.child?.kill('SIGKILL');
    await this.ended;
  }

  get options() {
    return [`--webhook.grpc-addr=${this.address}`,
      '--webhook.msg-notify-event-push-interval=20ms'];
  }

  async serve(x, child) {
    x.body = JSON.parse(x.text);
    this.requests.push(x);
    const how = await this.answer(x);
    x.taken = how === 'success';
    const answer = typeof how === 'string' ? { message: how } : how;
    if (how !== 'hang')
      child.stdin.write(`${JSON.stringify({ id: x.id, ...answer })}\n`);
  }
}
