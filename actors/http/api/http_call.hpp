#pragma once

#include "actors/http/api/demo/demo_files.hpp"
#include "actors/http/api/http_options.hpp"
#include "actors/http/api/messages/synced_commands.hpp"
#include "actors/http/server/http_service.hpp"
#include "actors/node_api/node_call.hpp"

#include <optional>
#include <string>

namespace jindou::actors::http {

/// One request while it is being answered. Lives on the HTTP thread.
struct http_call : node_call {
  const http_request& request;
  const http_options& options;
  const demo_files& demo;
  synced_commands& synced;
  /// The content epoch, once any call has read it. See `read_epoch`.
  std::optional<std::uint64_t>& epoch;
  /// The name of its manager token; empty: none was asked for.
  std::string caller = {};
  /// Describes an admin request, such as "purge channel 2/g1". The node logs it
  /// at level info, with the caller. It never contains a secret.
  std::string order = {};

  /// True if one-to-one chats are named after the reader's peer. `asked` is the
  /// request field `peer_channel_id`.
  bool shows_peer(std::optional<bool> asked) const {
    return asked.value_or(options.config->http.peer_channel_id);
  }
};

} // namespace jindou::actors::http
