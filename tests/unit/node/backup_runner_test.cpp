#include "apps/node/backup/backup_runner.hpp"
#include "apps/node/backup/file_backups.hpp"
#include "tests/support/caught_lines.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <thread>

namespace jindou::app {

namespace {

/// A backup needs only the barrier of the node.
class barrier_only_port final : public actors::node_port {
public:
  using node_port::node_port;

  void ask_applier(look_up_ptr) override {
    ADD_FAILURE();
  }

  void propose(propose_ptr, reply_ptr<actors::applied_list>) override {
    ADD_FAILURE();
  }
};

/// The test is the log writer: it finds the orders in their queue.
class backup_runner_test : public testing::Test {
protected:
  storage::copy_order_ptr next_order() const {
    for (;;)
      if (auto x = copies->take())
        return x;
      else
        std::this_thread::yield();
  }

  backup_state end_of_it() const {
    for (;;) {
      auto x = runner->state();
      if (x.at == backup_state::step::done
          || x.at == backup_state::step::failed)
        return x;
      std::this_thread::yield();
    }
  }

  test::caught_lines quiet;
  test::temp_folder folder;
  std::shared_ptr<storage::copy_queue> copies
    = std::make_shared<storage::copy_queue>();
  std::unique_ptr<backup_runner> runner = std::make_unique<backup_runner>(
    folder.path(), 0, log_writer_actor{}, copies);
};

} // namespace

TEST_F(backup_runner_test, took_a_copy_whose_sync_failed_for_a_good_one) {
  ASSERT_EQ(runner->start(folder / "copy"), "");
  auto order = next_order();
  // What no sync is possible for stands in for a disk that fails one.
  std::filesystem::create_symlink("/dev/null", order->path);
  while (!order->given_up)
    std::this_thread::yield();
  std::filesystem::remove(order->path);
  std::ofstream{order->path} << "a copy";
  order->done.set_value({});
  EXPECT_EQ(end_of_it().at, backup_state::step::failed);
}

TEST_F(backup_runner_test, pauses_the_sweeper_from_before_the_copy_to_its_end) {
  const auto status = std::make_shared<file_status>();
  runner->include_files(
    std::make_shared<file_backups>(shared_options{}, status));
  ASSERT_EQ(runner->start(folder / "copy"), "");
  auto order = next_order();
  EXPECT_EQ(status->running_backups, 1);
  order->done.set_value(storage::error{storage::fault::io, 0, 0, "failed"});
  EXPECT_EQ(end_of_it().at, backup_state::step::failed);
  EXPECT_EQ(status->running_backups, 0);
}

TEST_F(backup_runner_test, reserves_space_for_what_no_scheduled_backup_has) {
  const auto status = std::make_shared<file_status>();
  option_values options;
  options.node.data_dir = folder.path();
  options.files.dir = "files";
  options.backup.dir = folder / "backups";
  file_backups files{shared_options{options}, status};
  const auto reserved_after = [&](const std::string& dir) {
    EXPECT_TRUE(storage::make_copy_folder(dir));
    EXPECT_TRUE(files.save(dir, 0, [](auto, auto) { return true; }));
    status->uploaded_bytes += 5;
    files.publish({}, 1'000);
    return status->next_backup_bytes.load();
  };
  status->uploaded_bytes = 70;
  EXPECT_EQ(reserved_after(folder / "elsewhere"), 1'075U);
  EXPECT_TRUE(status->backups_share_disk);
  EXPECT_EQ(reserved_after(folder / "backups/first"), 1'005U);
}

TEST_F(backup_runner_test, copied_text_that_the_node_was_about_to_erase) {
  auto checks = 0;
  runner->wait_for_erasure([&checks](std::int64_t) { return ++checks == 2; });
  ASSERT_EQ(runner->start(folder / "copy"), "");
  auto order = next_order();
  EXPECT_EQ(checks, 2);
  order->done.set_value({});
  end_of_it();
}

TEST_F(backup_runner_test, copies_behind_a_barrier_and_says_if_that_failed) {
  auto majority = false;
  auto map = std::make_shared<slot_map>();
  for (slot_id slot = 0; slot < limits::slots; ++slot)
    map->group_of[slot] = initial_group_of(slot, 2);
  map->groups.resize(3);
  map->barrier = [&](const barrier_ptr& x) {
    EXPECT_EQ(x->groups, (std::vector<group_id>{0, 1, 2}));
    if (majority)
      x->answer->answer({});
  };
  barrier_only_port port{map};
  runner->wait_behind(port);
  for (auto reachable : {false, true}) {
    majority = reachable;
    ASSERT_EQ(runner->start(folder / (majority ? "a" : "b")), "");
    auto order = next_order();
    EXPECT_EQ(runner->state().behind, !majority);
    order->done.set_value({});
    end_of_it();
  }
  runner.reset(); // before the port that it uses
}

} // namespace jindou::app
