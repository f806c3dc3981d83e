// Reads the memory and the processor time of a program that runs to its end.
import { readFileSync } from 'node:fs';

/** Returns the peak memory and the processor time of a process, or nothing after its end. */
export function usageOf({ pid }) {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
    const kibibytes = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1];
    return { megabytes: Math.ceil(kibibytes * 1024 / 1e6), seconds: (Number(fields[11]) + Number(fields[12])) / 100 };
  } catch {
    return undefined;
  }
}

/** Returns the last `usageOf` a process before the promise `ended` has settled. */
export async function lastUsageOf(child, ended) {
  let res;
  const timer = setInterval(() => { res = usageOf(child) ?? res; }, 20);
  await Promise.allSettled([ended]);
  clearInterval(timer);
  return res;
}
