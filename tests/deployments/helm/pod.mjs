// One pod, run as the kubelet would run it: with its own address, mounts, user and probes.
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, existsSync, mkdirSync, readFileSync, renameSync, symlinkSync,
  writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

import { environmentOf, expand } from './chart.mjs';

const script = fileURLToPath(new URL('container.sh', import.meta.url));
const ip = (line) => execFileSync('ip', line.split(' '));
let serial = 1;

function makeFolder(path, group, mode) {
  mkdirSync(path, { recursive: true });
  chownSync(path, 0, group);
  chmodSync(path, mode);
}

export class Pod {
  ready = false;
  terminating = false;
  log = '';
  /** The reasons why Kubernetes would have reported this pod as faulty. */
  faults = [];

  /** `release` provides the StatefulSet, the Secrets and the folder of the volumes. */
  constructor(release, ordinal, address) {
    const { metadata, spec } = release.rendered.set;
    Object.assign(this, { release, template: spec.template, spec: spec.template.spec });
    this.container = this.spec.containers[0];
    this.name = `${metadata.name}-${ordinal}`;
    this.subdomain = spec.serviceName;
    this.id = `pod${++serial}`;
    this.folder = `/run/pods/${this.id}`;
    this.address = address ?? `10.0.0.${serial}`;
    this.environment = { PATH: '/usr/local/bin:/usr/sbin:/usr/bin',
      ...environmentOf(this.container, this.name, release.secrets) };
    mkdirSync(`${this.folder}/root`, { recursive: true });
    this.#connect();
    this.mounts = [...this.#nameFiles(), ...this.container.volumeMounts.map((x) =>
      `${this.#volume(x.name)}:${x.mountPath}:${x.readOnly ? 'ro' : 'rw'}`)];
    this.ended = this.#run();
  }

  #connect() {
    // An address keeps its hardware address, so that no neighbour cache becomes stale.
    const hardware = `02:00:00:00:00:${Number(this.address.split('.')[3]).toString(16)}`;
    ip(`netns add ${this.id}`);
    ip(`link add ${this.id} up master lan type veth peer name eth0 address ${hardware} `
      + `netns ${this.id}`);
    for (const x of ['link set lo up', 'link set eth0 up', `address add ${this.address}/24 dev eth0`])
      ip(`-n ${this.id} ${x}`);
  }

  #nameFiles() {
    const files = {
      'hosts': `127.0.0.1 localhost\n${this.address} `
        + `${this.name}.${this.subdomain}.im.svc.cluster.local ${this.name}\n`,
      'resolv.conf': 'search im.svc.cluster.local svc.cluster.local cluster.local\n'
        + 'nameserver 10.0.0.1\noptions ndots:5\n',
    };
    return Object.entries(files).map(([name, text]) => {
      writeFileSync(`${this.folder}/${name}`, text);
      return `${this.folder}/${name}:/etc/${name}:ro`;
    });
  }

  #volume(name) {
    const { fsGroup } = this.spec.securityContext;
    const volume = this.spec.volumes.find((x) => x.name === name);
    const path = volume ? `${this.folder}/${name}` : this.release.claim(name, this.name);
    if (volume)
      makeFolder(path, fsGroup, 0o3777);
    if (volume?.secret)
      this.writeSecret(volume);
    for (const [key, text] of Object.entries(this.release.configMaps[volume?.configMap?.name] ?? {}))
      writeFileSync(`${path}/${key}`, text);
    if (!volume && !existsSync(path)) {
      makeFolder(path, fsGroup, 0o2775);
      makeFolder(`${path}/lost+found`, fsGroup, 0o2770);
    }
    return path;
  }

  /** Writes or updates a mounted Secret. Its names are links through the link `..data`. */
  writeSecret({ name, secret }) {
    const { fsGroup } = this.spec.securityContext;
    const [path, version] = [`${this.folder}/${name}`, `..${process.hrtime.bigint()}`];
    const { data } = this.release.secrets.get(secret.secretName);
    makeFolder(`${path}/${version}`, fsGroup, 0o2755);
    for (const x of secret.items) {
      writeFileSync(`${path}/${version}/${x.path}`, Buffer.from(data[x.key], 'base64'));
      chmodSync(`${path}/${version}/${x.path}`, secret.defaultMode ?? 0o644);
      if (!existsSync(`${path}/${x.path}`))
        symlinkSync(`..data/${x.path}`, `${path}/${x.path}`);
    }
    symlinkSync(version, `${path}/..data_tmp`);
    renameSync(`${path}/..data_tmp`, `${path}/..data`);
  }

  #asUser(command) {
    const { runAsUser, runAsGroup, fsGroup } = this.spec.securityContext;
    return ['setpriv', `--reuid=${runAsUser}`, `--regid=${runAsGroup}`, `--groups=${fsGroup}`,
      '--no-new-privs', '--bounding-set=-all', 'env', '-i', '-C', this.container.workingDir,
      ...Object.entries(this.environment).map((x) => x.join('=')), ...command];
  }

  /** Runs the container, and starts it again when it exits. */
  async #run() {
    const access = this.container.securityContext.readOnlyRootFilesystem ? 'ro' : 'rw';
    const command = this.container.command.map((x) => expand(x, this.environment));
    while (!this.terminating) {
      this.child = spawn('nsenter', [`--net=/run/netns/${this.id}`, 'unshare', '--mount', '--uts',
        '--pid', '--kill-child', script, `${this.folder}/root`, this.name, access, ...this.mounts,
        '--', ...this.#asUser(command)], { stdio: ['ignore', 'ignore', 'pipe'] });
      this.child.stderr.on('data', (x) => this.log += x);
      this.started = this.#probe(this.child);
      [this.exitCode] = await once(this.child, 'close');
      this.ready = false;
      if (this.exitCode !== 0 && !this.mayFail)
        this.faults.push(`exit code ${this.exitCode}`);
      if (!this.terminating)
        await sleep(2_000);
    }
  }

  portOf(name) {
    return this.container.ports.find((x) => x.name === name).containerPort;
  }

  /** Starts the probes. Returns when the startup probe has passed or the container has ended. */
  async #probe(child) {
    const runs = () => child.exitCode === null && child.signalCode === null;
    const repeat = async (probe, passed, failed) => {
      for (let failures = 0; probe && runs(); await sleep(probe.periodSeconds * 1_000)) {
        const { port, path } = probe.httpGet;
        const ok = await fetch(`http://${this.address}:${this.portOf(port)}${path}`,
          { headers: { connection: 'close' },
            signal: AbortSignal.timeout(probe.timeoutSeconds * 1_000) })
          .then((x) => x.text().then(() => x.ok)).catch(() => false);
        failures = ok ? 0 : failures + 1;
        if (runs() && (ok ? passed() : failures >= probe.failureThreshold && failed()))
          return;
      }
    };
    const { startupProbe, livenessProbe, readinessProbe } = this.container;
    await repeat(startupProbe, () => true, () => this.faults.push('startup probe'));
    repeat(livenessProbe, () => false, () => this.faults.push('liveness probe'));
    repeat(readinessProbe, () => { this.ready = true; }, () => { this.ready = false; });
  }

  /** The id of the container's first process, as this process sees it. */
  get #pid() {
    const path = `/proc/${this.child.pid}/task/${this.child.pid}/children`;
    return existsSync(path) ? Number(readFileSync(path, 'utf8')) : 0;
  }

  /** Runs a command as `kubectl exec` does. Returns its exit code and its output. */
  exec(...command) {
    return new Promise((done) => execFile('nsenter', ['-t', this.#pid, '-m', '-u', '-n', '-p', '-r',
      ...this.#asUser(command)],
    (error, out, errors) => done({ code: error ? error.code : 0, text: out + errors })));
  }

  shell(line) {
    return this.exec('jindou-shell', '-e', line);
  }

  /** Runs the preStop hook, stops the container and releases the address. */
  async terminate() {
    this.terminating = true;
    await this.started;
    const grace = setTimeout(() => this.#signal('SIGKILL'),
      this.spec.terminationGracePeriodSeconds * 1_000);
    const hook = this.container.lifecycle?.preStop.exec.command;
    if (hook && this.#pid > 0)
      this.hook = await this.exec(...hook);
    this.#signal('SIGTERM');
    await this.ended;
    clearTimeout(grace);
    this.#disconnect();
  }

  /** Ends the pod as a power failure does: its peers get no notice. */
  async kill() {
    this.terminating = this.mayFail = true;
    this.#disconnect();
    this.#signal('SIGKILL');
    await this.ended;
  }

  #signal(name) {
    const pid = this.#pid;
    if (pid > 0)
      process.kill(pid, name);
  }

  #disconnect() {
    if (!this.gone)
      ip(`link delete ${this.id}`);
    this.gone = true;
  }
}
