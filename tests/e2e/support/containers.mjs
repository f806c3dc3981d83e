// Runs nodes as a container engine would: each has its own network namespace,
// address, volume and environment, and all share a bridge and a hosts file.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { Member } from './cluster.mjs';
import { binFolder, eventually } from './node_process.mjs';

/** The address of the test process, and so of all clients and back ends. */
export const hostIp = '10.89.0.1';

const PATH = `${binFolder}:${process.env.PATH}:/usr/sbin:/sbin`;

const setUp = `mount -t tmpfs tmpfs /run
  printf '127.0.0.1 localhost\\n::1 localhost\\n' > /run/hosts
  mount --bind /run/hosts /etc/hosts
  ip link set lo up
  ip link add bridge0 address 02:00:00:00:00:01 type bridge
  ip address add ${hostIp}/24 dev bridge0
  ip link set bridge0 up
  exec "$@"`;

/**
 * Runs the current test file again in new namespaces, and exits with its exit
 * code. In that second process, the function returns. Call it before any test.
 */
export function enterPrivateNetwork() {
  if (process.env.IN_PRIVATE_NETWORK)
    return;
  // The process namespace ends all nodes if the test process dies.
  const unshare = (user, command, stdio) => spawnSync('unshare', [...user,
    '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc',
    'sh', '-ec', setUp, 'sh', ...command],
  { stdio, env: { ...process.env, PATH, IN_PRIVATE_NETWORK: '1' } });
  const user = process.getuid() === 0 ? [] : ['--map-root-user'];
  const probe = unshare(user, ['true'], 'pipe');
  if (probe.status !== 0)
    throw new Error('This test needs network and mount namespaces, and the '
      + 'program ip. Run `scripts/install.sh test`. Then run the test as root, '
      + `or allow user namespaces. Cause: ${probe.error ?? probe.stderr}`);
  // With the same flags, the second process reports its tests to the runner.
  const command = [process.execPath, ...process.execArgv, process.argv[1]];
  process.exit(unshare(user, command, 'inherit').status ?? 1);
}

/** Makes `name` resolve, for the test process and for all containers. */
export const publishName = (name, ip = hostIp) =>
  appendFileSync('/etc/hosts', `${ip} ${name}\n`);

let lastHost = 1;

/** A container with a node that uses the default ports. */
export class Container extends Member {
  /** The container is removed when the test `t` ends. */
  constructor(t) {
    super(++lastHost, []);
    const name = `box${this.id}`;
    this.ip = hostIp.replace(/1$/, this.id);
    [this.http, this.tcp, this.ws, this.monitor]
      = [5001, 5100, 5200, 5300].map((port) => `${this.ip}:${port}`);
    this.token = '';
    this.home = join(this.dataFolder, 'root');
    this.volume = join(this.home, 'wukongim');
    mkdirSync(this.volume, { recursive: true });
    this.enter = `--net=/run/netns/${name}`;
    execFileSync('sh', ['-ec', `ip netns add ${name}
      ip link add ${name} type veth peer name eth0 netns ${name}
      ip link set ${name} master bridge0 up
      nsenter ${this.enter} sh -ec 'ip link set lo up
        ip address add ${this.ip}/24 dev eth0
        ip link set eth0 up'`]);
    t.after(async () => {
      if (this.running)
        await this.kill();
      await this.discard();
    });
  }

  /**
   * Starts a command with only the variables of `env`. A temporary folder is its
   * home and its working directory. The promise `ended` of the result resolves
   * to { code, output }.
   */
  spawn(command) {
    const child = spawn('nsenter', [this.enter, ...command],
      { cwd: this.home, env: { ...this.env, PATH, HOME: this.home } });
    const res = { child, output: '' };
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (bytes) => { res.output += bytes; });
    res.ended = once(child, 'close')
      .then(([code]) => ({ code, output: res.output }));
    return res;
  }

  /** Runs a shell line, as `docker exec` does. Returns { code, output }. */
  exec(line) {
    return this.spawn(['sh', '-c', line]).ended;
  }

  /** Starts the node with `command`, and waits for its start banner. */
  async run(command) {
    const started = this.spawn(command);
    [this.child, this.exit, this.output] = [started.child, undefined, ''];
    for (const stream of [this.child.stdout, this.child.stderr])
      stream.on('data', (bytes) => { this.output += bytes; });
    this.ended = started.ended.then(({ code }) => { this.exit = { code }; });
    await eventually(() => {
      if (this.exit)
        throw new Error(`node ended at start: ${this.output}`);
      return / send --addr |<\/jindou-chat>/.test(this.output);
    }, 'the banner', 60_000);
  }
}
