// The console has the rules of the element.
import { rulesFor } from '../../sdk/eslint.config.mjs';

export default [
  { ignores: ['src/text/alert_texts.ts', 'src/text/causes.ts'] },
  ...rulesFor(import.meta.dirname, { sources: 'src', pages: 'src' }),
];
