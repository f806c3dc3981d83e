#pragma once

#include "actors/chat/conversations/api/catch_up/start_marks.hpp"
#include "messages/chat/conversations/catch_up_queries.hpp"
#include "messages/log/state/content_epoch.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The cursor of /conversation/sync. Pure.
namespace jindou::actors::http {

/// Says why a cursor cannot be continued, so that the device gets the full
/// list.
enum class reset_reason : std::uint8_t {
  none,
  content_epoch,
  other_store,
  too_old,
};

/// Returns the name that a response has.
std::string_view name_of(reset_reason x);

/// Says which changes a device has. It gives no access that the request would
/// not have without it. From feature level 4, callers get it only as a
/// `sealed_cursor`.
///
/// A *round* lists the chats that have changed after `known`, in the order of
/// their keys, and can take several pages. The next round begins at the
/// positions that the groups had before the first page. So a chat that changes
/// between two pages is named again, and nothing is lost.
struct sync_cursor {
  /// Hashes of the uid and of the cluster's id.
  std::uint64_t user = 0;
  std::uint64_t store = 0;
  content_epoch epoch = 0;
  /// It is empty while the device gets the full list.
  group_positions known = {};
  /// The value of `known` in the next round. It is empty between two rounds.
  group_positions next = {};
  /// The last chat that this round has named.
  channel_key passed = {};
  /// The next two show whether the log is still the one from which the device
  /// has its data. They are empty below feature level 4. The terms are those of
  /// the entries at `furthest()`.
  group_terms terms = {};
  start_mark issuer = {};

  /// Returns no value unless `text` is an unchanged result of `text()`.
  static std::optional<sync_cursor> parse(std::string_view text);

  std::string text() const;

  /// Like `parse` and `text`, without base64. Each number in a list takes at
  /// least `width_min` bytes.
  static std::optional<sync_cursor> decode(byte_span bytes,
                                           std::uint8_t width_min);
  byte_vector encode(std::uint8_t width_min) const;

  /// Compares this cursor with the first one of a device, `now`. `reached` has
  /// the positions that no valid cursor can exceed, or 0 where that is unknown.
  reset_reason check(const sync_cursor& now,
                     const group_positions& reached) const;

  const group_positions& furthest() const {
    return next.empty() ? known : next;
  }

  /// True if the log has other entries at `furthest()` than it had before.
  /// `here` has their terms on this node.
  bool has_other_terms(const group_terms& here) const;

  /// Takes the terms at `furthest()`. It keeps those that this node does not
  /// know.
  void note_terms(group_terms here);

  /// Begins a round at the positions of this node, unless one is under way.
  void begin_round(const group_positions& here);

  void end_round();

  bool operator==(const sync_cursor&) const = default;
};

/// The longest text of a cursor. It has two positions and a term for each of
/// 1,024 groups.
constexpr std::size_t sync_cursor_bytes_max = 40 << 10;

} // namespace jindou::actors::http
