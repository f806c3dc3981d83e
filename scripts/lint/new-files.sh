# shellcheck shell=bash
# Tells the files of the first release from newer ones. The linters and the formatter skip the former.

released=132d5bd

knows_first_release() {
  git cat-file -e "$released^{commit}" 2>/dev/null
}

# Prints the files of the first release under their current names. It follows each
# rename commit by commit: a file that was moved and then changed is still the same.
older_files() {
  {
    git ls-tree -r --name-only "$released" | sed 's/^/A\t/'
    git log --reverse --topo-order --format= --name-status --diff-filter=DR \
      --find-renames -l0 "$released..HEAD"
    git diff --name-status --diff-filter=DR --find-renames -l0 HEAD
  } | awk -F '\t' '$1 == "A" { older[$2]; next }
    $2 in older { delete older[$2]; if ($1 != "D") older[$3] }
    END { for (file in older) print file }'
}

# Prints all other files, committed or not.
new_files() {
  git ls-files --cached --others --exclude-standard |
    grep -vxFf <(older_files; git ls-files --deleted)
}
