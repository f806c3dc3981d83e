#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

namespace jindou::app {

/// What an operator needs to know when the node is up.
struct banner_facts {
  std::string version;
  std::string data_dir;
  std::string tcp;
  std::string ws;
  /// Empty where TLS is off.
  std::string tls;
  std::string wss;
  std::string http;
  std::string monitor;
  /// How `jindou-client` is called.
  std::string client = "jindou-client";
  /// Where shells connect, and how `jindou-shell` is called; empty: nowhere.
  std::string inspection;
  std::string shell = "jindou-shell";
  bool shell_over_tls = false;
  /// Path of the token file; empty if no token is asked for or `token_given`.
  std::string token_file;
  /// True if the API asks for the value of `http.manager-token`.
  bool token_given = false;
  /// Tokens of users are checked.
  bool token_auth = true;
  bool demo = false;
  /// The file with the secret of the chat page. Empty if it has no signer.
  std::string demo_secret_file;
  double start_ms = 0;
  /// Of the secrets of shells; empty: `data_dir`.
  std::string secret_dir;
  /// "node 2 of cluster east"; empty on a node alone.
  std::string member;
  /// The option `node.receive-move`.
  bool receives_move = false;
  /// Says why the web console is off. Empty if it is on.
  std::string console_off;
  /// The address of the client API. Empty if it is off.
  std::string client_api;
  bool client_api_tls = false;
  /// True for the less optimised programs of `make run`.
  bool quick_build = false;
  /// The address of the moderators' console. Empty if it is off.
  std::string moderators = {};
  /// True if `node.public-url` is more than a trial on this machine.
  bool is_public = false;
  /// True if `backup.dir` is on the file system of the data directory.
  bool backups_share_disk = false;
  /// The result of `public_banner`.
  std::string public_lines = {};
  /// True if `public_lines` say how to log in. The banner shows no other way.
  bool has_public_login = false;
};

/// Returns where this machine reaches a listener that is bound to `addr`.
std::string from_here(const std::string& addr);

/// Returns the lines that say how to open the chat page with its secret, or "".
std::string chat_lines(const banner_facts& x);

/// Returns the command that connects `jindou-shell` to the node.
std::string shell_command(const banner_facts& x);

/// Returns where a listener is, whose port may have been chosen by the system.
std::string with_port(const std::string& addr, std::uint16_t port);

/// Returns how to call the program of `folder` that is named `name` for
/// somebody who stands in `here` and whose PATH is `search`: as short as it
/// works.
std::string command_of(const std::filesystem::path& folder,
                       const std::string& name,
                       const std::filesystem::path& here,
                       std::string_view search);

/// The lines printed at start; the last ones send a first message.
std::string banner(const banner_facts& x);

} // namespace jindou::app
