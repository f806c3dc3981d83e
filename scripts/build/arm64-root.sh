#!/bin/bash
# Unpacks Debian's libraries for arm64 into build/arm64-root, and prints that path. It follows
# the updates of this system's apt sources. It needs no root, and changes no package of this system.
# usage: scripts/build/arm64-root.sh
set -euo pipefail
cd "$(dirname "$0")/../.."

root=$PWD/build/arm64-root
state=$PWD/build/arm64-apt
draft=$root.part

fail() { echo "arm64-root.sh: $*" >&2; exit 1; }

# This apt sees an empty arm64 system, and does not run the hooks of the real one.
write_apt_options() {
  mkdir -p "$state"/{lists,archives}/partial
  touch "$state/status"
  cat >"$state/apt.conf" <<OPTIONS
#clear APT::Architectures;
#clear APT::Update;
APT { Architecture "arm64"; Architectures "arm64"; Install-Recommends "false"; };
Dir::State { lists "$state/lists"; status "$state/status"; };
Dir::Cache "$state";
OPTIONS
}

arm64_apt() { apt-get --config-file "$state/apt.conf" -qq -y "$@"; }

# Unpacks the package $1, and adds it to a database of dpkg. That gives the packaging scripts the
# dependencies and the licences. Its paths are those of this machine, because they search by path.
unpack() {
  local name info=$draft/var/lib/dpkg/info kind
  name=$(dpkg-deb --field "$1" Package)
  dpkg-deb --fsys-tarfile "$1" | tar -C "$draft" -xv --keep-directory-symlink |
    root=$root awk '{ sub(/^\.\/lib\//, "./usr/lib/"); print ENVIRON["root"] substr($0, 2) }' \
      >"$info/$name.list"
  dpkg-deb --control "$1" "$draft/control"
  for kind in shlibs symbols; do
    [ ! -f "$draft/control/$kind" ] || mv "$draft/control/$kind" "$info/$name.$kind"
  done
  printf '%s\nStatus: install ok installed\n\n' "$(dpkg-deb --field "$1")" >>"$info/../status"
  rm -r "$draft/control"
}

make_root() {
  local package link
  rm -rf "$draft" "$state"/archives/*.deb
  arm64_apt install --download-only "${packages[@]}"
  mkdir -p "$draft"/{include,usr/lib,var/lib/dpkg/info}
  ln -s usr/lib "$draft/lib"
  # Clang names the C++ headers through that link, as lib/../include, which ninja takes for include.
  ln -s ../usr/include/{c++,aarch64-linux-gnu} "$draft/include/"
  for package in "$state"/archives/*.deb; do
    unpack "$package"
  done
  # An absolute link would lead out of the root.
  find "$draft" -type l -lname '/*' | while read -r link; do
    ln -sfnr "$draft$(readlink "$link")" "$link"
  done
  echo "$contents" >"$draft/contents"
  rm -rf "$root" "$state"/archives/*.deb
  mv "$draft" "$root"
}

scripts/install.sh arm64 >&2
write_apt_options
exec 9>"$state/root.lock"
flock 9
# The same C++ library as in a native build, and the locale that the archive needs.
mapfile -t packages < <(
  scripts/install.sh --list-libraries
  dpkg-query -W -f='${Depends}' clang-22 | grep -o 'libstdc++-[0-9]*-dev'
  echo libc-bin
)
arm64_apt update >&2 || fail "apt cannot get the lists for arm64. This build needs Debian."
contents=$(echo "$root" && arm64_apt install --print-uris "${packages[@]}" | cut -d ' ' -f 2 | sort)
[ "$contents" = "$(cat "$root/contents" 2>/dev/null)" ] || make_root >&2
echo "$root"
