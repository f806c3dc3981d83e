#pragma once

#include "apps/move/v2/old_cluster.hpp"

/// Reads what v2 gives only for one user or one channel at a time. An entry
/// that cannot be read stays stale, and the report gets a fault.
namespace jindou::moving {

/// Reads the conversations of the stale users. Returns false if there is none.
/// Users in `tried` are left out, and the others are added to it.
bool read_stale_users(worker& by, const old_cluster& from, old_state& to,
                      uid_set& tried);

/// Reads the stale flags and lists, in the same way.
bool read_stale_channels(worker& by, const old_cluster& from, old_state& to,
                         std::set<channel_key>& tried);

/// Adds the command conversations that v2 holds only in memory. Only
/// /message/sync shows them, and v2 remembers its response for the user's next
/// /message/syncack. So call this only when no client uses v2 any more, and
/// after `used_channel::last_id` is known.
void read_pending_commands(worker& by, const old_cluster& from, old_state& to);

} // namespace jindou::moving
