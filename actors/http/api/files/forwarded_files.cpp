#include "actors/http/api/files/forwarded_files.hpp"

#include "actors/http/api/files/file_keys.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::actors::http {

waiting<result<std::set<std::string>>>
files_of_channel(node_call& call, channel_key channel,
                 std::vector<std::string> keys) {
  using keyed::forwarded_file_row;
  std::set<std::string> res;
  std::vector<fetch_rows> queries;
  for (const auto& key : keys) {
    if (shown_type_of(key, channel))
      res.insert(key);
    else if (is_file_key(key))
      queries.push_back(keyed::query_rows(
        keyed::rows_with<forwarded_file_row>(channel, key), 1));
  }
  if (queries.empty())
    co_return res;
  auto found = co_await call.read_each(std::move(queries));
  if (!found)
    co_return found.error();
  for (auto& rows : *found)
    for (auto& row : keyed::rows_as<forwarded_file_row>(std::move(rows)))
      res.insert(std::move(row.key));
  co_return res;
}

} // namespace jindou::actors::http
