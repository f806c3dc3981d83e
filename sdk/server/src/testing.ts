// Starts a throw-away node for the tests of a product. This is `@jindou/server/testing`. It needs
// `node:child_process`, so no other file of the package may import it.
import { spawn } from 'node:child_process';
import { env, stderr } from 'node:process';

import { checked, checkKeys, optionalFlag, optionalText } from './arguments.js';
import { objectIn } from './encoding.js';
import { Jindou } from './index.js';
import { checkTimeout } from './transport.js';

export interface NodeOptions {
  /** Further options of the node, such as `--client-api.closed-on=true`. */
  flags?: readonly string[];
  /** The path of `jindou-node`. The default is the variable `JINDOU_NODE`, and then `PATH`. */
  program?: string;
  /** How long the start, the stop and each wait can take. The default is 60,000. */
  timeoutMs?: number;
}

export interface ThrowAwayNode {
  /** A client with all secrets of the node. */
  chat: Jindou;
  /** The `server` of the element and of the JavaScript client. */
  publicUrl: string;
  managerUrl: string;
  monitorUrl: string;
  tcpAddr: string;
  wsUrl: string;
  dataDir: string;
  managerToken: string;
  jwtSecret: string;
  webhookSecret: string;
  /**
   * Returns when your back end has accepted the webhooks of all that has happened so far. With
   * `reminders`, it also waits for `webhook.unread-delay`, so make that short.
   */
  waitForWebhooks: (options?: { reminders?: boolean }) => Promise<void>;
  /** Ends the node, which removes its directory. The end of your process does that too. */
  stop: () => Promise<void>;
}

type Address = 'public_url' | 'manager_url' | 'monitor_url' | 'tcp_addr' | 'ws_url' | 'data_dir';
type Secret = 'manager_token' | 'jwt_secret' | 'webhook_secret';

/** The line that the node prints when it is ready. */
type Facts = Record<Address | Secret, string>;

const defaultTimeoutMs = 60_000;
const settleMsMax = 30_000;
const logLengthMax = 4000;

/** Returns nothing if `promise` takes longer than `ms`. */
async function within<T>(promise: Promise<T>, ms: number): Promise<T | undefined> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<undefined>((resolve) => (timer = setTimeout(resolve, ms)));
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}

/** Returns when the node is ready. After a failure, the process has ended. */
async function run(program: string, flags: string[], timeoutMs: number) {
  const child = spawn(program, ['--throw-away', ...flags], { stdio: ['ignore', 'pipe', 'pipe'] });
  let [output, log] = ['', ''];
  child.stderr.setEncoding('utf8').on('data', (text) => {
    log = (log + text).slice(-logLengthMax);
    stderr.write(text);
  });
  // After a kill, the pipes stay open until the directory is removed.
  const closed = new Promise<true>((resolve) => child.on('close', () => resolve(true)));
  const stop = async () => {
    child.kill('SIGTERM');
    if (await within(closed, timeoutMs)) return;
    child.kill('SIGKILL');
    await within(closed, timeoutMs);
  };
  const firstLine = new Promise<string>((resolve, reject) => {
    child.stdout.setEncoding('utf8').on('data', (text) => {
      if (!output.includes('\n') && (output += text).includes('\n')) resolve(output);
    });
    child.on('close', () => resolve(output));
    child.on('error', ({ message }) => {
      const help =
        'Give the path of jindou-node as `program` or in the variable JINDOU_NODE, ' +
        'or add its folder to PATH';
      reject(new Error(`cannot run ${program}: ${message}. ${help}`));
    });
  });
  const line = await within(firstLine, timeoutMs);
  const facts = objectIn(line ?? '') as Facts | undefined;
  if (!facts) {
    await stop();
    const reason =
      line === undefined ? `it was not ready after ${timeoutMs} ms` : 'it has printed no addresses';
    throw new Error(`the throw-away node did not start: ${reason}\n${log}`);
  }
  // A test that omits `stop` must not keep its runner from ending.
  for (const handle of [child, child.stdout, child.stderr]) handle.unref?.();
  return { facts, stop };
}

/** The response of `/settle`. */
interface Settled {
  waits_for: { part: string; work: string }[];
}

/** Says what the caller can do about the work that is left. */
function adviceFor(causes: string[]): string {
  if (causes.some((x) => /^(webhooks: |reminders: a retry )/.test(x)))
    return ' Does your back end respond with status 200?';
  return causes.includes('reminders: the time of a reminder')
    ? ' Is webhook.unread-delay shorter than the timeout?'
    : '';
}

async function settle(chat: Jindou, reminders: number, timeoutMs: number): Promise<void> {
  for (const end = performance.now() + timeoutMs; ;) {
    const ms = Math.ceil(Math.min(Math.max(end - performance.now(), 1), settleMsMax));
    const body = { reminders, timeout_ms: ms };
    const left = await chat.call<Settled>('/settle', body, { timeoutMs: defaultTimeoutMs });
    const causes = left.waits_for.map((x) => `${x.part}: ${x.work}`);
    if (causes.length === 0) return;
    if (performance.now() >= end)
      throw new Error(
        `the node still has webhooks to send.${adviceFor(causes)} ${causes.join('. ')}`,
      );
  }
}

/** Starts an empty node on free ports, and returns when it is ready. Its log goes to stderr. */
export async function startNode(options: NodeOptions = {}): Promise<ThrowAwayNode> {
  checkKeys(options, ['flags', 'program', 'timeoutMs']);
  const { flags = [], timeoutMs = defaultTimeoutMs } = options;
  if (!Array.isArray(flags)) throw new TypeError('flags must be a list of strings');
  checkTimeout(timeoutMs);
  const program = optionalText('program', options.program) || env.JINDOU_NODE || 'jindou-node';
  const args = flags.map((x) => checked('each flag', x));
  const { facts, stop } = await run(program, args, timeoutMs);
  const secrets = { jwtSecret: facts.jwt_secret, webhookSecret: facts.webhook_secret };
  const chat = new Jindou(facts.manager_url, { token: facts.manager_token, ...secrets });
  return {
    chat,
    publicUrl: facts.public_url,
    managerUrl: facts.manager_url,
    monitorUrl: facts.monitor_url,
    tcpAddr: facts.tcp_addr,
    wsUrl: facts.ws_url,
    dataDir: facts.data_dir,
    managerToken: facts.manager_token,
    ...secrets,
    async waitForWebhooks(wanted = {}) {
      checkKeys(wanted, ['reminders']);
      await settle(chat, optionalFlag('reminders', wanted.reminders) ?? 0, timeoutMs);
    },
    stop,
  };
}
