#include "actors/inspection/port/merged_tap.hpp"

#include "actors/inspection/trace_queries/tap.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using namespace std::chrono_literals;

/// Returns the number at the start of `text`, or 0 if there is none.
std::int64_t leading_count(std::string_view text) {
  return std::max<std::int64_t>(leading_number<std::int64_t>(text).value_or(0),
                                0);
}

/// Returns the position at the end of a node's `table::next`, or 0.
std::int64_t position_in(std::string_view next) {
  return leading_count(next.substr(next.rfind(' ') + 1));
}

} // namespace

merged_tap::merged_tap(request asked, std::int64_t now_us)
    : asked_(std::move(asked)), now_us_(now_us) {
  auto given = asked_.options.find("positions");
  if (given == asked_.options.end())
    return;
  for (std::string_view left = given->second; !left.empty();) {
    auto one = left.substr(0, left.find(','));
    left.remove_prefix(std::min(left.size(), one.size() + 1));
    positions_[static_cast<node_id>(leading_count(one))]
      = {leading_count(one.substr(one.find(':') + 1)), one.ends_with('s')};
  }
}

merged_tap::position merged_tap::position_of(node_id node) const {
  auto at = positions_.find(node);
  return at == positions_.end() ? position{} : at->second;
}

std::string merged_tap::line_for(node_id node) const {
  // This node decides when the command ends. The others get the longest time,
  // so that they always return their next position.
  return fmt::format("tap {} --for {}s --max {} --after {}",
                     quoted_word(asked_.arguments[0]), tap_time_max.count(),
                     asked_.number("max", tap_events_default),
                     position_of(node).after_us);
}

table merged_tap::merge(std::vector<node_answer> all) const {
  auto res = rows_of({}, 0, {});
  add_node(res, 0);
  for (auto& [node, x, silent] : all) {
    if (x.end == outcome::usage)
      return std::move(x);
    add_node(x, node);
    if (x.end == outcome::ok && x.columns.size() != res.columns.size())
      x = ended(outcome::failed, "answers with other columns");
    if (x.end == outcome::ok)
      std::ranges::move(x.rows, std::back_inserter(res.rows));
  }
  std::ranges::stable_sort(res.rows, {},
                           [](auto& row) { return leading_count(row[1]); });
  auto left = asked_.number("max", tap_events_default);
  res.rows.resize(std::min(res.rows.size(), static_cast<std::size_t>(left)));
  res.next = next_line(all, left - std::ssize(res.rows));
  for (auto& x : all)
    if (x.said.end != outcome::ok && !position_of(x.node).silent)
      res.rows.push_back(
        {std::to_string(x.node), "", "silent", "", "", reason_in(x.said)});
  return res;
}

std::string merged_tap::next_line(const std::vector<node_answer>& all,
                                  std::int64_t events_left) const {
  const std::chrono::microseconds passed{std::clamp<std::int64_t>(
    now_us_ - asked_.number("after", now_us_), 0, tap_time_max / 1us)};
  auto rest_ms = (asked_.time("for", tap_time_default) - passed) / 1ms;
  if (events_left == 0 || rest_ms <= 0)
    return {};
  std::string positions;
  for (auto& x : all) {
    auto good = x.said.end == outcome::ok;
    positions += fmt::format("{}{}:{}{}", positions.empty() ? "" : ",", x.node,
                             good ? position_in(x.said.next)
                                  : position_of(x.node).after_us,
                             good ? "" : "s");
  }
  auto res = fmt::format("tap {} --for {}ms --max {} --after {} --positions {}",
                         quoted_word(asked_.arguments[0]), rest_ms, events_left,
                         now_us_, positions);
  if (auto node = asked_.number("node", 0); node != 0)
    res += " --node " + std::to_string(node);
  return res;
}

} // namespace jindou::actors::inspection
