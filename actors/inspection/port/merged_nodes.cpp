// Merges the responses to a command that only knows its own node.

#include "actors/inspection/port/merged_table.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace jindou::actors::inspection {

namespace {

table facts_in_one_row(const table& x) {
  table res;
  res.end = x.end;
  res.notes = x.notes;
  auto& row = res.rows.emplace_back();
  for (const auto& one : x.facts) {
    res.columns.push_back({one.name, one.is});
    row.push_back(one.text);
  }
  return res;
}

/// Matches the columns by name, because a member of another release can have
/// other ones.
void append_rows(table& to, table& from) {
  std::vector<std::size_t> places;
  for (const auto& x : from.columns) {
    const auto at = std::ranges::find(to.columns, x.name, &column::name);
    places.push_back(static_cast<std::size_t>(at - to.columns.begin()));
    if (at == to.columns.end())
      to.columns.push_back(x);
  }
  for (auto& row : from.rows) {
    auto& cells = to.rows.emplace_back(to.columns.size());
    for (std::size_t i = 0; i < places.size(); ++i)
      cells[places[i]] = std::move(row[i]);
  }
  to.total += std::max<std::uint64_t>(from.total, from.rows.size());
}

void sum_counts(table& to, const table& from) {
  const auto count = [](const fact& x) {
    return leading_number<std::uint64_t>(x.text).value_or(0);
  };
  for (const auto& x : from.facts) {
    const auto at = std::ranges::find(to.facts, x.name, &fact::name);
    if (at != to.facts.end())
      at->text = std::to_string(count(*at) + count(x));
    else if (x.is == kind::number)
      to.facts.push_back(x);
  }
}

/// A note that only some nodes have is about those nodes, so it names them.
void add_notes(table& to, const node_answer& x,
               const std::vector<node_answer>& all) {
  for (const auto& note : x.said.notes) {
    const auto common = std::ranges::all_of(all, [&](const auto& other) {
      return has_failed(other)
             || std::ranges::count(other.said.notes, note) > 0;
    });
    if (!common)
      to.notes.push_back("node " + std::to_string(x.node) + ": " + note);
    else if (std::ranges::count(to.notes, note) == 0)
      to.notes.push_back(note);
  }
}

} // namespace

table merged_nodes(std::vector<node_answer> all, bool facts_as_row) {
  if (std::ranges::all_of(all, has_failed))
    return failure_of(all);
  table res;
  for (auto& x : all) {
    if (has_failed(x))
      continue;
    if (facts_as_row || (x.said.columns.empty() && !x.said.facts.empty()))
      x.said = facts_in_one_row(x.said);
    if (x.said.end == outcome::unhealthy)
      res.end = outcome::unhealthy;
    sum_counts(res, x.said);
    add_node(x.said, x.node);
    append_rows(res, x.said);
    add_notes(res, x, all);
  }
  for (auto& row : res.rows)
    row.resize(res.columns.size());
  add_silent_nodes(res, all);
  return res;
}

} // namespace jindou::actors::inspection
