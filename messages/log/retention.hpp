#pragma once

#include "messages/basics/ids.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace jindou {

/// How much of its history a channel keeps; 0: no bound.
struct retention_policy {
  std::uint32_t age_s_max = 0;
  std::uint32_t count_max = 0;

  bool operator==(const retention_policy&) const = default;
};

struct option_values;

/// Returns the one for channels that have none, nor their types.
retention_policy policy_of(const option_values& x);

/// Policies are values of `control_put`: that of a channel in its group, that
/// of a type in every group. Their names begin with this.
constexpr std::string_view policy_prefix = "retention ";

/// Returns the name of a channel's policy; without an id, of its type's.
std::string policy_name(const channel_key& of);

/// Returns the value of a policy. Shape: seconds u32, count u32; none is empty.
std::string policy_value(const std::optional<retention_policy>& x);
std::optional<retention_policy> policy_in(std::string_view value);

/// What a group knows of the retention of one channel.
struct retention_view {
  std::optional<retention_policy> own;
  std::optional<retention_policy> of_type;
  message_seq hidden_to = 0;
  message_seq removed_to = 0;

  /// Nothing: the options count.
  std::optional<retention_policy> policy() const {
    return own ? own : of_type;
  }
};

/// Rows that one command gives up.
constexpr std::size_t removed_rows_max = 32;

/// Entries that one `log_trim` passes.
constexpr std::uint64_t trimmed_entries_max = 4'096;

} // namespace jindou
