#include "storage/start/start_report.hpp"

#include "messages/basics/mutant.hpp"
#include "messages/raft/membership.hpp"

#include <algorithm>

namespace jindou::storage {

raft::membership replica_start::members() const {
  auto res = cut.members;
  for (const auto& x : tail)
    if (x.entry.kind == record::kind::membership)
      if (auto found
          = raft::decode_membership(record::body_of(x.entry.bytes.span())))
        res = *std::move(found);
  return res;
}

bool replica_start::incomplete() const {
  return healthy()
         && std::ranges::none_of(members().all, [this](const raft::member& x) {
              return x.id == row.replica_id
                     && x.role == raft::member_role::voter;
            });
}

bool replica_start::members_are_only(node_id node) const {
  auto all = members().all;
  return all.size() == 1 && all.front().node == node;
}

raft::restored restored_of(const replica_start& x) {
  raft::restored res;
  res.group = x.row.group;
  res.self = x.row.replica_id;
  res.hs = x.row.hard_state;
  res.first_index = x.row.first_index;
  res.first_term = x.row.first_term;
  res.first_members = x.cut.members;
  JINDOU_MUTANT_POINT("members-from-row",
                      res.first_members = x.row.first_members);
  res.last_id = x.cut.last_id;
  res.marks = x.cut.marks;
  res.window = x.cut.window;
  // Rows of earlier versions can contain level 0.
  res.level = std::max(x.cut.feature_level, first_feature_level);
  res.applied = x.cut.applied;
  res.last = x.cut.applied;
  res.log_time = x.cut.log_time;
  res.terms = x.cut.terms;
  for (auto& t : x.tail) {
    res.last = t.entry.index;
    res.log_time = t.log_time;
    if (res.terms.empty() || res.terms.back().term != t.entry.term)
      res.terms.push_back({t.entry.index, t.entry.term});
  }
  return res;
}

} // namespace jindou::storage
