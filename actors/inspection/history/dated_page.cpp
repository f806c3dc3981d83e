#include "actors/inspection/history/dated_page.hpp"

#include "actors/inspection/port/node_scope.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

namespace {

/// The digits of `at`, `node` and `no` in a cursor. With fixed widths, cursors
/// sort as text.
constexpr std::size_t at_digits = 13, node_digits = 4, no_digits = 12;

std::string cursor_of_row(const table& of,
                          const std::vector<std::string>& row) {
  std::string res;
  const auto add = [&](const char* name, std::size_t width) {
    const auto text = cell_in(of, row, name);
    res.append(width - std::min(width, text.size()), '0')
      .append(text, 0, width);
  };
  add("at", at_digits);
  add("node", node_digits);
  add("no", no_digits);
  return res;
}

} // namespace

table dated_page(table all, const std::string& after, std::size_t limit) {
  if (!after.empty()
      && (after.size() != at_digits + node_digits + no_digits
          || after.find_first_not_of("0123456789") != after.npos))
    return ended(outcome::usage, "--after must be `next` of an earlier page");
  // The rows that the nodes have left out are older than those they have sent.
  all.total -= std::min<std::uint64_t>(all.total, all.rows.size());
  std::multimap<std::string, std::vector<std::string>, std::greater<>> sorted;
  for (auto& row : std::exchange(all.rows, {}))
    if (auto key = cursor_of_row(all, row); after.empty() || key < after)
      sorted.emplace(std::move(key), std::move(row));
  all.total += sorted.size();
  std::string last;
  for (auto i = sorted.begin(); i != sorted.end() && all.rows.size() < limit;
       ++i) {
    last = i->first;
    all.rows.push_back(std::move(i->second));
  }
  all.facts.push_back({"next", all.total > all.rows.size() ? last : ""});
  return all;
}

std::pair<std::int64_t, std::uint64_t> dated_bound(std::string_view after,
                                                   node_id node) {
  if (after.size() != at_digits + node_digits + no_digits)
    return {INT64_MAX, 0};
  const auto part = [after](std::size_t begin, std::size_t width) {
    return parse_number<std::uint64_t>(after.substr(begin, width)).value_or(0);
  };
  const auto at = static_cast<std::int64_t>(part(0, at_digits));
  if (const auto last = part(at_digits, node_digits); node != last)
    return {at, node < last ? UINT64_MAX : 0};
  return {at, part(at_digits + node_digits, no_digits)};
}

void answer_dated_page(const node_parts& of, request asked,
                       const std::function<table()>& rows,
                       const reply_ptr<table>& answer) {
  const auto found = asked.options.find("after");
  const auto after = found == asked.options.end() ? "" : found->second;
  const auto limit = asked.limit;
  const auto here = [&](const request&, const reply_ptr<table>& to) {
    to->answer(dated_page(rows(), after, limit));
  };
  if (asked.relayed)
    return here(asked, answer);
  asked.options.erase("sort");
  const auto merge = [after, limit](std::vector<node_answer> all) {
    auto res = merged_nodes(std::move(all), false);
    return res.end == outcome::ok ? dated_page(std::move(res), after, limit)
                                  : res;
  };
  gather(of, std::move(asked), here, merge, answer);
}

} // namespace jindou::actors::inspection
