// A Debian root that runs under its own systemd, and the manual of its operator.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';

import { eventually } from '../e2e/support/node_process.mjs';

/** Waits for what may take minutes; a probe that throws has not found it. */
export const until = (what, probe) => eventually(async () =>
  await probe().catch(() => false) || pause(300), what, 240_000);

/** The indented blocks of the manual that nobody has followed yet. */
export const unfollowed = new Set(
  readFileSync(new URL('../../docs/operate/operations.md', import.meta.url), 'utf8')
    .match(/(?<=\n\n)( {4}.*\n)+/g).map((x) => x.replace(/^ {4}/gm, '')));
const blocks = [...unfollowed];

export class Machine {
  /** Where the operator stands: beside one of the packages. */
  folder = '/srv/old';

  constructor(root) {
    this.root = root;
  }

  /** The data directory is a file system of its own, whose size can change. */
  async boot() {
    this.child = spawn('systemd-nspawn', ['-q', '-D', this.root, '--register=no',
      '--keep-unit', '--console=passive', '--tmpfs=/var/lib/jindou:size=8G,mode=0755',
      '-b'], { stdio: ['ignore', 'ignore', 'inherit'] });
    this.ended = once(this.child, 'exit');
    const { pid } = this.child;
    await until('systemd', async () => {
      if (this.child.exitCode !== null)
        return true;
      this.init = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();
      // Before that it is a part of nspawn, and may still see this machine.
      return readFileSync(`/proc/${this.init}/comm`, 'utf8') === 'systemd\n'
        && this.run('systemctl is-active multi-user.target');
    });
    assert.equal(this.child.exitCode, null, 'no systemd can be booted here');
    this.booted = true;
  }

  async halt() {
    this.child.kill();
    await this.ended;
  }

  /** Runs lines as root, insists on their exit code, returns what they print. */
  async run(lines, code = 0) {
    const [failure, text] = await new Promise((done) => {
      execFile('nsenter', ['-t', this.init, '-a', '-r', 'bash', '-eo', 'pipefail',
        '-c', `exec 2>&1; cd ${this.folder}\n${lines}`],
      { env: { PATH: '/usr/sbin:/usr/bin', DEBIAN_FRONTEND: 'noninteractive' } },
      (...all) => done(all)).stdin.end();
    });
    assert.equal(failure ? failure.code : 0, code, `${lines}\n${text}`);
    return text;
  }

  configure(lines) {
    appendFileSync(`${this.root}/etc/jindou/node.conf`, `\n${lines}\n`);
  }

  /** Does what the one block says that has these words: commands, or options. */
  async follow(words) {
    const found = blocks.filter((x) => x.includes(words));
    assert.equal(found.length, 1, `blocks of the manual with "${words}"`);
    unfollowed.delete(found[0]);
    console.log(found[0].trimEnd().replace(/^/gm, '    '));
    return found[0].startsWith('[') ? this.configure(found[0]) : this.run(found[0]);
  }
}
