#pragma once

#include "actors/services/log_feeds/rejection.hpp"
#include "messages/log/entries/record.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace jindou::actors::webhooks {

/// A channel that is reported later than the rest of its Raft group, because
/// one of its messages failed. Only `passed` is saved.
struct held_channel {
  /// The messages of the channel are reported up to this log index.
  record::log_index passed = 0;
  /// No unreported message of the channel is known after this log index.
  record::log_index last = 0;
  /// The wall-clock time of the oldest unreported message, or 0 if unknown.
  std::int64_t oldest_ms = 0;
  /// Set while the message at `passed + 1` fails. Without it, the channel is
  /// catching up with its group.
  std::optional<rejection> blocked = {};
  /// The number of confirmed rejections that were skipped since the back end
  /// last accepted a message of the channel.
  unsigned skipped_in_a_row = 0;
  /// True if the page that is being sent was read for this channel.
  bool selected = false;
  /// The log index up to which `channel_probe` has tried later messages, and
  /// the number of these messages.
  record::log_index probed = 0;
  std::size_t probes = 0;
  /// The log index of a later message that the back end has accepted, or 0.
  record::log_index accepted_ahead = 0;
};

/// Says which messages of one Raft group a webhook has reported: all up to the
/// log index `passed`, except those of the held channels. Pure.
struct log_progress {
  /// Limits the memory and the size of the saved value, which needs up to 20
  /// bytes for each held channel.
  static constexpr std::size_t held_max = 1'024;

  record::log_index passed = 0;
  /// The key is the number of the channel in its group.
  std::map<std::uint32_t, held_channel> held = {};
  /// The wall-clock time at which this node sent the last accepted request with
  /// a message of the group, or 0. It is saved only for the other nodes, so
  /// `decode` leaves it out.
  std::int64_t accepted_ms = 0;
  /// The log indexes up to `passed` whose work is not finished. See
  /// `log_follower::park`.
  std::set<record::log_index> parked = {};

  /// Returns the log index up to which all channels are reported.
  record::log_index complete_to() const;

  /// Adds everything that `other` has reported.
  void merge(const log_progress& other);

  /// Removes the held channels that have caught up. Returns true if there were
  /// any.
  bool release();

  /// Returns the value to save.
  /// Shape: `complete_to()`. If channels are held, then also `passed` and a
  /// pair `channel:index` for each, separated by spaces. Then `@` and
  /// `accepted_ms`, and `+index` for each parked entry, unless there is
  /// neither. Release 0.2.0 reads only the first number, which is always
  /// safe. Releases up to 0.5.0 ignore the parked entries.
  std::string encode() const;

  /// Reads a saved value of a log that ends at `applied`. If the part after the
  /// first number is invalid, only that number counts.
  static log_progress decode(std::string_view text, record::log_index applied);

  /// Returns `accepted_ms` of a saved value.
  static std::int64_t accepted_ms_of(std::string_view text);
};

} // namespace jindou::actors::webhooks
