#pragma once

#include "apps/node/start/store_fault.hpp"
#include "messages/basics/result.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <memory>
#include <string>
#include <utility>

namespace jindou::app {

/// Opens a read-only connection for one service, whose reads then do not block
/// the applier.
template <class Store>
result<std::shared_ptr<Store>, start_error>
open_for_service(const std::string& data_dir) {
  auto db = storage::connection::open(
    {.path = data_dir + "/store.db", .read_only = true, .cache_kib = 2'048});
  if (!db)
    return store_fault(data_dir, db.error());
  return std::make_shared<Store>(*std::move(db));
}

} // namespace jindou::app
