// The end of a child process that leads a session, and the processor time that it has used.
import { readFileSync } from 'node:fs';

/** The unit of the times in /proc. */
const ticksPerSecond = 100;
let countedTicks = 0;

/** Linux adds the time of a child and of its descendants to the parent when the child ends. */
function secondsOfEndedChildren() {
  const [user, system] = readFileSync('/proc/self/stat', 'utf8').replace(/.*\) /s, '').split(' ')
    .slice(13, 15).map(Number);
  const ticks = user + system - countedTicks;
  countedTicks += ticks;
  return ticks / ticksPerSecond;
}

/**
 * Waits for the exit code or the signal. Of two children that end at the same moment, the first
 * gets the time of both.
 * @returns {Promise<{ exit: number | string, processorSeconds: number }>}
 */
export const exitOf = (child) => new Promise((resolve, reject) => {
  child.once('error', reject).once('exit', (code, killer) =>
    resolve({ exit: killer ?? code, processorSeconds: secondsOfEndedChildren() }));
});

/** Sends a signal to the process group of a child, which includes its nodes. */
export function signalGroup(child, signal) {
  try {
    process.kill(-child.pid, signal);
  } catch { /* All have ended. */ }
}
