// Runs the images that scripts/checks/image-test.sh has built, in the way of a container engine.
// A container has its own root, and its own mount, process and network namespace. The
// settings come from the image. This process is the host, with one bridge per network.
import assert from 'node:assert/strict';
import { execFile, execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, statSync,
  writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { eventually } from '../../e2e/support/node_process.mjs';

export const folder = mkdtempSync(join(tmpdir(), 'host-'));
/** The address of the host, which all containers can reach. */
export const hostAddress = '10.0.0.1';
const patience = 120_000;

const run = (program, ...args) =>
  execFileSync(program, args, { encoding: 'utf8', stdio: 'pipe' }).trim();
const ip = (words) => run('ip', ...words.split(' '));

/** An IPv6 address would appear seconds later, and Chromium would then abort its requests. */
function bringUp(link) {
  ip(`link set ${link} addrgenmode none`);
  ip(`link set ${link} up`);
}

/** Returns the settings of an image, such as `User`, `Env` and `Entrypoint`. */
export const settingsOf = (image) =>
  JSON.parse(run('buildah', 'inspect', '--type', 'image', image)).Docker.config;

/** Returns the folder of a volume. Without a name, the volume is anonymous. */
export function volume(name = randomBytes(32).toString('hex')) {
  const path = join(folder, 'volumes', name, '_data');
  mkdirSync(path, { recursive: true });
  return path;
}

/** Forwards the connections to `from` to `to`. Each is { host, port }. */
export function forward(from, to) {
  return createServer((outer) => {
    const inner = connect(to);
    for (const [a, b] of [[outer, inner], [inner, outer]])
      a.unref().on('error', () => b.destroy()).pipe(b);
  }).listen(from).unref();
}

let networks = 0;
let containers = 0;

export class Network {
  number = ++networks;
  /** The lines for /etc/hosts of its containers. */
  hosts = [];

  constructor() {
    ip(`address replace ${hostAddress}/32 dev lo`);
    // Without a hardware address of its own, a bridge takes that of a container, which can leave.
    ip(`link add net${this.number} address 02:00:00:00:00:${this.number.toString(16)} type bridge`);
    bringUp(`net${this.number}`);
    ip(`address add 10.0.${this.number}.1/24 dev net${this.number}`);
  }
}

// Mounts the triples of source, target and access before `--`, and runs the command after it.
const enter = `read -r pid _ </proc/self/stat; echo "$pid" >&3; exec 3>&-
  mount -t proc proc "$0/proc"
  while [ "$1" != -- ]; do mount --bind -o "$3" "$1" "$0$2"; shift 3; done
  shift; exec "$@"`;

export class Container {
  number = ++containers;
  links = [];
  proxies = [];
  output = '';

  /**
   * `mounts` maps paths in the container to paths of the host, and `readOnly` lists some
   * of the former. `beside` is a container whose network namespace this one shares.
   */
  constructor(image,
    { env = {}, entrypoint, command = [], mounts = {}, readOnly = [], beside, user } = {}) {
    this.readOnly = readOnly;
    this.settings = settingsOf(image);
    const { User, Env, Entrypoint, Volumes } = this.settings;
    this.root = run('buildah', 'mount', run('buildah', 'from', '--pull-never', image));
    [this.uid, this.gid = '0'] = (user || User || '0').split(':');
    const home = readFileSync(join(this.root, 'etc/passwd'), 'utf8').split('\n')
      .map((x) => x.split(':')).find((x) => x[2] === this.uid)?.[5] ?? '/';
    this.env = [`HOME=${home}`, ...Env, ...Object.entries(env).map((x) => x.join('='))];
    this.command = [...entrypoint ?? Entrypoint ?? [], ...command];
    this.mounts = { ...mounts };
    for (const target of Object.keys(Volumes ?? {}))
      this.mounts[target] ??= volume();
    this.namespace = beside?.namespace ?? `c${this.number}`;
    if (!beside) {
      ip(`netns add ${this.namespace}`);
      ip(`-n ${this.namespace} link set lo up`);
    }
  }

  /** Connects it to a network in which it has these names. Returns its address. */
  join(network, ...names) {
    const address = `10.0.${network.number}.${this.number + 1}`;
    const [link, inner] = [`c${this.number}n${network.number}`, `eth${this.links.length}`];
    ip(`link add ${link} master net${network.number} type veth`
      + ` peer name ${inner} netns ${this.namespace}`);
    bringUp(link);
    ip(`-n ${this.namespace} address add ${address}/24 dev ${inner}`);
    ip(`-n ${this.namespace} link set ${inner} up`);
    if (this.links.length === 0)
      ip(`-n ${this.namespace} route add default via 10.0.${network.number}.1`);
    network.hosts.push(...names.map((name) => `${address} ${name}`));
    this.links.push({ link, network });
    this.address ??= address;
    return address;
  }

  /** Publishes the port `target` of its first address on the host. */
  publish(host, port, target) {
    this.proxies.push(forward({ host, port }, { host: this.address, port: target }));
  }

  /** Does what `docker network disconnect` does, for all its networks. */
  disconnect() {
    for (const { link } of this.links.splice(0))
      ip(`link delete ${link}`);
    for (const proxy of this.proxies.splice(0))
      proxy.close();
  }

  /**
   * Returns the source, target and access of each mount. As in Docker, an empty volume first
   * gets the content and the owner of its folder in the image.
   */
  prepareMounts() {
    const devices = ['null', 'urandom'].map((x) => [`/dev/${x}`, `/dev/${x}`]);
    return [...Object.entries(this.mounts).sort(), ...devices].flatMap(([target, source]) => {
      const place = join(this.root, target);
      const isFolder = statSync(source).isDirectory();
      mkdirSync(isFolder ? place : dirname(place), { recursive: true });
      if (!isFolder && !existsSync(place))
        writeFileSync(place, '');
      if (source.endsWith('/_data') && readdirSync(source).length === 0)
        run('cp', '-a', `${place}/.`, source);
      return [source, target, this.readOnly.includes(target) ? 'ro' : 'rw'];
    });
  }

  /** Starts the command as process 1. */
  async start() {
    writeFileSync(join(this.root, 'etc/hosts'), ['127.0.0.1 localhost', '::1 localhost',
      ...this.links.flatMap((x) => x.network.hosts), ''].join('\n'));
    writeFileSync(join(this.root, 'etc/resolv.conf'), '');
    const child = spawn('nsenter', [`--net=/run/netns/${this.namespace}`,
      'unshare', '--mount', '--pid', '--fork', '--kill-child',
      'bash', '-ec', enter, this.root, ...this.prepareMounts(), '--',
      'unshare', `--root=${this.root}`, `--wd=${this.settings.WorkingDir || '/'}`,
      `--setuid=${this.uid}`, `--setgid=${this.gid}`,
      'env', '-i', ...this.env, ...this.command,
    ], { stdio: ['ignore', 'pipe', 'pipe', 'pipe'] });
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text) => { this.output += text; });
    this.running = true;
    child.on('close', (code, signal) => {
      this.running = false;
      this.code = code ?? signal;
    });
    this.pid = Number((await once(child.stdio[3], 'data'))[0]);
    // `exec` must not enter it before its root has changed.
    const deviceOf = (path) => statSync(path, { throwIfNoEntry: false })?.dev;
    await eventually(() => !this.running
      || deviceOf(`/proc/${this.pid}/root`) === deviceOf(this.root), 'the root', patience);
    return this;
  }

  /** Does what `docker exec` does. Returns { code, out, err }. */
  exec(...command) {
    return new Promise((done) => {
      execFile('nsenter', [`--target=${this.pid}`, '--mount', '--pid', '--net', '--root',
        '--wd', `--setuid=${this.uid}`, `--setgid=${this.gid}`,
        'env', '-i', ...this.env, ...command],
      (e, out, err) => done({ code: e ? e.code ?? e.signal : 0, out: out.trim(), err }));
    });
  }

  /** Runs a command that must succeed, and returns its output. */
  async must(...command) {
    const { code, out, err } = await this.exec(...command);
    assert.equal(code, 0, `${command.join(' ')}: ${out}${err}`);
    return out;
  }

  /** Runs a health check once. The default is the check of the image. */
  async isHealthy([kind, ...words] = this.settings.Healthcheck.Test) {
    const shell = kind === 'CMD-SHELL' ? ['/bin/sh', '-c'] : [];
    return (await this.exec(...shell, ...words)).code === 0;
  }

  /** Waits until `probe` returns something. Fails at once if the container ends. */
  until(probe, what) {
    return eventually(async () => {
      assert.ok(this.running, `the container has ended:\n${this.output}`);
      return await probe() || new Promise((done) => { setTimeout(done, 200); });
    }, what, patience).catch((e) => assert.fail(`${e.message}\n${this.output}`));
  }

  async healthy(check) {
    await this.until(() => this.isHealthy(check), 'the health check');
    return this;
  }

  /** Waits until process 1 has ended, and returns its exit code. */
  async ended() {
    await eventually(() => !this.running, 'the end of the container', patience)
      .catch((e) => assert.fail(`${e.message}\n${this.output}`));
    return this.code;
  }

  /** Sends a signal to process 1, and returns the exit code. */
  stop(signal = 'SIGTERM') {
    if (this.running)
      process.kill(this.pid, signal);
    return this.ended();
  }

  async remove() {
    await this.stop('SIGKILL');
    this.disconnect();
  }
}
