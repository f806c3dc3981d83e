#pragma once

#include "actors/http/server/http_listener.hpp"
#include "actors/move_state.hpp"
#include "actors/named_tokens.hpp"
#include "actors/presence/online_users.hpp"
#include "actors/recording/traces.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/session.hpp"
#include "messages/pools/user.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou {

// messages/actors.hpp
struct fetch_channel;
struct fetch_user;
struct fetch_conversations;
struct fetch_ends;
struct fetch_members;
struct export_request;
struct look_up;
struct slot_map;
struct text_search;
using fetch_channel_ptr = std::shared_ptr<fetch_channel>;
using fetch_user_ptr = std::shared_ptr<fetch_user>;
using fetch_conversations_ptr = std::shared_ptr<fetch_conversations>;
using fetch_ends_ptr = std::shared_ptr<fetch_ends>;
using fetch_members_ptr = std::shared_ptr<fetch_members>;
using history_request_ptr = std::shared_ptr<history_request>;

} // namespace jindou

namespace jindou::actors {
struct keyed_records;
} // namespace jindou::actors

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

/// The ways from the endpoints to the rest of the node. Called on the HTTP
/// thread; must not block. Whatever they are given is answered exactly once,
/// from any thread.
struct node_functions {
  std::function<void(user_delivery_ptr)> deliver_user;
  std::function<void(channel_delivery_ptr)> deliver_channel;
  /// Asks whoever applies the group of the channel.
  std::function<void(fetch_channel_ptr)> fetch_channel;
  /// Asks whoever applies the group of the user.
  std::function<void(fetch_user_ptr)> fetch_user;
  std::function<void(fetch_conversations_ptr)> fetch_conversations;
  /// Asks where channels of any groups end.
  std::function<void(fetch_ends_ptr)> fetch_ends;
  std::function<void(fetch_members_ptr)> fetch_members;
  /// Reads history past the queue of its channel: for many channels at once,
  /// each of which would have to be made for it.
  std::function<void(history_request_ptr)> fetch_history;
  std::function<void(std::shared_ptr<jindou::look_up>)> look_up;
  /// Asks the search index. It is null if `search.on` is false.
  std::function<void(text_search&&)> search;
  std::function<void(keyed_records&&, reply_ptr<std::vector<command::applied>>)>
    propose;
  /// Proposes commands to the group that keeps the user.
  std::function<void(const std::string& uid, std::vector<command::any>,
                     reply_ptr<std::vector<command::applied>>)>
    propose_for_user;
  online_users online;
  /// Maps keys to Raft groups, and runs read barriers in a cluster. May be
  /// null.
  std::shared_ptr<const slot_map> slots;
  /// Proposes a command to the control group.
  std::function<void(const command::any&,
                     reply_ptr<std::vector<command::applied>>)>
    propose_control;
  /// Those of this node.
  std::shared_ptr<const session_table> sessions;
  /// Sends a line to another member. It is null on a single node.
  std::function<member_response(node_id, const std::string&)> ask_member;
  /// Returns why the node may not take traffic; empty: it may.
  std::function<std::string()> ready;
  /// The same for `/health`, which does not mind a full disk.
  std::function<std::string()> healthy;
  /// Returns what keeps new messages out of the store, in words; empty:
  /// nothing.
  std::function<std::string()> lacks = [] { return std::string{}; };
  /// Returns which other members are away, and why; empty: none.
  std::function<std::string()> missing = [] { return std::string{}; };
  /// True if all Raft groups have the newest feature level.
  std::function<bool()> has_newest_level = [] { return true; };
  /// Reads a page of the export of a user, on another thread.
  std::function<void(const export_request&)> export_user;
  /// Returns the nodes that must confirm the erasure of a user.
  std::function<std::vector<node_id>()> data_holders;
  /// Begins a backup into a directory; returns why not.
  std::function<std::string(const std::string& dir)> begin_backup;
  /// How far the last one is, as JSON.
  std::function<std::string()> backup_state;
};

/// A command line of the shell, with the secret and the name of its caller.
struct console_command {
  std::string secret;
  std::string who;
  std::string line;
};

enum class console_role : unsigned char { none, look, operate };

/// What the web console needs besides the options of `[console]`.
struct console_parts {
  /// Says why the console is off and how to turn it on. Empty if it is on.
  std::string why_off = "the web console is off";
  /// The folder of the static files.
  std::string folder;
  /// Must return true before the functions below are called.
  std::function<bool()> has_shell;
  std::function<console_role(const std::string& secret)> role_of;
  /// True if the command line needs the role `operate`.
  std::function<bool(std::string_view line)> operates;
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
  /// For each group that keeps channels, the hash of a key in it.
  std::vector<std::uint64_t> group_keys;
  /// When the store was made from a backup; 0: never. Units: ns since 1970.
  std::int64_t restored_at_ns = 0;
  /// Asked of every request to the API port; empty: nobody is asked.
  std::string manager_token;
  /// Replaces an empty `manager_token` for the calls of `access::operation`.
  std::string operation_token;
  /// These serve as well; may be null.
  std::shared_ptr<const named_tokens> tokens;
  /// Says whether the node only receives a move. May be null.
  std::shared_ptr<const move_state> move;
  route_addresses addresses;
  /// Folder of the demo page; empty: there is none.
  std::string demo_folder;
  console_parts console;
  /// Remembers what became of messages.
  traces_ptr traces = no_traces();
  node_functions node;
};

/// Starts a server that answers with the API; see `http_listener::start`.
result<std::unique_ptr<http_listener>, std::string>
serve_api(const http_options& options);

} // namespace jindou::actors::http
