#include "actors/pools/channel/delivery/listener_set.hpp"
#include "tests/support/recording_session.hpp"

#include <gtest/gtest.h>

#include <map>
#include <random>
#include <set>

namespace jindou::actors {
namespace {

class listener_set_test : public testing::Test {
protected:
  /// The ids of the pushes for each session.
  using id_lists = std::map<connection_id, std::vector<std::string>>;

  void watch(connection_id id, bool encrypted = false) {
    session_identity who;
    who.encrypted = encrypted;
    const auto uid = std::to_string(id);
    aut.add(test::logged_in_session(id, uid, io, who), members.contains(uid));
  }

  void gather(std::string id, std::size_t bytes = 0) {
    auto x = std::make_shared<push_content>();
    x->event = std::make_shared<pushed_event>(
      pushed_event{std::move(id), {}, 0, std::string(bytes, 'x')});
    aut.gather(x);
  }

  /// Ends the watching of a session with the event "end".
  std::size_t end(connection_id id) {
    auto last = std::make_shared<push_content>();
    last->event
      = std::make_shared<pushed_event>(pushed_event{"end", {}, 0, {}});
    return aut
      .remove_users([id](auto x) { return x == std::to_string(id); }, last)
      .size();
  }

  /// Takes a round, and notes who gets which of its pushes.
  void take_round(id_lists& to) {
    for (const auto& part : aut.take_round(0))
      for (const auto& x : *part.watchers)
        for (std::size_t i = 0; i < part.contents.size(); ++i)
          if (x.gets(*part.contents[i], part.first + i))
            to[x.to->id()].push_back(part.contents[i]->event->id);
  }

  /// Lets a session begin or stop to watch, or to be a member.
  void change(connection_id id, bool of_members,
              std::set<connection_id>& watching) {
    const std::vector uid{std::to_string(id)};
    if (of_members) {
      members.contains(uid[0]) ? (void)members.remove(uid)
                               : (void)members.add(uid);
      aut.review_members(members);
    } else if (watching.insert(id).second) {
      watch(id);
    } else {
      watching.erase(id);
      EXPECT_EQ(aut.remove_users([&](auto x) { return x == uid[0]; }).size(),
                1U);
    }
  }

  /// Returns the times of the rounds if a push comes every `step_ms`.
  std::vector<std::int64_t> times_of_rounds(std::int64_t step_ms) {
    std::vector<std::int64_t> res;
    for (std::int64_t now = 5'000; now <= 5'600; now += step_ms) {
      gather("x");
      if (aut.due_ms() > now)
        continue;
      aut.take_round(now);
      res.push_back(now - 5'000);
    }
    return res;
  }

  test::counting_io io;
  subscriber_set members;
  listener_set aut;
};

TEST_F(listener_set_test, gives_each_the_pushes_of_its_time_once_and_in_order) {
  const auto seed = std::random_device{}();
  SCOPED_TRACE(seed);
  std::mt19937 random{seed};
  std::set<connection_id> watching;
  id_lists wanted;
  id_lists got;
  for (int step = 0; step < 3'000; ++step) {
    if (random() % 2 == 0)
      change(1 + (random() % 6), random() % 3 == 0, watching);
    gather(std::to_string(step), random() % 60'000);
    for (const auto id : watching)
      if (!members.contains(std::to_string(id)))
        wanted[id].push_back(std::to_string(step));
    if (aut.due_ms() && random() % 4 == 0)
      take_round(got);
  }
  while (aut.due_ms())
    take_round(got);
  EXPECT_EQ(got, wanted);
}

TEST_F(listener_set_test, sends_the_end_of_watching_last_and_to_nobody_else) {
  members.add(std::vector<std::string>{"4"});
  for (connection_id id = 1; id <= 5; ++id)
    watch(id);
  gather("a");
  EXPECT_EQ(end(1), 1U);
  gather("b");
  for (const connection_id id : {2, 4, 5})
    end(id);
  watch(5);
  gather("c");
  id_lists got;
  take_round(got);
  EXPECT_EQ(got, (id_lists{{1, {"a", "end"}},
                           {2, {"a", "b", "end"}},
                           {3, {"a", "b", "c"}},
                           {4, {"end"}},
                           {5, {"a", "b", "c"}}}));
  EXPECT_EQ(aut.parts().at(0)->size(), 2U);
}

TEST_F(listener_set_test, keeps_no_session_that_has_unsubscribed) {
  watch(1);
  watch(1);
  watch(2);
  gather("a");
  const std::weak_ptr<const std::vector<watcher>> before = aut.parts().at(0);
  EXPECT_TRUE(aut.remove(1));
  EXPECT_FALSE(aut.remove(1));
  EXPECT_TRUE(before.expired());
  id_lists got;
  take_round(got);
  EXPECT_EQ(got, (id_lists{{2, {"a"}}}));
}

TEST_F(listener_set_test, pauses_only_a_busy_chat_with_many_watchers) {
  using times = std::vector<std::int64_t>;
  for (connection_id id = 1; id < 40; ++id)
    watch(id);
  EXPECT_EQ(times_of_rounds(1).size(), 601U);
  aut = {};
  for (connection_id id = 1; id <= 12'000; ++id)
    watch(id);
  EXPECT_EQ(times_of_rounds(10), (times{0, 10, 250, 500}));
}

TEST_F(listener_set_test, has_one_part_for_all_who_need_no_encryption) {
  for (connection_id id = 1; id <= 3'000; ++id)
    watch(id, id % 2 == 0);
  std::multiset<std::pair<bool, std::size_t>> parts;
  for (const auto& x : aut.parts())
    parts.emplace(x->front().who->encrypted, x->size());
  EXPECT_EQ(parts,
            (decltype(parts){{false, 1'500}, {true, 500}, {true, 1'000}}));
}

TEST_F(listener_set_test, skips_the_oldest_pushes_beyond_its_limit) {
  watch(1);
  for (const auto* id : {"a", "b", "c"})
    gather(id, round_queue::weight_max / 3);
  const auto first = aut.take_round(0).at(0);
  EXPECT_TRUE(first.follows_skip);
  EXPECT_EQ(first.contents.at(0)->event->id, "b");
  EXPECT_FALSE(aut.take_round(0).at(0).follows_skip);
  EXPECT_FALSE(aut.due_ms());
}

TEST_F(listener_set_test, holds_no_credit_of_the_applier) {
  watch(1);
  auto edit = std::make_shared<push_content>();
  edit->event
    = std::make_shared<pushed_event>(pushed_event{"e", {}, 0, {}, true});
  const std::weak_ptr credit = edit->event;
  aut.gather(std::move(edit));
  EXPECT_TRUE(credit.expired());
  EXPECT_EQ(aut.take_round(0).at(0).contents.at(0)->event->id, "e");
}

} // namespace
} // namespace jindou::actors
