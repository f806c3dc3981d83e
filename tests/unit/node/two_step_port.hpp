#pragma once

#include "actors/node_api/node_port.hpp"
#include "actors/pools/channel/members/list_change.hpp"
#include "messages/actors.hpp"
#include "messages/chat/conversations/fetch_settings.hpp"
#include "storage/chat/conversations/settings_reads.hpp"
#include "storage/chat/groups/group_reads.hpp"
#include "storage/chat/groups/sanction_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/marks/mark_reads.hpp"
#include "storage/chat/push/push_reads.hpp"
#include "storage/chat/reminders/reminder_reads.hpp"
#include "storage/state/reads/repair_reads.hpp"
#include "storage/state/reads/state_views.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {

/// A node that stops after a chosen number of writes. It has the real rules and
/// list changes. One store keeps the data of all its Raft groups.
class two_step_port : public actors::node_port {
public:
  two_step_port() : two_step_port(std::make_shared<slot_map>()) {
    // nop
  }

  /// Begins with an empty store.
  void reset(feature_level level = newest_feature_level) {
    const std::lock_guard guard{mx_};
    store_.emplace();
    EXPECT_EQ(store_->open(), "");
    raise_level(level);
  }

  void raise_level(feature_level x) {
    const std::lock_guard guard{mx_};
    store_->run(store_->make.level(x));
    slots().cache_validity->set_upgraded(x == newest_feature_level);
  }

  /// Lets all proposals fail after the next `n`.
  void stop_after(int n) {
    const std::lock_guard guard{mx_};
    writes_left_ = n;
  }

  void restart() {
    const std::lock_guard guard{mx_};
    store_->state_checkpoint();
    EXPECT_EQ(store_->open(), "");
    writes_left_ = -1;
  }

  command::applied apply(const command::any& x) {
    const std::lock_guard guard{mx_};
    ++store_->make.head().log_time;
    return store_->run(store_->make(x));
  }

  /// Shape: no call is running.
  storage::replica_store& replica() {
    const std::lock_guard guard{mx_};
    return store_->replica();
  }

  void ask_applier(look_up_ptr x) override {
    const std::lock_guard guard{mx_};
    std::visit([this](auto& query) { respond(query); }, x->what);
  }

  void propose(propose_ptr x, reply_ptr<actors::applied_list> to) override {
    if (before_proposal)
      std::exchange(before_proposal, nullptr)();
    to->answer(write(*x));
  }

  void deliver_channel(const channel_delivery_ptr& x) override {
    const std::lock_guard guard{mx_};
    if (before_order)
      std::exchange(before_order, nullptr)();
    actors::list_change change{x, 0};
    auto view = *storage::view_of(
      fetch_channel{change.change().channel, {}, true}, replica());
    change.note_muted(change.needs_muted() ? view.denied
                                           : std::vector<std::string>{});
    std::deque<propose_ptr> sent;
    const auto send = [&](const propose_ptr& one) {
      sent.push_back(one);
      return one->request = ++last_request_;
    };
    EXPECT_EQ(change.propose_part(1, send), errc::none);
    if (const auto e = settle(change, sent); e != errc::none)
      return change.answer(e);
    change.plan_effects(view.last_seq, [this](std::string_view uid) {
      return slots().group_of_hash(hash_of_user(uid));
    });
    while (change.propose_effects(send))
      settle(change, sent);
    change.answer();
  }

  void deliver_user(const user_delivery_ptr& x) override {
    const auto& event = x->content.events.at(0);
    if (const auto* token = std::get_if<set_token>(&event)) {
      const std::vector<command::any> one{command::device_put{
        x->content.uid, token->device_flag, token->level, token->token}};
      const auto done = write(**actors::proposal_of(1, one));
      token->answer->answer(done ? result<void>{} : done.error());
    } else {
      std::get<end_sessions>(event).answer->answer({});
    }
    x->answer(errc::none);
  }

  /// The Raft group of each applied proposal.
  std::vector<group_id> written;
  write_deadline last_deadline = 0;
  /// Runs once, before the next proposal of the node API.
  std::function<void()> before_proposal;
  /// Runs once, before the next request to a channel actor.
  std::function<void()> before_order;
  /// Repairs cannot read the data of this owner.
  std::optional<data_owner> down;

private:
  explicit two_step_port(const std::shared_ptr<slot_map>& map)
      : node_port(map) {
    map->cache_validity = std::make_shared<cache_validity>();
    for (slot_id slot = 0; slot < limits::slots; ++slot)
      map->group_of[slot] = initial_group_of(slot, limits::data_groups);
    map->groups.resize(limits::data_groups + 1);
  }

  result<actors::applied_list> write(const jindou::propose& x) {
    const std::lock_guard guard{mx_};
    if (writes_left_ == 0)
      return errc::unknown;
    --writes_left_;
    written.push_back(x.group);
    last_deadline = x.deadline;
    actors::applied_list res;
    std::uint32_t begin = 0;
    for (const auto end : x.ends) {
      const auto rec = byte_span{*x.block}.subspan(begin, end - begin);
      res.push_back(apply(*command::decode(rec)));
      begin = end;
    }
    return res;
  }

  errc settle(actors::list_change& change, std::deque<propose_ptr>& sent) {
    auto res = errc::none;
    for (; !sent.empty(); sent.pop_front()) {
      applied_batch done;
      done.request = sent.front()->request;
      if (auto results = write(*sent.front()))
        done.results = *std::move(results);
      else
        res = done.error = results.error();
      change.settle(done, 0);
    }
    return res;
  }

  void respond(const fetch_repairs& x) {
    const auto find = [&](data_owner owner) -> storage::state* {
      return x.current.empty() || owner == down ? nullptr : &replica();
    };
    x.answer->answer(*storage::find_repairs(x, replica(), find));
  }

  void respond(const fetch_positions& x) {
    x.answer->answer(group_positions(x.groups, replica().mark().applied));
  }

  /// The response has no messages.
  void respond(const history_request& x) {
    const fetch_channel query{x.range.channel, {}, true};
    x.answer->answer(history{{}, storage::view_of(query, replica())->last_seq});
  }

  void respond(const fetch_mark_facts& x) {
    const auto& chat = x.chats.at(0);
    const auto row = *replica().rows().find<storage::conversation_row>(
      chat.uid, chat.channel);
    x.answer->answer(std::vector{*storage::mark_facts_of(
      replica(), chat, x.members_max, row.value().read_to)});
  }

  template <listed_in<fetch_rows, fetch_push_owner, fetch_member_facts> Query>
  void respond(const fetch_each<Query>& x) {
    std::vector<answer_of<Query>> res;
    res.reserve(x.queries.size());
    for (const auto& one : x.queries)
      res.push_back(*storage::view_of(one, replica()));
    x.answer->answer(std::move(res));
  }

  template <class Query>
  void respond(const Query& x) {
    if constexpr (listed_in<Query, fetch_channel, fetch_members, fetch_rows,
                            fetch_member_facts, fetch_settings, fetch_user,
                            fetch_successors, fetch_push_owner,
                            fetch_old_push_rows, fetch_group, fetch_sanctions>)
      x.answer->answer(*storage::view_of(x, replica()));
    else
      ADD_FAILURE() << "the port does not know this query";
  }

  std::recursive_mutex mx_;
  std::optional<member_store> store_;
  /// A negative number means no limit.
  int writes_left_ = -1;
  std::uint64_t last_request_ = 0;
};

} // namespace jindou::test
