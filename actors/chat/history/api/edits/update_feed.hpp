#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "actors/node_api/name_before.hpp"
#include "messages/catalog/look_up.hpp"
#include "messages/chat/history/expiry.hpp"
#include "messages/log/state/content_epoch.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The *update feed* lists the edited and deleted messages of one channel. This
/// file has its request, its cursor and its response. Pure.
namespace jindou::actors::http {

/// A position in the feed. Callers get it as an opaque text.
struct feed_cursor {
  /// A hash of the user and the channel. It detects mistakes, not forgery: a
  /// cursor gives no access that the request would not have without it.
  std::uint64_t owner = 0;
  content_epoch epoch = 0;
  /// When the user became a subscriber, or 0. Units: ms of log time.
  std::uint64_t member_since = 0;
  /// The user has deleted the conversation up to this message.
  message_seq deleted_to = 0;
  /// The feed continues after this change.
  change_number change = 0;

  /// Returns no value if `text` does not have the form of a cursor.
  static std::optional<feed_cursor> parse(std::string_view text);

  std::string text() const;

  /// True if this cursor was made under the conditions that `now` has.
  bool continues_in(const feed_cursor& now) const;
};

/// POST /channel/messageupdates.
struct feed_request {
  /// The channel, with the id under which it is stored.
  channel_key channel;
  /// The channel id as the request has it. The SDK accepts no other in a row.
  std::string named_id;
  std::string login_uid;
  /// Without a cursor, the response is a reset.
  std::optional<feed_cursor> cursor;
  std::size_t limit = 0;
  bool with_deleted = false;

  /// Returns the `owner` of the cursors for this request.
  std::uint64_t owner() const;
};

feed_request parse_feed(json_fields& x);

/// Returns the response to `request`. It is a reset if the request's cursor
/// cannot be continued.
/// Shape: `now` has the current conditions. `page` has the changes after the
///        request's cursor, if that cursor continues in `now`.
std::string feed_json(const feed_request& request, feed_cursor now,
                      const revision_page& page, expiry lifetimes);

} // namespace jindou::actors::http
