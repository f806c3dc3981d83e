#include "messages/basics/try.hpp"
#include "messages/catalog/feature_tables.hpp"
#include "storage/state/reads/state_views.hpp"

#include <utility>

namespace jindou::storage {

result<keyed::channel_rows> cached_rows_of(const channel_key& key, state& of) {
  keyed::channel_rows res;
  for (const auto* x : keyed::all_feature_tables()) {
    // Most channels are no groups, and need not pay for the search of bars.
    const auto has_bars = x->id == keyed::barred_row::declared.id
                          || x->id == keyed::kept_bar_row::declared.id;
    if (!x->cached_by_channel || (has_bars && key.type != channel_type::group))
      continue;
    const row_range owned{x, {column_value(key.type), column_value(key.id)}, 2};
    TRY(found, view_of(fetch_rows{owned, fetch_rows::rows_max, {}}, of));
    for (auto& row : found)
      res.values.emplace_back(x->id, std::move(row));
  }
  return res;
}

} // namespace jindou::storage
