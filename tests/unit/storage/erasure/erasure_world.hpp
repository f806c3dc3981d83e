#pragma once

#include "storage/chat/history/retention/eraser.hpp"
#include "storage/chat/history/retention/group_retention.hpp"
#include "storage/schema/page_size.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>
#include <string>

namespace jindou::test {

/// A leader with its store in real files, so that tests can search their bytes.
struct erasure_world {
  explicit erasure_world(std::uint32_t page_bytes = storage::small_page_bytes) {
    node.drv.options.page_bytes = page_bytes;
    node.tables.damage = std::make_shared<storage::damage_list>();
    EXPECT_EQ(node.open(), "");
  }

  command::applied run(const command::any& x) {
    return node.run(node.make(x));
  }

  void raise_level() {
    node.run(node.make.newest_level());
  }

  void begin_at_level(feature_level x) {
    node.run(node.make.level(x));
  }

  /// Returns the next entry. Its payload begins with "<`to``number`>".
  byte_vector message(const std::string& to, int number,
                      std::uint32_t expire = 0) {
    auto name = std::to_string(number);
    auto payload = "<" + to + name + ">" + std::string(500, '.');
    return node.make(node.group_message(to, name, payload, expire));
  }

  command::applied send(const std::string& to, int number,
                        std::uint32_t expire = 0) {
    return node.run(message(to, number, expire));
  }

  /// Sends the messages `first` to `last` to the channels "a" and "b".
  void fill(int first, int last) {
    for (int i = first; i <= last; ++i)
      for (const auto* to : {"a", "b"})
        send(to, i);
  }

  /// Hides the messages of a channel up to `to`, or all of them.
  void hide(const char* id, std::uint32_t to = 0) {
    run(command::messages_hide{{2, id}, to, {}});
  }

  void sweep() {
    auto db = node.connect();
    storage::eraser rows{db, node.tables.damage.get()};
    for (rows.begin(); rows.busy();) {
      auto step = rows.step(16 << 10);
      ASSERT_TRUE(step);
      if (step->change.drops.empty() && step->change.puts.empty())
        continue;
      ASSERT_TRUE(node.drv.store->flush({nullptr, &step->change, {}, {}}));
    }
  }

  /// Runs one round of retention. Returns true if it has proposed nothing.
  bool retain() {
    node.compact();
    storage::stored_history store{node.connect()};
    EXPECT_TRUE(work.look(store, terms, true));
    auto before = node.make.head().index;
    while (work.busy()) {
      auto step = *work.step(store, terms);
      for (const auto& x : step.commands)
        EXPECT_EQ(run(x).error, errc::none);
    }
    return before == node.make.head().index;
  }

  /// Runs retention until it has no more work.
  void remove() {
    auto rounds = 0;
    for (auto quiet = 0; quiet < 2; quiet = retain() ? quiet + 1 : 0)
      ASSERT_LT(++rounds, 20);
  }

  /// Removes and erases everything that is due.
  void erase() {
    remove();
    sweep();
    EXPECT_TRUE(*node.drv.store->checkpoint_erased());
  }

  std::string file(const char* name) const {
    std::ostringstream res;
    res << std::ifstream{node.folder / name, std::ios::binary}.rdbuf();
    return res.str();
  }

  bool files_hold(std::string_view text) const {
    return (file("store.db") + file("store.db-wal")).find(text)
           != std::string::npos;
  }

  std::int64_t count(const std::string& of) const {
    return *node.connect().number("SELECT count(*) FROM " + of);
  }

  std::int64_t rows_with(const std::string& text) const {
    return count("log WHERE instr(rec, CAST('" + text + "' AS BLOB))");
  }

  member_store node;
  storage::retention_terms terms{1'700'000'000'000, storage::index_max};
  storage::group_retention work{1};
};

} // namespace jindou::test
