#pragma once

#include "messages/basics/bytes.hpp"

#include <cstdint>
#include <optional>
#include <string_view>

namespace jindou {

struct option_values;

/// How much a group remembers to find a message that is sent again. It decides
/// which seqs messages get, so it is replicated state: options reach it only
/// through an entry of the log. The defaults are those of a new log, for ever.
struct duplicate_window {
  /// Of the `control_put` that changes it.
  static constexpr std::string_view name = "duplicate-window";
  static constexpr std::uint64_t records_end = 1U << 24;

  std::uint64_t records_max = 1U << 18;
  std::uint32_t age_s_max = 3 * 24 * 3600;

  /// Of a log that began before it could say it.
  static constexpr duplicate_window none() {
    return {0, 0};
  }

  bool known() const {
    return records_max != 0;
  }

  bool operator==(const duplicate_window&) const = default;
};

/// Returns the window that the options ask for.
duplicate_window window_of(const option_values& x);

/// Returns the record that sets a window; a raft host stamps it.
/// Shape: the value is records u64, seconds u32.
byte_vector record_of(const duplicate_window& x);

/// Returns the window that a record sets, if it sets one.
/// Shape: `record::has_head(rec)`.
std::optional<duplicate_window> window_in(byte_span rec);

/// Reads the value of that `control_put`; nothing if it is out of range.
std::optional<duplicate_window> decode_window(std::string_view value);

} // namespace jindou
