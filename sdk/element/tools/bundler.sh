# shellcheck shell=bash
# Defines `bundle` for a file without libraries, and `scripts` for one with them. The builds
# of the pages and of the npm package source it in sdk/element.

../../scripts/build/npm-install.sh sdk --omit=dev
# The shared lock keeps another installation from deleting the libraries during the build.
exec 9<..
flock --shared 9

# The licences of the libraries ask for their notice in every copy.
notices() {
  local name
  echo '/*! jindou is under the Apache License 2.0.'
  for name; do
    printf '\n%s:\n' "$name"
    cat "../node_modules/$name"/LICEN[CS]E*
  done
  echo '*/'
}

bundle() {
  ../node_modules/.bin/esbuild --bundle --minify --target=es2022 --charset=utf8 \
    --legal-comments=none --log-level=warning "$@"
}

styles=$(mktemp --suffix=.txt)
trap 'rm -f "$styles"' EXIT
bundle styles/index.css >"$styles"
scripts() {
  local libraries=(preact)
  # The other libraries belong to the parts, which a script with a folder for them loads later.
  [[ $* == *PARTS_FOLDER* ]] || libraries+=(markdown-it linkify-it entities mdurl punycode.js uc.micro)
  bundle --alias:jindou-styles="$styles" --banner:js="$(notices "${libraries[@]}")" "$@"
}
