#include "storage/backup/offsite/upload/ancestor_removal.hpp"
#include "storage/backup/restore/descent.hpp"
#include "tests/unit/storage/backup/offsite/offsite_machine.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace jindou::storage::offsite {
namespace {

class old_histories_test : public testing::Test {
protected:
  old_histories_test() {
    begin(node);
  }

  void begin(fake_machine& x) {
    x.back_up();
    x.start();
    x.write(++last_number);
    ASSERT_TRUE(x.sync());
  }

  void live(fake_machine& x, int days) {
    for (auto i = 0; i < days; ++i) {
      site.now_ms += day_ms;
      x.back_up();
      x.write(++last_number);
      ASSERT_TRUE(x.sync());
    }
  }

  std::vector<restorable_span> spans() {
    return *site.source()->spans();
  }

  void restore_to(fake_machine& x) {
    x.restored = {descent_after(spans()[0], spans()), site.now_ms};
    x.files = node.files;
    begin(x);
  }

  bool has_first_store() const {
    return !site.names_with("/aa/").empty();
  }

  fake_site site;
  fake_machine node{site};
  std::uint64_t last_number = 0;
};

TEST_F(old_histories_test, a_clock_that_jumps_ahead_deletes_nothing) {
  live(node, 8);
  const auto first_ms = spans()[0].bases_ms[0];
  for (const clock_trust clock : {clock_trust{UINT64_MAX, false}, {0, true}}) {
    node.clock = clock;
    site.now_ms += 6 * day_ms;
    ASSERT_TRUE(node.start());
    ASSERT_TRUE(node.sync());
    EXPECT_EQ(spans()[0].bases_ms[0], first_ms);
  }
  node.clock = {};
  live(node, 1);
  EXPECT_NE(spans()[0].bases_ms[0], first_ms);
}

TEST_F(old_histories_test, deletions_resume_a_week_after_a_long_stop) {
  live(node, 8);
  const auto stop_ms = site.now_ms;
  const auto first_ms = spans()[0].bases_ms[0];
  site.now_ms += 30 * day_ms;
  node.clock = {.confirmed_ms = 0};
  ASSERT_TRUE(node.start());
  for (std::uint64_t day = 1; day <= 9; ++day) {
    node.clock.steady_ms = day * day_ms;
    live(node, 1);
    EXPECT_EQ(spans()[0].bases_ms[0] == first_ms, day < 7) << day;
  }
  EXPECT_GT(spans()[0].bases_ms[0], stop_ms);
}

TEST_F(old_histories_test, a_jump_does_not_shorten_the_life_of_an_ancestor) {
  fake_machine next{site, "bb"};
  restore_to(next);
  site.now_ms += 400 * day_ms;
  next.clock = {.confirmed_ms = 0};
  for (std::uint64_t day = 1; day <= 16; ++day) {
    next.clock.steady_ms = day * day_ms;
    live(next, 1);
    EXPECT_EQ(has_first_store(), day < 16) << day;
  }
}

TEST_F(old_histories_test, shows_a_history_that_lacks_a_part_of_its_base) {
  fake_machine next{site, "bb"};
  next.descent = descent_after(spans()[0], spans());
  begin(next);
  const auto source = site.source();
  const auto whole = source->spans()->back();
  EXPECT_TRUE(source->remains()->empty());
  for (const auto* kind : {"-piece-", "-base-"}) {
    const auto all = site.objects;
    std::erase_if(site.objects, [kind](const auto& x) {
      return x.first.contains("/bb/") && x.first.contains(kind);
    });
    EXPECT_EQ(source->spans()->size(), 1U);
    const auto found = *source->remains();
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found[0].id, whole.id);
    EXPECT_EQ(found[0].end, whole.end);
    EXPECT_EQ(found[0].descent, next.descent);
    site.objects = all;
  }
}

TEST_F(old_histories_test, downloads_the_end_of_an_idle_history_only_once) {
  const auto source = site.source();
  ASSERT_TRUE(source->ends());
  const auto before = site.requests;
  ASSERT_TRUE(source->ends());
  EXPECT_EQ(site.requests, before + 1);
}

TEST_F(old_histories_test, a_base_from_the_future_goes_in_the_stated_time) {
  for (const std::uint64_t days : {1U, 3U, 8U, 9U, 365U}) {
    site.objects.clear();
    fake_machine wrong{site};
    const auto true_ms = site.now_ms;
    site.now_ms += days * day_ms;
    begin(wrong);
    site.now_ms = true_ms + 1'000;
    fake_machine corrected{site};
    corrected.descent = descent_after(spans()[0], spans());
    begin(corrected);
    for (auto day = 1; day <= 15; ++day) {
      live(corrected, 1);
      EXPECT_FALSE(corrected.keeper->state().has_second_writer) << days;
      const auto all = spans();
      const auto& own = *std::ranges::find(all, corrected.local.folder.id(),
                                           &restorable_span::id);
      EXPECT_LE(own.bases_ms[0],
                std::max(true_ms + day_ms, site.now_ms - history_kept_ms));
    }
    EXPECT_EQ(spans().size(), 1U) << days;
  }
}

TEST_F(old_histories_test, a_restored_node_removes_its_silent_ancestor) {
  fake_machine stranger{site, "cc"};
  begin(stranger);
  fake_machine next{site, "bb"};
  restore_to(next);
  live(next, 15);
  EXPECT_TRUE(has_first_store());
  live(next, 2);
  EXPECT_FALSE(has_first_store());
  EXPECT_EQ(spans().size(), 2U);
}

TEST_F(old_histories_test, a_rehearsal_keeps_a_service_that_has_gone_on) {
  fake_machine rehearsal{site, "bb"};
  restore_to(rehearsal);
  live(node, 1);
  live(rehearsal, 18);
  EXPECT_TRUE(has_first_store());
}

TEST_F(old_histories_test, the_ancestor_stays_while_it_has_the_only_file) {
  node.write(++last_number, true);
  ASSERT_TRUE(node.sync());
  fake_machine next{site, "bb"};
  restore_to(next);
  live(next, 15);
  site.objects.erase(site.names_with("files/bb/").at(0));
  const jindou::test::temp_folder work;
  const auto source = site.source();
  const auto got
    = source->fetch(source->spans()->at(1), UINT64_MAX, work.path(), {});
  EXPECT_TRUE(size_of_file(copy_files_path(got->base_dir) + '/'
                           + fake_machine::key_of(*node.files.begin())));
  auto in = site.open();
  const auto all = *in.history();
  EXPECT_TRUE(
    replaced_ancestor(in, objects_of("aa", all), spans_in(all)[1])->is_empty());
}

TEST_F(old_histories_test, two_machines_on_one_disk_image_are_forks) {
  fake_machine image{site};
  image.copy_disk(node);
  node.write(++last_number);
  ASSERT_TRUE(node.sync());
  image.start();
  image.write(++last_number);
  ASSERT_TRUE(image.sync());
  const auto all = spans();
  EXPECT_FALSE(supersedes(all.at(0), all.at(1)) || supersedes(all[1], all[0]));
}

} // namespace
} // namespace jindou::storage::offsite
