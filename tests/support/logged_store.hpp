#pragma once

#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/log/log_folder.hpp"
#include "storage/backup/log/log_format.hpp"
#include "storage/state/rules/apply.hpp"
#include "tests/support/state_store.hpp"
#include "tests/support/store_driver.hpp"
#include "tests/support/temp_folder.hpp"

#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {

inline void append_to_file(const std::string& path, byte_span bytes) {
  std::ofstream{path, std::ios::app | std::ios::binary} << as_text(bytes);
}

/// A real store with the Raft groups 0 to 2, its bases and its backup log. The
/// test acts as the node, and sets the time.
class logged_store {
public:
  static constexpr auto history_id = "00000000000000aa";

  /// With `members`, the store is that of a new cluster member.
  explicit logged_store(const char* members = "") {
    edit(drv.options.config)->cluster.id = "c";
    edit(drv.options.config)->cluster.groups = 2;
    edit(drv.options.config)->cluster.members = members;
    drv.open();
    storage::state_options tables;
    tables.path = data / "store.db";
    state_ = *storage::state_store::open(tables, drv.report);
    for (auto* x : state_->all())
      EXPECT_TRUE(x->load());
    std::filesystem::create_directories(history.path());
    begin_segment();
  }

  storage::replica_store& replica(group_id group) {
    return *state_->find(group);
  }

  byte_vector message(group_id group, const std::string& payload,
                      const std::string& channel = "g") {
    command::append_message x;
    x.message_id = ++last_id_;
    x.channel_type = channel_type::group;
    x.channel_id = channel;
    x.from_uid = "u";
    x.payload = payload;
    return drv.maker(group)(x);
  }

  /// Writes an entry to the store. It replaces those from its index on.
  position write(const byte_vector& rec) {
    const auto h = record::peek(rec);
    log_job job{
      h.group, 0, {}, {}, {{h.index, h.term, h.kind, shared_bytes{rec}}}};
    if (h.index <= std::exchange(written_[h.group], h.index))
      job.cut_from = h.index;
    drv.vote(job);
    return drv.flush({job})->results.at(0).placed.at(0).first;
  }

  /// Applies an entry at `pos`, and adds it to the next batch.
  void commit(const byte_vector& rec, position pos) {
    const auto h = record::peek(rec);
    std::vector<slot_id> changed;
    EXPECT_TRUE(storage::apply(replica(h.group), rec, pos, changed));
    next.runs.push_back({h.group, h.index, now_ms, {shared_bytes{rec}}});
  }

  void commit(const byte_vector& rec) {
    commit(rec, write(rec));
  }

  /// Stores a message one second later.
  void say(group_id group, const std::string& payload) {
    now_ms += 1'000;
    commit(message(group, payload));
  }

  void state_checkpoint(group_id group) {
    EXPECT_TRUE(drv.flush_cut(replica(group).seal()));
    replica(group).done(storage::state_change::kind::cut);
  }

  storage::backup_log::state_digest digest(group_id group) {
    return {group, replica(group).mark().applied, replica(group).mark().digest};
  }

  /// Appends `next` to the open segment.
  void end_batch() {
    const auto path = history.segment_path(header_.number);
    if (!std::filesystem::exists(path)) {
      append_to_file(path, as_bytes(storage::backup_log::segment_magic));
      append_to_file(path, frame_of(header_));
    }
    next.time_ms = now_ms;
    EXPECT_TRUE(advance(logged_, next));
    append_to_file(path, frame_of(std::exchange(next, {})));
  }

  /// Returns the number of the segment that gets the next batch.
  std::uint64_t begin_segment() {
    if (!next.runs.empty())
      end_batch();
    const auto all = history.segments();
    header_ = {history_id, all.empty() ? 1 : all.back() + 1,
               drv.report.data_uuid, now_ms, logged_};
    return header_.number;
  }

  /// Makes a scheduled backup, and returns its folder.
  std::string make_base() {
    return make_base({history_id, begin_segment()});
  }

  std::string make_base(const storage::log_start& log) {
    const auto dir = backups / ("node-1-" + std::to_string(now_ms) + "Z");
    EXPECT_TRUE(storage::make_copy_folder(dir));
    {
      auto copy = *drv.store->copy_to(storage::copy_store_path(dir));
      EXPECT_TRUE(*copy.step(1 << 20));
    }
    EXPECT_TRUE(storage::seal_copy(
      dir, now_ms, [](auto, auto) { return true; }, {}, log));
    return dir;
  }

  temp_folder data;
  temp_folder backups;
  store_driver drv{data.path()};
  const std::string log_dir
    = storage::backup_log::log_folder(backups.path(), 1);
  const storage::backup_log::history_folder history{log_dir, history_id};
  std::uint64_t now_ms = 1'000'000;
  storage::backup_log::batch next;

private:
  std::unique_ptr<storage::state_store> state_;
  storage::backup_log::segment_header header_;
  storage::backup_log::group_indexes written_{1, 1, 1};
  storage::backup_log::group_indexes logged_{1, 1, 1};
  message_id last_id_ = 0;
};

} // namespace jindou::test
