#include "actors/services/supervision/service_host.hpp"
#include "apps/node/backup/backup_scheduler.hpp"
#include "apps/node/start/start_deadline.hpp"
#include "tests/support/caught_lines.hpp"
#include "tests/support/temp_folder.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <stdexcept>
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

/// The test is the log writer: it finds the orders in their queue. So the jobs
/// need real threads.
class backup_runner_test : public testing::Test {
protected:
  backup_runner_test() {
    for (slot_id slot = 0; slot < limits::slots; ++slot)
      map->group_of[slot] = initial_group_of(slot, 2);
    map->groups.resize(3);
    option_values options;
    options.node.data_dir = folder.path();
    parts.config = shared_options{options};
    parts.status = std::make_shared<backup_status>();
    parts.files = std::make_shared<file_backups>(
      parts.config, files, std::make_shared<upload_notes>(folder.path()));
    parts.space = std::make_shared<backup_space>(
      parts.config, std::make_shared<storage::store_health>());
    parts.copies = std::make_shared<storage::copy_queue>();
  }

  ~backup_runner_test() override {
    stop_service();
  }

  void start_service() {
    service = host.add<backup_scheduler>(
      actors::service_id::backups, parts,
      schedule_parts{{}, [] { return true; }, [] { return std::string{}; }});
    EXPECT_TRUE(await_reply<void>(
      [this](auto done) { host.start(actors::node_part::store, done); }));
  }

  void stop_service() const {
    static_cast<void>(await_reply<void>(
      [this](auto done) { host.stop(actors::node_part::store, {}, done); }));
  }

  /// The request waits for a restart.
  std::string begin(const std::string& name) const {
    return *await_reply<std::string>([&](auto why_not) {
      service.tell([why_not, dir = folder / name](backup_scheduler& x) {
        why_not->answer(x.begin_manual_backup(dir));
      });
    });
  }

  void fail_service() const {
    service.tell([](backup_scheduler&) { throw std::runtime_error{"broken"}; });
  }

  storage::copy_order_ptr next_order() const {
    for (;;)
      if (auto x = parts.copies->take())
        return x;
      else
        std::this_thread::yield();
  }

  static void await_giving_up(const storage::copy_order& x) {
    while (!x.given_up)
      std::this_thread::yield();
  }

  backup_state end_of_it() const {
    while (parts.status->state().is_under_way())
      std::this_thread::yield();
    return parts.status->state();
  }

  test::caught_lines quiet;
  test::temp_folder folder;
  std::shared_ptr<file_status> files = std::make_shared<file_status>();
  backup_parts parts;
  std::shared_ptr<slot_map> map = std::make_shared<slot_map>();
  barrier_only_port port{map};
  caf::actor_system_config system_config;
  caf::actor_system system{system_config};
  actors::service_host host{system, port, shared_options{},
                            std::make_shared<metrics>()};
  actors::service_handle<backup_scheduler> service;
};

} // namespace

TEST(log_progress_test, a_write_that_hangs_is_a_problem) {
  const std::chrono::steady_clock::time_point begun{};
  const storage::log_progress x{.history = "", .writing_since = begun};
  EXPECT_EQ(x.problem(begun + std::chrono::seconds{30}), "");
  EXPECT_NE(x.problem(begun + std::chrono::seconds{31}), "");
}

TEST_F(backup_runner_test, took_a_copy_whose_sync_failed_for_a_good_one) {
  start_service();
  ASSERT_EQ(begin("copy"), "");
  auto order = next_order();
  // What no sync is possible for stands in for a disk that fails one.
  std::filesystem::create_symlink("/dev/null", order->path);
  await_giving_up(*order);
  std::filesystem::remove(order->path);
  std::ofstream{order->path} << "a copy";
  order->done.set_value({});
  EXPECT_EQ(end_of_it().at, backup_state::step::failed);
}

TEST_F(backup_runner_test, pauses_the_sweeper_from_before_the_copy_to_its_end) {
  start_service();
  ASSERT_EQ(begin("copy"), "");
  auto order = next_order();
  EXPECT_EQ(files->running_backups, 1);
  EXPECT_EQ(begin("second"),
            "a backup into " + folder / "copy" + " is under way");
  order->done.set_value(storage::error{storage::fault::io, 0, 0, "failed"});
  EXPECT_EQ(end_of_it().at, backup_state::step::failed);
  EXPECT_EQ(files->running_backups, 0);
}

TEST_F(backup_runner_test, removes_the_copy_of_a_failed_run_before_the_next) {
  start_service();
  ASSERT_EQ(begin("copy"), "");
  auto order = next_order();
  std::ofstream{order->path} << "half a copy";
  fail_service();
  await_giving_up(*order);
  EXPECT_FALSE(service.ask([](backup_scheduler&) {}));
  order->done.set_value(storage::error{storage::fault::io, 0, 0, "given up"});
  ASSERT_EQ(begin("second"), "");
  EXPECT_TRUE(std::filesystem::is_empty(folder / "copy"));
  order = next_order();
  EXPECT_EQ(files->running_backups, 1);
  order->done.set_value({});
  end_of_it();
  EXPECT_EQ(files->running_backups, 0);
  EXPECT_EQ(parts.status->last_good_manual, 0U);
}

TEST_F(backup_runner_test, ends_a_backup_whose_service_fails_before_the_copy) {
  parts.is_erased
    = [](std::int64_t) -> bool { throw std::runtime_error{"broken"}; };
  start_service();
  for (const auto* name : {"first", "second"}) {
    ASSERT_EQ(begin(name), "");
    EXPECT_EQ(end_of_it().why, "the backup was interrupted");
  }
  EXPECT_EQ(parts.copies->take(), nullptr);
}

TEST_F(backup_runner_test, reserves_space_for_what_no_scheduled_backup_has) {
  const auto status = std::make_shared<file_status>();
  option_values options;
  options.node.data_dir = folder.path();
  options.files.dir = "files";
  options.backup.dir = folder / "backups";
  const auto notes = std::make_shared<upload_notes>(folder.path());
  file_backups saver{shared_options{options}, status, notes};
  const auto reserved_after = [&](const std::string& dir) {
    EXPECT_TRUE(storage::make_copy_folder(dir));
    EXPECT_TRUE(saver.save(dir, 0, {}, [](auto, auto) { return true; }));
    status->uploaded_bytes += 5;
    saver.publish({}, 1'000);
    return status->next_backup_bytes.load();
  };
  // No space is reserved for a file that has never arrived.
  status->bytes = 9'000;
  notes->await("key", 9'000);
  status->uploaded_bytes = 70;
  EXPECT_EQ(reserved_after(folder / "elsewhere"), 1'075U);
  EXPECT_TRUE(status->backups_share_disk);
  EXPECT_EQ(reserved_after(folder / "backups/first"), 1'005U);
}

TEST_F(backup_runner_test, copied_text_that_the_node_was_about_to_erase) {
  auto checks = 0;
  parts.is_erased = [&checks](std::int64_t) { return ++checks == 2; };
  start_service();
  ASSERT_EQ(begin("copy"), "");
  auto order = next_order();
  EXPECT_EQ(checks, 2);
  order->done.set_value({});
  end_of_it();
}

TEST_F(backup_runner_test, copies_behind_a_barrier_and_says_if_that_failed) {
  auto majority = false;
  map->barrier = [&](const barrier_ptr& x) {
    EXPECT_EQ(x->groups, (std::vector<group_id>{0, 1, 2}));
    if (majority)
      x->answer->answer({});
  };
  start_service();
  for (auto reachable : {false, true}) {
    majority = reachable;
    ASSERT_EQ(begin(majority ? "a" : "b"), "");
    auto order = next_order();
    EXPECT_EQ(parts.status->state().behind, !majority);
    order->done.set_value({});
    end_of_it();
  }
}

} // namespace jindou::app
