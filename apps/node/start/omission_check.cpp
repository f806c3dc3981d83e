#include "apps/node/start/omission_check.hpp"

#include "apps/node/cluster/member_wiring.hpp"
#include "apps/node/replicas/local_replicas.hpp"
#include "configs/src/table/remembered.hpp"
#include "storage/offline/offline_store.hpp"
#include "storage/start/last_options.hpp"

#include <utility>

namespace jindou::app {

void remember_options(const option_values& x, const local_replicas& in) {
  keep_note(in.writer(), storage::last_options_row(in.lineage().data_uuid,
                                                   configs::options_in_use(x)));
}

result<void, configs::config_error> check_omissions(const configs::options& x) {
  if (!x.start_rejection.empty())
    return configs::config_error{.text = x.start_rejection};
  auto db = storage::open_unchanged(x.node.data_dir);
  const auto last = db ? storage::read_last_options(*db) : db.error();
  if (!last)
    return {};
  auto why = configs::omission_error(x.omitted, last->names, last->is_restored);
  if (why.empty())
    return {};
  return configs::config_error{.text = std::move(why)};
}

} // namespace jindou::app
