// The recommended rules for TypeScript and React.
import js from '@eslint/js';
import hooks from 'eslint-plugin-react-hooks';
import ts from 'typescript-eslint';

export default [js.configs.recommended, ...ts.configs.strict, hooks.configs.flat.recommended];
