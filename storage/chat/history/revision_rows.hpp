#pragma once

#include "messages/chat/history/revision.hpp"
#include "storage/schema/tables.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace jindou::storage {

/// The current state of a message that was edited or deleted. It replaces the
/// message's log row for all reads, and stays until retention removes the
/// message.
struct revision_row {
  message_seq seq = 0;
  /// The index of the log entry that stored the message.
  std::uint64_t entry = 0;
  change_number change = 0;
  bool deleted = false;
  message_id id = 0;
  std::uint32_t version = 0;
  /// The time of the last change. Units: ms since 1970.
  std::uint64_t updated = 0;
  /// The message as a record of `append_message`, with its own checksum and
  /// with the index and time of the original. A tombstone has only the id and
  /// the sender. It is the last column, so that queries can skip its pages.
  byte_vector record;
  chan_t chan_no = 0;

  static constexpr keyed::declaration declared{
    .id = table::revision,
    .name = "revision",
    .key_columns = 2,
    .owned_by = keyed::owner::channel_number,
    .level = 2,
    .goes_at = keyed::message_stage::expiry,
    .dropped = keyed::drop_method::by_function,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"k"}, x.chan_no);
    f({"seq"}, x.seq);
    f({"entry"}, x.entry);
    f({"change"}, x.change);
    f({"deleted"}, x.deleted);
    f({"id"}, x.id);
    f({"version"}, x.version);
    f({"updated"}, x.updated);
    f({"rec", content::user_text}, x.record);
  }

  friend bool operator==(const revision_row&, const revision_row&) = default;
};

/// Converts a revision to the form in which reads return messages. Returns
/// nothing if its record is corrupt.
std::optional<stored_message> message_of(revision_row x);

/// The result of an applied edit, which a retry of the request gets again.
struct edit_request_row {
  chan_t chan_no = 0;
  message_seq seq = 0;
  std::string request_id;
  std::uint64_t payload_digest = 0;
  /// The version that the edit has created.
  std::uint32_t version = 0;
  std::uint64_t updated = 0;

  static constexpr keyed::declaration declared{
    .id = table::edit_request,
    .name = "edit_request",
    .key_columns = 3,
    .owned_by = keyed::owner::channel_number,
    .level = 2,
    .goes_at = keyed::message_stage::deletion,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"k"}, x.chan_no);
    f({"seq"}, x.seq);
    f({"request_id", content::plain}, x.request_id);
    f({"digest"}, x.payload_digest);
    f({"version"}, x.version);
    f({"updated"}, x.updated);
  }

  friend bool operator==(const edit_request_row&, const edit_request_row&)
    = default;
};

/// Names a revision, with the values by which revisions can be listed.
struct revision_key {
  chan_t chan_no = 0;
  message_seq seq = 0;
  std::uint64_t entry = 0;
  change_number change = 0;
  bool deleted = false;

  friend bool operator==(const revision_key&, const revision_key&) = default;
};

/// Selects the revisions for which one value lies from `first` to `last`, in
/// the order of that value.
struct revision_range {
  enum class order : std::uint8_t {
    /// The sequence number, within the channel `chan_no`.
    seq,
    /// The change number, within the channel `chan_no`.
    change_in_channel,
    /// The change number, within the whole group.
    change,
    /// The log index of the original message, within the whole group.
    entry,
  };

  /// The highest value that SQLite can compare.
  static constexpr std::uint64_t end = ~std::uint64_t{0} >> 1;

  revision_range::order by = order::seq;
  chan_t chan_no = 0;
  std::uint64_t first = 0;
  std::uint64_t last = end;
  std::uint64_t limit = end;
  bool descending = false;
  bool only_deleted = false;

  bool of_one_channel() const {
    return by == order::seq || by == order::change_in_channel;
  }

  std::uint64_t value_of(const revision_key& x) const;
  bool contains(const revision_key& x) const;

  /// Sorts revisions of this range, and drops those beyond the limit.
  void arrange(std::vector<revision_key>& all) const;
};

} // namespace jindou::storage
