// Copies the type declarations of a package for projects that use CommonJS. With the module
// option node16, TypeScript does not let them import the declarations of an ES module.
// usage: node commonjs-types.mjs FROM TO
import { copyFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const [from, to] = process.argv.slice(2);
rmSync(to, { recursive: true, force: true });
for (const name of readdirSync(from, { recursive: true }).filter((x) => x.endsWith('.d.ts'))) {
  mkdirSync(dirname(join(to, name)), { recursive: true });
  copyFileSync(join(from, name), join(to, name));
}
writeFileSync(join(to, 'package.json'), '{ "type": "commonjs" }\n');
