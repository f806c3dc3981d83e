/** Runs `work` after the current task. Mini-programs have no `queueMicrotask`. */
export const soon = (work: () => void): void => void Promise.resolve().then(work);
