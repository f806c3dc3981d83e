// The recommended rules for TypeScript, and a ban on turning strings into markup.
import js from '@eslint/js';
import ts from 'typescript-eslint';

const markup = '/^(dangerouslySetInnerHTML|innerHTML|outerHTML|insertAdjacentHTML)$/';

export default [
  js.configs.recommended,
  ...ts.configs.strict,
  {
    rules: {
      'eqeqeq': 'error',
      'max-len': ['error', 100],
      'max-lines': ['error', 400],
      'no-restricted-syntax': ['error', {
        selector: `:matches(Identifier, JSXIdentifier)[name=${markup}]`,
        message: 'Text from users must stay text.',
      }],
    },
  },
];
