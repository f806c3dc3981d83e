// The rules for all projects of the workspace.
import { fileURLToPath } from 'node:url';
import js from '@eslint/js';
import hooks from 'eslint-plugin-react-hooks';
import globals from 'globals';
import ts from 'typescript-eslint';

const folder = new URL('.', import.meta.url);
const markup = '/^(dangerouslySetInnerHTML|innerHTML|outerHTML|insertAdjacentHTML)$/';

export default ts.config(
  { ignores: ['*/build', 'js-client/src/openapi.ts', 'console/src/text/alert_texts.ts'] },
  js.configs.recommended,
  {
    files: ['**/*.{js,mjs}'],
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
  },
  {
    files: ['*/src/**/*.{ts,tsx}'],
    extends: [ts.configs.strict, ts.configs.recommendedTypeCheckedOnly],
    languageOptions: {
      parserOptions: { project: 'tsconfig.json', tsconfigRootDir: fileURLToPath(folder) },
    },
    rules: {
      'eqeqeq': 'error',
      // Prettier does not wrap comments and strings. An exception needs its reason on its line.
      'max-len': ['error', { code: 100, ignorePattern: '// eslint-disable-next-line .* -- ' }],
      'max-lines': ['error', 400],
    },
  },
  // A language has one file with all its texts.
  { files: ['element/src/text/languages/*.ts'], rules: { 'max-lines': 'off' } },
  {
    files: ['{console,element}/src/**/*.{ts,tsx}'],
    plugins: { 'react-hooks': hooks },
    rules: {
      'react-hooks/rules-of-hooks': 'error',
      'react-hooks/exhaustive-deps': 'error',
      'no-restricted-syntax': ['error', {
        selector: `:matches(Identifier, JSXIdentifier)[name=${markup}]`,
        message: 'Text from users must stay text.',
      }],
    },
  },
);
