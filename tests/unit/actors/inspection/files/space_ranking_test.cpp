#include "actors/chat/files/inspection/space_ranking.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

namespace jindou::actors::inspection {

namespace {

struct space_ranking_test : testing::Test {
  using enum keyed::hold_phase;
  using lines = std::vector<std::string>;

  /// Adds a hold of the user's file `n`, for the holder `by`.
  file_hold& hold(group_id group, const std::string& uid, int n,
                  std::uint64_t size, int by = 0) {
    const auto key = files_prefix_of(uid) + std::to_string(n);
    const keyed::hold_id id{
      key, {keyed::holder_kind::chat, std::to_string(1'000 + by)}};
    auto& res = holds[group][id];
    res.id = id;
    res.size = size;
    res.phase = used;
    return res;
  }

  std::vector<file_hold> page_for(const fetch_holds& query) {
    std::vector<file_hold> res;
    const auto& all = holds[query.group];
    for (auto i = all.lower_bound(query.from);
         i != all.end() && res.size() < query.limit; ++i)
      res.push_back(i->second);
    return res;
  }

  /// Each page has one uid.
  lines page_for(const fetch_uids& query) {
    ++uid_queries;
    const auto& all = uids[query.table];
    const auto next = all.upper_bound(query.after);
    return query.group != 2 || next == all.end() ? lines{} : lines{*next};
  }

  lines rank(std::size_t limit) {
    space_ranking x{{1, 2, 3}, limit};
    while (const auto* query = x.needed_holds())
      x.add(page_for(*query));
    while (const auto* query = x.needed_uids())
      x.add(page_for(*query));
    last = x.end();
    lines res;
    for (const auto& row : last.rows)
      res.push_back(row[0] + ' ' + row[1] + ' ' + row[2] + ' ' + row[3]);
    return res;
  }

  std::map<group_id, std::map<keyed::hold_id, file_hold>> holds;
  std::map<uid_table, std::set<std::string>> uids{
    {uid_table::upload, {"ann", "ben", "cyd"}}};
  int uid_queries = 0;
  table last;
};

TEST_F(space_ranking_test, counts_a_file_once_whatever_holds_it) {
  for (int by = 0; by < 600; ++by)
    hold(1 + (by % 2), "ann", 1, 7, by);
  hold(3, "ann", 1, 7).is_permanent = true;
  hold(3, "ann", 2, 10).phase = unsent;
  hold(1, "ann", 3, 100).phase = dead;
  hold(2, "ann", 4, 1'000).phase = deleted;
  hold(2, "ben", 1, 1'000).phase = deleted;
  EXPECT_EQ(rank(5), lines{"ann 117 3 7"});
  EXPECT_EQ(last.total, 1U);
}

TEST_F(space_ranking_test, keeps_the_largest_of_many_users) {
  for (int n = 0; n < 2'000; ++n) {
    hold(1 + (n % 3), "user" + std::to_string(n), n, n);
    hold(1 + (n % 2), "ben", n, 2);
  }
  hold(3, "cyd", 0, 3'000);
  EXPECT_EQ(rank(2), (lines{"ben 4000 2000 0", "cyd 3000 1 0"}));
  EXPECT_EQ(last.total, 2'002U);
  EXPECT_LE(uid_queries, 5) << "it stops at the last name";
}

TEST_F(space_ranking_test, searches_all_tables_for_a_uid) {
  uids = {{uid_table::user, {"a", "ann"}},
          {uid_table::last_seen, {"ben"}},
          {uid_table::conversation, {"ann", "cyd"}}};
  auto size = 9;
  for (const auto* uid : {"ann", "ben", "cyd", "____system", "erased"})
    hold(1, uid, 0, size--);
  EXPECT_EQ(rank(9), (lines{"ann 9 1 0", "ben 8 1 0", "cyd 7 1 0",
                            "____system 6 1 0", " 5 1 0"}));
  EXPECT_EQ(last.rows.back().back(), files_prefix_of("erased"));
}

TEST_F(space_ranking_test, reads_no_uid_without_files) {
  EXPECT_EQ(rank(9), lines{});
  EXPECT_EQ(uid_queries, 0);
}

} // namespace

} // namespace jindou::actors::inspection
