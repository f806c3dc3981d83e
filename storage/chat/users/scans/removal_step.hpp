#pragma once

#include "messages/catalog/command.hpp"
#include "messages/pools/views.hpp"
#include "messages/tables/rows.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace jindou::storage {

/// The control values with this prefix note the origins of streamed messages as
/// JSON. /message/send writes one if no group has recorded the origin.
constexpr std::string_view stream_note_prefix = "stream/";

/// In such a note, the sender's uid follows this text.
constexpr std::string_view stream_note_sender = "\"from_uid\":";

/// In a cluster, /message/sync keeps a note for /message/syncack. Its name is
/// this prefix and the uid.
constexpr std::string_view synced_note_prefix = "synced/";

/// The next commands that remove the data of a user, or of groups, from one
/// Raft group. All of them can be repeated.
struct removal_step {
  /// Changes of a channel's flags and lists. Its actor must propose them.
  struct channel_change {
    channel_key channel;
    std::vector<command::any> commands;
  };

  std::vector<command::any> commands;
  std::vector<channel_change> changes;
  /// The number of messages and other rows that the step deletes.
  std::size_t rows = 0;

  bool is_full() const;

  /// Returns how long these rows take at `rate`, which is that of retention.
  std::chrono::microseconds time_at(std::uint64_t rate) const;

  /// Adds the deletion of a message, which leaves a tombstone without a sender.
  /// If the message `has_expired`, nobody sees that tombstone.
  void add_deletion(const channel_key& channel, const stored_message& x,
                    bool keeps_streams, bool has_expired = false);
};

/// Returns the command that deletes a conversation or a row of a feature table.
command::any plain_removal_of(const keyed::description& from,
                              const keyed::row_values& row);

/// Returns a command that deletes nothing, but moves the deletion mark. So the
/// earlier entries leave the log.
command::any trim_request();

} // namespace jindou::storage
