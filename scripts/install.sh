#!/bin/bash
# Installs what is missing, with apt, on any system whose apt offers the packages. Debian's CMake,
# Node.js, Python and GCC are too old, so it only checks the versions of those on the PATH.
# usage: scripts/install.sh build|gcc|console|libraries|test|peers|count|profile|sanitizers|tsan|firefox|lint|package|arm64|root|archive|images
#        scripts/install.sh --list-libraries     prints the libraries that the programs use
set -euo pipefail

# Says why jindou cannot be built here, and what to do instead.
give_up() {
  cat >&2 <<TEXT
install.sh: $1.
docs/get-started/installation.md says what a build needs. Without that, start the chat page in
containers (docs/operate/docker.md):

  cd configs/deploy
  docker compose up -d --wait
  docker compose exec jindou jindou-shell -e "login-link alice"

If you have installed the compiler and the libraries yourself, set JINDOU_SKIP_INSTALL=1.
TEXT
  exit 1
}

[ -z "${JINDOU_SKIP_INSTALL:-}" ] || [ "$*" = --list-libraries ] || exit 0
# This comes first, because the bash of macOS cannot run the rest of the script.
for program in apt-get dpkg-query; do
  command -v "$program" >/dev/null || give_up "this system has no $program"
done

library_packages="libcaf-dev libssl-dev libsqlite3-dev libspdlog-dev libfmt-dev
  nlohmann-json3-dev libboost-dev prometheus-cpp-dev libsystemd-dev libgtest-dev libjemalloc-dev
  libcli11-dev libedit-dev libutf8proc-dev libyaml-cpp-dev libcurl4-openssl-dev libzstd-dev
  libpugixml-dev libcctz-dev libtomlplusplus-dev"
clang_packages="clang-22 lld-22"
build_packages="make ninja-build ccache curl $library_packages"
# What serves on a system that lacks a package, or has a version that does not fit.
declare -A substitutes=(
  [libboost-dev]=libboost1.81-dev            # Debian 12
  [chromium-headless-shell]=chromium-browser # Ubuntu, where it installs a snap
  [linux-perf]=linux-tools-generic           # Ubuntu
)
test_packages="clang-format-22 chromium-headless-shell sqlite3 pigz age zstd flit git procps"
# For the tests that run nodes as containers.
test_packages+=" iproute2 wget"
declare -A more_packages=(
  [build]=""
  [gcc]="pigz flit" # the groups console and libraries, for a build without clang
  [console]=pigz # build-console.sh, build-demo.sh
  [libraries]=flit # build-libraries.sh
  [test]="" # test_packages, as far as nothing else serves
  [peers]="mosquitto nats-server" # bench/peers.sh
  [count]="linux-perf strace"     # bench/everyday.mjs
  [profile]=valgrind              # bench/instructions.sh
  # It can upgrade libc6-dev, after which everything compiles again. So `make test` does without it.
  [sanitizers]=libclang-rt-22-dev # also libFuzzer
  [tsan]="libclang-rt-22-dev llvm-22 xz-utils" # the names in its reports, and the sources of CAF
  [firefox]=firefox-esr           # push-test.sh
  [lint]="clang-tidy-22 shellcheck" # lint.sh
  [package]="dpkg-dev fakeroot file flit" # deb.sh
  [arm64]="qemu-user binutils-aarch64-linux-gnu" # arm64-root.sh, and the build with that root
  [root]="debootstrap systemd-container" # deb-test.sh, unit-test.sh
  [archive]="busybox-static debootstrap iproute2 procps systemd-container" # archive-test.sh
  [images]="debootstrap buildah iproute2" # image-test.sh
)

# Whether version $2 of the package $1 will do. CMakeLists.txt asks for the same versions.
fits() {
  case $1 in
    libcaf-dev) [[ $2 == 0.17.6[-+]* ]] ;;
    libboost-dev) dpkg --compare-versions "$2" ge 1.81 ;;
    *) [ -n "$2" ] ;;
  esac
}

# Prints the name of the package $1 or of its substitute, if one of them is installed.
installed_name() {
  local state
  state=$(dpkg-query -W -f='${Status} ${Version}\n' "$1" 2>/dev/null) || true
  [[ $state == *'install ok installed '* ]] && fits "$1" "${state##* }" && echo "$1" && return 0
  [ -n "${substitutes[$1]:-}" ] && installed_name "${substitutes[$1]}"
}

is_installed() { installed_name "$1" >/dev/null; }

# Gives up unless the program $1 has version $2 or a later one. $3 is its name for people.
need_version() {
  local found=
  [[ $("$1" --version 2>/dev/null) =~ [0-9]+\.[0-9.]+ ]] && found=${BASH_REMATCH[0]}
  dpkg --compare-versions "${found:-0}" ge "$2" ||
    give_up "jindou needs $3 $2 or later on the PATH${found:+, but \`$1\` has version $found}"
}

check_versions() {
  [ "$1" = libraries ] || need_version cmake 4.4 CMake
  [[ $1 != @(console|libraries|test|lint) ]] || need_version node 26 Node.js
  [[ $1 != @(test|lint) ]] || need_version python3 3.15 Python
  [[ $1 != @(gcc|lint) ]] || need_version g++ 16 GCC
}

missing_packages() {
  local name compiler="$clang_packages $build_packages"
  [ "$1" != gcc ] || compiler=$build_packages
  [ "$1" != libraries ] || compiler=
  for name in $compiler ${more_packages[$1]}; do
    is_installed "$name" || echo "$name"
  done
  [ "$1" = test ] || return 0
  for name in $test_packages; do
    [ "$name" = chromium-headless-shell ] && [ -n "${JINDOU_CHROMIUM:-}" ] && continue
    is_installed "$name" || echo "$name"
  done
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

# Prints the packages to install for the given ones. It gives up if apt lacks one.
choose_packages() {
  local name version other candidates lacking=
  local -A offered
  candidates=$(LC_ALL=C apt-cache policy "$@" "${substitutes[@]}" |
    awk -F '[: ]' '/^[^ ]/ { name = $1 } /^  Candidate: [0-9]/ { print name, substr($0, 14) }')
  while read -r name version; do
    [ -z "$name" ] || offered[$name]=$version
  done <<<"$candidates"
  for name; do
    version=${offered[$name]:-}
    other=${substitutes[$name]:-}
    if fits "$name" "$version"; then
      echo "$name"
    elif [ -n "$other" ] && [ -n "${offered[$other]:-}" ]; then
      echo "$other"
    else
      lacking+=", $name${version:+ (jindou cannot use version $version)}"
    fi
  done
  [ -z "$lacking" ] || give_up "apt does not offer ${lacking#, }.
Check its sources: Debian 12 needs bookworm-security, and Ubuntu 24.04 needs universe and
noble-updates. If your system lacks clang 22, add the apt source of the LLVM project
(https://apt.llvm.org), or build with GCC 16"
}

main() {
  local name
  if [ "$*" = --list-libraries ]; then
    for name in $library_packages; do installed_name "$name" || echo "$name"; done
    return
  fi
  if [ $# -ne 1 ] || [ -z "${more_packages[$1]+set}" ]; then
    sed -n 's/^# usage/usage/p' "$0" >&2
    exit 2
  fi
  check_versions "$1"
  local missing
  missing=$(missing_packages "$1" | tr '\n' ' ')
  [ -n "$missing" ] || return 0
  export DEBIAN_FRONTEND=noninteractive
  as_root apt-get update -qq
  # shellcheck disable=SC2086 # a list of words
  missing=$(choose_packages $missing | tr '\n' ' ')
  echo "installing: $missing"
  # shellcheck disable=SC2086
  as_root apt-get install -y -qq --no-install-recommends $missing >/dev/null
}

main "$@"
