#pragma once

#include "storage/snapshots/replica_tables.hpp"
#include "storage/snapshots/snapshot_sender.hpp"
#include "storage/state/formats/expired_seqs.hpp"
#include "tests/support/sim_vfs.hpp"
#include "tests/support/twin_driver.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <fstream>
#include <iterator>
#include <sstream>

namespace jindou::test {

using chunk_list = std::vector<shared_bytes>;

/// A member's store on a simulated disk that sends and receives snapshots of
/// group 1.
class snapshot_store : public member_store {
public:
  /// The id of each installed replica.
  static constexpr raft::replica_id new_id = 7;

  explicit snapshot_store(node_id node, std::uint64_t seed = 1)
      : member_store(node), disk(seed) {
    use(disk.vfs());
    drv.options.any_owner = true;
  }

  ~snapshot_store() {
    close();
  }

  /// Copies the store files in `dir` to the simulated disk.
  void load_files(const std::string& dir) {
    for (auto [name, kind] : {std::pair{"/store.db", file_kind::main},
                              std::pair{"/store.db-wal", file_kind::wal}}) {
      std::ifstream in{dir + name, std::ios::binary};
      const std::string bytes{std::istreambuf_iterator<char>{in}, {}};
      auto to = disk.open(folder.path() + name, kind, true);
      if (!bytes.empty())
        disk.write(*to, 0, std::as_bytes(std::span{bytes}));
      disk.sync(*to);
    }
  }

  /// Opens the store and applies a membership entry.
  void found() {
    ASSERT_EQ(open(), "");
    const raft::membership all{
      2, {{new_id, 2}, {8, 3}, {start().row.replica_id, 1}}};
    run(make.other(record::kind::membership, encode(all)));
  }

  void add_messages(int count) {
    for (int i = 0; i < count; ++i)
      run(message("n" + std::to_string(make.head().index)));
  }

  std::unique_ptr<storage::snapshot_sender> sender() const {
    return *storage::snapshot_sender::open({tables.path, tables.vfs});
  }

  /// Returns all chunks of a snapshot.
  chunk_list chunks(std::size_t bytes = 4'096, group_id group = 1) const {
    chunk_list res;
    auto from = sender();
    for (snapshot_read x{1, group, 0, bytes}; res.empty() || x.cursor != 0;) {
      auto chunk = from->read(x);
      EXPECT_TRUE(chunk) << chunk.error().context;
      if (!chunk)
        break;
      res.push_back(chunk->bytes);
      x.cursor = chunk->next;
    }
    return res;
  }

  storage::result<void> write(const chunk_list& all, group_id group = 1) {
    for (const auto& x : all)
      if (auto done = drv.store->write_snapshot({group, &x == all.data(), x});
          !done)
        return done;
    return {};
  }

  /// Writes and installs a snapshot, and switches to the new replica.
  storage::result<void> install(const chunk_list& all) {
    if (auto done = write(all); !done)
      return done;
    auto done = drv.store->install_snapshot({1, new_id, {5, 8}});
    if (!done)
      return done.error();
    installed = *done;
    state().put(done->start);
    return replica().load();
  }

  storage::result<void> clean() {
    for (;;) {
      auto more = drv.store->delete_unused_rows();
      if (!more || !*more)
        return more ? storage::result<void>{} : more.error();
    }
  }

  std::int64_t number(const std::string& sql) const {
    return *connect().number(sql);
  }

  /// Returns the number of rows that belong to no replica.
  std::int64_t stray_rows() const {
    auto res = number("SELECT count(*) FROM log WHERE substr(hex(rec), 5, 2) "
                      "NOT IN (SELECT printf('%02X', rep) FROM replica)")
               + number("SELECT count(*) FROM store_meta WHERE name LIKE "
                        "'unused %'");
    for (const auto& x : storage::replica_tables()) {
      const auto& shape = storage::schema::shape_of(x.name);
      if (shape.since > number("PRAGMA user_version"))
        continue;
      res += number("SELECT count(*) FROM " + shape.name + " WHERE "
                    + std::string{shape.columns[0].name} + " >> "
                    + std::to_string(x.shift)
                    + " NOT IN (SELECT rep FROM replica)");
    }
    return res;
  }

  sim_disk disk;
  storage::installed_replica installed;

private:
  sim_vfs_ptr vfs_ = register_vfs(disk);
};

/// Prints everything that a replica can tell about the names of
/// `random_commands`, without the values that differ between nodes.
class replica_printer {
public:
  explicit replica_printer(storage::replica_store& of) : of_(of) {
    auto mark = of.mark();
    mark.rep = 0;
    mark.log_block = {};
    mark.cut_no = mark.dd_first = mark.dd_next = 0;
    row(mark);
    for (storage::chan_t no = 1; no < mark.next_chan; ++no)
      channel(**of.channels().find(no));
    for (auto index = mark.keep_from + 1; index <= mark.applied; ++index)
      entry(index);
    for (const auto& uid : uids())
      user(uid);
    auto control = *control_values_with(of.rows(), "");
    for (const auto& [name, x] : control)
      out_ << name << '=' << x << '\n';
  }

  std::string text() const {
    return out_.str();
  }

private:
  static std::vector<std::string> uids() {
    std::vector<std::string> res{"x"};
    for (int i = 0; i < 12; ++i)
      res.push_back("u" + std::to_string(i));
    return res;
  }

  template <class Row>
  void row(const Row& x) {
    Row::columns(x, [this](const storage::column&, const auto& field) {
      out_ << text_of(storage::stored_value(field)) << ' ';
    });
    out_ << '\n';
  }

  static std::string text_of(const storage::value& x) {
    if (const auto* number = std::get_if<std::int64_t>(&x))
      return std::to_string(*number);
    if (const auto* bytes = std::get_if<byte_vector>(&x))
      return std::to_string(record::crc32c(*bytes));
    return std::get<std::string>(x);
  }

  void record_at(position pos) {
    auto head = record::read(*of_.channels().record_at(pos));
    out_ << (head ? head->crc : 0) << ' ';
  }

  void entry(raft::log_index index) {
    auto block = of_.log_block_of(index);
    auto i = static_cast<unsigned>((index - 1) % 64);
    if (block && block->hint(i) == 0)
      record_at(block->at(i));
  }

  void revision(storage::chan_t chan_no, const storage::revision_row& x) {
    row(x);
    for (const auto* id : {"r0", "r1", "r2", "r3"})
      if (auto request
          = *of_.rows().find<storage::edit_request_row>(chan_no, x.seq, id))
        row(*request);
  }

  void channel(storage::channel& x) {
    row(x.row);
    storage::expired_seqs expired{of_.rows(), x.row};
    for (message_seq seq = x.row.removed_to + 1; seq <= x.head.last_seq; ++seq)
      if (auto revised
          = *of_.rows().find<storage::revision_row>(x.row.chan_no, seq))
        revision(x.row.chan_no, *revised);
      else if (!*expired.contains(seq))
        record_at(*of_.channels().locate(x, seq));
    for (const auto& uid : uids())
      row(*of_.channels().last_of(x, uid));
    for (int i = 0; i < 3; ++i) {
      auto list = static_cast<command::list>(i);
      auto members = *members_after(of_.rows(), x.row.chan_no, list, "", 99);
      for (const auto& member : members)
        row(storage::member_row{member});
      auto streams = *streams_of(of_.rows(), x.row.chan_no, std::to_string(i));
      for (const auto& stream : streams)
        row(storage::stream_row{stream, 0, ""});
    }
    for (message_id id = 5; id < 9; ++id)
      out_ << *imported_seq(of_.rows(), x.row.chan_no, id);
  }

  void user(const std::string& uid) {
    row(of_.rows().find<storage::user_row>(uid)->value_or(storage::user_row{}));
    for (std::uint8_t i = 0; i < 3; ++i) {
      row(of_.rows().find<storage::device_row>(uid, i)->value_or(
        storage::device_row{}));
      auto conversations = *conversations_after(of_.rows(), uid, i, {}, 99);
      for (const auto& x : conversations)
        row(x);
    }
  }

  storage::replica_store& of_;
  std::ostringstream out_;
};

inline std::string contents_of(member_store& x) {
  return replica_printer{x.replica()}.text();
}

} // namespace jindou::test
