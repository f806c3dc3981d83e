#pragma once

#include "messages/wire/frame.hpp"
#include "storage/chat/history/retention/eraser.hpp"
#include "storage/chat/history/retention/group_retention.hpp"
#include "storage/state/reads/state_views.hpp"
#include "tests/support/memory_tables.hpp"
#include "tests/support/sim_vfs.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

/// A leader and an in-memory follower that writes no state checkpoints. Both
/// must get the same result for every command.
struct retention_world {
  explicit retention_world(std::uint64_t seed = 1) : disk(seed) {
    node.use(disk.vfs());
    node.tables.damage = std::make_shared<damage_list>();
    EXPECT_EQ(node.open(), "");
    follower.emplace(node.start().cut, duplicate_window{});
  }

  command::applied run(const command::any& x) {
    node.make.head().log_time = terms.now;
    auto rec = node.make(x);
    auto res = node.run(rec);
    follower->keep(node.last_at, rec);
    std::vector<slot_id> changed;
    EXPECT_EQ(*apply(*follower, rec, node.last_at, changed), res);
    return res;
  }

  void raise_level() {
    const auto level = node.make.newest_level();
    node.run(level);
    std::vector<slot_id> changed;
    ASSERT_TRUE(apply(*follower, level, node.last_at, changed));
  }

  command::applied send(const std::string& to, int number,
                        std::uint32_t expire = 0) {
    auto name = std::to_string(number);
    auto payload = "text of " + to + std::string(500, '.');
    auto x = node.group_message(to, name, payload, expire);
    x.put_details({details});
    return run(x);
  }

  /// Sends a stream message with the `client_msg_no` "same" to the channel "a",
  /// and adds an event to its stream.
  void send_streamed(const char* from, std::uint32_t expire = 0) {
    command::append_message x;
    x.channel_type = 2;
    x.channel_id = "a";
    x.from_uid = from;
    x.client_msg_no = "same";
    x.setting = wire::setting::stream;
    x.expire = expire;
    run(x);
    stream("a", "same");
  }

  /// Sends the messages `first` to `last` to the channels "a" and "b". The
  /// clock advances by one second after each pair.
  void fill(int first, int last) {
    for (int i = first; i <= last; ++i, terms.now += 1'000)
      for (const auto* to : {"a", "b"})
        send(to, i);
  }

  void policy(const char* id, retention_policy x) {
    run(command::control_put{policy_name({2, id}), policy_value(x)});
  }

  void purge(const char* id) {
    run(command::messages_hide{{2, id}, 0, {}});
  }

  void stream(const char* id, const char* number) {
    command::event_put x;
    x.channel = {2, id};
    x.client_msg_no = x.event.key = x.event.event_id = number;
    run(x);
  }

  /// Lets the eraser make one full pass that deletes the log rows of removed
  /// messages. Returns true if all of its steps were written.
  bool erase() {
    auto db = connection::open({.path = node.tables.path, .vfs = disk.vfs()});
    if (!db)
      return false;
    eraser rows{*db, node.tables.damage.get()};
    for (rows.begin(); rows.busy();) {
      auto step = rows.step(16 << 10);
      if (!step || !node.drv.store->flush({nullptr, &step->change, {}, {}}))
        return false;
    }
    return true;
  }

  /// Compacts the journal, erases rows and runs one round of retention. Returns
  /// the number of commands that retention proposed.
  int round() {
    node.compact();
    EXPECT_TRUE(!erases || erase());
    return round_without_compaction();
  }

  int round_without_compaction() {
    stored_history store{node.connect()};
    EXPECT_TRUE(work.look(store, terms, true));
    auto res = 0;
    while (work.busy()) {
      auto step = *work.step(store, terms);
      EXPECT_LE(step.rows, removed_rows_max);
      for (const auto& x : step.commands) {
        EXPECT_EQ(run(x).error, errc::none);
        ++res;
      }
    }
    return res;
  }

  void settle() {
    auto rounds = 0;
    for (auto quiet = 0; quiet < 2; quiet = round() == 0 ? quiet + 1 : 0)
      ASSERT_LT(++rounds, 20) << "it never comes to rest";
  }

  std::int64_t count(const std::string& of) const {
    return *node.connect().number("SELECT count(*) FROM " + of);
  }

  std::int64_t on_disk(const std::string& id) const {
    return count("log WHERE instr(rec, CAST('text of " + id + "' AS BLOB))");
  }

  read_rows_ptr rows_of(history_range range) {
    auto request = std::make_shared<history_request>();
    request->range = std::move(range);
    return *resolve(request, node.replica());
  }

  std::size_t shown(const char* id) {
    return rows_of({{2, id}, 1, 0, 1'000})->seqs.size();
  }

  /// Sends 300 messages to the channel "a" and lets all but 1, 101 and 201
  /// expire.
  void leave_three() {
    terms.expire = true;
    for (int i = 1; i <= 300; ++i)
      send("a", i, i % 100 == 1 ? 0 : 1);
    terms.now += 1'000;
    settle();
  }

  test::sim_disk disk;
  test::sim_vfs_ptr vfs = test::register_vfs(disk);
  test::member_store node;
  std::optional<memory_tables> follower;
  retention_terms terms{1'700'000'000'000, index_max};
  group_retention work{1};
  bool erases = true;
  /// The `detail_flags` of the next messages.
  std::uint16_t details = 0;
};

} // namespace jindou::storage
