// Runs the shell commands of a guide in a copy of the clone. The command `docker` calls
// back into this process, which imitates the engine.
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';

import { clone, Project } from '../images/compose_project.mjs';
import { folder, volume } from '../images/container.mjs';
import { host, linksIn, tokensFor } from './guide.mjs';
import { Site } from './site.mjs';

/** Commits the set-up to the repository from which the machine clones and pulls. */
const publish = () => execFileSync('sh', ['-ec', `
  [ -d "$0" ] || git init -q -b main "$0"
  git -C "$0" rm -rq --ignore-unmatch .
  tar -c --exclude=.env --exclude='local/[!.]*' --exclude=node_modules \\
    .gitignore Dockerfile configs/deploy | tar -x -C "$0"
  git -C "$0" add .
  git -C "$0" -c user.name=test -c user.email= commit -q --allow-empty -m Release`,
join(folder, 'origin')], { cwd: clone });

/**
 * `tags` maps the names of images on the machine to the images that the script has built. `cwd` is
 * the folder of the set-up, in which the operator works.
 */
export const engine = { project: undefined, tags: {}, cwd: undefined };
export const pathOf = (name) => join(engine.cwd, name);
export const service = (name) => engine.project.containers[name];

export function readProject(env) {
  const project = new Project(engine.cwd, { CADDY_IMAGE: 'test-proxy',
    RCLONE_IMAGE: 'test-rclone', ...env }, []);
  const image = engine.tags[project.services.jindou.image];
  if (image)
    Object.assign(project.services.jindou, { image, build: undefined });
  return project;
}

/** Every container must stop by itself, and not by the engine's SIGKILL. */
async function down() {
  for (const code of await engine.project?.down() ?? [])
    assert.equal(code, 0);
}

/** Leaves an empty machine with a new clone, and changes to the folder `setUp` of `configs`. */
export async function newMachine(setUp) {
  await down();
  engine.cwd = join(folder, 'configs', setUp);
  for (const name of ['volumes', 'configs', '.git'])
    rmSync(join(folder, name), { recursive: true, force: true });
  engine.tags = {};
  publish();
  execFileSync('sh', ['-ec', 'git init -q; git remote add -f origin "$PWD/origin"; git checkout -f main'],
    { cwd: folder, stdio: 'pipe' });
}

/** Returns the site behind TLS, when Caddy has a certificate for it. */
export async function publicSite() {
  const ca = join(volume(engine.project.volumes.certificates.name), 'caddy/pki/authorities/local/root.crt');
  await service('proxy').until(() => existsSync(ca), 'the certificate authority');
  const site = new Site(`https://${host}`, readFileSync(ca));
  await service('proxy').until(() => site.request('GET', '/').catch(() => false), 'the certificate');
  return site;
}

async function up() {
  await down();
  engine.project = readProject();
  await engine.project.up();
}

/** Removes the options of `docker compose run` from `words`, and applies them to a service. */
function applyOptions(words, { services }) {
  const options = {};
  while (words[0].startsWith('-'))
    options[words.shift()] = words.shift();
  const { '--user': user, '-v': mount, ...unknown } = options;
  assert.deepEqual(unknown, {});
  const [source, target] = mount?.split(':') ?? [];
  const settings = services[words[0]];
  return { user: user ?? settings.user,
    volumes: [...settings.volumes, ...mount ? [{ type: 'bind', source, target }] : []] };
}

/** Runs one more container beside the running ones. It first starts those that it depends on. */
async function runOnce(words, env) {
  const project = readProject(env);
  const { containers, networks } = engine.project ??= project;
  Object.assign(project, { containers, networks });
  const changes = applyOptions(words, project);
  const [name, ...command] = words;
  for (const other of Object.keys(project.services[name].depends_on ?? {}))
    containers[other] ??= project.create(other);
  project.containers = { ...containers };
  const container = project.create(name, { ...changes, command, ports: [] });
  await project.start(name);
  const code = await container.ended();
  container.disconnect();
  assert.equal(code, 0, container.output);
  return container.output;
}

const exec = ([name, ...command]) => service(name).must(...command);

const commands = {
  'compose up -d --wait': up,
  'compose up -d --force-recreate': up,
  'compose down': down,
  'compose stop': async (names) => {
    for (const name of names)
      assert.equal(await service(name).stop(), 0);
  },
  'compose pull': (names) => assert.deepEqual(names.filter((x) => !readProject().services[x]), []),
  'compose build': () => { delete engine.tags.jindou; },
  'compose images -q': ([name]) => engine.project.services[name].image,
  'tag': ([from, to]) => { engine.tags[to] = engine.tags[from] ?? from; },
  'load -i images.tar': () => { engine.tags['jindou:0.12.0'] = 'jindou'; },
  'compose exec -T': exec,
  'compose exec': exec,
  'compose run --rm': runOnce,
  'volume rm -f': ([name]) => rmSync(volume(name), { recursive: true }),
};

// A request has the working folder and the exported variables of rclone, an empty word, and the arguments.
const socket = join(folder, 'engine');
createServer(async (request, response) => {
  const all = (await text(request)).split('\0').slice(0, -1);
  const { PWD: cwd, ...env } = Object.fromEntries(all.slice(0, all.indexOf('')).map((x) => x.split(/=(.*)/s)));
  const words = all.slice(all.indexOf('') + 1);
  engine.cwd = cwd;
  try {
    const name = Object.keys(commands).find((x) => `${words.join(' ')} `.startsWith(`${x} `));
    response.end(`${await commands[name](words.slice(name.split(' ').length), env) ?? ''}\n`);
  } catch (error) {
    response.writeHead(500).end(`docker ${words.join(' ')}: ${error.stack}`);
  }
}).listen(socket).unref();

const prelude = `docker() { { env -0 | sed -zn '/^RCLONE_\\|^PWD=/p'; printf '%s\\0' '' "$@"; } |
  curl -sS --fail-with-body --unix-socket ${socket} --data-binary @- http://localhost/; }\n`;

/** Runs a block of commands that must succeed, and returns its output. */
export const shell = (block, env) => promisify(execFile)('bash', ['-ec', prelude + block],
  { cwd: engine.cwd, env: { PATH: process.env.PATH, HOME: folder, ...env } })
  .then((x) => x.stdout.trim(), (e) => assert.fail(`${block}\n${e.stdout}${e.stderr}`));

/** Returns tokens for alice and bob. */
export const signTokens = async () => tokensFor(await service('jindou').must('cat', '/var/lib/jindou/jwt.secret'));

/** Returns login links for alice and bob. */
export const loginLinks = async () => linksIn(await shell(
  'for uid in alice bob; do docker compose exec jindou jindou-shell -e "login-link $uid"; done'));
