#pragma once

#include "actors/chat/history/api/wanted_messages.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "messages/log/state/content_epoch.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The requests of the calls that edit and delete messages. Pure.
namespace jindou::actors::http {

/// Returns the error with status 422.
api_error not_updatable();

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
  /// See `edit_wish`. Only the manager has this field.
  std::optional<bool> keep_presses = {};
};

edit_request parse_edit(json_fields& x);

/// Returns why `request` cannot edit the message `x`, if there is a reason.
std::optional<api_error> objection_to_edit(const edit_request& request,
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
