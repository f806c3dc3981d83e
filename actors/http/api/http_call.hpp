#pragma once

#include "actors/http/api/demo/demo_files.hpp"
#include "actors/http/api/http_options.hpp"
#include "actors/http/api/messages/synced_commands.hpp"
#include "actors/http/server/http_service.hpp"
#include "actors/node_api/node_call.hpp"

#include <memory>
#include <optional>
#include <string>

namespace jindou::actors::http {

class mark_queue;

/// The user who makes a call through the client API.
struct client_caller {
  std::string uid;
  /// A JWT names no device. The flag is then that of the header
  /// `X-Device-Flag`, or 0.
  std::uint8_t device_flag = 0;
  device_level level = device_level::slave;
  /// The channel whose access was checked before the handler ran, if any, and
  /// the last message of it that the user may not see.
  channel_key checked = {};
  message_seq hidden_to = 0;
};

/// The maximum number of rows in a page of the client API.
constexpr std::uint32_t client_rows_max = 100;

/// One request while it is being answered. Lives on the HTTP thread.
struct http_call : node_call {
  const http_request& request;
  const http_options& options;
  const demo_files& demo;
  synced_commands& synced;
  /// The content epoch, once any call has read it. See `read_epoch`.
  std::optional<std::uint64_t>& epoch;
  /// Null until the first call of this thread stores a mark.
  std::shared_ptr<mark_queue>& marks;
  /// The name of its manager token; empty: none was asked for.
  std::string caller = {};
  /// Describes an admin request, such as "purge channel 2/g1". The node logs it
  /// at level info, with the caller. It never contains a secret.
  std::string order = {};
  /// Has a value only for a call through the client API.
  std::optional<client_caller> client = {};
  /// For the user history: why the client's token was rejected, and whether the
  /// store has the user that the request names.
  std::string_view login_failure = {};
  bool names_stored_user = false;
  /// The users and channels that `order` names. See `admin_action::named`.
  std::vector<channel_key> order_names = {};
  /// If true, `order` is logged, but `recent actions` does not list it.
  bool order_is_routine = false;
  /// The user of a call below /demo/, once the token has been checked.
  std::string demo_uid = {};

  /// Returns the user whose own token the call has, or "" for a manager call.
  const std::string& token_user() const {
    return client ? client->uid : demo_uid;
  }

  /// True if one-to-one chats are named after the reader's peer. `asked` is the
  /// request field `peer_channel_id`.
  bool shows_peer(std::optional<bool> asked) const {
    return client || asked.value_or(options.config->http.peer_channel_id);
  }

  /// Limits a page size to that of the client API. 0 means no limit.
  template <class Size>
  Size page_rows(Size asked) const {
    return client && (asked == 0 || asked > client_rows_max) ? client_rows_max
                                                             : asked;
  }
};

} // namespace jindou::actors::http
