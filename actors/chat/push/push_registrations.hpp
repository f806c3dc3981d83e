#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/chat/push/push_tables.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Reads and changes the registrations for push notifications. A Raft group
/// below feature level 4 has none. Times are milliseconds since 1970.
namespace jindou::actors {

using jindou::push_registration;

/// Returns the id of a registration. It reveals nothing of the token.
std::string push_id_of(push_provider provider, std::string_view token);

/// Reads all stored registrations of a user, also those that no longer count.
waiting<result<std::vector<push_registration>>>
read_stored_registrations(node_call& call, std::string uid);

/// Reads the registrations to which pushes may go. These have not ended at
/// `now`, and nobody else has registered their token since.
/// Shape: the result follows the order of `uids`.
waiting<result<std::vector<std::vector<push_registration>>>>
read_registrations(node_call& call, std::vector<std::string> uids,
                   std::uint64_t now);

/// Returns those of the `stored` registrations that `read_registrations` would.
waiting<result<std::vector<std::vector<push_registration>>>>
current_registrations(node_call& call,
                      std::vector<std::vector<push_registration>> stored,
                      std::uint64_t now);

/// Stores a registration, and takes its token from the previous user. Returns
/// false if it has written nothing, because an equal one is less than an hour
/// old.
/// Errors: `too_large` beyond the changes of an hour.
waiting<result<bool>> write_registration(node_call& call, push_registration x);

/// Removes a registration that was read, unless its user has registered the
/// token again since. Returns true if it has removed it.
waiting<result<bool>> remove_registration(node_call& call, push_registration x);

} // namespace jindou::actors
