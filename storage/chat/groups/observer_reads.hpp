#pragma once

#include "messages/chat/groups/tables/observer_row.hpp"
#include "messages/policy/attention.hpp"
#include "messages/policy/read_rule.hpp"
#include "storage/state/state.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Reads the observers of a group. For a channel without observers, no function
/// reads a row of theirs.
namespace jindou::storage {

result<std::optional<keyed::observer_row>>
find_observer(state& in, const channel_row& of, std::string_view uid);

result<bool> is_observer(state& in, const channel_row& of,
                         std::string_view uid);

/// Returns the uids, sorted.
result<std::vector<std::string>> observers_of(state& in, const channel_row& of);

/// Returns whether the user is a subscriber or an observer.
result<reader_facts> place_of_reader(state& in, const channel_row& of,
                                     std::string_view uid);

/// True if the group has `alert_observers`.
bool alerts_observers(const channel_row& x);

/// Returns the facts that say whether the user gets alerts.
policy::attention_facts attention_facts_of(const channel_row& of,
                                           std::string_view uid,
                                           reader_facts place);

/// Returns the last message before the membership or the observation.
result<message_seq> reads_after(state& in, const channel_key& key,
                                const std::string& uid, bool observes);

/// True if an announcement for the user covers the messages up to `seq`.
result<bool> is_announced(state& in, const channel_key& key,
                          const std::string& uid, message_seq seq);

/// True if the user has become an observer after the log index `after`, or if
/// `alert_observers` has changed since.
result<bool> is_new_observer(state& in, const channel_key& key,
                             std::string_view uid, std::uint64_t after);

} // namespace jindou::storage
