#pragma once

#include "actors/basics/control_state/move_state.hpp"
#include "actors/basics/control_state/named_tokens.hpp"
#include "actors/basics/moderation/word_list.hpp"
#include "actors/basics/recording/admin_action.hpp"
#include "actors/basics/recording/traces.hpp"
#include "actors/http/api/console/console_role.hpp"
#include "actors/http/server/http_listener.hpp"
#include "actors/pools/user/veto.hpp"
#include "actors/sessions/presence/online_users.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/files/file_page.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/pools/session.hpp"
#include "messages/raft/feature_level.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {
class node_port;
} // namespace jindou::actors

namespace jindou::actors::device_push {
class push_setup;
} // namespace jindou::actors::device_push

namespace jindou::actors::jwt {
class verifier;
} // namespace jindou::actors::jwt

namespace jindou::actors::watching {
class watch_inlet;
} // namespace jindou::actors::watching

namespace jindou::actors::http {

/// What GET /route tells clients.
struct route_addresses {
  std::string tcp;
  std::string ws;
  std::string wss;
  std::string intranet_tcp;
};

/// Polls for the response of another member. Call it until it returns a value,
/// and not again. With `give_up`, it returns "" if no response has arrived.
using member_response = std::function<std::optional<std::string>(bool give_up)>;

/// A part of the node that has work left, from the shell command `settle`.
struct unsettled_part {
  std::string name;
  std::string waits_for;
  /// True if that work waits for a later time, such as a retry.
  bool is_postponed = false;
};

/// What the endpoints need of the node besides stored data: its status, its
/// sessions and its backups. Called on the HTTP thread; must not block.
struct node_functions {
  online_users online;
  /// Those of this node.
  std::shared_ptr<const session_table> sessions;
  /// Knows the presence that watchers get. Null if the client API is off.
  std::shared_ptr<watching::watch_inlet> watches;
  /// Sends a line to another member. It is null on a single node.
  std::function<member_response(node_id, const std::string&)> ask_member;
  /// Returns why the node may not take traffic; empty: it may.
  std::function<std::string()> ready;
  /// The same for `/health`, which does not mind a full disk.
  std::function<std::string()> healthy;
  /// True if the scheduler does not run the actors any more.
  std::function<bool()> stalled = [] { return false; };
  /// Returns what keeps new messages out of the store, in words; empty:
  /// nothing.
  std::function<std::string()> lacks = [] { return std::string{}; };
  /// Returns which other members are away, and why; empty: none.
  std::function<std::string()> missing = [] { return std::string{}; };
  /// Returns the nodes that must confirm the erasure of a user.
  std::function<std::vector<node_id>()> data_holders;
  /// Looks at the disk or the bucket. It blocks, so call it on the side thread.
  std::function<result<stored_file, std::string>(const std::string& key)>
    look_for_file = [](const std::string&) { return stored_file{}; };
  /// Gets the managed key and the size of each new upload, before its user.
  std::function<void(const std::string& key, std::uint64_t bytes)>
    note_new_upload = [](const std::string&, std::uint64_t) {};
  /// Begins a backup into a directory. Responds with why it cannot, or "".
  std::function<void(const std::string& dir, const reply_ptr<std::string>&)>
    begin_backup;
  /// How far the last one is, as JSON.
  std::function<std::string()> backup_state;
  /// Runs the shell command `settle` with this time, of 10 ms to 4 s.
  std::function<void(std::chrono::milliseconds,
                     const reply_ptr<std::vector<unsettled_part>>&)>
    settle = [](auto, const auto& to) { to->answer(errc::unavailable); };
};

/// A command line of the shell, with the secret and the name of its caller.
struct console_command {
  std::string secret;
  std::string who;
  std::string line;
  write_deadline writes_until = no_write_deadline;
};

/// What the web console needs besides the options of `[console]`.
struct console_parts {
  /// Says why the console is off and how to turn it on. Empty if it is on.
  std::string why_off = "the web console is off";
  /// The folder of the static files.
  std::string folder;
  /// Returns the URL of the folder from which the pages may load users'
  /// pictures, or "" if the node stores no files.
  std::function<std::string()> files_source = [] { return std::string{}; };
  /// Must return true before the functions below are called.
  std::function<bool()> has_shell;
  std::function<console_role(const std::string& secret)> role_of;
  /// True if the command line is an admin command that the secret allows.
  std::function<bool(const std::string& secret, std::string_view line)>
    operates;
  /// Replies from any thread with the shell's table as JSON.
  std::function<void(const console_command&, reply_ptr<std::string>)> run;
};

/// Everything the HTTP side of a node is told.
struct http_options : server_options {
  /// Of the program.
  std::string version;
  node_id own_id = 1;
  /// Returns the current members of the cluster. It is null on a single node.
  std::function<std::vector<node_id>()> members;
  /// It is the same on all members. A single node has one too.
  std::string cluster_id;
  /// Admin requests are added to this list, unless it is null.
  std::shared_ptr<admin_actions> actions;
  /// When the store was made from a backup; 0: never. Units: ns since 1970.
  std::int64_t restored_at_ns = 0;
  /// Asked of every request to the API port; empty: nobody is asked.
  std::string manager_token;
  /// Replaces an empty `manager_token` for the calls of `access::operation`.
  std::string operation_token;
  /// These serve as well; may be null.
  std::shared_ptr<const named_tokens> tokens;
  /// Null if JWT login is off.
  std::shared_ptr<jwt::verifier> jwt;
  /// Says which push providers are on. Null means none.
  std::shared_ptr<const device_push::push_setup> push;
  /// Null without `moderation.words-file`.
  moderation::shared_words_ptr words;
  /// Says whether the node only receives a move. May be null.
  std::shared_ptr<const move_state> move;
  std::shared_ptr<file_status> files = std::make_shared<file_status>();
  route_addresses addresses;
  /// Folder of the demo page; empty: there is none. The client API serves the
  /// script of the chat element from it, and on the public port also the page.
  std::string demo_folder;
  /// The secret that the signer of that page asks for. Empty turns it off.
  std::string demo_secret;
  /// The URL of this node's client API, for that page and for the addresses of
  /// files. Empty if it is off.
  std::string demo_client_api;
  console_parts console;
  /// Remembers what became of messages.
  traces_ptr traces = no_traces();
  /// For `http_call`, through which endpoints read and change stored data.
  node_port* port = nullptr;
  node_functions node;
  /// Asks the back end about the edits of clients. It may be empty.
  veto_fun veto;
  /// Asks the back end about its own messages. It may be empty.
  veto_fun before_send;
};

/// Starts a server that answers with the API; see `http_listener::start`.
result<std::unique_ptr<http_listener>, std::string>
serve_api(const http_options& options);

/// Starts a server that responds with the client API.
/// Shape: `options.for_clients` is true.
result<std::unique_ptr<http_listener>, std::string>
serve_client_api(const http_options& options);

/// Starts a server that responds only with the web console, and only to
/// moderators.
/// Shape: `options.for_moderators` is true.
result<std::unique_ptr<http_listener>, std::string>
serve_moderators(const http_options& options);

} // namespace jindou::actors::http
