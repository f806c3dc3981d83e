// Creates the containers of compose files. Docker Compose reads and merges the files, and
// this module applies the result.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { Container, Network, volume } from './container.mjs';

export const clone = fileURLToPath(new URL('../..', import.meta.url));

/** The keys of a service that are applied or checked here, or that no test depends on. */
const knownKeys = ['build', 'command', 'container_name', 'depends_on', 'entrypoint',
  'environment', 'healthcheck', 'image', 'network_mode', 'networks', 'ports', 'profiles',
  'pull_policy', 'restart', 'stop_grace_period', 'volumes'];

/** The targets from which scripts/image-test.sh builds the images. */
const targets = { 'jindou': 'jindou', 'jindou:drop-in': 'drop-in' };

export class Project {
  networks = {};
  /** The newest container of each service. */
  containers = {};

  /** Runs Compose in the folder `cwd`. The variable COMPOSE_FILE names the files. */
  constructor(cwd, env) {
    const [program, ...words] = process.env.COMPOSE.split(' ');
    const { services, volumes } = JSON.parse(execFileSync(program,
      [...words, '--env-file=/dev/null', '--profile=*', 'config', '--format=json'],
      { cwd, env: { PATH: process.env.PATH, HOME: process.env.HOME, ...env }, stdio: 'pipe' }));
    Object.assign(this, { services, volumes });
  }

  mountsOf(service) {
    return Object.fromEntries((service.volumes ?? []).map(({ type, source, target }) => {
      if (type === 'bind')
        mkdirSync(source, { recursive: true });
      return [target, type === 'bind' ? source : volume(this.volumes[source].name)];
    }));
  }

  /** Creates the container of a service. `changes` replaces its settings. */
  create(name, changes = {}) {
    const service = { ...this.services[name], ...changes };
    assert.deepEqual(Object.keys(service).filter((x) => !knownKeys.includes(x)), []);
    if (service.build) {
      const { context, dockerfile, target } = service.build;
      execFileSync('cmp', [`${context}/${dockerfile}`, `${clone}/configs/docker/Dockerfile`]);
      assert.equal(target, targets[service.image]);
    }
    const container = new Container(service.image, {
      env: service.environment, entrypoint: service.entrypoint,
      command: service.command ?? [], mounts: this.mountsOf(service),
      beside: this.containers[service.network_mode?.replace('service:', '')] });
    for (const [network, settings] of Object.entries(service.networks ?? {}))
      container.join(this.networks[network] ??= new Network(), name, ...settings?.aliases ?? []);
    for (const { host_ip: host = '0.0.0.0', published, target } of service.ports ?? [])
      container.publish(host, Number(published), target);
    return this.containers[name] = container;
  }

  /** Does what `docker compose up --wait` does. Returns the containers. */
  async up() {
    const all = Object.keys(this.services).map((name) => this.create(name));
    for (const x of all)
      await x.start();
    return Promise.all(all.map((x) => x.healthy()));
  }

  /** Stops and removes the containers and networks, and keeps the volumes. */
  async down() {
    const all = Object.values(this.containers);
    const codes = await Promise.all(all.map((x) => x.stop()));
    for (const x of all)
      x.disconnect();
    [this.containers, this.networks] = [{}, {}];
    return codes;
  }
}
