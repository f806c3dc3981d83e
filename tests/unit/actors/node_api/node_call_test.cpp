#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/catalog/command.hpp"
#include "tests/support/call_runner.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace jindou::actors {
namespace {

template <class Query>
concept names_its_owner = requires(const Query& x) { owner_of(x); };

struct query_without_owner {
  std::string uid;
  channel_key channel;
  reply_ptr<std::string> answer;
};

static_assert(names_its_owner<fetch_note>);
static_assert(!names_its_owner<query_without_owner>);

/// Plays a cluster member.
class node_call_test : public testing::Test, public node_port {
protected:
  using group_lists = std::vector<std::vector<group_id>>;

  node_call_test() : node_call_test(std::make_shared<slot_map>()) {
    // nop
  }

  explicit node_call_test(const std::shared_ptr<slot_map>& map)
      : node_port(map) {
    for (slot_id slot = 0; slot < limits::slots; ++slot)
      map->group_of[slot] = initial_group_of(slot, limits::data_groups);
    map->groups.resize(limits::data_groups + 1);
    map->cache_validity = std::make_shared<cache_validity>();
    map->barrier = [this](const barrier_ptr& x) {
      barriers.push_back(x->groups);
      if (barrier_hangs)
        unanswered.push_back(x);
      else
        x->answer->answer({});
    };
  }

  void ask_applier(look_up_ptr query) override {
    ++reads;
    if (applier_hangs)
      unanswered.push_back(query);
    else if (auto* each
             = std::get_if<fetch_each<fetch_member_facts>>(&query->what))
      each->answer->answer(facts_of(*each));
    else
      std::get<fetch_note>(query->what).answer->answer(std::string{"value"});
  }

  /// The flags of each channel are the number that its id holds.
  std::vector<member_facts>
  facts_of(const fetch_each<fetch_member_facts>& all) const {
    EXPECT_LE(all.queries.size(), fetch_each<fetch_member_facts>::queries_max);
    std::vector<member_facts> res;
    for (const auto& x : all.queries) {
      EXPECT_EQ(slots().group_of_owner(owner_of(x)), all.group);
      res.push_back({static_cast<std::uint32_t>(std::stoul(x.channel.id))});
    }
    return res;
  }

  void propose(propose_ptr, reply_ptr<applied_list> to) override {
    to->answer(applied_list(1));
  }

  group_id group_of(std::string_view name) const {
    return slots().group_of_hash(hash_of_user(name));
  }

  jindou::test::call_runner loop{*this};
  group_lists barriers;
  bool barrier_hangs = false;
  bool applier_hangs = false;
  std::vector<std::shared_ptr<void>> unanswered;
  int reads = 0;
};

TEST_F(node_call_test, waits_once_for_the_group_of_each_owner) {
  ASSERT_NE(group_of("a"), group_of("b"));
  auto call = loop.call();
  for (const auto* name : {"a", "a", "b"})
    EXPECT_EQ(*loop.run(read_note(call, name)), "value");
  EXPECT_EQ(barriers, (group_lists{{group_of("a")}, {group_of("b")}}));
}

TEST_F(node_call_test, extends_the_write_deadline_only_for_messages) {
  const auto extends = [this](bool only_messages) {
    const auto first = boot_clock_ms() + 4'000;
    auto call = loop.call().next_call(first);
    if (only_messages)
      call.adds_only_messages();
    proposal_list one;
    one.add(data_owner::user("ann"), command::user_put{"ann", {}});
    EXPECT_TRUE(loop.run(call.propose_all(std::move(one))));
    return call.writes_until() > first;
  };
  EXPECT_FALSE(extends(false));
  EXPECT_TRUE(extends(true));
}

TEST_F(node_call_test, reads_many_queries_after_one_barrier) {
  auto call = loop.call();
  const std::vector<fetch_note> all{{"a", {}}, {"b", {}}};
  EXPECT_EQ(loop.run(call.read_all(all)).size(), 2U);
  ASSERT_EQ(barriers.size(), 1U);
  EXPECT_EQ(barriers[0].size(), 2U);
}

TEST_F(node_call_test, reads_a_row_each_with_one_query_for_each_group) {
  for (const auto count : {1'000U, 20'000U}) {
    std::vector<fetch_member_facts> all;
    for (std::uint32_t i = 0; i < count; ++i)
      all.push_back({{channel_type::person, std::to_string(i)}, "ann", {}});
    auto call = loop.call(std::chrono::hours{1});
    reads = 0;
    const auto found = loop.run(call.read_each(all));
    ASSERT_TRUE(found);
    ASSERT_EQ(found->size(), count);
    for (std::uint32_t i = 0; i < count; ++i)
      ASSERT_EQ((*found)[i].flags, i);
    // The larger list has about 625 rows in each group.
    EXPECT_EQ(reads, (count == 1'000 ? 1 : 2) * int{limits::data_groups});
  }
}

TEST_F(node_call_test, sends_further_queries_only_after_the_results) {
  const std::vector<fetch_note> all(7, {"a", {}});
  auto call = loop.call();
  call.queries_at_once = 3;
  const auto found = loop.run(call.read_all(all));
  EXPECT_EQ(
    std::ranges::count_if(found, [](auto& x) { return x && *x == "value"; }),
    7);
  applier_hangs = true;
  loop.start(
    [](node_call& x, std::vector<fetch_note> queries) -> waiting<void> {
      co_await x.read_all(std::move(queries));
    }(call, all));
  auto other = loop.call();
  ASSERT_TRUE(loop.run(other.catch_up(all_groups(other))));
  EXPECT_EQ(unanswered.size(), 3U);
}

/// A loop on which each wait takes a second, by a clock of its own.
class slow_gate final : public loop_gate {
public:
  explicit slow_gate(std::shared_ptr<loop_gate> real) : real_(std::move(real)) {
    // nop
  }

  void post(std::function<void()> f) override {
    real_->post(std::move(f));
  }

  clock::time_point now() const override {
    return now_;
  }

  void post_after(std::chrono::nanoseconds delay,
                  std::function<void()> f) override {
    real_->post_after(delay, std::move(f));
  }

  std::unique_ptr<loop_timer> make_timer(clock::time_point deadline) override {
    time_left.push_back(deadline - now_);
    now_ += std::chrono::seconds{1};
    return real_->make_timer(clock::now() + std::chrono::hours{1});
  }

  void start(waiting<void> task) override {
    real_->start(std::move(task));
  }

  /// For each wait, the time from its start to its deadline.
  std::vector<clock::duration> time_left;

private:
  std::shared_ptr<loop_gate> real_;
  clock::time_point now_;
};

TEST_F(node_call_test, gives_each_round_of_queries_the_whole_timeout) {
  const auto gate = std::make_shared<slow_gate>(loop.gate());
  const node_call::clock::duration timeout = std::chrono::seconds{5};
  node_call call{*this, gate, timeout};
  call.queries_at_once = 1;
  loop.run(call.read_all(std::vector<fetch_note>(7, {"a", {}})));
  // The first wait is for the barrier.
  EXPECT_EQ(gate->time_left, std::vector(8, timeout));
}

TEST_F(node_call_test, reads_nothing_if_it_cannot_catch_up) {
  barrier_hangs = true;
  auto call = loop.call(std::chrono::seconds{0});
  EXPECT_EQ(loop.run(read_note(call, "a")).error(), errc::unavailable);
  EXPECT_EQ(reads, 0);
}

TEST_F(node_call_test, reads_stale_data_if_it_tolerates_lag) {
  barrier_hangs = true;
  auto call = loop.call();
  call.tolerate_lag(std::chrono::nanoseconds{1});
  EXPECT_FALSE(call.stale());
  for (const auto* name : {"a", "b"})
    EXPECT_EQ(*loop.run(read_note(call, name)), "value");
  EXPECT_TRUE(call.stale());
  EXPECT_EQ(barriers.size(), 1U) << "it waits only for the first barrier";
}

TEST_F(node_call_test, gives_up_at_its_deadline) {
  applier_hangs = true;
  auto call = loop.call(std::chrono::seconds{0});
  EXPECT_EQ(loop.run(call.read_local(fetch_note{"a", {}})).error(),
            errc::unknown);
}

TEST_F(node_call_test, responds_to_a_request_for_a_missing_part) {
  EXPECT_EQ(loop.run(loop.call().read_local(text_search{})).error(),
            errc::lost);
}

TEST_F(node_call_test, waits_once_until_a_change_is_visible) {
  auto call = loop.call();
  call.note_change(data_owner::user("a"));
  EXPECT_TRUE(call.has_changes());
  for (int i = 0; i < 2; ++i)
    EXPECT_TRUE(loop.run(call.wait_until_visible()));
  EXPECT_EQ(barriers, group_lists{{group_of("a")}});
}

} // namespace
} // namespace jindou::actors
