#include "storage/chat/history/retention/eraser.hpp"
#include "storage/log/log_store.hpp"
#include "storage/log/readers/reader.hpp"
#include "storage/snapshots/snapshot_sender.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "storage/state/reads/entry_lookup.hpp"
#include "tests/simulation/nodes/node_store.hpp"
#include "tests/simulation/report.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/support/sim_vfs.hpp"
#include "tests/support/state_store.hpp"
#include "tests/support/temp_folder.hpp"

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace jindou::sim::nodes {

namespace {

class sqlite_store final : public node_store {
public:
  sqlite_store(timeline& time, node_id node, const std::string& uuid)
      : time_(time), disk_(time.chance.between(0, never)) {
    options_.dir = folder_.path();
    options_.vfs = disk_.vfs();
    options_.data_uuid = uuid;
    test::edit config{options_.config};
    config->node.id = node;
    config->cluster.id = "simulated";
    config->cluster.groups = time.plan.groups - 1;
    for (const auto& x : configured_at(node, time.plan))
      config->cluster.members += (x.node == 1 ? "" : ",")
                                 + std::to_string(x.node)
                                 + "@127.0.0.1:" + std::to_string(x.node);
    config->storage.reserve_bytes = config->storage.free_bytes_min = 0;
    // Make WAL checkpoints frequent, so that some failures happen during one.
    config->storage.checkpoint_bytes = 128 << 10;
  }

  storage::result<storage::start_report> open() override {
    inject_faults();
    storage::start_report res;
    auto log = storage::log_store::open(options_, res);
    if (!log)
      return log.error();
    log_.emplace(std::move(*log));
    auto states = storage::state_store::open(
      {.path = folder_ / "store.db",
       .vfs = options_.vfs,
       .dedupe = window_at(res.node_id, time_.plan),
       .salt = res.boot_id},
      res);
    if (!states)
      return states.error();
    states_ = std::move(*states);
    for (auto x : states_->all())
      if (auto done = x->load(); !done)
        return done.error();
    return res;
  }

  void close(bool power_lost) override {
    time_.mark("power lost in a write", disk_.off());
    if (power_lost)
      disk_.cut_power();
    sealed_.reset();
    quarantined_.clear();
    sender_.reset();
    reader_.reset();
    states_.reset();
    log_.reset();
    if (disk_.off())
      disk_.power_on();
    disarm();
  }

  storage::result<flush_result> write(const log_batch& batch) override {
    inject_faults();
    if (auto done = log_->checkpoint_if_due();
        !done && done.error().what != storage::fault::full)
      return done.error();
    if (time_.plan.nodes > 1 && time_.chance.percent(20))
      if (auto done = log_->delete_unused_rows(); !done)
        return done.error();
    if (time_.plan.revises && time_.chance.percent(10))
      if (auto done = erase(); !done)
        return done.error();
    const log_batch* batches[]{&batch};
    auto done = flush(batches);
    if (!done)
      return done.error();
    sealed_ = seal();
    return std::move(done->results.front());
  }

  storage::state& state_of(group_id group) override {
    return *states_->find(group);
  }

  storage::result<stored_entries>
  fetch(const cluster::group_fetch& x) override {
    if (!reader_) {
      auto opened = storage::reader::open(options_);
      if (!opened)
        return opened.error();
      reader_.emplace(std::move(*opened));
    }
    auto places = storage::locate_entries(*states_->find(x.group), x.need.first,
                                          x.need.last);
    if (!places)
      return places.error();
    storage::damage_list damage;
    return reader_->entries(*places, x.need.bytes, damage);
  }

  storage::result<void> quarantine(group_id group) override {
    if (auto done = flush({}); !done)
      return done.error();
    auto done = log_->set_aside(group);
    if (done)
      quarantined_.insert(group);
    return done;
  }

  storage::result<void> checkpoint(group_id group) override {
    auto done = flush({});
    auto x = states_->find(group);
    if (done && !quarantined_.contains(group) && x->changed()) {
      sealed_ = x->seal();
      done = flush({});
    }
    if (!done)
      return done.error();
    return {};
  }

  storage::result<void> keep_boot(std::uint64_t boot) override {
    storage::state_change note;
    note.what = storage::state_change::kind::note;
    note.puts.push_back(
      {storage::table::store_meta,
       {std::string{"boot_id"}, static_cast<std::int64_t>(boot)}});
    storage::write_batch all;
    all.cut = &note;
    if (auto done = log_->flush(all); !done)
      return done.error();
    return {};
  }

  storage::result<snapshot_chunk> read(const snapshot_read& x) override {
    inject_faults();
    // A real applier writes a state checkpoint after some time, even if idle.
    if (x.cursor == 0 && time_.chance.percent(70))
      if (auto done = checkpoint(x.group); !done)
        return done.error();
    if (!sender_) {
      auto opened = storage::snapshot_sender::open(
        {.path = folder_ / "store.db", .vfs = options_.vfs});
      if (!opened)
        return opened.error();
      sender_ = *std::move(opened);
    }
    return sender_->read(x);
  }

  void end_transfer(std::uint64_t transfer) override {
    if (sender_)
      sender_->close(transfer);
  }

  storage::result<void> write_chunk(const snapshot_write& x) override {
    inject_faults();
    return log_->write_snapshot(x);
  }

  storage::result<storage::replica_start>
  install(const snapshot_install& x) override {
    inject_faults();
    auto done = log_->install_snapshot(x);
    if (!done)
      return done.error();
    if (sealed_ && sealed_->group == x.group)
      sealed_.reset();
    quarantined_.erase(x.group);
    states_->put(done->start);
    if (auto loaded = states_->find(x.group)->load(); !loaded)
      return loaded.error();
    return std::move(done->start);
  }

  void discard(group_id group) override {
    log_->discard_snapshot(group);
  }

  bool corrupt_last_record() override {
    auto db = storage::connection::open(
      {.path = folder_ / "store.db", .vfs = options_.vfs});
    return db
           && db->run("UPDATE log SET rec = CAST(rec || x'00' AS BLOB) "
                      "WHERE pos = (SELECT max(pos) FROM log)");
  }

private:
  /// Runs one whole sweep of the eraser.
  storage::result<void> erase() {
    auto db = storage::connection::open(
      {.path = folder_ / "store.db", .vfs = options_.vfs, .read_only = true});
    if (!db)
      return db.error();
    storage::eraser rows{*db, nullptr};
    std::size_t erased = 0;
    for (rows.begin(); rows.busy();) {
      auto step = rows.step(16 << 10);
      if (!step)
        return step.error();
      if (step->change.drops.empty())
        continue;
      if (auto done = log_->flush({nullptr, &step->change, {}, {}}); !done)
        return done.error();
      erased += step->rows;
    }
    time_.mark("rows erased", erased != 0);
    return erased != 0 ? expect_no_old_payload(*db) : storage::result<void>{};
  }

  /// Checks the trimmed part of each log. It may hold only the rows of messages
  /// that have no revision.
  static storage::result<void> expect_no_old_payload(storage::connection& db) {
    storage::statement rows{db, "SELECT rec FROM log"};
    storage::statement is_old{
      db, "SELECT 1 FROM cut JOIN replica USING(rep) WHERE state = 1 AND "
          "rep = ?1 AND keep_from >= ?2 AND (?3 OR EXISTS (SELECT 1 FROM "
          "revision WHERE k >> 26 = ?1 AND entry = ?2))"};
    return rows.each([&]() -> storage::result<void> {
      auto head = record::read(rows.blob(0));
      if (!head)
        return {};
      auto is_message = static_cast<bool>(command::decode_append(rows.blob(0)));
      auto found = is_old.bind(head->rep, head->index, !is_message).step();
      is_old.reset();
      if (!found)
        return found.error();
      require(!*found, "V14: a sweep leaves no old payload in a trimmed log");
      return {};
    });
  }

  /// Writes `batches` together with the prepared checkpoint or compaction step.
  storage::result<storage::flush_report>
  flush(std::span<const log_batch* const> batches) {
    storage::write_batch all;
    all.batches = batches;
    if (sealed_)
      (sealed_->what == storage::state_change::kind::cut ? all.cut : all.fold)
        = &*sealed_;
    auto done = log_->flush(all);
    if (done && sealed_) {
      states_->find(sealed_->group)->done(sealed_->what);
      sealed_.reset();
    }
    return done;
  }

  /// At random, prepares a state checkpoint or a step of journal compaction.
  /// The next flush writes it.
  std::optional<storage::state_change> seal() {
    auto x = states_->find(
      static_cast<group_id>(time_.chance.between(0, 3ULL * time_.plan.groups)));
    if (x == nullptr || quarantined_.contains(x->group()))
      return {};
    if (x->changed() && time_.chance.percent(70))
      return x->seal();
    if (!x->is_folding() && x->needs_fold())
      x->begin_fold();
    if (!x->is_folding())
      return {};
    time_.mark("journal folded");
    return x->next_fold_step();
  }

  void inject_faults() {
    disk_.quota(time_.now() < full_until ? std::optional{disk_.used()}
                                         : std::nullopt);
    if (!failing)
      return disarm();
    if (std::exchange(armed_, true))
      return;
    auto& chance = time_.chance;
    auto file
      = chance.percent(50) ? test::file_kind::wal : test::file_kind::main;
    if (chance.percent(40))
      disk_.cut_after(chance.between(1, 20));
    else if (chance.percent(60))
      disk_.fail(file, test::disk_op::sync, 1);
    else
      disk_.fail(
        file, chance.percent(70) ? test::disk_op::write : test::disk_op::read,
        chance.between(1, 5));
  }

  void disarm() {
    armed_ = false;
    disk_.cut_after(never);
    disk_.fail(test::file_kind::main, test::disk_op::sync, never);
  }

  timeline& time_;
  test::sim_disk disk_;
  test::sim_vfs_ptr vfs_ = test::register_vfs(disk_);
  // A real folder for the lock file and the marker file next to the database.
  test::temp_folder folder_;
  storage::store_options options_;
  std::optional<storage::log_store> log_;
  std::unique_ptr<storage::state_store> states_;
  std::optional<storage::reader> reader_;
  std::optional<storage::state_change> sealed_;
  std::unique_ptr<storage::snapshot_sender> sender_;
  std::set<group_id> quarantined_;
  bool armed_ = false;
};

} // namespace

std::unique_ptr<node_store> make_sqlite_store(timeline& time, node_id node,
                                              const std::string& uuid) {
  return std::make_unique<sqlite_store>(time, node, uuid);
}

} // namespace jindou::sim::nodes
