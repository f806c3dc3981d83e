#pragma once

#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/request.hpp"
#include "actors/inspection/table.hpp"
#include "messages/basics/reply.hpp"

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

/// Paging for lists that each node has a part of, and that are shown newest
/// first. The columns `at`, `node` and, if it exists, `no` identify a row.
namespace jindou::actors::inspection {

inline constexpr option dated_after_option{
  "after", option::type::text, 1, 64,
  "Continue after this position, which is `next` of the previous page"};

/// Keeps the newest `limit` rows that come after the cursor `after`, and sets
/// the fact "next". An empty cursor means the first page. Pure.
/// Errors: the outcome is `usage` if the cursor is malformed.
table dated_page(table all, const std::string& after, std::size_t limit);

/// Returns the `at` and `no` before which the rows of `node` come after the
/// cursor `after`. With it, a node can select a page without building all rows.
std::pair<std::int64_t, std::uint64_t> dated_bound(std::string_view after,
                                                   node_id node);

/// Responds with one page of the rows of the nodes that `asked` selects. `rows`
/// returns all rows of this node. It is called before this function returns.
void answer_dated_page(const node_parts& of, request asked,
                       const std::function<table()>& rows,
                       const reply_ptr<table>& answer);

} // namespace jindou::actors::inspection
