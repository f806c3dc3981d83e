// A node that starts from a wukongim.toml of WuKongIM v3.
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { NodeProcess } from './node_process.mjs';

export class V3Node extends NodeProcess {
  /** `settings` are further sections of the file. */
  constructor(settings = '', id = 1) {
    super();
    this.id = id;
    /** The folder that the file calls `node.data_dir`. */
    this.v3Folder = this.dataFolder;
    this.dataFolder = join(this.v3Folder, 'jindou');
    this.file = join(this.v3Folder, 'wukongim.toml');
    this.writeFile(settings);
  }

  /** Returns a node that is discarded at the end of the test `t`. It does not run yet. */
  static madeFor(t, settings, id) {
    const node = new V3Node(settings, id);
    t.after(() => node.discard());
    return node;
  }

  writeFile(settings) {
    writeFileSync(this.file, `[node]
id = ${this.id}
data_dir = ${JSON.stringify(this.v3Folder)}

[api]
listen_addr = "127.0.0.1:0"

[[gateway.listeners]]
network = "tcp"
address = "127.0.0.1:0"

[[gateway.listeners]]
network = "websocket"
address = "127.0.0.1:0"

${settings}`);
  }

  placeOptions() {
    return ['--wukongim', '--config', this.file, '--cluster.groups=4',
      '--monitor.addr=127.0.0.1:0', '--inspection.addr=127.0.0.1:0'];
  }

  async discard() {
    try {
      await super.discard();
    } finally {
      rmSync(this.v3Folder, { recursive: true, force: true });
    }
  }
}
