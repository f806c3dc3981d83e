#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "actors/http/api/messages/wanted_messages.hpp"
#include "messages/log/content_epoch.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The requests and errors of the calls that edit and delete messages. Pure.
namespace jindou::actors::http {

/// An error of `/message/update` or `/channel/messageupdates`. Unlike other
/// calls, these have the statuses and codes of WuKongIM v3, because the SDK
/// decides by them whether to retry.
struct edit_error {
  unsigned status = 0;
  std::string_view code;
  std::string text;
  /// The reason code that the veto has chosen, or 0.
  std::uint8_t reason = 0;

  /// Returns the body of the response.
  std::string json() const;
};

/// Returns the error for a failure of the node or of an edit command. An
/// unknown outcome has status 503, because the SDK keeps its request id only
/// then.
edit_error edit_error_of(errc e);

/// Returns the error with status 400.
edit_error invalid_request(std::string text);

/// Returns the error with status 403.
edit_error not_accessible();

/// Returns the error with status 422.
edit_error not_updatable();

/// POST /message/update.
struct edit_request {
  /// The channel, with the id under which it is stored.
  channel_key channel;
  message_id id = 0;
  std::uint64_t expected_version = 0;
  content_epoch expected_epoch = 0;
  std::string request_id;
  std::string payload;
  /// If it is not empty, a message of another sender counts as not found.
  std::string from_uid = {};
};

edit_request parse_edit(json_fields& x);

/// Returns why `request` cannot edit the message `x`, if there is a reason.
std::optional<edit_error> objection_to_edit(const edit_request& request,
                                            const stored_message& x);

/// The maximum number of messages that one request deletes.
constexpr std::size_t deletions_max = 1'000;

/// POST /message/delete.
struct delete_request {
  wanted_messages wanted;
  /// If it is not empty, only messages of this sender are deleted.
  std::string from_uid = {};
};

delete_request parse_delete(json_fields& x);

} // namespace jindou::actors::http
