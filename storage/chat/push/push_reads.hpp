#pragma once

#include "messages/chat/push/push_queries.hpp"
#include "storage/state/state.hpp"

#include <string>
#include <string_view>
#include <vector>

/// Responds to the queries for push registrations.
namespace jindou::storage {

result<keyed::push_owner_row> view_of(const fetch_push_owner& what, state& of);
result<old_push_rows> view_of(const fetch_old_push_rows& what, state& of);

/// Returns all stored registrations of a user, with their options.
result<std::vector<push_registration>>
stored_registrations_of(state& of, const std::string& uid);

result<bool> has_finished_erasure(state& of, std::string_view uid);

/// True during an erasure, and after it until the uid has a new user.
result<bool> is_erased_receiver(state& of, const std::string& uid);

} // namespace jindou::storage
