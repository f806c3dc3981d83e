#include "configs/src/table/manual.hpp"

#include "configs/src/table/option_table.hpp"
#include "configs/src/table/value.hpp"
#include "configs/src/version.hpp"

#include <caf/config.hpp>

#include <algorithm>

namespace jindou::configs {

namespace {

constexpr const char* manual_head
  = R"(; This file lists every option of a jindou node with its default value.
; The values are comments, because some options change the defaults of others.
; In a copy, remove the semicolon only before those that you change. Then start
; the node with that file:
;   jindou-node --config-file=your.conf
; You can also set an option on the command line, where strings need no quotes:
;   jindou-node --gateway.tcp-addr=0.0.0.0:5100
; Or set its environment variable. Flags win over variables, and variables win
; over the file:
;   JINDOU_GATEWAY_TCP_ADDR=0.0.0.0:5100 jindou-node
;
; A comment starts with ';' or '#'.
; A duration needs a unit: d, h, min (or m), s, ms, us or ns.
; A size in bytes may have a unit: K, M, G or T. 2G means 2147483648 bytes.
; A changed option takes effect at the next start, unless its description says
; that a reload (SIGHUP) applies it.
;
; `jindou-node --manual` prints this file.
)";

constexpr const char* help_head = R"(usage: jindou-node [argument]...

Runs a node of the instant-messaging server jindou.

configuration:
  --config-file=FILE   Read options from FILE. Without this argument, the node
                       reads no configuration file.
  --SECTION.KEY=VALUE  Set one option. This overrides the environment and the
                       file. A flag that is given twice takes the last value.
  --wukongim           Run in the compatibility mode: read the file and the
                       WK_ variables of WuKongIM v2 or v3, and use its rules,
                       open defaults and paths. The data goes to the
                       subdirectory jindou of v2's rootDir or v3's
                       node.data_dir.
  --throw-away         Run a node for tests: with free ports on loopback, a
                       temporary data directory and the defaults of
                       node.public-url, but without backups or rate limits. It
                       ignores the environment, and the paths, addresses and
                       secrets of --config-file. It prints its own as one line
                       of JSON. It ends with its parent process, and removes
                       its data directory.

flags of WuKongIM (only with --wukongim):
  --config FILE        Read FILE instead of v2's $HOME/wukongim/wk.yaml, or v3's
                       wukongim.toml in ., conf or /etc/wukongim. The ending
                       .toml selects v3.
  -config FILE         Read FILE as a file of v3, whatever its name is.
  -i, --ignoreMissingConfig
                       Start even if the file of v2 does not exist.
  --mode MODE          Set v2's mode. debug selects the log level debug.
  --noStdout           This flag has no effect.

environment:
  JINDOU_SECTION_KEY   Set one option, such as JINDOU_NODE_DATA_DIR for
                       node.data-dir. This overrides the file and the settings
                       of WuKongIM. A name that nearly matches an option is an
                       error. Any other unknown variable causes a warning.
  JINDOU_CONFIG_FILE   The same as --config-file.
  JINDOU_WUKONGIM      If true, the same as --wukongim.

commands (each one exits instead of running a node):
  --check-config       Check the options and the files that they name.
  --check-bucket       Upload a small file to files.bucket-url, read it, and
                       check the bucket's limits and its CORS rule. Then
                       delete the file through files.delete-url.
  --check-files        List the files that messages, profiles or reports use,
                       but that are missing or damaged in files.dir or the
                       bucket. Stop the node first.
  --dump-config        Print the value and the origin of every option, in the
                       format of a configuration file. Secrets are hidden.
  --manual             Print a configuration file with the description and the
                       default of every option.
  --from-wk-yaml FILE  Convert a wk.yaml and the WK_ variables of WuKongIM v2
                       into a configuration file for jindou, and print it.
  --backup-to DIR      Ask the running node to back up its store and files.dir
                       into DIR. DIR must be empty or must not exist.
  --restore-from SOURCE
                       Restore a store into node.data-dir, and add its files to
                       files.dir. SOURCE is one backup, a backup.dir or a
                       backup.url. The last two give their newest moment.
  --restore-until TIME With --restore-from or --check-backup: restore this
                       moment, such as "2027-03-01 14:02" in the local time
                       zone, or 2027-03-01T13:02:30Z.
  --history ID         With --restore-from or --check-backup: use this history
                       of SOURCE. --list-backups shows the ids.
  --list-backups [SOURCE]
                       List the moments that SOURCE can restore. The default is
                       backup.url, or else backup.dir.
  --check-backup [SOURCE]
                       Restore SOURCE into a temporary folder in $TMPDIR, check
                       the result, and remove it. The node may run.
  --without-files      With --restore-from or --check-backup: do not restore
                       the files.
  --keep-store         Keep the store in node.data-dir although its backups
                       have newer data. This has the effects of a restore.
  --alone              With --restore-from or --keep-store: turn the data of a
                       cluster member into that of a single node.
  --accept-incomplete  With --alone: restore the backup although its member had
                       not yet received all data of the cluster.
  --make-backup-key FILE
                       Write a new key for backup.key-file into FILE, which
                       must not exist.
  --remove-history ID  Delete an old history from the copy at backup.url.
                       --list-backups shows the ids.
  --restore-files DIR  Copy missing and damaged files into files.dir, from the
                       backup in DIR or from all backups in DIR. The store does
                       not change, and the node may run.
  --compare-stores DIR...
                       Compare data directories or backups of cluster members,
                       and name the best one for a recovery. That can also be
                       backup.dir or backup.url.
  --check-store DIR    Check a data directory or a backup for corruption, and
                       list what is corrupt.
  --export DIR         Print the messages of a data directory or a backup, one
                       JSON object per line.
  --channel TYPE/ID    With --export: print only the messages of one channel,
                       such as 2/g1 (a group) or 1/ann@ben (a one-to-one chat).
                       ID/TYPE, as in g1/2, is also accepted.
  --shrink             Return the unused space in the store to the file system.
                       Stop the node first.
  --help               Print this text.
  --version            Print the version.

examples:
  jindou-node --node.public-url=https://chat.example.com
  jindou-node --config-file=configs/single.conf
  jindou-node --config-file=configs/single.conf --check-config
  jindou-node --node.data-dir=/var/lib/jindou --gateway.tcp-addr=0.0.0.0:5100
  jindou-node --log.level=debug --log.format=json --demo.on
  jindou-node --config-file=/etc/jindou/node.conf --backup-to=/srv/monday
  jindou-node --node.data-dir=/srv/jindou-new --restore-from=/srv/monday
  jindou-node --restore-from=/srv/backups --restore-until="2027-03-01 14:02"

exit codes:
  0      The node stopped on request, or the command succeeded.
  1      The start or the command failed, the node had an internal error, or
         the shutdown took longer than node.shutdown-time.
  2      The arguments are wrong.
  65     --backup-to made a backup that may be corrupt or incomplete,
         --restore-from or --restore-files did not restore all files,
         --restore-from stopped at a gap, passed over a newer history or could
         not read all backups,
         --check-store, --check-backup, --list-backups or --export found
         corruption, --check-files found a missing or damaged file, or
         --compare-stores found no complete store or could not read a source.
  74     The disk failed, or the store or a backup is corrupt.
  78     The configuration is wrong, the store is older than its backups, or
         the bootstrap node of a cluster has lost its data.
  128+n  Signal n arrived during the start, or a second signal interrupted the
         shutdown.

options (the default is in brackets):
)";

constexpr std::size_t line_columns_max = 80;

std::string line_of(const option& x, const options& values) {
  return std::string{x.name} + " = " + render(x, values) + "\n";
}

/// A line with a secret is a comment, so that loading it sets nothing.
std::string dumped_line(const option& x, const options& values,
                        const std::map<std::string, origin>& origins) {
  auto text = render_without_secrets(x, values);
  auto from = origins.find(full_name(x));
  // The origin has a line of its own, because scripts read the value up to the
  // end of its line.
  return "; " + (from == origins.end() ? "default" : to_string(from->second))
         + (text == render(x, values) ? "\n" : "\n; ") + std::string{x.name}
         + " = " + text + "\n";
}

/// Returns a description as wrapped lines, with its final full stop.
std::string paragraph(std::string_view prefix, std::string_view description) {
  return wrapped(prefix, std::string{description} + ".");
}

/// Returns the start of a section in the manual. Only the first sentence of the
/// description stands above the name, because cmake/install.cmake turns exactly
/// those two lines into a heading of the man page.
std::string heading_of(const section& x) {
  auto end = x.sentence.find(". ");
  auto out = paragraph("; ", x.sentence.substr(0, end)) + "["
             + std::string{x.name} + "]\n";
  if (end != x.sentence.npos)
    out += paragraph("; ", x.sentence.substr(end + 2));
  return out;
}

/// Returns the description of an option and the values that it accepts.
std::string description_of(const option& x, std::string_view prefix,
                           const std::string& after_values) {
  auto out = paragraph(prefix, x.sentence)
             + wrapped(prefix, "Value: " + render_bounds(x) + after_values);
  if (x.live)
    out += wrapped(prefix, "A reload (SIGHUP) applies a change.");
  return out;
}

} // namespace

std::string wrapped(std::string_view prefix, std::string_view text) {
  auto width = line_columns_max - prefix.size();
  std::string out;
  while (!text.empty()) {
    auto end = text.size() <= width ? text.size() : text.rfind(' ', width);
    if (end == text.npos)
      end = std::min(text.find(' '), text.size());
    out.append(prefix).append(text.substr(0, end)).append("\n");
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out;
}

std::string manual() {
  options defaults;
  std::string out = manual_head;
  for (auto& part : section_table()) {
    out += "\n" + heading_of(part);
    for (auto& x : option_table())
      if (x.section == part.name)
        out += "\n" + description_of(x, "; ", "") + ";" + line_of(x, defaults);
  }
  return out;
}

std::string dump(const options& values,
                 const std::map<std::string, origin>& origins) {
  std::string out
    = "; An option that contains a secret is printed as a comment. "
      "If you load this\n; file, set such options again.\n";
  for (auto& part : section_table()) {
    out += "\n[" + std::string{part.name} + "]\n";
    for (auto& x : option_table())
      if (x.section == part.name)
        out += dumped_line(x, values, origins);
  }
  return out;
}

std::string help() {
  options defaults;
  std::string out = help_head;
  for (auto& part : section_table()) {
    out += "\n" + paragraph("", part.sentence);
    for (auto& x : option_table())
      if (x.section == part.name)
        out += "  --" + full_name(x) + "\n"
               + description_of(x, "      ", " [" + render(x, defaults) + "]");
  }
  return out;
}

std::string version_text() {
  constexpr auto caf_minor = CAF_VERSION / 100 % 100;
  constexpr auto caf_patch = CAF_VERSION % 100;
  return "jindou-node " + std::string{version} + " (CAF 0."
         + std::to_string(caf_minor) + "." + std::to_string(caf_patch) + ")\n";
}

} // namespace jindou::configs
