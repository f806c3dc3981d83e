#pragma once

#include "actors/services/supervision/service.hpp"
#include "storage/users/user_scan.hpp"

namespace jindou::app {

/// Waits until `store` shows everything that this node has applied in a group.
actors::waiting<result<void>>
save_applied(const actors::service_context& context,
             storage::scanned_store& store, group_id group);

} // namespace jindou::app
