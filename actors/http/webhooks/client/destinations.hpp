#pragma once

#include "actors/basics/http_client/http_request.hpp"
#include "actors/services/log_feeds/hook.hpp"
#include "messages/options.hpp"

#include <optional>

namespace jindou::actors::webhooks {

/// True if `webhook.focus-events` asks for `msg.notify`. Otherwise that event
/// has only the presses on cards, for which their users await an answer.
bool notifies_all_messages(const option_values& chosen);

/// Holds the URLs of the webhooks and builds their requests. All origins come
/// from the options. Environment variables and responses, such as redirects,
/// never change them. Pure.
struct destinations {
  /// The URL of each hook, indexed by `hook`. The query of an HTTP URL for an
  /// event already contains the event name.
  std::array<std::optional<outbound::url>, hook_count> urls;
  std::optional<outbound::url> proxy;
  /// The key with which requests are signed. If it is empty, they are not
  /// signed.
  std::string secret;
  /// Replaces `secret` for `msg.before_send`, unless it is empty.
  std::string before_send_secret;

  /// Builds the destinations from the options.
  /// Errors: a message that names the invalid option.
  static result<destinations, std::string> of(const option_values& chosen);

  bool has(hook x) const {
    return urls[index_of(x)].has_value();
  }

  bool empty() const;

  /// Returns the signed request that posts `body` to an enabled hook. The
  /// signature of a gRPC request also covers only `body`.
  /// Units: `now` is in seconds since 1970.
  outbound::http_request request_for(hook which, std::string body,
                                     std::int64_t now) const;
};

} // namespace jindou::actors::webhooks
