#include "tests/whole_cluster/presence_check.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

namespace jindou::whole {

namespace {

void check_offline_at(ledger& x, site& nodes, const member& at,
                      std::string_view uid, nanos now) {
  auto must = false, may = false;
  for (auto& v : x.visits) {
    auto own = v.node == at.id;
    if (v.uid != uid || !v.master || (!own && at.linked_since(v.node) == never))
      continue;
    auto heard = own || nodes.is_calm(at.id, v.node);
    auto lives = v.login.begin > nodes.node(v.node).started;
    must = must || (heard && lives && v.is_open());
    may = may || !heard || (lives && v.forgotten > now - 200ms);
  }
  auto online = std::ranges::any_of(at.online().devices(uid), [](auto& one) {
    return one.level == device_level::master;
  });
  x.require(online || !must, "V12", "who is on line is off line at node",
            at.id);
  x.require(!online || may, "V12", "who is off line is on line at node", at.id);
}

} // namespace

void check_offline(ledger& x, site& nodes, nanos now) {
  for (node_id id = 1; id <= node_count; ++id)
    if (!nodes.node(id).life.dead())
      for (auto* uid : {"ann", "bob", "cat", "dan"})
        check_offline_at(x, nodes, nodes.node(id), uid, now);
}

void check_presence(ledger& x, const site& nodes) {
  std::map<std::string, std::vector<connection_id>> living;
  for (auto& v : x.visits) {
    auto& all = living[v.uid];
    if (v.is_open())
      all.push_back(v.connection);
    x.require(!v.master || all.size() <= 1, "V9",
              "a second master stays: connection", v.connection);
  }
  for (auto& [uid, all] : living)
    for (node_id id = 1; id <= node_count; ++id) {
      auto known = nodes.node(id).online().devices(uid);
      auto is_living = [&ids = all](auto& one) {
        return std::ranges::count(ids, one.connection) == 1;
      };
      x.require(known.size() == all.size()
                  && std::ranges::all_of(known, is_living),
                "V9", "other sessions than the living are known at node", id);
    }
}

} // namespace jindou::whole
