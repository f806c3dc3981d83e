import type { Options } from './types.js';

/**
 * Returns the options of an application with the defaults of `@jindou/client`. The adapter does
 * not call this, so a missing option must mean the adapter's behaviour everywhere else.
 */
export function withDefaults(options: Options): Options {
  return {
    ...options,
  };
}
