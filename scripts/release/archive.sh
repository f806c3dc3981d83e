#!/bin/bash
# Makes jindou-VERSION-linux-ARCH.tar.gz, which runs on any Linux. It holds the files of the
# Debian package, and the loader and the libraries of this system. For arm64 on another
# architecture, those come from scripts/build/arm64-root.sh.
# usage: scripts/release/archive.sh [package.deb [folder]]
#        Without a package, it builds one. The default folder is build/package.
set -euo pipefail
umask 022
project=$(realpath "$(dirname "$0")/../..")

fail() { echo "archive.sh: $*" >&2; exit 1; }

package=${1:-}
[ -n "$package" ] || package=$project/$("$project/scripts/release/deb.sh")
folder=${2:-$project/build/package}
[ -f "$package" ] || fail "the package $package does not exist"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unpacked=$work/package
top=$work/jindou

root=
emulator=()
# A newer GCC can put its own libraries before Debian's, and redirect the link to libstdc++.
ln -s "$(dpkg-query --listfiles libstdc++6 | grep '/libstdc++\.so\.6\.[0-9.]*$')" "$work/libstdc++.so.6"
list_libraries() { env -u LD_PRELOAD LD_LIBRARY_PATH="$work:/lib/$(uname -m)-linux-gnu" ldd "$1"; }
if [[ $(dpkg-deb --field "$package" Architecture) = arm64 && $(dpkg --print-architecture) != arm64 ]]; then
  root=$("$project/scripts/build/arm64-root.sh")
  export DPKG_ADMINDIR=$root/var/lib/dpkg
  emulator=(qemu-aarch64 -U LD_LIBRARY_PATH -U LD_PRELOAD)
  list_libraries() { "${emulator[@]}" -L "$root" -E LD_TRACE_LOADED_OBJECTS=1 "$1"; }
fi

copy_package() {
  dpkg-deb --extract "$package" "$unpacked"
  mkdir -p "$top"/{bin,etc,lib/locale/C.utf8,libexec}
  mv "$unpacked/usr/share" "$top/"
  install -m 0644 "$project/configs/archive/release-readme.md" "$top/README.md"
  cp "$unpacked/etc/jindou/node.conf" "$top/etc/"
  cp "$unpacked/usr/lib/sysusers.d/jindou.conf" "$top/etc/sysusers.conf"
  # An old systemd blocks the system calls that it does not know, such as clone3.
  # The C library then uses an older call, but only after the error ENOSYS.
  sed 's/^SystemCallErrorNumber=.*/SystemCallErrorNumber=ENOSYS/' \
    "$unpacked/lib/systemd/system/jindou-node.service" >"$top/etc/jindou-node.service"
  local program name
  for program in "$unpacked"/usr/bin/*; do
    name=${program##*/}
    # Not executable, because the kernel would start it with the loader of the system.
    install -m 0644 "$program" "$top/lib/"
    install "$project/configs/archive/launcher" "$top/bin/$name"
    ln -s ../bin/loader "$top/libexec/$name"
  done
}

# Copies files of this system or of the root, and lists them in the array `borrowed`.
copy_libraries() {
  local needed program loader libc locale=$root/usr/lib/locale/C.utf8/LC_CTYPE
  if ! needed=$(for program in "$unpacked"/usr/bin/*; do list_libraries "$program" 2>&1 || exit; done) ||
    [[ $needed == *'not found'* ]]; then
    grep -w not <<<"$needed" | sort -u >&2 || true
    fail "this system cannot run $package. Use the release of Debian and the architecture" \
      "that built it, and install the packages that it depends on."
  fi
  loader=$root$(awk '/^\t\// { print $1; exit }' <<<"$needed")
  libc=$(awk '$1 == "libc.so.6" { print $3; exit }' <<<"$needed")
  # A name service module of an older system needs the last three. Its own would not fit.
  mapfile -t borrowed < <({
    awk '$2 == "=>" { print $3 }' <<<"$needed"
    printf '%s\n' "${libc%/*}"/{libdl.so.2,libpthread.so.0,librt.so.1}
  } | xargs realpath --no-symlinks -m | sort -u)
  borrowed=("${borrowed[@]/#/"$root"}")
  install -m 0644 "${borrowed[@]}" "$top/lib/"
  install "$loader" "$top/bin/loader"
  cp "$locale" "$top/lib/locale/C.utf8/"
  borrowed+=("$loader" "$locale")
}

copy_licences() {
  local to=$top/share/licenses files found owners name
  # dpkg knows a file either below /lib or below /usr/lib, so half of these are not found.
  mapfile -t files < <(realpath "${borrowed[@]}")
  found=$(dpkg-query --search "${files[@]}" "${files[@]#/usr}" 2>/dev/null) || true
  for name in "${files[@]}"; do
    [[ $found == *"${name#/usr}"* ]] || fail "$name is in no package, so its licence is unknown"
  done
  owners=$(sed '/^diversion /d; s/: .*//' <<<"$found" | sort -u)
  # These two consist of headers, so their code is inside the programs.
  owners+=" libcli11-dev nlohmann-json3-dev"
  for name in $owners; do
    install -D -m 0644 "$root/usr/share/doc/${name%:*}/copyright" "$to/${name%:*}/copyright"
  done
  cp -rL /usr/share/common-licenses "$to/"
  cat >"$to/README" <<TEXT
The licence of jindou is in ../doc/jindou/copyright. The notices of the libraries in its web
pages are beside that file.

The loader (bin/loader), the libraries and the locale in lib/ are unchanged files of
$(sed -n 's/^PRETTY_NAME="\(.*\)"/\1/p' /etc/os-release). Each folder here has the copyright file of one Debian package.
The texts to which those files refer are in common-licenses/.

Some of the libraries are under the GNU LGPL. The programs load them at their start, so you can
replace them with your own builds. To get the source code of a library, run the command below on
Debian. Debian's snapshot archive keeps the versions that have left its mirrors.

TEXT
  # shellcheck disable=SC2016,SC2086 # fields of dpkg, and a list of words
  dpkg-query --show --showformat \
    '${Package;-26} apt-get source ${source:Package}=${source:Version}\n' $owners >>"$to/README"
}

copy_package
copy_libraries
copy_licences
node=("$top/bin/jindou-node")
# An emulator cannot follow the launcher into the loader.
[ -z "$root" ] || node=("${emulator[@]}" "$top/bin/loader" --library-path "$top/lib" "$top/lib/jindou-node")
"${node[@]}" --version >/dev/null || fail "the node of the archive does not start"

# shellcheck disable=SC2016 # fields of dpkg
archive=$folder/$(dpkg-deb --show --showformat 'jindou-${Version}-linux-${Architecture}' \
  "$package").tar.gz
mkdir -p "$folder"
tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner -czf "$work/archive" jindou
mv "$work/archive" "$archive"
echo "$archive"
