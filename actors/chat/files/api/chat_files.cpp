#include "actors/chat/files/api/chat_files.hpp"

#include "actors/chat/files/hold_reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::actors::http {

waiting<result<sized_files>> files_of_channel(node_call& call,
                                              channel_key channel,
                                              std::vector<std::string> keys) {
  using keyed::forwarded_file_row;
  sized_files res;
  std::vector<std::vector<hold_place>> places;
  std::vector<fetch_rows> queries;
  for (const auto& key : keys) {
    if (is_managed_key(key))
      places.push_back(places_for_readers(channel, key));
    else if (shown_type_of(key, channel))
      res.try_emplace(key);
    else if (is_file_key(key))
      queries.push_back(keyed::query_rows(
        keyed::rows_with<forwarded_file_row>(channel, key), 1));
  }
  CO_TRY(holds, co_await first_live_holds(call, std::move(places)));
  for (auto& x : holds)
    if (x)
      res.emplace(std::move(x->id.key), x->size);
  if (queries.empty())
    co_return res;
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  for (auto& rows : found)
    for (auto& row : keyed::rows_as<forwarded_file_row>(std::move(rows)))
      res.try_emplace(std::move(row.key));
  co_return res;
}

} // namespace jindou::actors::http
