// Loads a TypeScript file of `src` for a unit test.
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

export async function load(path) {
  const { outputFiles: [file] } = await build({ bundle: true, format: 'esm', write: false,
    entryPoints: [fileURLToPath(new URL(`../src/${path}`, import.meta.url))] });
  return import(`data:text/javascript;base64,${Buffer.from(file.contents).toString('base64')}`);
}
