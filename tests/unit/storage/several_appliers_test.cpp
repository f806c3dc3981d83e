#include "messages/scheduling/run_progress.hpp"
#include "storage/state/applier/applier_team.hpp"
#include "storage/state/formats/rows.hpp"
#include "tests/unit/storage/applier_world.hpp"

#include <caf/event_based_actor.hpp>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace jindou::test {

namespace {

/// Applier 0 has the groups 2 and 4, and applier 1 has the groups 1 and 3.
class several_appliers_test : public applier_world {
protected:
  static constexpr group_id groups = 4;

  several_appliers_test() : applier_world(groups) {
    // nop
  }

  ~several_appliers_test() override {
    stop_all();
  }

  void start_all(std::size_t count) {
    chosen = options();
    chosen.listener = listener;
    chosen.team = storage::applier_team::make(chosen, count);
    for (; chosen.number < count; ++chosen.number)
      appliers.push_back(sys.spawn(storage::applier, chosen));
    settle();
  }

  void stop_all() {
    for (const auto& x : std::exchange(appliers, {})) {
      aut = x;
      stop();
    }
    chosen = {};
  }

  void run_in(group_id id, const std::vector<command::any>& commands) {
    ordered_group = id;
    aut = appliers.at(id % appliers.size());
    run(commands);
  }

  std::string uid_in(group_id id) const {
    for (int i = 0;; ++i)
      if (auto res = "u" + std::to_string(i);
          data_owner::user(res).group_in(*chosen.groups) == id)
        return res;
  }

  result<user_view> user_at(std::size_t applier, const std::string& uid) {
    aut = appliers.at(applier);
    return fetch<user_view>(fetch_user{uid, -1, {}});
  }

  /// Holds the lock of a group, as another applier would.
  class other_reader {
  public:
    other_reader(storage::applier_options x, group_id id)
        : options_(for_group(std::move(x), id)) {
      replicas_.open();
    }

    storage::served_replicas::locked lock(group_id id) {
      return replicas_.change(id);
    }

  private:
    static storage::applier_options for_group(storage::applier_options x,
                                              group_id id) {
      x.number = id % x.team->size();
      return x;
    }

    storage::applier_options options_;
    storage::served_replicas replicas_{options_, [](const auto&) {}};
  };

  /// Runs a function inside the applier, after an entry that changes a user.
  struct entry_hook : applied_listener {
    void on_channel_change(channel_news, const read_fun&) override {
      // nop
    }

    void on_command(const command::any&, bool) override {
      after_entry();
    }

    std::function<void()> after_entry;
  };

  std::string status_of(std::size_t applier) {
    std::string res;
    const auto ask = [&](caf::event_based_actor* self, std::size_t i) {
      self->request(appliers.at(i), caf::infinite, atom::status::value)
        .then([&](const std::string& x) { res = x; });
    };
    sys.spawn(ask, applier);
    settle();
    return res;
  }

  channel_key channel_in(group_id id) const {
    for (int i = 0;; ++i)
      if (channel_key res{channel_type::group, "g" + std::to_string(i)};
          data_owner::channel(res).group_in(*chosen.groups) == id)
        return res;
  }

  /// Asks applier 0, and returns the list that gets the responses.
  template <class Query>
  auto ask(Query query) {
    using value = answer_of<Query>;
    auto res = std::make_shared<std::vector<value>>();
    query.answer = make_reply<value>(
      [res](const result<value>& x) { res->push_back(x ? *x : value{}); });
    caf::anon_send(appliers.at(0), std::make_shared<look_up>(std::move(query)));
    settle();
    return res;
  }

  void pass_slowly(caf::timespan time) {
    for (; time > 0ms; time -= 20ms)
      pass(20ms);
  }

  /// Returns the writes that half a minute of steady messages causes.
  std::size_t writes_with(std::size_t count) {
    start_all(count);
    written = 0;
    for (int i = 0; i < 100; ++i) {
      for (group_id id = 1; id <= groups; ++id)
        run_in(id, {message("g", std::to_string((count * 1'000) + i))});
      pass_slowly(200ms);
    }
    const auto res = written;
    pass_slowly(60s);
    stop_all();
    driver.open();
    return res;
  }

  std::shared_ptr<entry_hook> listener;
  storage::applier_options chosen;
  std::vector<applier_actor> appliers;
};

} // namespace

TEST_F(several_appliers_test, each_reads_the_unsaved_changes_of_the_other) {
  start_all(2);
  EXPECT_FALSE(user_at(0, uid_in(1))->exists);
  run_in(1, {command::user_put{uid_in(1), ""}});
  run_in(2, {command::user_put{uid_in(2), ""}});
  EXPECT_EQ(written, 0U);
  EXPECT_TRUE(user_at(0, uid_in(1))->exists);
  EXPECT_TRUE(user_at(1, uid_in(2))->exists);
}

TEST_F(several_appliers_test, a_query_sees_rows_that_left_memory_meanwhile) {
  start_all(2);
  chosen.number = 0;
  storage::served_replicas other{chosen, [](const auto&) {}};
  other.open();
  const auto has_user = [&](const std::string& uid) {
    return *other.read(data_owner::user(uid), [&](storage::state& in) {
      return in.rows().has<storage::user_row>(uid);
    });
  };
  const auto held = other.hold();
  EXPECT_FALSE(has_user(uid_in(2))); // The transaction now has its snapshot.
  run_in(1, {command::user_put{uid_in(1), ""}});
  pass_slowly(1s);
  ASSERT_EQ(written, 1U);
  // A scan of the whole table does not come from the cache of rows.
  std::size_t users = 0;
  ASSERT_TRUE(other.read(data_owner::group(1), [&](storage::state& in) {
    return in.rows().scan(storage::rows_with<storage::user_row>(),
                          [&](storage::row_values&) { return ++users > 0; });
  }));
  EXPECT_EQ(users, 1U);
}

TEST_F(several_appliers_test, a_query_gives_way_and_keeps_what_it_has_read) {
  start_all(2);
  const auto one = channel_in(1);
  const auto two = channel_in(2);
  run_in(1, {message(one.id, "1")});
  run_in(2, {message(two.id, "1")});
  std::shared_ptr<std::vector<std::vector<channel_end>>> ends;
  {
    other_reader other{chosen, 1};
    const auto lock = other.lock(1);
    ends = ask(fetch_ends{{one, two}, {}});
    run_in(2, {message(two.id, "2")});
    EXPECT_EQ(answers.size(), 3U);
    EXPECT_TRUE(ends->empty());
  }
  settle();
  ASSERT_EQ(ends->size(), 1U);
  EXPECT_EQ(ends->front().at(0).last_seq, 1U);
  EXPECT_EQ(ends->front().at(1).last_seq, 1U);
}

TEST_F(several_appliers_test, entries_give_way_only_in_the_group_that_is_read) {
  start_all(2);
  {
    other_reader other{chosen, 2};
    const auto lock = other.lock(2);
    run_in(2, {message("g", "1")});
    run_in(4, {message("g", "1")});
    ASSERT_EQ(progress.size(), 1U);
    EXPECT_EQ(progress[0].group, 4U);
  }
  settle();
  ASSERT_EQ(progress.size(), 2U);
  EXPECT_EQ(progress[1].group, 2U);
}

TEST_F(several_appliers_test, a_release_during_a_wake_up_is_not_forgotten) {
  using held_lock = std::unique_ptr<storage::served_replicas::locked>;
  listener = std::make_shared<entry_hook>();
  start_all(2);
  other_reader first{chosen, 4};
  other_reader second{chosen, 2};
  held_lock of_four{new auto(first.lock(4))};
  held_lock of_two{new auto(second.lock(2))};
  run_in(4, {command::user_put{uid_in(4), ""}});
  run_in(2, {message("g", "1")});
  ASSERT_TRUE(progress.empty());
  // The wake-up finds group 2 still locked, and then applies group 4.
  listener->after_entry = [&] { of_two.reset(); };
  of_four.reset();
  settle();
  ASSERT_EQ(progress.size(), 2U);
  EXPECT_EQ(progress[0].group, 4U);
  EXPECT_EQ(progress[1].group, 2U);
}

TEST_F(several_appliers_test, entries_continue_when_the_channels_catch_up) {
  start_all(2);
  auto& load = *chosen.team->load;
  load.weight = storage::change_notifier::weight_max + 1;
  run_in(1, {message("g", "1")});
  pass_slowly(1s);
  EXPECT_TRUE(progress.empty());
  load.weight = 0;
  load.wake();
  settle();
  EXPECT_EQ(progress.size(), 1U);
  pass_slowly(1s);
  EXPECT_EQ(written, 1U);
}

TEST_F(several_appliers_test, the_status_waits_for_no_lock) {
  start_all(2);
  run_in(1, {message("g", "1")});
  run_in(2, {message("g", "1")});
  EXPECT_NE(status_of(0).find("locked 0\nwaiting_orders 0\nchannels 2\n"),
            std::string::npos);
  other_reader other{chosen, 1};
  const auto lock = other.lock(1);
  EXPECT_NE(status_of(0).find("locked 1\nwaiting_orders 0\nchannels 1\n"),
            std::string::npos);
}

TEST_F(several_appliers_test, no_attempt_of_a_query_waits_for_a_hung_holder) {
  start_all(2);
  other_reader hung{chosen, 1};
  const auto lock = hung.lock(1);
  chosen.number = 0;
  storage::served_replicas replicas{chosen, [](const auto&) {}};
  replicas.open();
  const auto nothing = [](storage::state&) { return storage::result<void>{}; };
  storage::query_progress query;
  for (std::size_t i = 0; i <= storage::query_progress::idle_attempts_max;
       ++i) {
    const auto attempt = replicas.attempt(query);
    EXPECT_EQ(replicas.try_read(data_owner::group(1), nothing), errc::busy);
  }
  const auto attempt = replicas.attempt(query);
  const auto all = replicas.lock_all();
  EXPECT_TRUE(replicas.is_blocked());
  run_in(4, {message("g", "1")}); // Its lock comes before that of group 1.
  EXPECT_EQ(progress.size(), 1U);
}

TEST_F(several_appliers_test, each_applied_entry_counts_as_progress) {
  start_all(1);
  run_in(1, {message("g", "first")});
  const auto entries = order(
    std::vector<command::any>(100, command::any{message("g", "first")}));
  scheduling::run_progress watched;
  const scheduling::run_progress::run one_run{&watched};
  send(entries);
  EXPECT_GT(watched.read().steps, 100U);
}

TEST_F(several_appliers_test, a_log_page_keeps_the_order_of_its_groups) {
  start_all(2);
  run_in(1, {message("g", "1")});
  run_in(2, {message("g", "1")});
  const auto page = std::make_shared<log_page_request>();
  page->page.cursors = {{.group = 1}, {.group = 2}};
  page->messages_max = 1;
  page->answer = make_reply<log_page>([](const result<log_page>&) {});
  {
    other_reader other{chosen, 1};
    const auto lock = other.lock(1);
    caf::anon_send(appliers.at(0), page);
    settle();
    EXPECT_TRUE(page->rows.empty());
  }
  settle();
  ASSERT_EQ(page->rows.size(), 1U);
  EXPECT_EQ(page->rows[0].group, 1U);
}

TEST_F(several_appliers_test, four_write_as_often_as_one) {
  const auto one = writes_with(1);
  EXPECT_GE(one, 30U);
  EXPECT_NEAR(static_cast<double>(writes_with(4)), static_cast<double>(one), 2);
}

TEST_F(several_appliers_test, compact_all_journals_one_after_the_other) {
  start_all(4);
  for (group_id id = 1; id <= groups; ++id)
    run_in(id, {message("g", "1")});
  pass_slowly(2s);
  EXPECT_EQ(written, groups);
  hold = true;
  pass_slowly(40s);
  EXPECT_EQ(works.size(), 1U);
  hold = false;
  write_works();
  pass_slowly(1s);
  EXPECT_EQ(written, 2 * groups);
}

TEST_F(several_appliers_test, corruption_that_one_finds_stops_the_other) {
  storage::state_change damage;
  damage.what = storage::state_change::kind::fold;
  damage.group = 1;
  damage.puts.push_back(
    {storage::table::journal,
     {storage::serial_key(driver.start_of(1).row.rep, 1), byte_vector(20)}});
  storage::write_batch all;
  all.fold = &damage;
  ASSERT_TRUE(driver.store->flush(all));
  start_all(2);
  EXPECT_EQ(user_at(0, uid_in(1)).error(), errc::corrupt);
  run_in(1, {message("g", "1")});
  run_in(3, {message("g", "1")});
  ASSERT_EQ(answers.size(), 2U);
  EXPECT_EQ(answers[0]->error, errc::unknown);
  EXPECT_EQ(answers[1]->error, errc::none);
  EXPECT_EQ(aside, std::vector<group_id>{1});
  EXPECT_TRUE(faults.empty());
}

} // namespace jindou::test
