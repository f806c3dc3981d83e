#include "apps/client/words.hpp"
#include "apps/exit_code.hpp"
#include "apps/move/copy.hpp"
#include "configs/version.hpp"

#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include <cstdio>

namespace {

using namespace jindou;

constexpr const char* about
  = "Copies all that a running WuKongIM v2.2 keeps into a running jindou.\n"
    "Interrupt and repeat it at will, until jindou has clients.";

constexpr const char* examples
  = "Example:\n"
    "  jindou-move --from 10.0.0.1:5001 --to 127.0.0.1:5001 \\\n"
    "    --to-token-file data/manager.token\n"
    "\n"
    "Exit codes: 0 done, 1 something was not moved, 2 wrong use, 3 a server "
    "is\n"
    "away, 4 wrong token or jindou is in use, 5 a node of v2 is not well.\n";

void add_side(CLI::App& app, const std::string& name, const std::string& server,
              moving::api_access& to) {
  app.add_option(name, to.url, "HTTP API of " + server + ": host:port or URL")
    ->required();
  app.add_option_function<std::string>(
    name + "-token-file",
    [&to](const std::string& path) {
      auto token = client::read_token(path);
      if (!token)
        throw CLI::ValidationError{path, "has no token in its first line"};
      to.token = *token;
    },
    "File with its manager token, if it asks for one");
}

void add_options(CLI::App& app, moving::move_options& x) {
  add_side(app, "--from", "v2", x.from);
  add_side(app, "--to", "jindou", x.to);
  app.add_option("--from-node", x.from_nodes,
                 "Id and address of a node of v2, in place of what it says");
  auto* last = app.add_flag(
    "--final", x.last_run,
    "Nobody writes to v2: take open streams, too, and fail if it has changed");
  app.add_flag("--messages-only", x.messages_only, "Leave all else for later")
    ->excludes(last);
  app.option_defaults()->always_capture_default();
  app.add_option("--connections", x.connections, "Calls at once")
    ->check(CLI::Range(1, 64));
  app
    .add_option("--recents", x.recents,
                "msg_count of your clients' /conversation/sync: so far back "
                "deleted chats are found")
    ->check(CLI::Range(1, 1'000));
  app
    .add_option("--patience", x.patience_s,
                "Seconds for which a server may be away or busy")
    ->check(CLI::Range(0, 86'400));
}

} // namespace

int main(int argc, char** argv) {
  moving::move_options options;
  CLI::App app{about, "jindou-move"};
  app.footer(examples);
  app.set_version_flag("--version",
                       "jindou-move " + std::string{configs::version});
  add_options(app, options);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? exit_code::ok : exit_code::usage;
  }
  moving::report log;
  moving::copy_all(options, log);
  std::fputs(log.text().c_str(), log.stopped() ? stderr : stdout);
  return log.exit_code();
}
