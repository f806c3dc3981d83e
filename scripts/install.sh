#!/bin/bash
# Installs what is missing, with apt, on Debian 12 or 13.
# usage: scripts/install.sh build|console|test|peers|count|profile|fuzz|python|lint|package|root|images
set -euo pipefail

# A field of /etc/os-release. Tests name another file in JINDOU_OS_RELEASE.
system_field() {
  sed -n "s/^$1=//p" "${JINDOU_OS_RELEASE:-/etc/os-release}" 2>/dev/null | tr -d "\"'" || true
}

# Other systems have other package names, or lack CAF 0.17.6.
require_supported_system() {
  [[ $system != "debian 1"[23] ]] || return 0
  local name
  name=$(system_field PRETTY_NAME)
  cat >&2 <<TEXT
jindou builds on Debian 12 and 13. This system is ${name:-$(uname -s)}.
Start the chat page in containers instead (docs/operate/production.md):

  cd configs/production
  echo COMPOSE_FILE=compose.disk.yaml >>.env
  docker compose up -d --wait

If you have installed the compiler and the libraries yourself, set JINDOU_SKIP_INSTALL=1.
TEXT
  exit 1
}

[ -z "${JINDOU_SKIP_INSTALL:-}" ] || exit 0
system="$(system_field ID) $(system_field VERSION_ID)"
# This comes first, because the bash of macOS cannot run the rest of the script.
command -v dpkg-query >/dev/null || require_supported_system
# The default Boost of Debian 12 is too old.
[ "$system" = "debian 12" ] && boost=libboost1.81-dev || boost=libboost-dev

build_packages="clang-19 lld-19 make cmake ninja-build ccache libcaf-dev libssl-dev
  libsqlite3-dev libspdlog-dev libfmt-dev nlohmann-json3-dev $boost
  prometheus-cpp-dev libsystemd-dev libgtest-dev libjemalloc-dev libcli11-dev
  libedit-dev libutf8proc-dev libyaml-cpp-dev libcurl4-openssl-dev curl"
test_packages="clang-format-19 libclang-rt-19-dev chromium-headless-shell sqlite3
  python3-grpcio python3-botocore python3-pip"
# For the tests that run nodes as containers.
test_packages+=" iproute2 wget"
declare -A more_packages=(
  [build]=
  [console]="" # npm, unless it is there; build-console.sh
  [test]= # test_packages, as far as nothing else serves
  [peers]="mosquitto nats-server" # bench/peers.sh
  [count]="linux-perf strace"     # bench/everyday.mjs
  [profile]=valgrind              # bench/instructions.sh
  [fuzz]=libclang-rt-19-dev        # libFuzzer and its sanitizers
  [python]=python3-venv           # api-fuzz.sh
  [firefox]=firefox-esr           # push-test.sh
  [lint]="clang-tidy-22 shellcheck flake8" # lint.sh
  [package]="dpkg-dev fakeroot file" # deb.sh
  [root]="debootstrap systemd-container" # deb-test.sh, unit-test.sh
  [images]="debootstrap buildah iproute2" # image-test.sh
)

is_installed() {
  dpkg-query -W -f='${Status}' "$1" 2>/dev/null | grep -q '^install ok installed'
}

# A Node.js that is already there stays, wherever it came from, if it knows what
# the tests ask for: 18.19, 20.10 and later ones do.
has_node() {
  command -v node >/dev/null && command -v npm >/dev/null || return 1
  node --test-concurrency=1 --eval 0 >/dev/null 2>&1
}

missing_packages() {
  local name
  for name in $build_packages ${more_packages[$1]}; do
    is_installed "$name" || echo "$name"
  done
  [ "$1" != console ] || command -v npm >/dev/null || echo npm
  [ "$1" = test ] || return 0
  for name in $test_packages; do
    [ "$name" = chromium-headless-shell ] && [ -n "${JINDOU_CHROMIUM:-}" ] && continue
    is_installed "$name" || echo "$name"
  done
  has_node || { echo nodejs; command -v npm >/dev/null || echo npm; }
}

as_root() {
  if [ "$(id -u)" = 0 ]; then
    "$@"
  elif command -v sudo >/dev/null; then
    sudo "$@"
  else
    echo "install.sh: run as root: $*" >&2
    return 1
  fi
}

main() {
  if [ $# -ne 1 ] || [ -z "${more_packages[$1]+set}" ]; then
    sed -n 's/^# usage/usage/p' "$0" >&2
    exit 2
  fi
  local missing
  missing=$(missing_packages "$1" | tr '\n' ' ')
  [ -n "$missing" ] || return 0
  require_supported_system
  echo "installing: $missing"
  export DEBIAN_FRONTEND=noninteractive
  as_root apt-get update -qq
  # shellcheck disable=SC2086 # a list of words
  as_root apt-get install -y -qq --no-install-recommends $missing >/dev/null || {
    echo "install.sh: the installation failed. On Debian 12, some packages come from" \
      "bookworm-security, so check that the sources of apt include it." >&2
    exit 1
  }
}

main "$@"
