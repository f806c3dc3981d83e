#include "messages/catalog/command.hpp"
#include "storage/backup/base/folders/file_folder.hpp"
#include "storage/backup/log/log_keeper.hpp"
#include "storage/backup/log/log_pruning.hpp"
#include "storage/backup/log/segment_reader.hpp"
#include "storage/backup/log/stored_entries.hpp"
#include "tests/support/temp_folder.hpp"
#include "tests/unit/storage/backup/log/committed_runs.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <optional>
#include <string>

namespace jindou::storage::backup_log {

namespace {

/// The store has only what the keeper reads, for two groups.
class log_keeper_test : public testing::Test {
protected:
  void SetUp() override {
    db.emplace(*connection::open({.path = data / "store.db", .create = true}));
    sql("PRAGMA synchronous=OFF;"
        "CREATE TABLE replica(rep, grp, state);"
        "CREATE TABLE cut(rep, applied, digest);"
        "CREATE TABLE log(pos INTEGER PRIMARY KEY, rec);"
        "INSERT INTO replica VALUES (1, 0, 1), (2, 1, 1);"
        "INSERT INTO cut VALUES (1, 1, 0), (2, 1, 0)");
    start();
    write(1'000);
  }

  void sql(const std::string& text) {
    ASSERT_TRUE(db->run(text));
  }

  /// Ends the last process without a stop, and starts another.
  void start() {
    keeper.reset();
    parts.queue = std::make_shared<entry_queue>();
    parts.started_with = stored;
    keeper.emplace(parts);
  }

  void commit(group_id group, std::uint64_t time_ms) {
    const auto x
      = committed_run(group, stored[group] + 1, stored[group] + 1, time_ms);
    ++stored[group];
    ASSERT_TRUE(statement(*db, "INSERT INTO log(rec) VALUES (?)")
                  .bind(x.records[0].span())
                  .run());
    parts.queue->add(x);
  }

  /// Adds a row to the log that belongs to no replica.
  void add_row(const command::any& x) {
    byte_vector rec;
    ASSERT_EQ(command::encode(x, rec), errc::none);
    record::stamp(rec, record::peek(rec));
    ASSERT_TRUE(statement(*db, "INSERT INTO log(rec) VALUES (?)")
                  .bind(byte_span{rec})
                  .run());
  }

  void checkpoint() {
    for (group_id group = 0; group < 2; ++group)
      sql("UPDATE cut SET digest = 7, applied = "
          + std::to_string(stored[group])
          + " WHERE rep = " + std::to_string(group + 1));
  }

  void write(std::uint64_t now_ms, bool ends_segment = false) {
    const auto done = keeper->write({now_ms, ends_segment});
    ASSERT_TRUE(done) << done.error().context;
  }

  history_folder history() const {
    return keeper->history()->folder();
  }

  static std::vector<batch> batches_in(const history_folder& x) {
    std::vector<batch> res;
    std::optional<group_indexes> last;
    for (const auto number : x.segments()) {
      auto in = segment_reader::open(x.segment_path(number));
      EXPECT_EQ(in->header().after, last.value_or(in->header().after));
      while (auto one = *in->next())
        res.push_back(*one);
      last = in->last();
    }
    return res;
  }

  static std::string entries_in(const history_folder& x) {
    std::string res;
    for (const auto& one : batches_in(x))
      res += text_of_runs(one.runs) + (one.end == batch_end::gap ? "gap" : "");
    return res;
  }

  test::temp_folder data;
  std::optional<connection> db;
  group_indexes stored{1, 1};
  log_keeper::parts parts{{data.path()}, data / "backups/log", "uuid", {}};
  std::optional<log_keeper> keeper;
};

} // namespace

TEST_F(log_keeper_test, writes_nothing_while_the_node_is_idle) {
  commit(0, 1'100);
  checkpoint();
  write(70'000);
  const auto bytes = history().bytes();
  write(9'000'000);
  EXPECT_EQ(history().bytes(), bytes);
  EXPECT_EQ(batches_in(history()).back().digests,
            (std::vector<state_digest>{{0, 2, 7}}));
  EXPECT_TRUE(parts.queue->is_all_settled());
}

TEST_F(log_keeper_test, reads_the_entries_that_a_crash_has_left_in_the_store) {
  const auto before = history();
  commit(0, 1'100);
  write(2'000);
  commit(1, 2'100);
  commit(0, 2'200);
  checkpoint();
  start();
  commit(1, 8'000);
  write(9'000);
  EXPECT_EQ(history().id(), before.id());
  EXPECT_EQ(entries_in(before), "0:2-2@1100 1:2-2@2100 0:3-3@2200 1:3-3@8000 ");
  EXPECT_TRUE(keeper->take_unsaved_since_ms());
}

TEST_F(log_keeper_test, continues_after_a_crash_at_each_byte_of_a_write) {
  commit(0, 1'100);
  write(2'000);
  const auto folder = history();
  const auto durable = keeper->history()->bytes();
  commit(1, 2'100);
  checkpoint();
  write(3'000);
  const auto whole = keeper->history()->bytes();
  std::filesystem::copy_file(folder.segment_path(1), data / "whole");
  for (auto size = durable; size <= whole; ++size) {
    std::filesystem::remove(folder.segment_path(2));
    std::filesystem::copy_file(
      data / "whole", folder.segment_path(1),
      std::filesystem::copy_options::overwrite_existing);
    std::filesystem::resize_file(folder.segment_path(1), size);
    start();
    write(9'000);
    ASSERT_EQ(entries_in(folder), "0:2-2@1100 1:2-2@2100 ") << size;
  }
}

TEST_F(log_keeper_test, ends_the_history_if_a_missing_entry_is_erased) {
  const auto before = history();
  commit(0, 1'100);
  checkpoint();
  sql("DELETE FROM log");
  start();
  write(2'000);
  commit(0, 2'100);
  write(3'000);
  EXPECT_EQ(entries_in(before), "gap");
  EXPECT_EQ(entries_in(history()), "0:3-3@2100 ");
}

TEST_F(log_keeper_test, notices_a_snapshot_without_a_later_entry) {
  const auto before = history();
  stored[1] = 50;
  checkpoint();
  write(2'000);
  EXPECT_EQ(entries_in(before), "gap");
  EXPECT_EQ(keeper->history()->last(), stored);
}

TEST_F(log_keeper_test, ends_the_history_if_the_clock_was_far_ahead) {
  const auto before = history();
  commit(0, 900'000);
  write(900'000);
  commit(0, 2'000);
  write(2'000);
  EXPECT_EQ(entries_in(before), "0:2-2@900000 gap");
  EXPECT_EQ(keeper->history()->last_ms(), 2'000U);
}

TEST_F(log_keeper_test, never_appends_to_the_history_of_another_store) {
  const std::function<void()> changes[]{
    [this] { parts.data_uuid = "restored"; },
    [this] { parts.note.copied_ms = 5; },
    [this] { --stored[0]; }, // An older disk image.
  };
  for (const auto& change : changes) {
    const auto before = history();
    commit(0, 1'100);
    write(2'000);
    const auto entries = entries_in(before);
    change();
    start();
    commit(0, 2'100);
    write(3'000);
    EXPECT_NE(history().id(), before.id());
    EXPECT_EQ(entries_in(before), entries);
  }
}

TEST_F(log_keeper_test, does_not_supersede_entries_that_the_store_has_lost) {
  const auto longer = history();
  commit(0, 1'100);
  write(2'000);
  --stored[0];
  start();
  write(3'000);
  const std::vector<earlier_history> expected{{longer.id(), {}}};
  EXPECT_EQ(keeper->history()->segment().descent.earlier, expected);
}

TEST_F(log_keeper_test, counts_the_messages_in_a_short_and_in_a_long_log) {
  add_row(command::append_message{});
  add_row(command::user_put{"ann", {}});
  for (std::uint64_t messages = 1; messages <= 32'768; messages *= 2) {
    EXPECT_EQ(*estimate_messages(*db), messages);
    sql("INSERT INTO log(rec) SELECT rec FROM log ORDER BY pos");
  }
}

TEST_F(log_keeper_test, names_its_predecessor_and_where_that_has_ended) {
  const auto first = history();
  add_row(command::append_message{});
  commit(0, 900'000);
  write(900'000);
  checkpoint();
  write(2'000);
  const earlier_history ended{first.id(), {1, first.bytes()}};
  EXPECT_EQ(keeper->history()->segment().descent,
            (history_descent{first.id(), 3, {ended}}));
  EXPECT_EQ(keeper->history()->tally()->messages, 1U);
  const restore_note note{{"00000000000000aa", 0, {}, {"uuid"}}, 5};
  ASSERT_TRUE(note.write(data.path(), parts.data_uuid = "restored"));
  start();
  write(3'000, true);
  start();
  write(4'000);
  const auto descent = keeper->history()->segment().descent;
  EXPECT_EQ(descent.predecessor, note.descent.predecessor);
  EXPECT_EQ(descent.ancestors, note.descent.ancestors);
  EXPECT_EQ(descent.earlier.size(), 2U);
  EXPECT_EQ(restore_note::read(data.path(), "another").restored_ms, 0U);
}

TEST_F(log_keeper_test, records_the_absence_of_a_member_over_restarts) {
  parts.is_single_node = false;
  commit(0, 1'100);
  ASSERT_TRUE(keeper->write({.now_ms = 2'000, .cluster = 7}));
  for (const std::uint64_t time : {8'000U, 9'000U}) {
    start();
    commit(0, time);
    ASSERT_TRUE(keeper->write({.now_ms = time, .absences = {{0}}}));
  }
  EXPECT_TRUE(batches_in(history()).back().tally->absence_at(9'500));
  ASSERT_TRUE(keeper->write({.now_ms = 9'900, .absences = {{0, 9'400}}}));
  const auto last = *batches_in(history()).back().tally;
  EXPECT_EQ(last.absences, (std::vector<absence>{{2'000, 9'400}}));
  EXPECT_EQ(last.cluster, 7U);
  EXPECT_EQ(last.position, position_of(stored));
}

TEST_F(log_keeper_test, leaves_a_history_to_the_node_that_is_writing_it) {
  log_keeper image{parts};
  EXPECT_FALSE(has_other_writer(parts.log_folder, history().id()));
  ASSERT_TRUE(image.write({2'000}));
  EXPECT_NE(image.history()->folder().id(), history().id());
  EXPECT_TRUE(has_other_writer(parts.log_folder, history().id()));
  EXPECT_TRUE(remove_log(parts.log_folder));
  EXPECT_EQ(histories_in(parts.log_folder).size(), 2U);
}

TEST_F(log_keeper_test, notices_that_its_folder_was_deleted) {
  const auto before = history();
  std::filesystem::remove_all(data / "backups");
  write(2'000);
  EXPECT_NE(history().id(), before.id());
  EXPECT_EQ(history().segments().size(), 1U);
}

TEST_F(log_keeper_test, catches_up_after_a_time_without_space) {
  const auto before = history();
  commit(0, 1'100);
  keeper->skip();
  EXPECT_TRUE(parts.queue->is_all_settled());
  commit(0, 5'000);
  write(6'000);
  EXPECT_EQ(entries_in(before), "0:2-2@1100 0:3-3@5000 ");
}

TEST_F(log_keeper_test, prunes_only_what_no_base_needs) {
  const auto old = history();
  parts.data_uuid = "restored";
  start();
  for (std::uint64_t time = 2'000; time < 6'000; time += 1'000) {
    commit(0, time);
    write(time, true);
  }
  const auto own = history().id();
  const auto prune = [&](const std::vector<log_start>& bases, int grace = 0) {
    EXPECT_TRUE(
      prune_log(parts.log_folder, bases, own, std::chrono::seconds{grace}));
    return history().segments();
  };
  using numbers = std::vector<std::uint64_t>;
  EXPECT_EQ(prune({}, 3'600), (numbers{1, 2, 3, 4}));
  EXPECT_EQ(prune({{own, 3}, {own, 2}, {old.id(), 1}}), (numbers{2, 3, 4}));
  EXPECT_EQ(old.segments(), numbers{1});
  EXPECT_EQ(prune({{}}), numbers{4});
  EXPECT_FALSE(std::filesystem::exists(old.path()));
}

TEST_F(log_keeper_test, keeps_a_file_that_is_erased_right_after_its_arrival) {
  const auto part = std::string(32, 'a');
  const auto key = part + '/' + part + '/' + part;
  const auto path = data / ("files/" + key);
  ASSERT_TRUE(make_folders_for(path));
  std::ofstream{path} << "a picture";
  const auto unsaved = [&] {
    std::string res;
    EXPECT_TRUE(each_unsaved_key(data / "files", history(), 0,
                                 [&res](const std::string& x) {
                                   res += x;
                                   return result<void>{};
                                 }));
    return res;
  };
  EXPECT_EQ(unsaved(), key);
  const auto staged = stage_file(data / "files", key, history(), {}, {});
  ASSERT_TRUE(keeper->write({.now_ms = 2'000, .files = {**staged}}));
  EXPECT_EQ(unsaved(), "");
  std::filesystem::remove(path);
  const auto sum = *read_summed(history().files_folder(1) + '/' + key, {});
  EXPECT_EQ(batches_in(history()).back().files,
            (std::vector<saved_file>{{key, 9, sum.crc}}));
  EXPECT_FALSE(*stage_file(data / "files", key, history(), {}, {}));
}

} // namespace jindou::storage::backup_log
