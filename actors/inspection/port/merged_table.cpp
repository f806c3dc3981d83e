#include "actors/inspection/port/merged_table.hpp"

#include "actors/inspection/port/dispatcher.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// Fills in the default sort column and row limit of the command, so that the
/// merged rows are arranged as on a single node.
void choose_order(request& x, const table& of) {
  if (x.command == "slow" && !x.arguments.empty())
    x.limit = std::min<std::size_t>(
      x.limit, leading_number<std::size_t>(x.arguments[0]).value_or(0));
  else if (x.command == "slow" && !x.options.contains("limit"))
    x.limit = request{}.limit;
  if (!x.sort.empty())
    return;
  if (x.command == "slow")
    x.sort = "total";
  else if (x.command == "top")
    x.sort = "queue";
  else if (x.command == "ps" && of.columns.size() > 1)
    x.sort = of.columns[1].name;
}

void add_silent_row(table& to, const node_answer& x) {
  if (to.columns.size() < 2) {
    to.rows.clear();
    to.columns = {{"node", kind::number}, {"answer"}};
  }
  auto at = std::ranges::find_if(to.columns, [](auto& c) {
    return c.name == "state" || c.name == "answer";
  });
  auto& row = to.rows.emplace_back(to.columns.size());
  row[0] = std::to_string(x.node);
  auto place = at == to.columns.end() ? 1 : at - to.columns.begin();
  row[static_cast<std::size_t>(place)] = "silent: " + reason_in(x.said);
  ++to.total;
}

} // namespace

std::string reason_in(const table& x) {
  return x.notes.empty() ? "no answer" : x.notes.front();
}

std::string fact_in(const table& x, std::string_view name) {
  auto at = std::ranges::find(x.facts, name, &fact::name);
  return at == x.facts.end() ? "" : at->text;
}

std::string cell_in(const table& x, const std::vector<std::string>& row,
                    std::string_view name) {
  auto at = std::ranges::find(x.columns, name, &column::name);
  return at == x.columns.end()
           ? ""
           : row[static_cast<std::size_t>(at - x.columns.begin())];
}

bool has_failed(const node_answer& x) {
  return x.said.end != outcome::ok && x.said.end != outcome::unhealthy;
}

std::string ids_where(const std::vector<node_answer>& all,
                      bool (*matches)(const node_answer&)) {
  std::string res;
  for (const auto& x : all)
    if (matches(x))
      res += (res.empty() ? "" : ",") + std::to_string(x.node);
  return res;
}

void add_silent_fact(table& to, const std::vector<node_answer>& all) {
  if (auto ids = ids_where(all, has_failed); !ids.empty())
    to.facts.push_back({"silent", std::move(ids)});
}

void add_silent_nodes(table& to, const std::vector<node_answer>& all) {
  add_silent_fact(to, all);
  for (const auto& x : all)
    if (has_failed(x))
      to.notes.push_back("node " + std::to_string(x.node)
                         + (x.silent ? " is silent: " : ": ")
                         + reason_in(x.said));
}

table failure_of(const std::vector<node_answer>& all) {
  for (const auto& x : all)
    if (x.said.end == outcome::usage)
      return x.said;
  table res;
  res.end = outcome::failed;
  add_silent_nodes(res, all);
  return res;
}

void add_node(table& to, node_id node) {
  if (!to.facts.empty() && fact_in(to, "node").empty())
    to.facts.push_back({"node", std::to_string(node), kind::number});
  if (to.columns.empty() || to.columns[0].name == "node")
    return;
  to.columns.insert(to.columns.begin(), {"node", kind::number});
  for (auto& row : to.rows)
    row.insert(row.begin(), std::to_string(node));
}

table merged(std::vector<node_answer> all, request asked) {
  auto& best = *std::ranges::min_element(
    all, {}, [](const auto& x) { return x.said.end != outcome::ok; });
  if (best.said.end != outcome::ok) {
    auto res = failure_of(all);
    if (res.end == outcome::failed)
      res.notes
        = {"node " + std::to_string(best.node) + ": " + reason_in(best.said)};
    return res;
  }
  table res;
  res.facts = best.said.facts;
  res.columns = best.said.columns;
  res.notes = best.said.notes;
  for (auto& [node, x, silent] : all) {
    if (!x.rows.empty() && x.columns.size() != res.columns.size())
      x = ended(outcome::failed, "answers with other columns");
    res.total += x.total;
    std::ranges::move(x.rows, std::back_inserter(res.rows));
  }
  choose_order(asked, res);
  if (auto good = arrange(res, asked); !good)
    return ended(outcome::usage, good.error());
  for (auto& x : all)
    if (x.said.end != outcome::ok)
      add_silent_row(res, x);
  add_silent_fact(res, all);
  res.arranged = true;
  return res;
}

} // namespace jindou::actors::inspection
