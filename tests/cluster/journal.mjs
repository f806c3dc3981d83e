// Keeps what explains a failure of a test whose timing no seed can repeat. The runner deletes
// these files if the test passes.
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

import { ask } from '../e2e/support/shell.mjs';

/** A longer response is a list, which the calls before it explain. */
const resultLengthMax = 1_000;
/** It leaves out the disk reserve. */
const fileBytesMax = 32 * 2 ** 20;

export class Journal {
  calls = 0;

  /** @param {import('../e2e/support/node_process.mjs').NodeProcess[]} nodes */
  constructor(name, nodes) {
    this.nodes = nodes;
    this.folder = join(process.env.TEST_LOG_FOLDER ?? mkdtempSync(join(tmpdir(), 'jindou-journal-')),
      name.replaceAll(' ', '-'));
    mkdirSync(this.folder);
    this.note({ nodes: nodes.map((x) => basename(x.dataFolder)) });
  }

  note(entry) {
    appendFileSync(join(this.folder, 'journal.jsonl'), `${JSON.stringify({ time: new Date(), ...entry })}\n`);
  }

  /** Notes the start of `action`, and its result or its error, under one number. */
  async record(what, action) {
    const call = ++this.calls;
    this.note({ call, ...what });
    try {
      const result = await action();
      this.note({ call, result: JSON.stringify(result)?.slice(0, resultLengthMax) });
      return result;
    } catch (e) {
      this.note({ call, error: e.message });
      throw e;
    }
  }

  /** Notes the response of each node to the shell's `lines`. Then kills the nodes, and copies their data. */
  async keepState(lines) {
    await Promise.all(this.nodes.map(async (node, i) => {
      for (const line of lines)
        this.note({ node: i + 1, line, response: await ask(node, line).catch((e) => e.message) });
    }));
    await Promise.all(this.nodes.map((x) => x.kill()));
    for (const { dataFolder } of this.nodes) {
      cpSync(dataFolder, join(this.folder, basename(dataFolder)),
        { recursive: true, filter: (x) => statSync(x).size <= fileBytesMax });
    }
    console.log(`The journal and the data of the nodes are in ${this.folder}`);
  }
}
