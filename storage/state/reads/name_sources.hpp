#pragma once

#include "storage/chat/users/name_search.hpp"
#include "storage/state/reads/first_names.hpp"
#include "storage/state/state.hpp"

/// Scans the tables of a replica for the keys of a list.
namespace jindou::storage {

/// Adds the uids of a replica to `to`, as keys of the type 0. A user who logs
/// in with JWTs has only a `last_seen_row`.
result<void> add_uids(state& in, first_names& to);

/// Adds the users and channels that have a profile.
result<void> add_profiles(state& in, name_search& to);

} // namespace jindou::storage
