#!/bin/bash
# Writes the files of the npm package to sdk/element/build.
set -euo pipefail
cd "$(dirname "$0")/.."

../../scripts/build/npm-install.sh sdk
# shellcheck source=sdk/element/tools/bundler.sh
source tools/bundler.sh

rm -rf build
# The bundler of the product follows the imports of the parts.
scripts src/index.ts --format=esm --splitting --outdir=build
# Jest cannot require an ES module.
scripts src/index.ts --format=cjs --outfile=build/index.cjs

cp ../client/jindou-push.js build/

# The package has its own copy of the client's types, so it depends on nothing.
../node_modules/.bin/tsc -p tsconfig.package.json
find build/types/element -name '*.d.ts' -print0 | while IFS= read -rd '' file; do
  client=$(realpath --relative-to="${file%/*}" build/types/client/src)
  sed -Ei -e "/^import '/d" -e "s#'@jindou/client'#'$client/index'#" \
    -e "s#'@jindou/client/(cards|threads)'#'$client/\1'#" \
    -e "s#'@jindou/client/push'#'$client/web_push'#" -e "s#(from '\.[^']*)'#\1.js'#" "$file"
done

# With the module option node16, CommonJS can import only the types of CommonJS. Both kinds of
# modules share one copy, because the global declarations of two copies would conflict.
echo '{ "type": "commonjs" }' >build/types/package.json
for name in react vue; do
  cp "frameworks/$name.d.ts" "build/$name.d.cts"
done
