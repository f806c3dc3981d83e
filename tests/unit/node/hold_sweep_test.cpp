// Tests the steps of the sweeper and of an erasure, across Raft groups.

#include "actors/chat/files/deletion_pause.hpp"
#include "actors/chat/files/erased_files.hpp"
#include "actors/chat/files/hold_sweep.hpp"
#include "actors/chat/files/upload_holds.hpp"
#include "tests/support/call_runner.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/support/managed_files.hpp"
#include "tests/unit/node/hold_port.hpp"

#include <set>
#include <string>
#include <vector>

namespace jindou::test {

namespace {

class hold_sweep_test : public testing::Test {
protected:
  using keys = std::set<std::string>;
  using phase = keyed::hold_phase;

  /// Names the hold of the chat `n` in a group.
  static actors::hold_place in(group_id group, const std::string& of,
                               int n = 0) {
    return {data_owner::group(group),
            {of, keyed::file_holder::of_chat({2, std::to_string(n)})}};
  }

  void upload(group_id group, const std::string& of, int n = 0) {
    node.apply(group,
               command::hold_put{in(group, of, n).id, 5, {}, true, true});
  }

  result<std::vector<errc>> forward(group_id from, group_id to) {
    return loop.run(actors::copy_holds(loop.call(), data_owner::group(to),
                                       {{{in(from, key)}, in(to, key).id}}));
  }

  std::vector<file_hold> due(phase is, group_id group = 0) {
    auto call = loop.call();
    auto res = loop.run(actors::read_due_holds(call, is, INT64_MAX));
    std::erase_if(res, [=](auto& x) { return group != 0 && x.group != group; });
    return res;
  }

  void store(std::vector<actors::sweep_finding> all) {
    auto call = loop.call();
    EXPECT_TRUE(loop.run(actors::store_findings(call, std::move(all))));
  }

  void advance(phase from, command::sweep_result found, group_id group = 0) {
    for (auto some = due(from, group); !some.empty(); some = due(from, group)) {
      std::vector<actors::sweep_finding> all;
      all.reserve(some.size());
      for (const auto& x : some)
        all.push_back(actors::finding_of(x, found));
      store(all);
    }
  }

  /// Lets the holds of a group die.
  void end_holds(group_id group) {
    advance(phase::unsent, command::sweep_result::unused, group);
    advance(phase::released, command::sweep_result::expired, group);
  }

  /// Returns the files that the sweeper deletes.
  result<keys> sweep(const std::vector<file_hold>& dead) {
    const auto files = loop.run(actors::read_dead_files(loop.call(), dead));
    if (!files)
      return files.error();
    keys res;
    actors::deletion_findings found;
    for (const auto& [name, x] : *files) {
      if (x.is_kept)
        found.add_taken(x, command::sweep_result::file_kept);
      if (x.may_be_deleted() && res.insert(name).second)
        found.add_deleted(x);
    }
    store(found.first);
    store(found.last);
    return res;
  }

  result<keys> sweep() {
    return sweep(due(phase::dead));
  }

  std::int64_t count(const std::string& sql) {
    std::int64_t res = 0;
    for (group_id group = 1; group <= hold_port::groups; ++group) {
      node.store_of(group).state_checkpoint();
      res += *node.store_of(group).connect().number("SELECT count(*) FROM "
                                                    + sql);
    }
    return res;
  }

  std::size_t erase(auto step) {
    // It can run in the middle of a call of `loop`.
    test::call_runner own{node};
    auto call = own.call();
    return own.run(step(call, files_prefix_of("ann")))->changed_holds;
  }

  std::size_t pending() {
    return loop
      .run(
        actors::count_pending_files(loop.call(), files_prefix_of("ann"), false))
      ->count;
  }

  const std::string key = picture_of("ann");
  hold_port node;
  test::call_runner loop{node};
};

} // namespace

TEST_F(hold_sweep_test, deletes_a_file_after_its_last_hold_in_any_group) {
  upload(1, key);
  EXPECT_EQ(*forward(1, 2), std::vector{errc::none});
  EXPECT_LE(node.last_deadline, boot_clock_ms() + 5'000);
  end_holds(1);
  EXPECT_EQ(*forward(1, 3), std::vector{errc::not_found});
  advance(phase::unsent, command::sweep_result::unused);
  EXPECT_EQ(*sweep(), keys{}) << "a released hold keeps the file";
  node.now_ms += keyed::file_hold_row::upload_ms_max;
  end_holds(2);
  EXPECT_EQ(*sweep(), keys{key});
  EXPECT_EQ(count("file_hold") + count("file_due"), 0);
  EXPECT_EQ(count("file_totals WHERE bytes = 5"), 2);
}

TEST_F(hold_sweep_test, sees_a_forward_that_commits_late) {
  upload(1, key);
  node.delays_next = true;
  EXPECT_EQ(forward(1, 2).error(), errc::unknown);
  end_holds(1);
  EXPECT_EQ(count("file_hold"), 1);
  EXPECT_EQ(*sweep(), keys{});
}

TEST_F(hold_sweep_test, deletes_nothing_while_a_group_is_down) {
  upload(1, key);
  end_holds(1);
  node.down = 3;
  EXPECT_FALSE(sweep());
  node.down = 0;
  EXPECT_EQ(*sweep(), keys{key});
}

TEST_F(hold_sweep_test, leaves_a_hold_that_was_revived_after_it_was_taken) {
  upload(1, key);
  upload(2, key);
  end_holds(1);
  const auto taken = due(phase::dead);
  EXPECT_TRUE(forward(2, 1));
  end_holds(2);
  EXPECT_EQ(*sweep(taken), keys{});
  EXPECT_EQ(due(phase::unsent, 1).size(), 1U);
}

TEST_F(hold_sweep_test, counts_a_file_once_although_two_sweepers_delete_it) {
  for (const group_id group : {1U, 2U}) {
    upload(group, key);
    end_holds(group);
  }
  const auto second = due(phase::dead, 2);
  EXPECT_EQ(*sweep(due(phase::dead, 1)), keys{key});
  EXPECT_TRUE(sweep(second));
  EXPECT_EQ(count("file_totals WHERE event = 5"), 1);
}

TEST_F(hold_sweep_test, finds_a_live_hold_behind_many_revoked_ones) {
  for (int n = 0; n < 300; ++n)
    upload(1, key, n);
  EXPECT_EQ(erase(actors::revoke_files_of_user), 300U);
  keyed::hold_id last{key, {keyed::holder_kind::report, std::string(32, 'f')}};
  node.apply(1, command::hold_put{last});
  advance(phase::released, command::sweep_result::expired);
  while (!due(phase::dead).empty())
    EXPECT_EQ(*sweep(), keys{});
  EXPECT_EQ(pending(), 0U);
  node.now_ms += keyed::file_hold_row::upload_ms_max;
  end_holds(1);
  EXPECT_EQ(*sweep(), keys{key});
  EXPECT_EQ(count("file_hold"), 0);
}

TEST_F(hold_sweep_test, erases_a_running_forward_but_no_file_of_a_new_user) {
  upload(1, key);
  upload(1, picture_of("ben"));
  node.before_proposal = [this] {
    EXPECT_EQ(erase(actors::revoke_files_of_user), 1U);
    node.delays_next = true;
  };
  EXPECT_FALSE(forward(1, 2));
  upload(3, picture_of("ann", 1));
  EXPECT_EQ(erase(actors::revoke_late_copies), 1U);
  EXPECT_EQ(erase(actors::revoke_late_copies), 0U);
  EXPECT_EQ(pending(), 1U);
  advance(phase::released, command::sweep_result::expired);
  EXPECT_EQ(*sweep(), keys{key});
  EXPECT_EQ(pending(), 0U);
  EXPECT_EQ(due(phase::unsent).size(), 2U);
}

TEST_F(hold_sweep_test, lets_no_upload_store_a_revoked_or_unknown_file) {
  const auto may_store = [this] {
    return *loop.run(actors::may_store_file(loop.call(), key, {}, {}));
  };
  EXPECT_FALSE(may_store());
  const auto own = picture_in({2, "a"});
  node.apply(1, command::hold_put{own, 5, {}, true, true});
  upload(2, key);
  upload(3, key);
  node.apply(2, command::holds_revoke{{in(2, key).id}});
  EXPECT_TRUE(may_store()) << "only another chat has lost it";
  node.apply(1, command::holds_revoke{{own}});
  EXPECT_FALSE(may_store()) << "a forward does not save it";
}

TEST(awaited_upload_test, looks_again_after_growing_pauses_and_for_a_day) {
  constexpr auto day = keyed::file_hold_row::upload_ms_max;
  file_hold x;
  x.phase = keyed::hold_phase::dead;
  x.revoked = keyed::revocation::erased;
  EXPECT_TRUE(actors::may_await_upload(x, day - 1));
  EXPECT_FALSE(actors::may_await_upload(x, day));
  EXPECT_FALSE(actors::pauses_for_upload(x, 0));
  x.waits_from = 40'000;
  EXPECT_TRUE(actors::pauses_for_upload(x, 49'999));
  EXPECT_FALSE(actors::pauses_for_upload(x, 50'000));
  x.waits_from = day / 2;
  EXPECT_FALSE(actors::pauses_for_upload(x, x.waits_from + 600'000));
  x.revoked = keyed::revocation::revoked;
  EXPECT_FALSE(actors::may_await_upload(x, 0));
}

TEST(awaited_upload_test, does_not_wait_for_a_hold_that_lies_ahead) {
  file_hold x;
  x.phase = keyed::hold_phase::dead;
  x.revoked = keyed::revocation::erased;
  x.waits_from = 8UL * 3'600'000;
  EXPECT_FALSE(actors::pauses_for_upload(x, 0));
  x.created = x.waits_from;
  EXPECT_FALSE(actors::may_await_upload(x, 0));
}

TEST(hold_waits_test, measures_a_wait_that_begins_in_the_future) {
  constexpr std::uint64_t hour_ms = 3'600'000;
  actors::hold_waits waits;
  file_hold x;
  const auto has_ended = [&](std::uint64_t now_ms, int minutes) {
    const actors::hold_waits::time_point now{std::chrono::minutes{minutes}};
    return !waits.ended({x}, std::chrono::hours{1}, now_ms, now).empty();
  };
  EXPECT_TRUE(has_ended(0, 0)) << "an erasure needs no clock";
  x.waits_from = 10 * hour_ms;
  EXPECT_FALSE(has_ended(10 * hour_ms, 0));
  EXPECT_FALSE(has_ended((11 * hour_ms) - 1, 100));
  EXPECT_TRUE(has_ended(11 * hour_ms, 100));
  EXPECT_FALSE(has_ended(2 * hour_ms, 100));
  EXPECT_FALSE(has_ended(3 * hour_ms, 159));
  EXPECT_TRUE(has_ended(3 * hour_ms, 160));
  ++x.version;
  EXPECT_FALSE(has_ended(3 * hour_ms, 161));
  EXPECT_FALSE(has_ended(0, 300)) << "the clock may be wrong";
}

TEST(released_holds_test, waits_again_after_each_change_of_a_hold) {
  using std::chrono::seconds;
  const actors::released_holds::time_point start;
  actors::released_holds waits;
  file_hold x;
  EXPECT_TRUE(waits.update({x}, start).empty());
  EXPECT_TRUE(waits.update({x}, start + seconds{14}).empty());
  EXPECT_EQ(waits.update({x}, start + seconds{15}).size(), 1U);
  ++x.version;
  EXPECT_TRUE(waits.update({x}, start + seconds{16}).empty());
  EXPECT_TRUE(waits.update({}, start + seconds{17}).empty());
  EXPECT_TRUE(waits.update({x}, start + seconds{40}).empty());
}

TEST_F(hold_sweep_test, finds_due_erased_holds_behind_those_that_wait) {
  constexpr std::chrono::days delay{16};
  const auto erased_ms = node.now_ms;
  const auto revoke = [this](int first, int last) {
    for (auto n = first; n < last; ++n) {
      upload(1, key, n);
      node.apply(1, command::holds_revoke{.ids = {in(1, key, n).id},
                                          .is_erasure = true});
    }
  };
  revoke(0, 3);
  node.now_ms += 1'000;
  revoke(3, 3 * command::holds_per_command_max);
  actors::erased_holds aut;
  const auto ended_at = [&](std::uint64_t now_ms) {
    std::size_t res = 0;
    for (auto turn = 0; turn < 10; ++turn) {
      auto call = loop.call();
      std::vector<actors::sweep_finding> all;
      for (const auto& x : loop.run(aut.ended(call, delay, now_ms, {})))
        all.push_back(actors::finding_of(x, command::sweep_result::expired));
      res += all.size();
      store(all);
    }
    return res;
  };
  EXPECT_EQ(ended_at(0), 0U) << "while the clock may be wrong";
  EXPECT_EQ(ended_at(erased_ms + whole_ms(delay) - 1), 0U);
  EXPECT_EQ(ended_at(erased_ms + whole_ms(delay)), 3U);
  auto call = loop.call();
  EXPECT_TRUE(
    loop.run(actors::read_due_holds(call, phase::released, INT64_MAX, 1))
      .empty());
}

TEST(erasure_delay_test, outlasts_the_backups_only_in_a_bucket) {
  using std::chrono::days;
  option_values x;
  x.files.dir = "files";
  EXPECT_EQ(erasure_delay_of(x), days{0});
  x.files.bucket_url = "http://b/chat";
  EXPECT_EQ(erasure_delay_of(x), days{16});
  x.backup.keep = 60;
  EXPECT_EQ(erasure_delay_of(x), days{61});
  EXPECT_EQ(delete_delay_of(x), days{61});
}

TEST_F(hold_sweep_test, applies_reloaded_delete_url) {
  shared_options config;
  const auto pause = [&] {
    auto call = loop.call();
    return *loop.run(actors::read_deletion_pause(call, config));
  };
  edit(config)->files.bucket_url = "http://b/chat";
  EXPECT_EQ(pause(), deletion_pause::no_delete_url);
  edit(config)->files.delete_url = "http://b/chat";
  EXPECT_EQ(pause(), deletion_pause::none);
}

TEST(deletion_pause_test, pauses_after_a_restore_unless_the_files_are_its_own) {
  using enum deletion_pause;
  const control_values restored{{"content_epoch", "7"}, {"file_deletion", "6"}};
  option_values x;
  for (const auto* dir : {"/srv/files", "a/../../files"}) {
    x.files.dir = dir;
    EXPECT_EQ(actors::pause_by(restored, x), after_restore) << dir;
  }
  x.files.dir = "files";
  EXPECT_EQ(actors::pause_by(restored, x), none);
  EXPECT_EQ(actors::pause_by({{"file_deletion", "paused"}}, x), by_operator);
  x.files.bucket_url = "http://b/chat";
  EXPECT_EQ(actors::pause_by({}, x), no_delete_url);
  x.files.delete_url = x.files.bucket_url;
  EXPECT_EQ(actors::pause_by({}, x), none);
  EXPECT_EQ(actors::pause_by(restored, x), after_restore);
  EXPECT_EQ(
    actors::pause_by({{"content_epoch", "7"}, {"file_deletion", "7"}}, x),
    none);
}

TEST(deletion_pause_test, pauses_on_a_copy_until_a_later_resumption) {
  using enum deletion_pause;
  option_values x;
  x.files.dir = "files";
  EXPECT_EQ(actors::pause_by({}, x, 50), none);
  x.backup.url = "/mnt/off-site";
  EXPECT_EQ(actors::pause_by({}, x, 50), after_restore);
  x.backup.url = "";
  x.files.dir = "/srv/files";
  EXPECT_EQ(actors::pause_by({{"resumed_copy", "49"}}, x, 50), after_restore);
  EXPECT_EQ(actors::pause_by({{"resumed_copy", "50"}}, x, 50), none);
}

} // namespace jindou::test
