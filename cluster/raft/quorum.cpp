#include "cluster/raft/quorum.hpp"

#include "messages/peers/member_list.hpp"

namespace jindou::raft {

bool well_formed(const membership& x) {
  replica_id before = 0;
  for (const auto& m : x.all)
    if (m.id <= std::exchange(before, m.id))
      return false;
  return x.all.size() <= cluster_members_max
         && std::ranges::count(x.all, member_role::voter, &member::role) > 0;
}

} // namespace jindou::raft
