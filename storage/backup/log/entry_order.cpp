#include "storage/backup/log/entry_order.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage::backup_log {

namespace {

/// A reader holds one batch in memory.
constexpr std::size_t batch_bytes_wanted = 1 << 20;

record::log_index last_index_of(const entry_run& x) {
  return x.first + x.records.size() - 1;
}

} // namespace

group_indexes newest_indexes(group_indexes applied,
                             const std::vector<entry_run>& runs) {
  for (const auto& x : runs)
    applied.at(x.group) = std::max(applied.at(x.group), last_index_of(x));
  return applied;
}

std::optional<std::vector<entry_run>> continuation(group_indexes last,
                                                   std::vector<entry_run> runs,
                                                   const group_indexes& applied,
                                                   std::uint64_t now_ms) {
  std::vector<entry_run> res;
  std::uint64_t holes = 0;
  const auto reach = [&](group_id group, auto index, std::uint64_t time_ms) {
    const auto n = index - std::min(index, last[group]);
    holes += n;
    if (n != 0 && holes <= holes_max)
      res.push_back(
        {group, last[group] + 1, time_ms, std::vector<shared_bytes>(n)});
    last[group] += n;
  };
  for (auto& x : runs) {
    if (last_index_of(x) <= last.at(x.group))
      continue;
    reach(x.group, x.first - 1, x.time_ms);
    const auto known = last[x.group] + 1 - x.first;
    x.records.erase(x.records.begin(),
                    x.records.begin() + static_cast<std::ptrdiff_t>(known));
    x.first += known;
    last[x.group] = last_index_of(x);
    res.push_back(std::move(x));
  }
  for (group_id group = 0; group < applied.size(); ++group)
    reach(group, applied[group], now_ms);
  if (holes > holes_max)
    return std::nullopt;
  return res;
}

std::vector<entry_run> dated_back(const std::vector<entry_run>& runs) {
  std::vector<entry_run> res;
  std::vector<std::uint64_t> newest;
  for (const auto& x : runs) {
    newest.resize(std::max<std::size_t>(newest.size(), x.group + 1));
    auto& time = newest[x.group]; // The order within a group must stay.
    for (auto index = x.first; const auto& rec : x.records) {
      time = std::max(time,
                      std::min(x.time_ms, record::peek(rec.span()).log_time));
      res.push_back({x.group, index++, time, {rec}});
    }
  }
  std::ranges::stable_sort(res, {}, &entry_run::time_ms);
  return res;
}

std::vector<batch> batches_of(std::vector<entry_run> runs,
                              std::uint64_t last_ms, std::uint64_t now_ms) {
  std::vector<batch> res(1);
  std::size_t bytes = 0;
  for (auto& x : runs) {
    last_ms = std::max(last_ms, x.time_ms);
    for (std::size_t i = 0; i < x.records.size(); ++i) {
      if (bytes >= batch_bytes_wanted) {
        res.emplace_back();
        bytes = 0;
      }
      auto& to = res.back();
      if (i == 0 || to.runs.empty())
        to.runs.push_back({x.group, x.first + i, last_ms, {}});
      to.time_ms = last_ms;
      bytes += x.records[i].size();
      to.runs.back().records.push_back(std::move(x.records[i]));
    }
  }
  res.back().time_ms = std::max(last_ms, now_ms);
  return res;
}

} // namespace jindou::storage::backup_log
