#pragma once

#include "storage/state/keyed_tables.hpp"

#include <map>
#include <set>

namespace jindou::storage {

/// The model of all keyed tables: one plain map for each.
struct memory_rows final : keyed_tables {
  struct model_table {
    /// By key.
    std::map<row_values, row_values> rows;
    /// Every key that has ever had a row.
    std::set<row_values> used_keys;
  };

  result<void> scan(const row_range& x, const row_visitor& visit) override {
    ++scans;
    const auto& rows = tables[x.of].rows;
    for (auto i = rows.lower_bound(x.start);
         i != rows.end() && keyed::starts_with(i->first, x.prefix()); ++i)
      if (auto copy = i->second; x.selects(copy) && !visit(copy))
        break;
    return {};
  }

  void put_values(const keyed::description& into, row_values row) override {
    auto key = row;
    key.resize(into.key_columns);
    tables[&into].used_keys.insert(key);
    tables[&into].rows[key] = std::move(row);
  }

  void drop_values(const keyed::description& from, row_values prefix) override {
    auto& rows = tables[&from].rows;
    auto i = rows.lower_bound(prefix);
    while (i != rows.end() && keyed::starts_with(i->first, prefix))
      i = rows.erase(i);
  }

  result<std::vector<revision_key>>
  revisions(const revision_range& x) override {
    std::vector<revision_key> res;
    for (const auto& row : all<revision_row>())
      if (const revision_key key{row.chan_no, row.seq, row.entry, row.change,
                                 row.deleted};
          x.contains(key))
        res.push_back(key);
    x.arrange(res);
    return res;
  }

  template <class Row>
  std::vector<Row> all() {
    return *list(rows_with<Row>());
  }

  std::map<const keyed::description*, model_table> tables;
  std::size_t scans = 0;
};

} // namespace jindou::storage
