#pragma once

#include "messages/basics/ids.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace jindou {

/// Limits how much of its history a channel keeps, by age and by number of
/// messages. 0 means no limit.
struct retention_policy {
  std::uint32_t age_s_max = 0;
  std::uint32_t count_max = 0;

  bool operator==(const retention_policy&) const = default;
};

struct option_values;

/// Returns the default policy from the options. It applies if neither a channel
/// nor its channel type has a policy.
retention_policy policy_of(const option_values& x);

/// The prefix of the names under which `control_put` commands store policies. A
/// channel's policy is stored in the channel's Raft group. The policy of a
/// channel type is stored in every group.
constexpr std::string_view policy_prefix = "retention ";

/// Returns the name under which a channel's policy is stored. If the channel id
/// is empty, returns the name for the policy of the channel type.
std::string policy_name(const channel_key& of);

/// Encodes a policy for storage. `std::nullopt` becomes an empty string.
/// Shape: the maximum age in seconds (u32), then the maximum count (u32).
std::string policy_value(const std::optional<retention_policy>& x);
std::optional<retention_policy> policy_in(std::string_view value);

/// The retention policies and the progress of removal for one channel, as its
/// Raft group has stored them.
struct retention_view {
  std::optional<retention_policy> own;
  std::optional<retention_policy> of_type;
  message_seq hidden_to = 0;
  message_seq removed_to = 0;

  /// Returns the stored policy that applies to the channel. If there is none,
  /// the default policy from the options applies.
  std::optional<retention_policy> policy() const {
    return own ? own : of_type;
  }
};

/// The maximum number of rows that one command removes.
constexpr std::size_t removed_rows_max = 32;

/// The maximum number of old log entries that one `log_trim` command can
/// release from replication.
constexpr std::uint64_t trimmed_entries_max = 4'096;

} // namespace jindou
