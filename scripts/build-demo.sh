#!/bin/bash
# Bundles the element <jindou-chat> and the chat page into the folder where the node
# looks for them. Does nothing if that folder is up to date.
# usage: scripts/build-demo.sh [folder]
set -euo pipefail
cd "$(dirname "$0")/.."

to=$(realpath -m "${1:-build/share/jindou/demo}")
cd sdk/element

changed() {
  find src static styles tools tsconfig.json ../{package-lock,tsconfig.base}.json \
    ../client/{src,tools,jindou-push.js} ../../scripts/build-demo.sh \
    -newer "$to/index.html" -print -quit
}

if [ -f "$to/index.html" ] && [ -f "$to/jindou-chat.js.gz" ] && [ -z "$(changed)" ]; then
  exit 0
fi

# shellcheck source=sdk/element/tools/bundler.sh
source tools/bundler.sh

rm -f "$to/index.html"
mkdir -p "$to"

# This script includes its parts, so that a product can serve a copy of this one file. It loads
# only further languages from the node.
scripts jindou-chat=src/main.ts --define:LANGUAGES_APART=true --outdir="$to"
file_code=(--define:FILE_CODE_APART=true --inject:tools/file-code.mjs)
scripts app=src/login/main.tsx --define:PARTS_FOLDER='"./"' "${file_code[@]}" --outdir="$to"

# The port of the client API serves the folder `client`.
rm -rf "$to/client"
private=$(node ../client/tools/private-names.mjs)
scripts jindou-chat=src/main.ts embed=src/embed/main.ts --define:WITHOUT_DEMO=true \
  --define:PARTS_FOLDER='"./jindou-chat/"' --mangle-props="$private" \
  "${file_code[@]}" --outdir="$to/client"
# Every page of a product loads this one. Terser's names and rewrites make it compress better.
../node_modules/.bin/terser --compress passes=2 --mangle --ecma 2020 \
  --output "$to/client/jindou-chat.js" -- "$to/client/jindou-chat.js"
cp static/embed.html "$to/client/"

# The parts that src/lazy.ts loads. Only the first two have libraries. 0.8.0 asks for `threads`.
scripts markdown=src/text/markdown.ts links=src/text/links.ts --format=esm --outdir="$to/client/jindou-chat"
bundle typed=src/text/typed.ts emojis=src/text/emojis.ts recorder=src/conversation/files/recorder.ts \
  pictures=src/parts/pictures.ts link_previews=src/text/link_previews.ts desk=src/desk/desk.tsx \
  presses=src/conversation/presses.ts cards=../client/src/cards.ts threads{,2}=../client/src/threads.ts \
  viewer=src/conversation/files/viewer.tsx voice=src/conversation/files/voice_player.tsx \
  contrast=src/frame/contrast.ts \
  --format=esm --outdir="$to/client/jindou-chat"
bundle uploads=../client/src/sync/send_file.ts --inject:tools/same-errors.mjs \
  --format=esm --outdir="$to/client/jindou-chat"
# English is in every script.
languages=()
for file in src/text/languages/*.ts; do
  name=$(basename "$file" .ts)
  [[ $name == en ]] || languages+=("texts-$name=$file")
done
bundle "${languages[@]}" --format=esm --outdir="$to/client/jindou-chat"
cp "$to"/client/jindou-chat/*.js "$to/"
gzip -9nkf "$to/jindou-chat.js" "$to"/client/{,jindou-chat/}*.js
# Zopfli takes 3 seconds, and saves a further 4 %.
! command -v pigz >/dev/null || pigz -11 -b 1024 -nkf "$to/client/jindou-chat.js"
# The page comes last, because its time marks a complete build.
cp ../client/jindou-push.js static/{icon.svg,app.webmanifest,index.html} "$to/"
