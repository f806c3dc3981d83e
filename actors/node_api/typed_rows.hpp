#pragma once

#include "actors/node_api/pending_replies.hpp"
#include "messages/basics/try.hpp"
#include "messages/tables/rows.hpp"

#include <optional>
#include <utility>
#include <vector>

/// Converts the response to a `fetch_rows` for `node_call::find` and `list`.
namespace jindou::actors {

using awaited_rows = waiting<result<std::vector<keyed::row_values>>>;

template <class Row>
waiting<result<std::optional<Row>>> first_row_of(awaited_rows reply) {
  CO_TRY(found, co_await std::move(reply));
  std::optional<Row> res;
  if (!found.empty())
    res = keyed::take_row<Row>(found.front());
  co_return res;
}

template <class Row>
waiting<result<std::vector<Row>>> all_rows_of(awaited_rows reply) {
  CO_TRY(found, co_await std::move(reply));
  std::vector<Row> res;
  res.reserve(found.size());
  for (auto& x : found)
    res.push_back(keyed::take_row<Row>(x));
  co_return res;
}

} // namespace jindou::actors
