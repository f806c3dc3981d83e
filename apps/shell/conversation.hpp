#pragma once

#include "apps/shell/address.hpp"
#include "apps/shell/node_link.hpp"
#include "apps/shell/secret_search.hpp"
#include "apps/shell/view.hpp"

#include <chrono>
#include <memory>
#include <string>
#include <vector>

namespace jindou::shell {

/// The command-line options that apply to all commands of a shell session.
struct settings {
  address at;
  tls_files files;
  /// The path of the file with the secret that authenticates the shell. If the
  /// path is empty, the shell searches `folders` for a secret.
  std::string secret_file;
  std::vector<std::string> folders;
  look how;
  std::chrono::milliseconds watch{0};
};

/// A shell session. It sends commands to a node and prints the responses.
class conversation {
public:
  explicit conversation(settings x);

  /// Connects and finds a secret that the node accepts. Returns an exit code.
  /// On failure, it prints the reason to standard error.
  int open();

  /// Runs one command line and returns an exit code. It reconnects first if the
  /// connection was lost.
  int run(const std::string& line);

  /// Returns the completions for the last word of `line`.
  std::vector<std::string> complete(const std::string& line);

  /// Runs a command and returns its rows, or no rows on failure. It prints
  /// nothing.
  std::vector<std::vector<std::string>> rows_of(const std::string& line);

  /// Returns the version and id of the node, for the first line of an
  /// interactive session.
  const std::string& node_summary() const {
    return node_summary_;
  }

private:
  node_link::answer ask(const std::string& line, bool complete);
  int choose_secret(const secret_search& all);
  /// Runs a command and prints its response. For a live command or with
  /// `--watch`, it continues until the command ends or the user presses Ctrl-C.
  int follow(std::string text, look how, std::chrono::milliseconds pause);
  int show(const actors::inspection::table& x, const look& how) const;

  settings settings_;
  std::unique_ptr<node_link> link_;
  std::string secret_;
  std::string who_;
  std::string node_summary_;
};

} // namespace jindou::shell
