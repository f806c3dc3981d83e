#include "storage/offline/store_ranking.hpp"

#include "messages/basics/try.hpp"
#include "storage/offline/offline_store.hpp"
#include "storage/start/start_rows.hpp"
#include "storage/start/tail_scan.hpp"

#include <algorithm>
#include <tuple>

namespace jindou::storage {

std::uint64_t store_extent::entries() const {
  std::uint64_t res = 0;
  for (const auto& end : ends)
    res += end.index;
  return res;
}

store_extent extent_of(const start_report& x) {
  store_extent res{.node = x.node_id,
                   .cluster_id = x.cluster_id,
                   .cluster_origin = x.members ? x.members->origin : "",
                   .corrupt_messages = x.damaged.size(),
                   .data_uuid = x.data_uuid};
  for (const auto& one : x.replicas) {
    res.ends.resize(std::max<std::size_t>(res.ends.size(), one.row.group + 1));
    res.incomplete += one.incomplete() ? 1U : 0U;
    if (!one.healthy())
      ++res.corrupt;
    else
      res.ends[one.row.group]
        = {one.tail.empty() ? one.cut.applied_term : one.tail.back().entry.term,
           one.last()};
  }
  return res;
}

result<store_extent> read_extent(const std::string& dir) {
  TRY(db, open_unchanged(dir));
  start_report found;
  for (auto step :
       {read_identity, read_replicas, read_cuts, read_tails, read_member_list})
    TRY(step(db, found));
  return extent_of(found);
}

bool of_one_cluster(const std::vector<store_extent>& all) {
  std::string origin;
  for (const auto& x : all) {
    if (origin.empty())
      origin = x.cluster_origin;
    if (x.cluster_id != all.front().cluster_id
        || x.ends.size() != all.front().ends.size()
        || (!x.cluster_origin.empty() && x.cluster_origin != origin))
      return false;
  }
  return true;
}

std::uint64_t entries_lacking(const store_extent& x,
                              const std::vector<store_extent>& all) {
  std::uint64_t res = 0;
  for (std::size_t group = 0; group < x.ends.size(); ++group) {
    const auto own = x.ends[group];
    auto newest = own;
    for (const auto& other : all)
      newest = std::max(newest, other.ends[group]);
    // A longer log of an older term ends with entries that were not committed.
    if (own < newest)
      res += newest.index > own.index ? newest.index - own.index : 1;
  }
  return res;
}

std::size_t best_store(const std::vector<store_extent>& all) {
  const auto best = std::ranges::min_element(all, {}, [&all](const auto& x) {
    return std::tuple{!x.complete(), entries_lacking(x, all),
                      x.corrupt_messages};
  });
  return static_cast<std::size_t>(best - all.begin());
}

} // namespace jindou::storage
