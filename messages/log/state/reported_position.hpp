#pragma once

#include "messages/log/entries/record.hpp"

#include <cstdint>
#include <map>
#include <string_view>

namespace jindou {

/// Says which messages of one Raft group the webhooks have reported: all up to
/// the log index `passed`, except those of the held channels. Pure.
struct reported_position {
  record::log_index passed = 0;
  /// Maps the number of a channel to the log index up to which it is reported.
  std::map<std::uint32_t, record::log_index> held = {};

  /// Returns the log index up to which this channel is reported.
  record::log_index of_channel(std::uint32_t chan_no) const;

  /// Keeps only what `other` has reported too.
  void restrict_to(const reported_position& other);

  /// Reads a value of `log_progress::encode`, for a log that ends at `applied`.
  /// If the part after the first number is invalid, only that number counts.
  static reported_position decode(std::string_view text,
                                  record::log_index applied);

  bool operator==(const reported_position&) const = default;
};

} // namespace jindou
