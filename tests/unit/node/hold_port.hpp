#pragma once

#include "actors/node_api/node_port.hpp"
#include "messages/raft/cache_validity.hpp"
#include "storage/chat/files/file_reads.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

#include <array>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace jindou::test {

/// Three Raft groups with the real rules, each in a store of its own. A
/// proposal can fail, or stay in its log without being committed.
class hold_port : public actors::node_port {
public:
  static constexpr group_id groups = 3;

  hold_port() : hold_port(std::make_shared<slot_map>()) {
    // nop
  }

  /// Also commits the entries before it.
  command::applied apply(group_id group, const command::any& x) {
    auto& store = store_of(group);
    store.make.head().log_time = now_ms;
    for (const auto& late : std::exchange(uncommitted_.at(group - 1), {}))
      store.run(store.make(late));
    return store.run(store.make(x));
  }

  member_store& store_of(group_id group) {
    return stores_.at(group - 1);
  }

  void ask_applier(look_up_ptr x) override {
    std::visit([this](auto& query) { this->respond(query); }, x->what);
  }

  void propose(propose_ptr x, reply_ptr<actors::applied_list> to) override {
    last_deadline = x->deadline;
    if (before_proposal)
      std::exchange(before_proposal, nullptr)();
    if (x->group == down)
      return to->answer(errc::unavailable);
    const auto is_late = std::exchange(delays_next, false);
    actors::applied_list res;
    std::uint32_t begin = 0;
    for (const auto end : x->ends) {
      const auto one
        = *command::decode(byte_span{*x->block}.subspan(begin, end - begin));
      if (is_late)
        uncommitted_.at(x->group - 1).push_back(one);
      else
        res.push_back(apply(x->group, one));
      begin = end;
    }
    if (is_late)
      return to->answer(errc::unknown);
    to->answer(std::move(res));
  }

  std::uint64_t now_ms = 1'000;
  /// This group fails all requests.
  group_id down = 0;
  /// The next proposal is committed only by a later one.
  bool delays_next = false;
  /// Runs once, before the next proposal.
  std::function<void()> before_proposal;
  write_deadline last_deadline = 0;

private:
  explicit hold_port(const std::shared_ptr<slot_map>& map) : node_port(map) {
    map->cache_validity = std::make_shared<cache_validity>();
    for (slot_id slot = 0; slot < limits::slots; ++slot)
      map->group_of[slot] = initial_group_of(slot, groups);
    map->groups.resize(groups + 1);
    for (auto& x : stores_) {
      EXPECT_EQ(x.open(), "");
      x.run(x.make.newest_level());
    }
  }

  template <class Query>
  auto view(const Query& x) {
    return *storage::view_of(x, store_of(x.group).replica());
  }

  auto view(const fetch_each<fetch_holds>& x) {
    std::vector<std::vector<file_hold>> res;
    res.reserve(x.queries.size());
    for (const auto& one : x.queries)
      res.push_back(view(one));
    return res;
  }

  static void respond(const fetch_control& x) {
    x.answer->answer(control_values{});
  }

  template <class Query>
  void respond(const Query& x) {
    if constexpr (!listed_in<Query, fetch_holds, fetch_due_holds,
                             fetch_each<fetch_holds>>)
      ADD_FAILURE() << "the port does not know this query";
    else if (x.group == down)
      x.answer->answer(errc::unavailable);
    else
      x.answer->answer(view(x));
  }

  std::array<member_store, groups> stores_;
  std::array<std::vector<command::any>, groups> uncommitted_;
};

} // namespace jindou::test
