#include "messages/chat/search/search_text.hpp"
#include "messages/chat/search/text_folder.hpp"
#include "messages/metrics/counter.hpp"
#include "storage/chat/search/search_index.hpp"
#include "tests/support/temp_folder.hpp"
#include "tests/unit/storage/search/fake_index_source.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <random>
#include <set>
#include <sstream>

namespace jindou::test {

namespace {

class search_index_test : public testing::Test {
protected:
  static constexpr std::uint32_t rooms = 20;

  search_index_test() {
    reopen();
  }

  /// Loses what is not committed, as a crash does.
  void reopen() {
    index.reset();
    index.emplace(options, source, health, counters);
  }

  void settle() {
    now += 5'000;
    health.applied[1] = source.applied();
    while (source.serve(index->step())) {
      // nop
    }
  }

  static text_query query_for(std::string_view keyword) {
    text_query res;
    for (std::uint32_t i = 1; i <= rooms; ++i)
      res.channels.push_back({fake_index_source::key(i)});
    if (!keyword.empty())
      res.terms = {search::terms_of(keyword)};
    return res;
  }

  text_hits find(const text_query& query, bool waits = true) {
    storage::search_progress progress;
    return *source.serve(index->search(
      query, {[waits] { return !waits; }, [] { return false; }}, progress));
  }

  std::uint64_t total(std::string_view keyword) {
    auto found = find(query_for(keyword));
    EXPECT_FALSE(found.incomplete);
    return found.total;
  }

  std::string files() const {
    std::ostringstream res;
    for (const auto& x : std::filesystem::directory_iterator{folder.path()})
      if (x.file_size() > 0)
        res << std::ifstream{x.path(), std::ios::binary}.rdbuf();
    return res.str();
  }

  bool holds(std::string_view text) const {
    return files().find(text) != std::string::npos;
  }

  /// Returns the marks of the form `#123;` in a text.
  static std::set<std::string> marks_in(const std::string& text) {
    std::set<std::string> res;
    for (auto at = text.find("##"); at != std::string::npos;
         at = text.find("##", at + 1))
      if (auto mark = text.substr(at + 2, 7);
          mark.find_first_not_of("0123456789") == 6 && mark.back() == ';')
        res.insert(mark);
    return res;
  }

  void act(std::mt19937& random, int step) {
    auto room = static_cast<std::uint32_t>(1 + random() % rooms);
    auto text = "##" + std::to_string(100'000 + step) + "; "
                + std::string(random() % 300, 'x');
    auto what = random() % 1'000;
    auto* old = source.all.empty() ? nullptr
                                   : &source.all[random() % source.all.size()];
    if (what < 600 || old == nullptr || !source.shows(*old))
      source.send(room, text);
    else if (what < 750)
      source.edit(*old, text);
    else if (what < 970)
      source.remove(*old);
    else if (what < 975)
      source.purge(room);
    else if (what < 980)
      source.trim();
    else if (what < 983)
      reopen();
    else
      settle();
  }

  temp_folder folder;
  fake_index_source source;
  storage::store_health health;
  metrics counters;
  std::int64_t now = 100'000;
  storage::index_options options{
    folder.path(), "store", {{"content"}, true}, 100, [this] { return now; }};
  std::optional<storage::search_index> index;
};

} // namespace

TEST_F(search_index_test, pages_by_time_with_an_exact_total) {
  for (std::uint32_t i = 0; i < 9; ++i)
    source.send(1 + i % 2, i == 7 ? "other" : "word");
  auto query = query_for("wo");
  query.limit = 3;
  query.skip = 1;
  auto found = find(query);
  EXPECT_EQ(found.total, 8U);
  EXPECT_EQ(found.page, (std::vector<text_hits::hit>{{0, 4}, {1, 3}, {0, 3}}));
  query.channels = {{fake_index_source::key(1), 3}};
  EXPECT_EQ(find(query).total, 2U);
}

TEST_F(search_index_test, says_that_it_is_incomplete_until_it_has_caught_up) {
  for (int i = 0; i < 1'000; ++i)
    source.send(1, "word");
  EXPECT_TRUE(source.serve(index->step()) && source.serve(index->step()));
  EXPECT_FALSE(index->status().complete);
  auto found = find(query_for("word"), false);
  EXPECT_TRUE(found.incomplete);
  EXPECT_EQ(found.total + index->status().lag, 1'000U);
  settle();
  EXPECT_TRUE(index->status().complete);
  EXPECT_FALSE(find(query_for("word"), false).incomplete);
}

TEST_F(search_index_test, ends_a_search_at_its_deadline) {
  source.send(1, "word");
  auto late = [] { return true; };
  storage::search_progress progress;
  EXPECT_EQ(
    source.serve(index->search(query_for("word"), {late, late}, progress))
      .error(),
    errc::unknown);
}

TEST_F(search_index_test, finds_the_same_in_many_turns_as_in_one) {
  for (std::uint32_t i = 0; i < 60; ++i)
    source.send(1 + (i % rooms), "word " + std::string(20'000, '1'));
  const auto query = query_for("word");
  const auto at_once = find(query);
  auto ends = true;
  const storage::search_deadlines until{[] { return false; },
                                        [&ends] { return ends = !ends; }};
  storage::search_progress progress;
  auto found = source.serve(index->search(query, until, progress));
  int turns = 1;
  for (; !found && turns < 1'000; ++turns)
    found = source.serve(index->search(query, until, progress));
  ASSERT_TRUE(found);
  EXPECT_GT(turns, 10);
  EXPECT_EQ(found->total, 60U);
  EXPECT_EQ(found->page, at_once.page);
}

TEST_F(search_index_test, pauses_between_the_terms_of_a_long_text) {
  for (const auto* words : {"a b c d ", "a b c e ", "e b c d "})
    source.send(1, words + std::string(40'000, '1'));
  const auto query = query_for("a b c d");
  auto ends = true;
  const storage::search_deadlines until{[] { return false; },
                                        [&ends] { return ends = !ends; }};
  storage::search_progress progress;
  auto found = source.serve(index->search(query, until, progress));
  int turns = 1;
  for (; !found && turns < 100; ++turns)
    found = source.serve(index->search(query, until, progress));
  ASSERT_TRUE(found);
  EXPECT_GE(turns, 9); // one for each term that is looked for
  EXPECT_EQ(found->page, (std::vector<text_hits::hit>{{0, 1}}));
}

TEST_F(search_index_test, equals_the_store_and_keeps_no_removed_text) {
  std::mt19937 random{36};
  for (int step = 0; step < 5'000; ++step)
    act(random, step);
  settle();
  std::string shown;
  for (const auto& x : source.all)
    shown += source.shows(x) ? x.payload : "";
  ASSERT_GT(marks_in(shown).size(), 500U);
  EXPECT_EQ(total(""), marks_in(shown).size());
  EXPECT_EQ(health.search_erased_to_ms, now);
  EXPECT_TRUE(marks_in(files()) == marks_in(shown));
}

TEST_F(search_index_test, learns_of_changes_whose_entries_were_trimmed) {
  source.send(1, "purged");
  auto& streamed = source.send(2, "");
  streamed.number = "n1";
  settle();
  ASSERT_TRUE(holds("purged") && holds("room1"));
  source.purge(1);
  source.end_stream(streamed, "Answer");
  source.trim();
  EXPECT_EQ(total("purged"), 0U);
  EXPECT_EQ(total("answer"), 1U);
  settle();
  EXPECT_FALSE(holds("purged") || holds("room1"));
}

TEST_F(search_index_test, loses_nothing_if_it_is_saved_and_ends_at_any_read) {
  auto interrupted = true;
  for (int reads = 0; interrupted; ++reads) {
    source.purge(1);
    source.purge(2);
    source.send(1, "purged");
    auto& edited = source.send(2, "old");
    auto& streamed = source.send(2, "");
    streamed.number = "n" + std::to_string(reads);
    settle();
    source.purge(1);
    source.edit(edited, "new");
    source.end_stream(streamed, "answer");
    source.send(2, "added");
    source.trim();
    health.applied[1] = source.applied();
    {
      const auto task = index->step();
      for (int i = 0; i < reads && !task.is_done(); ++i)
        source.respond();
      interrupted = !task.is_done();
      ASSERT_TRUE(interrupted || reads > 5);
      index->save();
    }
    reopen();
    EXPECT_EQ(total("purged") + total("old"), 0U) << reads;
    for (const auto* word : {"new", "answer", "added"})
      EXPECT_EQ(total(word), 1U) << word << ' ' << reads;
  }
}

TEST_F(search_index_test, passes_on_an_exception_of_its_source) {
  source.send(1, "").number = "n1";
  source.throws = true;
  EXPECT_THROW(settle(), std::runtime_error);
}

TEST_F(search_index_test, drops_a_message_at_the_end_of_its_lifetime) {
  source.send(1, "brief").expire = 110;
  settle();
  EXPECT_EQ(total("brief"), 1U);
  now = 111'000;
  EXPECT_EQ(total("brief"), 0U);
  ASSERT_TRUE(holds("brief"));
  settle();
  EXPECT_FALSE(holds("brief"));
}

TEST_F(search_index_test, only_removes_while_the_disk_is_nearly_full) {
  auto& first = source.send(1, "first");
  settle();
  health.free_bytes = 99;
  source.send(1, "second");
  source.remove(first);
  settle();
  EXPECT_TRUE(index->status().paused);
  EXPECT_FALSE(holds("first") || holds("second"));
  EXPECT_TRUE(find(query_for("second")).incomplete);
  health.free_bytes = 100;
  EXPECT_EQ(total("second"), 1U);
}

TEST_F(search_index_test, continues_after_a_restart_and_rests_when_idle) {
  source.send(1, "word");
  settle();
  reopen();
  EXPECT_EQ(health.search_erased_to_ms, 0);
  settle();
  EXPECT_EQ(counters.value(counter::search_indexed), 1U);
  auto calls = source.calls;
  settle();
  EXPECT_EQ(source.calls, calls);
  EXPECT_EQ(health.search_erased_to_ms, now);
}

TEST_F(search_index_test, rebuilds_for_another_replica_log_or_list_of_keys) {
  auto& x = source.send(1, "one");
  settle();
  x.payload = R"({"content":"two","name":"three"})";
  source.rep = 2;
  EXPECT_EQ(total("two"), 1U);
  settle();
  EXPECT_FALSE(holds(" one"));
  options.rules.keys = {"name"};
  reopen();
  EXPECT_EQ(total("three"), 1U);
  settle();
  source = {};
  source.rep = 2;
  source.term = 2;
  source.send(1, "").payload = R"({"name":"four"})";
  reopen();
  EXPECT_EQ(total("three") * 10 + total("four"), 1U);
}

TEST_F(search_index_test, finds_accents_without_them_and_erases_both_forms) {
  auto& x = source.send(1, "my résumé");
  source.send(1, "resume it");
  EXPECT_EQ(total("resume") * 10 + total("résumé"), 21U);
  settle();
  ASSERT_TRUE(holds("my résumé") && holds("my resume"));
  source.remove(x);
  settle();
  EXPECT_FALSE(holds("my résumé") || holds("my resume"));
}

TEST_F(search_index_test, rebuilds_an_index_without_the_second_form) {
  source.send(1, "résumé");
  settle();
  index.reset();
  {
    auto db = storage::connection::open({.path = folder / "search.db"});
    ASSERT_TRUE(db->run("UPDATE message SET text = CAST(' old résumé' AS BLOB);"
                        "UPDATE identity SET value = CAST('2 "
                        + std::string{search::unicode_version()}
                        + " store expire,content' AS BLOB)"));
  }
  ASSERT_TRUE(holds(" old "));
  reopen();
  EXPECT_TRUE(find(query_for("resume"), false).incomplete);
  EXPECT_FALSE(holds(" old "));
  EXPECT_EQ(total("resume"), 1U);
}

TEST_F(search_index_test, waits_for_a_replica_that_applies_its_log_again) {
  source.send(1, "one");
  auto before = source;
  source.send(1, "two");
  settle();
  source = before;
  source.current = false;
  reopen();
  settle();
  EXPECT_TRUE(holds("two") && !index->status().complete);
  EXPECT_EQ(health.search_erased_to_ms, 0);
  source.current = true;
  EXPECT_EQ(total(""), 1U);
}

TEST_F(search_index_test, rebuilds_a_missing_or_corrupt_file) {
  for (int i = 0; i < 500; ++i)
    source.send(1, "word");
  settle();
  std::filesystem::remove(folder / "search.db");
  settle();
  ASSERT_TRUE(holds("word"));
  for (auto offset : {0, 4'096 * 7}) {
    now += 60'000;
    settle();
    index.reset();
    std::fstream file{folder / "search.db", std::ios::in | std::ios::out};
    file.seekp(offset) << std::string(3 * std::size_t{4'096}, 'z')
                       << std::flush;
    reopen();
    EXPECT_EQ(total("word"), 500U);
  }
  EXPECT_FALSE(holds("zzzz"));
}

} // namespace jindou::test
