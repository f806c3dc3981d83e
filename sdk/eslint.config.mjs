// The rules for all projects of the workspace, and for the web console.
import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import hooks from 'eslint-plugin-react-hooks';
import globals from 'globals';
import ts from 'typescript-eslint';

const markup = '/^(dangerouslySetInnerHTML|innerHTML|outerHTML|insertAdjacentHTML)$/';

/**
 * @param {string} folder Has the tsconfig.json of the sources.
 * @param {{ sources: string, pages: string }} patterns All TypeScript folders, and those with hooks.
 * @returns {import('eslint').Linter.Config[]}
 */
export const rulesFor = (folder, { sources, pages }) => defineConfig(
  js.configs.recommended,
  {
    files: ['**/*.{js,mjs}'],
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
  },
  {
    files: [`${sources}/**/*.{ts,tsx}`],
    extends: [ts.configs.strict, ts.configs.recommendedTypeCheckedOnly],
    languageOptions: {
      parserOptions: { project: 'tsconfig.json', tsconfigRootDir: folder },
    },
    rules: {
      'eqeqeq': 'error',
      // Prettier does not wrap comments and strings. An exception needs its reason on its line.
      'max-len': ['error', { code: 100, ignorePattern: '// eslint-disable-next-line .* -- ' }],
      'max-lines': ['error', 400],
    },
  },
  {
    files: [`${pages}/**/*.{ts,tsx}`],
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

export default [
  { ignores: ['*/build', 'client/src/openapi.ts'] },
  ...rulesFor(import.meta.dirname, { sources: '*/src', pages: '{element,react-native}/src' }),
  // The workspace lacks the types of React Native.
  { ...ts.configs.disableTypeChecked, files: ['react-native/src/react/*'] },
  // A language has one file with all its texts.
  { files: ['element/src/text/languages/*.ts'], rules: { 'max-lines': 'off' } },
];
