// Gives the three clients of the libraries one interface, that of @jindou/server. So one scenario
// tests them all, and fails if their names differ.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';

import { Jindou } from '../../../sdk/server/build/index.js';
import { appliersFor, isTest, workersFor } from './appliers.mjs';
import { binFolder } from './node_process.mjs';
import { python, pythonEnv } from './python.mjs';

export const repository = fileURLToPath(new URL('../../..', import.meta.url));

/** The program for the libraries' throw-away nodes. */
export const nodeProgram = join(binFolder, 'jindou-node');
// The libraries start those nodes themselves, with the environment of the test.
if (isTest)
  process.env.JINDOU_SCHEDULER_MAX_THREADS = `${workersFor(appliersFor())}`;

export { python, pythonEnv };

/** In these methods, only the argument at this place has options. Otherwise it is the last one. */
const optionsAt = { call: 2, parse: 3, link: 1, resumeStream: 1, choice: 1, edit: 1, recall: 1, pin: 1, unpin: 1, thread: 1,
  poll: 1, closePoll: 1 };

class PythonLibrary {
  #waiting = new Map();
  #handles = new WeakMap();
  #count = 0;
  #child;

  constructor(name) {
    this.name = name;
  }

  open(...args) {
    return this.#call('module', ['open'], args);
  }

  close() {
    this.#child?.kill();
  }

  #start() {
    const driver = fileURLToPath(new URL('library_driver.py', import.meta.url));
    const child = spawn(python, [driver, this.name], { env: pythonEnv, stdio: ['pipe', 'pipe', 'inherit'] });
    createInterface(child.stdout).on('line', (line) => {
      const { id, result, error } = JSON.parse(line, (_, x) => this.#decode(x));
      const { resolve, reject } = this.#waiting.get(id);
      this.#waiting.delete(id);
      if (error)
        reject(Object.assign(new Error(), error, { code: error.code ?? undefined, status: error.status ?? undefined }));
      else
        resolve(result ?? undefined);
    });
    child.on('exit', () => this.#waiting.forEach((x) => x.reject(new Error('Python has ended'))));
    return child;
  }

  #call(target, path, given) {
    const encode = (x) => {
      if (x instanceof Uint8Array)
        return { $bytes: Buffer.from(x).toString('base64') };
      return this.#handles.has(x) ? { $handle: this.#handles.get(x) } : x;
    };
    const args = given.map(encode);
    const at = optionsAt[path.at(-1)] ?? args.length - 1;
    const options = args[at]?.constructor === Object ? args.pop() : {};
    const named = Object.fromEntries(Object.entries(options).map(([name, x]) => [name, encode(x)]));
    const id = this.#count++;
    (this.#child ??= this.#start()).stdin.write(`${JSON.stringify({ id, target, path, args, named })}\n`);
    return new Promise((resolve, reject) => { this.#waiting.set(id, { resolve, reject }); });
  }

  #decode(x) {
    if (x?.$date)
      return new Date(x.$date);
    if (!x?.$fields)
      return x?.$handle ? this.#remote(x.$handle, [], { then: undefined, id: x.$id, printed: x.$printed }) : x;
    const fields = Object.fromEntries(Object.entries(x.$fields).map(([k, v]) => [k, v ?? undefined]));
    this.#handles.set(fields, x.$handle);
    return fields;
  }

  #remote(target, path, own = {}) {
    return new Proxy(() => {}, {
      get: (_, name) => name in own ? own[name] : this.#remote(target, [...path, name]),
      apply: (_, __, args) => this.#call(target, path, args),
    });
  }
}

export const libraries = [
  { name: 'js', open: async (...args) => new Jindou(...args), close() {} },
  new PythonLibrary('python'),
  new PythonLibrary('asyncio'),
];

/** Returns all that a log or a debugger would print of a client or an error. */
export const printed = (x) => x.printed ?? inspect(x, { depth: Infinity, showHidden: true });

/** Returns the items of an iterator, such as `history`. */
export async function all(items) {
  const res = [];
  for await (const x of await items)
    res.push(x);
  return res;
}
