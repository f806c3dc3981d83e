#include "apps/cli/words.hpp"
#include "apps/exit_code.hpp"
#include "apps/move/copy.hpp"
#include "apps/move/file/file_import.hpp"
#include "configs/src/version.hpp"

#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include <cstdio>

namespace {

using namespace jindou;

constexpr const char* about
  = "Copies the data of a running WuKongIM v2.2, or a file of history from\n"
    "Stream, into a running jindou.\n"
    "You can interrupt and repeat it until clients start to use jindou.";

constexpr const char* examples
  = "Examples:\n"
    "  jindou-move --from 10.0.0.1:5001 --to 127.0.0.1:5001 \\\n"
    "    --to-token-file data/manager.token\n"
    "  jindou-move --from-file history.jsonl --to 127.0.0.1:5001 \\\n"
    "    --to-token-file data/manager.token\n"
    "\n"
    "Exit codes:\n"
    "  0  success\n"
    "  1  some data was not imported, or the file has a bad item\n"
    "  2  invalid arguments\n"
    "  3  a server is unreachable\n"
    "  4  a token is wrong, or jindou is already in use\n"
    "  5  a node of v2 is offline or unhealthy\n";

void add_side(CLI::App& app, const std::string& name, const std::string& server,
              moving::api_access& to) {
  app.add_option(name, to.url,
                 "Address of the HTTP API of " + server
                   + ", as host:port or URL");
  app.add_option_function<std::string>(
    name + "-token-file",
    [&to](const std::string& path) {
      auto token = client::read_token(path);
      if (!token)
        throw CLI::ValidationError{path, "has no token in its first line"};
      to.token = *token;
    },
    "File with the manager token of " + server + ", if it requires one");
}

void add_flags(CLI::App& app, moving::move_options& x) {
  auto* last = app.add_flag(
    "--final", x.last_run,
    "Last run, after writes to v2 have stopped. Also copies unfinished "
    "streams and pending commands. "
    "Fails if v2 changes during the run. Marks the move as "
    "complete");
  app.add_flag("--skip-unstorable", x.skip_unstorable,
               "Continue without the items that jindou cannot store, such as "
               "a message above 1 MiB. The report names them, and they are "
               "saved in skipped.jsonl in --work-dir");
  app.add_flag("--any-version", x.any_version,
               "Continue if the version of v2 is not v2.2.1 to v2.2.5. Data "
               "can then be missing without a fault");
  app
    .add_flag("--messages-only", x.messages_only,
              "Copy only messages and their streams. Skip tokens, channel "
              "records, lists and conversations")
    ->excludes(last);
}

void add_options(CLI::App& app, moving::move_options& x) {
  add_side(app, "--from", "v2", x.from);
  add_side(app, "--to", "jindou", x.to);
  app.add_option("--from-node", x.from_nodes,
                 "Id and HTTP address of a node of v2. Overrides the address "
                 "that this node reports");
  add_flags(app, x);
  app.option_defaults()->always_capture_default();
  app.add_option("--work-dir", x.work_dir,
                 "Folder for skipped items, for the state of v2, which "
                 "includes tokens, and for the record of a file's import. Use "
                 "the same folder in all runs, so that a "
                 "run knows what has changed");
  app.add_option("--connections", x.connections, "Number of parallel requests")
    ->check(CLI::Range(1, 64));
  app
    .add_option("--recents", x.recents,
                "The msg_count that your clients pass to /conversation/sync. "
                "The import reads this many messages of each conversation to "
                "find up to where the user deleted it")
    ->check(CLI::Range(1, 1'000));
  app
    .add_option(
      "--patience", x.patience_s,
      "Seconds to keep retrying while a server is unreachable or busy")
    ->check(CLI::Range(0, 86'400));
}

void add_file_options(CLI::App& app, moving::move_options& x) {
  auto* file = app.add_option(
    "--from-file", x.from_file,
    "Stream's export of channels, or a file in its import format");
  file->check(CLI::ExistingFile);
  for (const auto* of_v2 :
       {"--from", "--from-token-file", "--from-node", "--final",
        "--skip-unstorable", "--any-version", "--messages-only", "--recents"})
    file->excludes(of_v2);
  app
    .add_flag("--check", x.only_checks,
              "Only check the file, and show what an import would keep. It "
              "needs no --to")
    ->needs(file);
  app
    .add_option("--file-hosts", x.file_hosts,
                "Hosts from which files are copied, besides those of Stream, "
                "such as files.example.com,*.example.org:8443")
    ->needs(file);
  app
    .add_option("--file-networks", x.file_networks,
                "Private addresses that these hosts may have, such as "
                "10.0.0.0/8")
    ->needs(file);
  app.final_callback([&x] {
    if (x.from.url.empty() && x.from_file.empty())
      throw CLI::RequiredError{"--from or --from-file"};
    if (x.to.url.empty() && !x.only_checks)
      throw CLI::RequiredError{"--to"};
  });
}

} // namespace

int main(int argc, char** argv) {
  moving::move_options options;
  CLI::App app{about, "jindou-move"};
  app.footer(examples);
  app.set_version_flag("--version",
                       "jindou-move " + std::string{configs::version});
  add_options(app, options);
  add_file_options(app, options);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? exit_code::ok : exit_code::usage;
  }
  if (!options.from_file.empty())
    return moving::import_file(options);
  moving::report log;
  moving::copy_all(options, log);
  std::fputs(log.text().c_str(), log.stopped() ? stderr : stdout);
  return log.exit_code();
}
