#include "actors/inspection/shell_command.hpp"
#include "apps/exit_code.hpp"
#include "apps/shell/conversation.hpp"
#include "apps/shell/interrupt.hpp"
#include "apps/shell/line_editor.hpp"
#include "apps/shell/local_words.hpp"
#include "apps/shell/man_page.hpp"
#include "apps/shell/secret_search.hpp"
#include "configs/src/version.hpp"

#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include <clocale>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <functional>
#include <iostream>
#include <langinfo.h>
#include <map>
#include <sys/stat.h>
#include <unistd.h>

namespace {

using namespace jindou::shell;
namespace exit_code = jindou::exit_code;

struct arguments {
  std::string address;
  std::vector<std::string> lines;
  std::string format = "table";
  bool json = false;
  std::string watch;
  settings all;
};

/// Returns the list of commands for `--help`, each with an example and a
/// description.
std::string examples() {
  std::string res
    = "Commands, each shown as an example (run `help COMMAND` for details):\n";
  auto known = jindou::actors::inspection::known_commands();
  for (auto& command : known.all())
    for (auto& x : command.all_forms())
      res
        += "  " + std::string{x.example}
           + std::string(x.example.size() < 36 ? 36 - x.example.size() : 1, ' ')
           + std::string{x.sentence} + "\n";
  return res;
}

constexpr const char* footer
  = "Without -e, the shell reads commands from standard input. On a\n"
    "terminal, it has a history and tab completion.\n"
    "Every list accepts --limit ROWS and --sort COLUMN.\n"
    "Every command accepts --json, -o FORMAT and --watch INTERVAL.\n\n"
    "Exit codes: 0 success, 1 command failed, 2 wrong usage,\n"
    "3 cannot connect, 4 secret or command rejected, 5 node unhealthy or\n"
    "`member can-stop` or `settle` says no, 130 interrupted.\n";

void add_options(CLI::App& app, arguments& to) {
  app.add_option("address", to.address,
                 "The node's shell port as host:port (default: "
                 "JINDOU_INSPECTION_ADDR or 127.0.0.1:5301)");
  app.add_option(
    "-e", to.lines,
    "Run this command and exit. Repeat -e to run several commands");
  app.add_flag("--json", to.json, "Print each response as one line of JSON");
  app.add_option("-o", to.format, "Output format: table, json or csv")
    ->capture_default_str();
  app.add_option("--watch", to.watch,
                 "Repeat the command at this interval, such as 1s");
  app.add_option(
    "--secret-file", to.all.secret_file,
    "Path of the node's operate.secret, look.secret or moderate.secret "
    "(default: "
    "search the directory that the node's environment variables name, then ., "
    "data, /var/lib/jindou and $HOME/wukongim/jindou)");
  auto* cert
    = app.add_option("--cert", to.all.files.cert,
                     "Client certificate for mutual TLS with a remote node");
  auto* key = app.add_option("--key", to.all.files.key,
                             "Private key of the client certificate");
  auto* ca = app.add_option("--ca", to.all.files.ca,
                            "Certificate of the CA that issued the client's "
                            "and the node's certificates");
  cert->needs(key)->needs(ca);
  key->needs(cert);
  ca->needs(cert);
}

/// Parses the address, output format and watch interval into `x.all`. Returns
/// an error message, or an empty string on success.
std::string read(arguments& x) {
  auto local = find_local_node(jindou::configs::own_environment());
  x.all.folders = std::move(local.folders);
  if (x.address.empty())
    x.address = std::move(local.address);
  auto at = parse_address(x.address);
  if (!at)
    return "'" + x.address + "' is not a valid address such as 127.0.0.1:5301";
  x.all.at = *at;
  auto as = format_named(x.json ? "json" : x.format);
  if (!as)
    return "-o must be table, json or csv";
  x.all.how.as = *as;
  if (x.watch.empty())
    return {};
  auto time = watch_time(x.watch);
  if (!time)
    return "--watch must be a duration (such as 500ms or 2s) from 100ms to 1h";
  x.all.watch = *time;
  return {};
}

/// Returns the value of an environment variable, or an empty string if it is
/// not set.
std::string variable(const char* name) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  auto* text = std::getenv(name);
  return text == nullptr ? "" : text;
}

/// True if standard output is a terminal on which the shell may use escape
/// sequences.
bool is_colourful() {
  auto terminal = variable("TERM");
  return isatty(STDOUT_FILENO) == 1 && variable("NO_COLOR").empty()
         && !terminal.empty() && terminal != "dumb";
}

/// Runs the lines that `next` supplies, and returns the exit code of the first
/// line that failed. Later lines still run after a failure, unless the shell
/// was interrupted or cannot connect.
int run_all(conversation& node,
            const std::function<bool(std::string& line)>& next) {
  int res = exit_code::ok;
  for (std::string line; next(line);) {
    auto code = node.run(line);
    if (code == exit_code::interrupted || code == exit_code::cannot_connect)
      return code;
    res = res == exit_code::ok ? code : res;
  }
  return res;
}

int run_given(conversation& node, const std::vector<std::string>& lines) {
  auto i = lines.begin();
  return run_all(node, [&](std::string& line) {
    return i != lines.end() && (line = *i++, true);
  });
}

int run_input(conversation& node) {
  return run_all(node, [](std::string& line) {
    return static_cast<bool>(std::getline(std::cin, line));
  });
}

std::string history_file() {
  auto home = variable("HOME");
  return home.empty() ? home : home + "/.jindou_shell";
}

int run_terminal(conversation& node, const address& at) {
  std::map<std::string, std::string> usages;
  for (auto& row : node.rows_of("help"))
    if (auto end = row.at(0).find(' '); end != std::string::npos)
      usages[row[0].substr(0, end)] = row[0].substr(end + 1);
  line_editor::functions f;
  f.complete = [&](const std::string& line) { return node.complete(line); };
  f.hint = [&](const std::string& line) {
    auto i = usages.find(line.substr(0, line.find(' ')));
    auto follows = line.find(' ') != line.npos;
    return follows && i != usages.end() ? i->second : std::string{};
  };
  line_editor lines{"jindou> ", history_file(), f};
  std::printf("%s at %s. Type `help` to list the commands.\n",
              node.node_summary().c_str(), to_string(at).c_str());
  while (auto line = lines.read()) {
    if (*line == "exit" || *line == "quit")
      return exit_code::ok;
    node.run(*line);
  }
  std::printf("\n");
  return exit_code::ok;
}

int run(arguments& args) {
  args.all.how.bold = is_colourful();
  catch_interrupts();
  conversation node{args.all};
  if (auto code = node.open(); code != exit_code::ok)
    return code;
  if (!args.lines.empty())
    return run_given(node, args.lines);
  return isatty(STDIN_FILENO) == 1 ? run_terminal(node, args.all.at)
                                   : run_input(node);
}

} // namespace

int main(int argc, char** argv) {
  umask(077); // Only the owner may read the history file.
  // NOLINTBEGIN(concurrency-mt-unsafe): no other thread runs yet
  std::setlocale(LC_CTYPE, "");
  if (std::strcmp(nl_langinfo(CODESET), "UTF-8") != 0)
    std::setlocale(LC_CTYPE, "C.UTF-8");
  // NOLINTEND(concurrency-mt-unsafe)
  arguments args;
  CLI::App app{"Inspects and controls a running jindou-node.", "jindou-shell"};
  app.footer(examples() + "\n" + footer);
  app.set_version_flag("--version",
                       "jindou-shell " + std::string{jindou::configs::version});
  add_options(app, args);
  // The build uses this hidden option to generate the man page.
  if (argc == 2 && std::strcmp(argv[1], "--man-page") == 0) {
    std::cout << man_page(app, footer);
    return exit_code::ok;
  }
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? exit_code::ok : exit_code::usage;
  }
  if (auto wrong = read(args); !wrong.empty()) {
    std::cerr << "jindou-shell: " << wrong << ". See --help.\n";
    return exit_code::usage;
  }
  auto code = run(args);
  std::fflush(nullptr);
  // Exit without running destructors, because the destructor of a failed
  // connection would wait for the remote side.
  std::_Exit(code);
}
