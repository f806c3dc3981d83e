// What the kernel reports about the threads of running nodes.
import { readdirSync, readFileSync } from 'node:fs';

/** Returns the text of the file `name` in /proc, for each thread of the nodes. */
export const threadFiles = (nodes, name) => nodes.flatMap(({ child }) =>
  readdirSync(`/proc/${child.pid}/task`).flatMap((x) => {
    try {
      return [readFileSync(`/proc/${child.pid}/task/${x}/${name}`, 'utf8')];
    } catch {
      return []; // A temporary thread has just ended.
    }
  }));

/** The processor time of the threads that exist now, in nanoseconds. */
export const processorNs = (nodes) => threadFiles(nodes, 'schedstat')
  .reduce((sum, text) => sum + parseInt(text, 10), 0);
