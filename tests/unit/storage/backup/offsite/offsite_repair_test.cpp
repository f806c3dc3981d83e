#include "storage/backup/offsite/stores/folder_mount.hpp"
#include "tests/unit/storage/backup/offsite/offsite_machine.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

namespace jindou::storage::offsite {
namespace {

constexpr std::uint64_t five_minutes_ms = 300'000;

/// The copy has a base with the file 1, and a log with the file 2.
class offsite_repair_test : public testing::Test {
protected:
  offsite_repair_test() {
    node.write(1, true);
    node.back_up();
    node.start();
    node.write(2, true);
    EXPECT_TRUE(node.sync());
    node.write(3);
    EXPECT_TRUE(node.sync());
  }

  void wait(std::uint64_t ms) {
    site.now_ms += ms;
    ASSERT_TRUE(node.sync());
    if (!node.keeper->state().loss.empty()) {
      node.begin_next_chain();
      ASSERT_TRUE(node.sync());
    }
  }

  /// True if all objects can be read, and a span has all that the node has.
  bool is_whole() {
    auto in = site.open();
    const auto all = *in.history();
    return node.keeper->state().is_sound()
           && site.names_with("files/").size() == node.files.size()
           && std::ranges::all_of(
             site.objects, [&](const auto& x) { return !!in.get(x.first); })
           && std::ranges::any_of(spans_in(all), [this](const auto& x) {
                return x.reaches(node.tip().end) && x.bases.back().is_checked;
              });
  }

  fake_site site;
  fake_machine node{site};
};

struct offsite_harm_test : offsite_repair_test,
                           testing::WithParamInterface<const char*> {};

TEST_P(offsite_harm_test, an_idle_node_replaces_a_lost_object_in_minutes) {
  for (const auto& name : site.names_with(GetParam()))
    site.objects.erase(name);
  ASSERT_FALSE(is_whole());
  wait(five_minutes_ms);
  EXPECT_TRUE(is_whole());
  EXPECT_GT(node.losses, 0U);
}

TEST_P(offsite_harm_test, a_small_copy_loses_its_damage_within_a_day) {
  wait(five_minutes_ms);
  site.objects[site.names_with(GetParam()).back()].back() ^= 1;
  wait(day_ms);
  EXPECT_TRUE(is_whole());
  EXPECT_GT(node.losses, 0U);
}

INSTANTIATE_TEST_SUITE_P(each_kind, offsite_harm_test,
                         testing::Values("-piece-", "-base-", "-log-", "files/",
                                         "/"));

TEST_F(offsite_repair_test, finds_a_file_that_was_lost_before_the_start) {
  site.objects.erase(site.names_with("files/")[0]);
  ASSERT_TRUE(node.start());
  wait(five_minutes_ms);
  EXPECT_TRUE(is_whole());
}

TEST_F(offsite_repair_test, a_sound_copy_costs_only_listings_between_two_days) {
  wait(five_minutes_ms);
  const auto before = site.objects;
  const auto requests = site.requests;
  for (auto i = 0; i < 10; ++i)
    wait(five_minutes_ms);
  EXPECT_EQ(site.requests - requests, 20U);
  EXPECT_EQ(site.objects, before);
  EXPECT_EQ(node.losses, 0U);
}

TEST_F(offsite_repair_test, its_own_deletions_are_no_loss) {
  node.files = {2};
  for (auto day = 0; day < 16; ++day) {
    site.now_ms += day_ms;
    node.back_up();
    node.write(10 + day);
    wait(0);
  }
  EXPECT_TRUE(is_whole());
  EXPECT_EQ(node.losses, 0U);
}

TEST_F(offsite_repair_test, replaces_a_lost_base_although_another_one_is_left) {
  const auto first = site.names_with("-base-")[0];
  node.keeper->ask_for_base();
  wait(0);
  EXPECT_EQ(site.names_with("-checked-").size(), 2U);
  EXPECT_EQ(spans_in(*site.open().history()).size(), 1U);
  EXPECT_EQ(node.losses, 0U);
  site.objects.erase(first);
  wait(five_minutes_ms);
  EXPECT_EQ(site.names_with("-base-").size(), 2U);
  EXPECT_EQ(node.losses, 1U);
}

TEST_F(offsite_repair_test, reads_all_at_once_if_the_operator_asks) {
  for (const auto& name : site.names_with("files/"))
    site.objects[name].back() ^= 1;
  node.keeper->ask_for_reading();
  wait(0);
  EXPECT_TRUE(is_whole());
  EXPECT_FALSE(node.keeper->state().reads_all);
}

TEST_F(offsite_repair_test, keeps_a_damaged_object_until_it_is_replaced) {
  const auto piece = site.names_with("-piece-")[0];
  site.objects[piece].back() ^= 1;
  site.on_put
    = [](auto&, std::string& body) { return (body.back() ^= 1, true); };
  wait(day_ms);
  EXPECT_TRUE(site.objects.contains(piece));
  EXPECT_FALSE(node.keeper->state().is_sound());
}

TEST_F(offsite_repair_test, a_slow_upload_does_not_delay_the_next_listing) {
  node.keeper->ask_for_base();
  const auto part = site.names_with("-log-")[0];
  site.on_put = [&](auto&, auto&) {
    site.objects.erase(part);
    site.now_ms += five_minutes_ms;
    return true;
  };
  ASSERT_TRUE(node.sync());
  EXPECT_NE(node.keeper->state().loss, "");
  EXPECT_EQ(site.names_with("-base-").size(), 1U);
}

TEST(reading_plan_test, reads_each_object_once_in_its_days) {
  for (const auto& [count, bytes, days] : {std::tuple{0, 0, 1U},
                                           {2'048, 100, 1U},
                                           {2'049, 100, 2U},
                                           {40, 16 << 20, 4U},
                                           {9'000, 16 << 20, 32U}}) {
    reading_plan plan{32};
    for (auto i = 0; i < count; ++i)
      plan.add(static_cast<std::uint64_t>(bytes));
    EXPECT_EQ(plan.days(), days);
    for (auto i = 0; i < 100; ++i) {
      auto reads = 0;
      for (auto day = 20'003U; day < 20'003 + days; ++day)
        reads += plan.reads(std::to_string(i), day) ? 1 : 0;
      EXPECT_EQ(reads, 1);
    }
  }
}

TEST(offsite_folder_test, tells_a_missing_mount_from_a_swapped_disk) {
  const folder_place mounted{"/mnt/nas/", 2};
  EXPECT_TRUE(is_mount_missing(mounted, {"/", 7, false, true}));
  EXPECT_TRUE(is_mount_missing(mounted, {"/mnt/", 2}));
  EXPECT_FALSE(is_mount_missing(mounted, {"/mnt/nas/", 7}));
  const folder_place local{"/", 7, true, true};
  EXPECT_FALSE(is_mount_missing(local, mounted));
  EXPECT_FALSE(is_mount_missing(local, {"/", 7, true, false}));
  EXPECT_FALSE(is_mount_missing(local, {"/", 8, true, true}));
  EXPECT_TRUE(is_mount_missing(local, {"/", 8, true, false}));
}

TEST(offsite_folder_test, a_listing_fails_if_it_cannot_look_at_an_object) {
  const jindou::test::temp_folder dir;
  const auto store = offsite_access{{}, dir.path()}.open_store({});
  ASSERT_TRUE(store->put("history/a", "x"));
  std::filesystem::create_symlink("gone", dir / "history/b");
  EXPECT_TRUE(store->list("history/", [](auto, auto) {}));
  std::filesystem::create_symlink("c", dir / "history/c");
  EXPECT_FALSE(store->list("history/", [](auto, auto) {}));
}

TEST(offsite_folder_test, an_operation_hangs_until_it_ends) {
  store_watch watch;
  {
    const auto before = store_watch::clock::now() - std::chrono::seconds{1};
    const store_watch::operation running{watch};
    EXPECT_FALSE(watch.hangs_since(before));
    EXPECT_TRUE(watch.hangs_since(store_watch::clock::now()));
  }
  EXPECT_FALSE(watch.hangs_since(store_watch::clock::now()));
}

} // namespace
} // namespace jindou::storage::offsite
