// The recommended rules for TypeScript, with the size limits of the web console.
import js from '@eslint/js';
import ts from 'typescript-eslint';

export default [
  { ignores: ['src/openapi.ts'] },
  js.configs.recommended,
  ...ts.configs.strict,
  {
    rules: {
      'eqeqeq': 'error',
      'max-len': ['error', 100],
      'max-lines': ['error', 400],
    },
  },
];
