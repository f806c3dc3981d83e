#pragma once

#include "storage/backup/log/log_format.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace jindou::storage::backup_log {

/// Returns a record whose replica number is that of its group plus one.
inline byte_vector committed_record(group_id group, record::log_index index,
                                    std::uint64_t log_time,
                                    std::size_t body_bytes = 0) {
  byte_vector res(record::head_bytes + body_bytes);
  record::stamp(res, {.rep = static_cast<record::rep_t>(group + 1),
                      .group = group,
                      .index = index,
                      .term = 1,
                      .log_time = log_time});
  return res;
}

inline entry_run committed_run(group_id group, record::log_index first,
                               record::log_index last, std::uint64_t time_ms) {
  entry_run res{group, first, time_ms, {}};
  for (auto i = first; i <= last; ++i)
    res.records.emplace_back(committed_record(group, i, time_ms));
  return res;
}

/// Returns `GROUP:FIRST-LAST@TIME ` for each run, with `?` after holes.
inline std::string text_of_runs(const std::vector<entry_run>& all) {
  std::string res;
  for (const auto& x : all)
    res += std::to_string(x.group) + ':' + std::to_string(x.first) + '-'
           + std::to_string(x.first + x.records.size() - 1) + '@'
           + std::to_string(x.time_ms)
           + (x.records.front().size() == 0 ? "? " : " ");
  return res;
}

} // namespace jindou::storage::backup_log
