#!/bin/bash
# Builds the node and starts it with configs/single.conf and node.public-url; the data is in data/.
# The node itself prints its ports and the first commands to try. On a terminal, this script adds
# login links for alice and bob.
# usage: scripts/run.sh [--section.key=value ...]
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/build/build-with-console.sh jindou-node jindou-client jindou-shell
node=(build/bin/jindou-node --config-file=configs/single.conf)

# Another configuration file, or a command such as --backup-to, gets no further option.
options=()
serves=true
for word; do
  case ${word%%=*} in
    --check-config | --dump-config) serves=false ;;
    --*.* | [^-]*) options+=("$word") ;;
    *) exec "${node[@]}" "$@" ;;
  esac
done

# Only the node knows what the file, the environment and the flags add up to.
read_config() { config=$("${node[@]}" --dump-config "$@" "${options[@]}" 2>/dev/null); }

# Prints the text of the option $1.$2.
option() {
  sed -n "/^\[$1\]/,/^\[/s/^$2 = \"\(.*\)\"\$/\1/p" <<<"$config" | sed 's/\\\(.\)/\1/g'
}

# The URL replaces the addresses that clients are told. So it fits only a single node whose
# clients are on this machine, and use a port that is known before the start.
is_local_node() {
  local loopback='^(127\.[0-9.]+|\[::1\]):' name
  [[ $(option client-api addr) =~ ${loopback}[1-9] && $(option gateway ws-addr) =~ $loopback ]] || return
  for name in wss-addr external-ip external-ws-addr external-wss-addr; do
    [ -z "$(option gateway $name)" ] || return
  done
  [ -z "$(option cluster members)" ]
}

# The node's own output can go to a log, so the links come from the shell.
print_links() {
  local folder response code links
  folder=$(option inspection secret-dir)
  folder=${folder:-$(option node data-dir)}
  while sleep 0.3 && kill -0 $$; do
    [ -f "$folder/operate.secret" ] || continue
    code=0
    response=$(build/bin/jindou-shell "$(option inspection addr)" --secret-file "$folder/operate.secret" \
      -e 'login-link alice' -e 'login-link bob' 2>&1) || code=$?
    [ $code != 3 ] || continue # The node does not listen yet.
    mapfile -t links < <(grep '^http.*&token=' <<<"$response")
    sleep 0.3 # The banner comes first.
    kill -0 $$ || return
    if [ ${#links[@]} = 2 ]; then
      printf '\nOpen these links in two tabs to chat as alice and bob. They work for an hour:\n\n%s\n\n%s\n\n' \
        "${links[0]}&to=bob" "${links[1]}&to=alice"
    else
      printf '\nNo login links: %s\n' "$(tail -n 1 <<<"$response")"
    fi
    return
  done
}

# The node itself reports an invalid option.
read_config || exec "${node[@]}" "$@"
if [ -z "$(option node public-url)" ] && is_local_node; then
  url=--node.public-url=http://$(option client-api addr)
  read_config "$url" || exec "${node[@]}" "$@"
  node+=("$url")
fi
if $serves && [ -t 1 ] && [ -z "${CI:-}" ] && [ -n "$(option node public-url)" ] &&
  [[ $(option inspection addr) =~ :[1-9][0-9]*$ && -z $(option inspection cert-file) ]]; then
  (print_links </dev/null 2>/dev/null &)
fi
exec "${node[@]}" "$@"
