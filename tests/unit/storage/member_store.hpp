#pragma once

#include "messages/raft/membership.hpp"
#include "storage/state/rules/apply.hpp"
#include "tests/support/large_pages.hpp"
#include "tests/support/state_store.hpp"
#include "tests/support/store_driver.hpp"
#include "tests/support/temp_folder.hpp"

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {

/// The log and state of one node with one data group. The test acts as the
/// group's leader.
class member_store {
public:
  static constexpr auto three = "1@127.0.0.1:1,2@127.0.0.1:2,3@127.0.0.1:3";

  /// Sets the options. The store is not opened until `open` is called.
  explicit member_store(node_id node = 1, const char* members = three) {
    edit(drv.options.config)->node.id = node;
    edit(drv.options.config)->cluster.id = "c";
    edit(drv.options.config)->cluster.groups = 1;
    edit(drv.options.config)->cluster.members = members;
    // Some tests count pages of this size.
    if (*members != '\0')
      drv.options.page_bytes = large_page_bytes;
    tables.path = folder / "store.db";
  }

  /// Opens the store as after a crash. Returns the error text or quarantine
  /// reason, or an empty string on success. Entries after the state checkpoint
  /// are not applied.
  std::string open() {
    close();
    auto log = storage::log_store::open(drv.options, drv.report);
    if (!log)
      return log.error().context;
    drv.store.emplace(*std::move(log));
    state_ = *storage::state_store::open(tables, drv.report);
    EXPECT_TRUE(!start().healthy() || replica().load());
    return start().quarantine_reason;
  }

  const storage::replica_start& start() const {
    return drv.start_of(group_);
  }

  storage::state_store& state() {
    return *state_;
  }

  storage::replica_store& replica() {
    return *state_->find(group_);
  }

  /// Writes a record to the log and applies it.
  command::applied run(const byte_vector& rec) {
    auto h = record::peek(rec);
    log_job job{
      group_, 0, {}, {}, {{h.index, h.term, h.kind, shared_bytes{rec}}}};
    drv.vote(job);
    last_at = drv.flush({job})->results.at(0).placed.at(0).first;
    std::vector<slot_id> changed;
    return *storage::apply(replica(), rec, last_at, changed);
  }

  void state_checkpoint() {
    EXPECT_TRUE(drv.flush_cut(replica().seal()));
    replica().done(storage::state_change::kind::cut);
  }

  /// Runs SQL on a separate connection, bypassing the open store.
  void sql(const std::string& text) const {
    EXPECT_TRUE(connect().run(text));
  }

  void damage(position pos) const {
    sql("UPDATE log SET rec = x'00' WHERE pos = " + std::to_string(pos));
  }

  /// Returns the next log entry as a message whose id equals its log index.
  byte_vector message(std::string_view number) {
    command::append_message x;
    x.client_msg_no = number;
    x.message_id = make.head().index + 1;
    x.channel_id = x.from_uid = x.payload = "x";
    return make(x);
  }

  /// Returns a message for the next log entry, to the group `to`. It refers to
  /// its arguments.
  command::append_message group_message(std::string_view to,
                                        std::string_view number,
                                        std::string_view payload,
                                        std::uint32_t expire) {
    command::append_message x;
    x.message_id = make.head().index;
    x.channel_type = 2;
    x.channel_id = to;
    x.client_msg_no = number;
    x.payload = payload;
    x.expire = expire;
    return x;
  }

  byte_vector window(duplicate_window x) {
    return make(*command::decode(record_of(x)));
  }

  /// Returns the next log entry as a membership entry that makes nodes 1 to 3
  /// voters, including this node.
  byte_vector bootstrap() {
    auto me = drv.report.node_id;
    auto id = start().row.replica_id;
    raft::membership all{
      make.head().index + 1,
      {{id, me}, {id + 1, me % 3 + 1}, {id + 2, (me + 1) % 3 + 1}}};
    return make.other(record::kind::membership, encode(all));
  }

  void compaction_step() {
    auto step = replica().next_fold_step();
    EXPECT_TRUE(drv.store->flush({nullptr, &step, {}, {}}));
    replica().done(step.what);
  }

  /// Writes a state checkpoint and then compacts the row journal, as a node
  /// does before it scans the tables.
  void save_to_tables() {
    state_checkpoint();
    for (auto& x = replica().row_journal(); !x.empty(); compaction_step())
      if (!x.active())
        x.begin_if_due(true);
  }

  /// Writes a state checkpoint and then compacts both journals.
  void compact() {
    save_to_tables();
    for (replica().begin_fold(); replica().is_folding();)
      compaction_step();
  }

  /// Makes the test lead another group than 1. Call it before `open`.
  void use_group(group_id group) {
    group_ = group;
    make = entry_maker{group};
  }

  /// Selects the SQLite VFS. Call it before `open`.
  void use(const std::string& vfs) {
    drv.options.vfs = tables.vfs = vfs;
  }

  storage::connection connect() const {
    return *storage::connection::open({.path = tables.path, .vfs = tables.vfs});
  }

  void close() {
    state_.reset();
    drv.store.reset();
  }

  temp_folder folder;
  store_driver drv{folder.path()};
  storage::state_options tables;
  entry_maker make;
  position last_at = 0;

private:
  group_id group_ = 1;
  std::unique_ptr<storage::state_store> state_;
};

/// Succeeds if `text` contains `words`.
inline testing::AssertionResult says(const std::string& text,
                                     const char* words) {
  return testing::AssertionResult{text.find(words) != std::string::npos}
         << text;
}

} // namespace jindou::test
