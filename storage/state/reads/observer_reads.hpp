#pragma once

#include "messages/tables/observer_row.hpp"
#include "messages/users/read_rule.hpp"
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

/// True if the user observes a channel since a later log index than `after`.
result<bool> is_new_observer(state& in, const channel_key& key,
                             std::string_view uid, std::uint64_t after);

} // namespace jindou::storage
