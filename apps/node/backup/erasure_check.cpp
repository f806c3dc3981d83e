#include "apps/node/backup/erasure_check.hpp"

#include "storage/chat/history/retention/erasure_horizon.hpp"

#include <utility>

namespace jindou::app {

std::function<bool(std::int64_t)>
erasure_check(const std::string& data_dir,
              std::shared_ptr<const storage::store_health> health) {
  return [path = data_dir + "/store.db",
          of = std::move(health)](std::int64_t began_ms) {
    // A busy node always has some released rows.
    if (of->erased_to_ms >= began_ms)
      return true;
    auto db = storage::connection::open({.path = path, .read_only = true});
    if (!db)
      return true; // A store that cannot be read must not delay its backup.
    const auto released = storage::has_released_rows(*db, *of);
    return !released || !*released;
  };
}

} // namespace jindou::app
