#include "storage/backup/offsite/upload/removal.hpp"
#include "tests/unit/storage/backup/offsite/offsite_machine.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

namespace jindou::storage::offsite {
namespace {

using number_set = std::set<std::uint64_t>;

/// Returns the numbers of a downloaded base and its log. Each file must exist.
number_set numbers_in_download(const fetched_history& x, std::uint64_t until) {
  number_set res;
  std::ifstream store{copy_store_path(x.base_dir)};
  for (std::uint64_t number = 0; store >> number;)
    res.insert(number);
  const auto manifest = *verify_copy(x.base_dir);
  EXPECT_TRUE(
    each_listed_file(x.base_dir, manifest.files, [&x](const listed_file& y) {
      EXPECT_TRUE(size_of_file(x.base_dir + "/files/" + y.key));
      return result<void>{};
    }));
  const backup_log::history_folder log{x.log_dir, manifest.log.history};
  for (const auto n : log.segments()) {
    auto in = *backup_log::segment_reader::open(log.segment_path(n));
    for (auto batch = *in.next(); batch && batch->time_ms <= until;
         batch = *in.next()) {
      res.insert(batch->digests[0].digest);
      for (const auto& y : batch->files)
        EXPECT_TRUE(size_of_file(log.files_folder(n) + '/' + y.key));
    }
  }
  return res;
}

class offsite_chain_test : public testing::Test {
protected:
  offsite_chain_test() {
    node.back_up();
    node.start();
  }

  std::vector<restorable_span> spans() {
    return *site.source()->spans();
  }

  result<number_set> restored(std::size_t span = 0,
                              std::uint64_t until_ms = UINT64_MAX) {
    const jindou::test::temp_folder work;
    const auto source = site.source();
    const auto got
      = source->fetch(source->spans()->at(span), until_ms, work.path(), {});
    if (!got)
      return got.error();
    return numbers_in_download(*got, until_ms);
  }

  /// Lets a day pass, with a backup and two messages.
  void live_a_day(fake_machine& x) {
    site.now_ms += day_ms;
    x.back_up();
    for (auto i = 0; i < 2; ++i) {
      x.write(++last_number);
      ASSERT_TRUE(x.sync());
    }
  }

  void write_and_sync(fake_machine& x, std::uint64_t number) {
    x.write(number);
    ASSERT_TRUE(x.sync());
  }

  /// Returns "" or the reason for a rejection.
  std::string remove(const std::string& name, std::uint64_t current = 0) {
    auto in = site.open();
    const auto all = *in.history();
    const auto plan = removal_of(name, all, current, site.now_ms);
    EXPECT_TRUE(!plan || carry_out(in, *plan));
    return plan ? "" : plan.error();
  }

  fake_site site;
  fake_machine node{site};
  std::uint64_t last_number = 100;
};

TEST_F(offsite_chain_test, restores_each_moment_of_the_last_week_for_a_month) {
  std::map<std::uint64_t, number_set> moments;
  for (auto day = 1; day <= 30; ++day) {
    live_a_day(node);
    node.write(++last_number, true);
    ASSERT_TRUE(node.sync());
    moments[site.now_ms] = node.numbers;
    if (day % 4 == 0)
      ASSERT_TRUE(node.start());
    ASSERT_EQ(spans().size(), 1U);
    EXPECT_LE(spans()[0].bases_ms.size(), 2U);
    const auto oldest = moments.lower_bound(site.now_ms - history_kept_ms);
    EXPECT_EQ(*restored(0, oldest->first), oldest->second) << day;
    EXPECT_EQ(*restored(), node.numbers) << day;
  }
  EXPECT_EQ(site.names_with("files/").size(), 30U);
  // Each finished segment is one object.
  EXPECT_LE(site.names_with("-log-").size(), 16U);
}

TEST_F(offsite_chain_test, erased_data_leaves_an_idle_copy_in_the_stated_time) {
  node.write(1, true);
  node.write(2, true);
  ASSERT_TRUE(node.sync());
  node.numbers = node.files = {2};
  const auto erased_ms = site.now_ms;
  std::size_t days_with_uploads = 0;
  while (site.now_ms + day_ms < erased_ms + history_age_max_ms) {
    site.now_ms += day_ms;
    node.back_up();
    const auto before = site.uploads;
    ASSERT_TRUE(node.sync());
    days_with_uploads += site.uploads > before ? 1 : 0;
  }
  EXPECT_LE(days_with_uploads, 3U);
  EXPECT_EQ(*restored(0, spans()[0].bases_ms[0]), number_set{2});
  EXPECT_EQ(site.names_with("-log-").size(), 0U);
  EXPECT_EQ(site.names_with("files/").size(), 1U);
  ASSERT_TRUE(node.start());
  write_and_sync(node, 3);
  EXPECT_EQ(*restored(), (number_set{2, 3}));
}

TEST_F(offsite_chain_test, keeps_the_old_base_if_the_new_one_fails_its_check) {
  write_and_sync(node, 1);
  const auto first = spans()[0].bases_ms;
  site.on_put = [](const std::string& name, std::string& body) {
    if (name.contains("-piece-"))
      body.back() ^= 1;
    return true;
  };
  site.now_ms += 8 * day_ms;
  node.back_up();
  site.now_ms += 8 * day_ms;
  ASSERT_TRUE(node.sync());
  EXPECT_NE(node.keeper->state().loss.find("failed its check"),
            std::string::npos);
  EXPECT_EQ(spans()[0].bases_ms, first);
  EXPECT_EQ(*restored(), number_set{1});
}

TEST_F(offsite_chain_test, a_base_that_lacks_files_replaces_no_other) {
  write_and_sync(node, 1);
  site.now_ms += 7 * day_ms;
  node.back_up(true);
  site.now_ms += 8 * day_ms;
  ASSERT_TRUE(node.sync());
  EXPECT_EQ(spans()[0].bases_ms.size(), 2U);
}

TEST_F(offsite_chain_test, repeats_uploads_that_timed_out_but_have_arrived) {
  auto is_answered = true;
  site.on_put = [&](auto&, auto&) { return is_answered = !is_answered; };
  for (std::uint64_t i = 1; i <= 4; ++i) {
    node.write(i);
    if (i == 3)
      node.back_up();
    for (auto attempts = 0; !node.sync(); ++attempts)
      ASSERT_LT(attempts, 10);
  }
  ASSERT_EQ(spans().size(), 1U);
  EXPECT_EQ(*restored(), node.numbers);
}

TEST_F(offsite_chain_test, deletes_nothing_during_a_pause) {
  node.pauses = true;
  for (auto day = 0; day < 16; ++day)
    live_a_day(node);
  EXPECT_EQ(site.names_with("-log-").size(), 32U);
  EXPECT_EQ(spans()[0].bases_ms.size(), 3U);
  node.pauses = false;
  ASSERT_TRUE(node.sync());
  EXPECT_EQ(spans()[0].bases_ms.size(), 2U);
}

TEST_F(offsite_chain_test, a_disk_image_makes_a_fork_and_stops_all_deletions) {
  write_and_sync(node, 1);
  fake_machine image{site};
  image.copy_disk(node);
  ASSERT_TRUE(image.start());
  write_and_sync(image, 2);
  write_and_sync(node, 3);
  const auto before = site.objects;
  const auto names = spans();
  for (auto day = 0; day < 16; ++day) {
    live_a_day(image);
    site.now_ms -= day_ms;
    live_a_day(node);
    ASSERT_TRUE(day != 5 || image.start());
  }
  EXPECT_TRUE(std::ranges::includes(site.objects, before));
  ASSERT_EQ(spans().size(), 2U);
  EXPECT_NE(spans()[0].history, spans()[1].history);
  EXPECT_EQ(spans()[0].history, names[0].history);
  EXPECT_EQ(*restored(0), image.numbers);
  EXPECT_EQ(*restored(1), node.numbers);
  const auto name = spans()[0].history;
  EXPECT_NE(remove(name).find("still be writing"), std::string::npos);
  image.stop();
  live_a_day(node);
  EXPECT_NE(remove("aa").find("still be writing"), std::string::npos);
  EXPECT_EQ(remove(spans()[0].history), "");
  live_a_day(node);
  ASSERT_EQ(spans().size(), 1U);
  EXPECT_EQ(spans()[0].bases_ms.size(), 2U);
  EXPECT_EQ(*restored(), node.numbers);
}

TEST_F(offsite_chain_test, an_older_disk_image_begins_a_chain_of_its_own) {
  write_and_sync(node, 1);
  fake_machine image{site};
  image.copy_disk(node);
  write_and_sync(node, 2);
  EXPECT_FALSE(image.start());
  write_and_sync(image, 3);
  EXPECT_EQ(*restored(0), (number_set{1, 2}));
  EXPECT_EQ(*restored(1), (number_set{1, 3}));
  for (auto day = 0; day < 15; ++day)
    live_a_day(image);
  ASSERT_EQ(spans().size(), 1U);
  EXPECT_EQ(*restored(), image.numbers);
}

TEST_F(offsite_chain_test, only_the_operator_removes_another_identity) {
  node.write(1, true);
  ASSERT_TRUE(node.sync());
  const auto before = site.objects;
  const auto name = spans()[0].history;
  fake_machine restored_node{site, "bb"};
  restored_node.back_up();
  EXPECT_FALSE(restored_node.start());
  for (auto day = 0; day < 17; ++day)
    live_a_day(restored_node);
  EXPECT_TRUE(std::ranges::includes(site.objects, before));
  EXPECT_EQ(restored_node.keeper->state().oldest->name, name);
  EXPECT_NE(remove(name, id_in(name)).find("current"), std::string::npos);
  EXPECT_NE(remove("1234").find("has no history"), std::string::npos);
  EXPECT_EQ(remove(name), "");
  EXPECT_EQ(site.names_with("/aa/").size(), 0U);
  EXPECT_EQ(*restored(), restored_node.numbers);
}

TEST_F(offsite_chain_test, nobody_removes_the_history_of_an_idle_node) {
  write_and_sync(node, 1);
  node.stop();
  ASSERT_TRUE(node.start());
  const auto name = spans()[0].history;
  EXPECT_NE(remove(name), "");
  write_and_sync(node, 2);
  const auto written_ms = site.now_ms;
  for (const auto days : {-30, 0, 1, 8}) {
    site.now_ms = written_ms + (static_cast<std::uint64_t>(days) * day_ms);
    EXPECT_NE(remove(name), "") << days;
  }
  site.now_ms = written_ms + run_silence_max_ms + 1;
  EXPECT_EQ(remove(name), "");
}

TEST_F(offsite_chain_test, a_missing_part_ends_the_span_at_a_gap) {
  for (std::uint64_t i = 1; i <= 3; ++i)
    write_and_sync(node, i);
  site.objects.erase(site.names_with("-log-")[1]);
  EXPECT_TRUE(spans()[0].ends_at_gap);
  EXPECT_EQ(*restored(), number_set{1});
  live_a_day(node);
  EXPECT_NE(node.keeper->state().loss, "");
}

TEST_F(offsite_chain_test, a_restore_rejects_an_object_under_another_name) {
  write_and_sync(node, 1);
  write_and_sync(node, 2);
  const auto early_ms = site.now_ms - 2;
  write_and_sync(node, 3);
  write_and_sync(node, 4);
  const auto parts = site.names_with("-log-");
  site.objects[parts[3]] = site.objects[parts[2]];
  EXPECT_NE(restored().error().context.find("another name"), std::string::npos);
  EXPECT_TRUE(restored(0, early_ms));
}

TEST_F(offsite_chain_test, a_restore_finds_parts_that_were_joined_meanwhile) {
  write_and_sync(node, 1);
  write_and_sync(node, 2);
  const auto source = site.source();
  const auto listed = source->spans()->at(0);
  live_a_day(node);
  const jindou::test::temp_folder work;
  EXPECT_EQ(numbers_in_download(
              *source->fetch(listed, UINT64_MAX, work.path(), {}), UINT64_MAX),
            (number_set{1, 2}));
}

TEST_F(offsite_chain_test, a_restore_takes_an_earlier_base_for_a_corrupt_one) {
  ASSERT_TRUE(node.sync());
  for (auto day = 0; day < 8; ++day)
    live_a_day(node);
  site.objects[site.names_with("-piece-").back()].back() ^= 1;
  EXPECT_EQ(*restored(), node.numbers);
}

TEST_F(offsite_chain_test, a_segment_that_is_gone_ends_the_chain) {
  write_and_sync(node, 1);
  for (std::uint64_t i = 2; i <= 3; ++i) {
    node.back_up();
    node.write(i);
  }
  ASSERT_TRUE(node.local.folder.remove_before(3));
  EXPECT_TRUE(is_loss(node.sync().error()));
  EXPECT_FALSE(node.start());
  ASSERT_TRUE(node.sync());
  EXPECT_TRUE(spans()[0].ends_at_gap);
  EXPECT_EQ(*restored(1), node.numbers);
}

TEST_F(offsite_chain_test, a_base_is_due_when_the_log_has_outgrown_the_last) {
  write_and_sync(node, 1);
  auto all = *site.open().history();
  const local_base next{"", site.now_ms + 1, 2};
  EXPECT_FALSE(is_base_due(spans_in(all)[0], next));
  for (auto& x : all)
    if (auto* part = std::get_if<log_part>(&x.kind))
      part->to = outgrowing_log_bytes_min + 1;
  EXPECT_TRUE(is_base_due(spans_in(all)[0], next));
  for (auto& x : all)
    x.bytes = 2 * outgrowing_log_bytes_min;
  EXPECT_FALSE(is_base_due(spans_in(all)[0], next));
}

TEST_F(offsite_chain_test, a_corrected_clock_is_no_second_writer) {
  write_and_sync(node, 1);
  site.now_ms -= day_ms / 2;
  ASSERT_TRUE(node.start());
  write_and_sync(node, 2);
  EXPECT_FALSE(node.keeper->state().has_second_writer);
}

} // namespace
} // namespace jindou::storage::offsite
