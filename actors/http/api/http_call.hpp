#pragma once

#include "actors/basics/synchronized.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/history/api/synced_commands.hpp"
#include "actors/http/api/api_error.hpp"
#include "actors/http/api/caller.hpp"
#include "actors/http/api/http_options.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "actors/http/server/http_service.hpp"
#include "actors/node_api/access/policy_reads.hpp"
#include "actors/node_api/node_call.hpp"
#include "messages/chat/reactions/reaction_queries.hpp"
#include "messages/dialects.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace jindou::actors {
class mark_queue;
} // namespace jindou::actors

namespace jindou::actors::http {

/// A request whose caller is not known, or does not matter. It gives no access
/// to stored data.
struct http_context {
  const http_request& request;
  const http_options& options;

  /// Begins the work of the node API for this request.
  node_call begin_call() const {
    return {*options.port, request.gate, options.times.request,
            request.writes_until};
  }
};

/// What the calls on all threads of a listener share.
struct listener_memory {
  synchronized<synced_commands> synced;
  /// The content epoch, once any call has read it. See `read_epoch`.
  synchronized<std::optional<std::uint64_t>> epoch;
  /// The users who have work on a side thread. See `render_aside`.
  synchronized<std::map<std::string, std::weak_ptr<bool>>> users_aside;
};

/// What the calls on one thread of a listener share.
struct listener_state {
  std::shared_ptr<listener_memory> all = std::make_shared<listener_memory>();
  /// Null until the first call of this thread stores a mark.
  std::shared_ptr<mark_queue> marks = nullptr;

  std::optional<std::uint64_t> epoch() const {
    return *all->epoch.lock();
  }
};

/// The API through which a call has come. It decides the form of a response,
/// and never a right.
enum class api_dialect : std::uint8_t { manager, client, demo };

/// The maximum number of rows in a page of the client API.
constexpr std::uint32_t client_rows_max = 100;

/// The number of rows in a page of the history below /demo/.
constexpr std::uint32_t demo_rows_max = 50;

/// One request of a known caller while it is being answered. Lives on one
/// thread of its listener.
struct http_call : node_call, http_context {
  listener_state& shared;
  const api_caller caller;
  const api_dialect dialect;
  /// The body, if the checks for a user have already parsed it.
  std::optional<json_fields> fields = {};
  /// Begins as that of the call's row. An action can choose another one.
  error_form errors = error_form::v2;
  /// The manager's `login_uid`, once `floored_reader` has parsed it.
  std::optional<std::string> claimed_uid = {};
  /// The channel whose access was last checked for a user, and the last message
  /// of it that the user may not see. See `hidden_up_to`.
  channel_key checked = {};
  message_seq hidden_to = 0;
  /// That channel is a public group.
  bool is_public = false;
  /// The user is neither a member nor an observer of it.
  bool only_watches = false;
  /// Describes an admin request, such as "purge channel 2/g1". The node logs it
  /// at level info, with the caller. It never contains a secret.
  std::string order = {};
  /// The users and channels that `order` names. See `admin_action::named`.
  std::vector<channel_key> order_names = {};
  /// If true, `order` is logged, but `recent actions` does not list it.
  bool order_is_routine = false;
  /// The result of `read_blocked`, once the call has needed it.
  std::optional<blocked_uids> blocked = {};
  /// What the policy must allow before the action of the call runs. For a user,
  /// it begins as that of the row. For the manager, only `attempt` sets it.
  policy::action action = policy::action::own_data;
  /// The user and the chat of `action`, and the facts that were read for it.
  access_case access = {};

  /// Sets `action` and `access`. For the manager, the call then acts for `uid`.
  void attempt(policy::action what, const std::string& uid, channel_key chat) {
    action = what;
    access = {uid, std::move(chat)};
    if (caller.is_manager())
      access.facts.from = policy::origin::back_end_for_user;
  }

  /// True if one-to-one chats are named after the reader's peer. `asked` is the
  /// request field `peer_channel_id`.
  bool shows_peer(std::optional<bool> asked) const {
    return dialect == api_dialect::client
           || asked.value_or(options.config->http.peer_channel_id);
  }

  /// True if messages come with the tombstones between them. The client API
  /// always has them, because Android requests each gap again.
  bool shows_tombstones(bool asked) const {
    return asked || dialect == api_dialect::client;
  }

  /// JavaScript would round a message id that is a number.
  id_form ids() const {
    if (dialect == api_dialect::client)
      return id_form::text;
    return has_rule(*options.config, dialect_rule::system_sender_is_named)
             ? id_form::v3
             : id_form::number;
  }

  /// Limits a page size to that of a user. 0 means no limit.
  template <class Size>
  Size page_rows(Size asked) const {
    if (dialect == api_dialect::demo)
      return demo_rows_max;
    return caller.is_user() && (asked == 0 || asked > client_rows_max)
             ? client_rows_max
             : asked;
  }
};

} // namespace jindou::actors::http
