// A server with the Debian package, on which scripts replace apt-get, certbot and systemctl.
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { Container, Network, folder } from '../images/container.mjs';
import { blocksOf, host, tokensFor } from './guide.mjs';
import { Site } from './site.mjs';

export class Machine extends Container {
  /** All machines share the folder /mnt, which has the new package. */
  static async start(image) {
    cpSync(process.env.PACKAGE, join(folder, `mnt/jindou_new_${process.arch.replace('x64', 'amd64')}.deb`));
    const machine = new Machine(image, { command: ['sleep', 'infinity'], readOnly: ['/usr/local/sbin'],
      mounts: { '/usr/local/sbin': fileURLToPath(new URL('tools', import.meta.url)),
        '/mnt': join(folder, 'mnt') } });
    machine.join(new Network());
    for (const port of [80, 443])
      machine.publish('127.0.0.1', port, port);
    await machine.start();
    await machine.shell(`echo 127.0.0.1 ${host} >>/etc/hosts`);
    return machine;
  }

  /** Runs blocks of commands in one shell. The machine trusts its own certificate. */
  shell(...blocks) {
    return this.must('bash', '-ec', `cd /mnt
      export SSL_CERT_FILE=/etc/letsencrypt/live/${host}/fullchain.pem\n${blocks.join('\n')}`);
  }

  /** Changes a file, as a reader does in an editor. It keeps the owner and the mode. */
  async edit(path, change) {
    await this.must('sh', '-c', 'printf "%s\\n" "$1" >"$0"', path, change(await this.must('cat', path)));
  }

  /** Follows sections of a page that have only commands, and returns the site. */
  async follow(page, headings) {
    await this.shell(...headings.flatMap((x) => blocksOf(page, x)));
    return this.site();
  }

  async site() {
    const site = new Site(`https://${host}`, await this.shell('cat "$SSL_CERT_FILE"'));
    await this.until(() => site.request('GET', '/').catch(() => false), 'the reload of nginx');
    return site;
  }

  async signTokens() {
    return tokensFor(await this.must('cat', '/var/lib/jindou/jwt.secret'));
  }
}
