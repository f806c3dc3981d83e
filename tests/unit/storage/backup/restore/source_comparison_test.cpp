#include "storage/backup/restore/sources/source_comparison.hpp"
#include "storage/backup/restore/sources/span_choice.hpp"

#include <gtest/gtest.h>

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace jindou::storage {

namespace {

/// The store A has written the history a up to position 50 and time 200.
class source_comparison_test : public testing::Test {
protected:
  source_comparison_test() {
    dir.spans = url.spans = {history("a", "A", 100, 50)};
  }

  /// It lasts for 100 ms.
  static restorable_span history(const std::string& id,
                                 const std::string& store,
                                 std::uint64_t from_ms, std::uint64_t position,
                                 std::uint64_t cluster = 0) {
    return {id,
            store,
            1,
            {from_ms},
            from_ms + 100,
            false,
            id,
            {1, position},
            position,
            backup_log::history_tally{position, 0, cluster}};
  }

  static void grow(restorable_span& x, std::uint64_t end_ms) {
    x.end.bytes = x.position += 5;
    x.end_ms = end_ms;
  }

  /// Returns the history b of a store that is restored from the off-site copy.
  restorable_span spare(std::uint64_t position = 60) const {
    auto res = history("b", "B", 300, position);
    res.descent = descent_after(held_data_of(url.spans[0]), {url});
    return res;
  }

  /// Returns "SOURCE HISTORY LEAD", with a `!` for remains, or "".
  std::string newest(const std::optional<held_data>& own) const {
    constexpr std::array leads{"last", "longer", "other_member", "successor",
                               "rival"};
    const auto x = newest_data(own, {dir, url});
    return x ? x->address + ' ' + x->span.history + ' '
                 + leads.at(static_cast<std::size_t>(x->why))
                 + (x->is_restorable ? "" : "!")
             : "";
  }

  static held_data store_at(std::uint64_t position, std::uint64_t cluster = 0) {
    return {"A", position, cluster, "a", true};
  }

  source_content dir{"backup.dir", "dir"};
  source_content url{"backup.url", "url"};
};

} // namespace

TEST_F(source_comparison_test, finds_a_store_older_than_either_source) {
  EXPECT_EQ(newest(store_at(50)), "");
  EXPECT_EQ(newest(store_at(51)), "");
  EXPECT_EQ(newest(store_at(49)), "dir a longer");
  EXPECT_EQ(newest(store_at(held_data::unknown_position)), "");
  grow(url.spans[0], 210); // The disk image includes backup.dir.
  EXPECT_EQ(newest(store_at(50)), "url a longer");
}

TEST_F(source_comparison_test, finds_a_store_from_before_a_gap) {
  auto next = history("c", "A", 300, 70);
  next.descent.add_earlier("a", url.spans[0].end);
  url.spans.push_back(next);
  EXPECT_EQ(newest(store_at(50)), "url c longer");
  // A crash has kept the node from noting its new history.
  EXPECT_EQ(newest(store_at(70)), "");
}

TEST_F(source_comparison_test, compares_with_backups_that_have_no_log) {
  url.spans.clear();
  dir.spans = {{"monday", "A", 1, {100}, 100}, {"tuesday", "A", 1, {200}, 200}};
  dir.spans[0].position = 30;
  dir.spans[1].position = 50;
  EXPECT_EQ(newest(store_at(40)), "dir tuesday longer");
  EXPECT_EQ(newest(store_at(50)), "");
}

TEST_F(source_comparison_test, prefers_a_spare_machine_to_unsent_seconds) {
  url.spans.push_back(spare(40));
  for (const auto is_ahead : {false, true}) {
    if (is_ahead)
      grow(dir.spans[0], 210);
    EXPECT_EQ(newest(std::nullopt), "url b last");
    EXPECT_EQ(newest(store_at(55)), "url b successor");
    EXPECT_EQ(newest(held_data_of(dir.spans[0])), "url b successor");
    EXPECT_EQ(newest(held_data_of(url.spans[1])), "");
  }
}

TEST_F(source_comparison_test, advises_the_local_source_unless_it_has_less) {
  url.spans[0].uploaded_ms = 150;
  EXPECT_EQ(newest(std::nullopt), "dir a last");
  grow(url.spans[0], 210);
  EXPECT_EQ(newest(std::nullopt), "url a last");
}

TEST_F(source_comparison_test, shows_each_of_two_live_nodes_the_other) {
  url.spans.push_back(spare());
  grow(dir.spans[0], 350);
  EXPECT_EQ(newest(store_at(55)), "url b rival");
  EXPECT_EQ(newest(held_data{"B", 60, 0, "b", true}), "dir a rival");
}

TEST_F(source_comparison_test, does_not_take_a_busier_copy_for_newer_data) {
  auto copy = history("c", "A", 300, 90);
  copy.descent = {"a", 52};
  url.spans.push_back(copy);
  grow(dir.spans[0], 350);
  EXPECT_EQ(newest(store_at(55)), "url c rival");
}

TEST_F(source_comparison_test, does_not_let_a_long_local_branch_hide_a_fork) {
  url.spans.push_back(url.spans[0]);
  url.spans[0].history = "a-1";
  url.spans[1].history = "a-2";
  url.spans[0].is_fork = url.spans[1].is_fork = true;
  grow(dir.spans[0], 350);
  EXPECT_TRUE(newest(store_at(55)).ends_with(" rival"));
  EXPECT_EQ(newest(store_at(54)), "dir a longer");
}

TEST_F(source_comparison_test, names_a_newer_history_without_a_base) {
  url.remains = {spare()};
  EXPECT_EQ(newest(held_data_of(url.spans[0])), "url b successor!");
  EXPECT_EQ(newest(std::nullopt), "dir a last");
  dir.spans.push_back(spare(55));
  EXPECT_EQ(newest(held_data_of(url.spans[0])), "dir b successor");
}

TEST_F(source_comparison_test, lets_a_member_lag_but_not_lose_its_own_entries) {
  dir.spans = {history("a", "A", 100, 50, 7)};
  url.spans = {history("m", "M", 100, 80, 7), history("n", "N", 150, 70, 7)};
  EXPECT_EQ(newest(store_at(50, 7)), "");
  EXPECT_EQ(newest(store_at(49, 7)), "dir a longer");
  EXPECT_EQ(newest(held_data{"A", 50, 7}), "url m other_member");
  EXPECT_EQ(newest(held_data{"A", 80, 7}), "");
  EXPECT_EQ(newest(held_data{"new", 1, 7, "", true}), "");
}

TEST_F(source_comparison_test, stops_a_member_only_if_its_cluster_has_ended) {
  dir.spans = {history("a", "A", 100, 50, 7)};
  url.spans = {history("m", "M", 100, 80, 7), history("n", "N", 100, 70, 7)};
  url.spans.push_back(spare());
  EXPECT_EQ(newest(store_at(50, 7)), "url b successor");
  url.spans[1].position = 80;
  grow(url.spans[1], 350);
  EXPECT_EQ(newest(store_at(50, 7)), "url b rival");
}

TEST_F(source_comparison_test, ignores_the_histories_of_another_service) {
  url.spans.push_back(history("x", "X", 300, 900));
  EXPECT_EQ(newest(store_at(50)), "");
}

TEST_F(source_comparison_test, a_restored_store_supersedes_all_sources) {
  url.spans.push_back(spare());
  grow(dir.spans[0], 350);
  const held_data restored{"C", 20, 0, "c", true};
  EXPECT_EQ(newest(restored), "");
  auto own = history("c", "C", 50, 20);
  own.descent = descent_after(store_at(20), {dir, url});
  EXPECT_EQ(own.descent.predecessor, "a");
  url.spans.push_back(own);
  EXPECT_EQ(newest(restored), "");
  EXPECT_EQ(span_choice{url.spans}.choose({})->span.history, "c");
}

} // namespace jindou::storage
