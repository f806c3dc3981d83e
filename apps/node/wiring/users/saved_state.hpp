#pragma once

#include "actors/services/supervision/service.hpp"
#include "storage/chat/users/scans/user_scan.hpp"
#include "storage/store_health.hpp"

namespace jindou::app {

/// Waits until the tables in `store` have everything that this node has applied
/// in a group.
actors::waiting<result<void>>
save_applied(const actors::service_context& context,
             storage::scanned_store& store, group_id group);

/// Passes the read barriers of all data groups, and calls `save_applied` for
/// the healthy ones. Until then, a row journal can name an erased user or
/// group.
actors::waiting<result<void>>
save_all_applied(const actors::service_context& context,
                 storage::scanned_store& store,
                 const storage::store_health& health);

} // namespace jindou::app
