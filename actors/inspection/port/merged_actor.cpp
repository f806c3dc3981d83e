#include "actors/inspection/port/merged_actor.hpp"

#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <tuple>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Returns the length of the actor's queue from a response to `show` or
/// `queue`, or -1 if the actor is not in memory.
std::int64_t queue_length(const node_answer& x) {
  auto text = fact_in(x.said, "queue");
  if (text.empty())
    text = fact_in(x.said, "events");
  return text.empty() ? -1 : leading_number<std::int64_t>(text).value_or(0);
}

bool is_in_memory(const node_answer& x) {
  return queue_length(x) >= 0;
}

std::string other_actor(const node_answer& x) {
  auto state = fact_in(x.said, "state");
  return fmt::format("Node {0} also has this actor in memory ({1}{2} queued "
                     "events). Add --node {0} to see it.",
                     x.node, state.empty() ? "" : state + ", ",
                     queue_length(x));
}

const node_answer* find_usage_error(const std::vector<node_answer>& all) {
  auto at = std::ranges::find(all, outcome::usage,
                              [](auto& x) { return x.said.end; });
  return at == all.end() ? nullptr : &*at;
}

/// True if `x` has the first columns of `all`. A node of the previous release
/// lacks the columns that were appended since.
bool has_first_columns(const table& x, const table& all) {
  const auto ends = std::ranges::mismatch(x.columns, all.columns, {},
                                          &column::name, &column::name);
  return !x.columns.empty() && ends.in1 == x.columns.end();
}

void append_rows(table& to, table& from) {
  if (has_first_columns(to, from))
    to.columns = from.columns;
  if (!has_first_columns(from, to))
    return;
  to.total += from.total;
  std::ranges::move(from.rows, std::back_inserter(to.rows));
  for (auto& row : to.rows)
    row.resize(to.columns.size());
}

} // namespace

table merged_actor(std::vector<node_answer> all, node_id self) {
  if (const auto* wrong = find_usage_error(all))
    return wrong->said;
  for (auto& x : all)
    add_node(x.said, x.node);
  auto& best = *std::ranges::max_element(all, {}, [self](auto& x) {
    return std::tuple{!has_failed(x), !x.said.rows.empty(), queue_length(x),
                      x.node == self};
  });
  table res;
  if (has_failed(best)) {
    res.end = outcome::failed;
    add_silent_nodes(res, all);
    return res;
  }
  res.facts = best.said.facts;
  res.columns = best.said.columns;
  res.notes = best.said.notes;
  for (auto& x : all) {
    append_rows(res, x.said);
    if (&x != &best && is_in_memory(x))
      res.notes.push_back(other_actor(x));
  }
  if (auto ids = ids_where(all, is_in_memory); !ids.empty())
    res.facts.push_back({"in_memory_on", std::move(ids)});
  else if (all.size() > 1)
    res.notes.emplace_back("No node that responded has this actor in memory.");
  add_silent_nodes(res, all);
  return res;
}

table with_other_actors(table local, const std::vector<node_answer>& all,
                        node_id self) {
  add_node(local, self);
  if (local.end != outcome::ok)
    local.notes = {fmt::format("node {}: {}", self, reason_in(local))};
  if (auto ids = ids_where(all, is_in_memory); !ids.empty())
    local.facts.push_back({"in_memory_on", std::move(ids)});
  for (auto& x : all)
    if (x.node != self && is_in_memory(x))
      local.notes.push_back(fmt::format(
        "Node {0} has its own actor of this name, which this command does not "
        "affect. Add --node {0} to control it.",
        x.node));
  add_silent_nodes(local, all);
  return local;
}

table kicked_sessions(const std::vector<node_answer>& all,
                      const std::string& name) {
  table res;
  res.columns
    = {{"node", kind::number}, {"session"}, {"user"}, {"device"}, {"address"}};
  for (auto& x : all)
    for (auto& row : x.said.rows) {
      // `show` writes "session:7", but `kick` writes only the number.
      auto session = cell_in(x.said, row, "session");
      res.rows.push_back(
        {std::to_string(x.node), session.substr(session.find(':') + 1),
         fact_in(x.said, "user"), cell_in(x.said, row, "device"),
         cell_in(x.said, row, "address")});
    }
  if (res.rows.empty())
    res = ended(outcome::failed,
                name + " is not connected to any node that responded");
  else
    res.notes.emplace_back(
      "These sessions are being closed. The clients can log in again.");
  add_silent_nodes(res, all);
  return res;
}

} // namespace jindou::actors::inspection
