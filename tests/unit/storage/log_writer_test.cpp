#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"
#include "storage/log/log_writer.hpp"
#include "tests/support/actor_fixture.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/support/sim_vfs.hpp"
#include "tests/support/store_driver.hpp"
#include "tests/support/temp_folder.hpp"

namespace jindou::storage {

namespace {

/// What a raft host and an applier hear.
struct heard {
  std::vector<flush_result_ptr> results;
  std::vector<cut_work_ptr> works;
};

raft_host_actor::behavior_type fake_host(raft_host_actor::pointer, heard* to) {
  return {
    [](const propose_ptr&) {},
    [to](const flush_result_ptr& x) { to->results.push_back(x); },
    [](const applied_to&) {},
    [](const peer::batch&) {},
    [](const peer::link_state&) {},
    [](atom::flush) {},
    [](atom::tick) {},
    [](atom::status) { return std::string{}; },
  };
}

applier_actor::behavior_type fake_applier(applier_actor::pointer, heard* to) {
  return {
    [](const snapshot_work_ptr&) {},
    [](const apply_order_ptr&) {},
    [to](const cut_work_ptr& x) { to->works.push_back(x); },
    [](const fetch_user_ptr&) {},
    [](const fetch_channel_ptr&) {},
    [](const fetch_person_ptr&) {},
    [](const fetch_unopened_ptr&) {},
    [](const history_request_ptr&) {},
    [](const search_own_ptr&) {},
    [](const read_pages_ptr&) {},
    [](const look_up_ptr&) {},
    [](const fetch_entries_ptr&) {},
    [](const log_page_request_ptr&) {},
    [](atom::unlocked) {},
    [](atom::drained) {},
    [](atom::slice) {},
    [](atom::tick) {},
    [](atom::status) { return std::string{}; },
  };
}

class log_writer_test : public test::actor_fixture {
protected:
  void SetUp() override {
    start();
  }

  ~log_writer_test() override {
    stop();
    self->send_exit(host, caf::exit_reason::kill);
    self->send_exit(applier, caf::exit_reason::kill);
    settle();
  }

  /// What an applier or a reader says of a damaged replica.
  cut_work_ptr damage_of(group_id group) const {
    cut_work x;
    x.what = state_change::kind::aside;
    x.group = group;
    x.from = applier;
    return std::make_shared<const cut_work>(x);
  }

  void start() {
    drv.open();
    store = std::make_shared<log_store>(std::move(*drv.store));
    drv.store.reset();
    log_writer_options options;
    options.store = store;
    options.counters = counters;
    options.fatal = [this](const error& x) { failures.push_back(x.what); };
    options.config.replace(*drv.options.config);
    test::edit(options.config)->storage.free_bytes_min = 100 << 20;
    options.probe = probe;
    options.free_bytes
      = [this] { return throws ? throw std::bad_alloc{} : free; };
    options.health = health;
    aut = sys.spawn(log_writer, std::move(options));
    settle();
  }

  void stop() {
    self->send_exit(aut, caf::exit_reason::user_shutdown);
    settle();
    if (probe.count() > 0)
      pass(probe); // a timer that nobody receives
    aut = nullptr;
    store.reset();
  }

  log_order_ptr order(std::vector<log_job> jobs) {
    log_order res;
    res.from = host;
    for (auto& job : jobs) {
      res.batch.entries += job.append.size();
      for (auto& x : job.append)
        res.batch.bytes += x.bytes.size();
    }
    res.batch.jobs = std::move(jobs);
    return std::make_shared<const log_order>(std::move(res));
  }

  cut_work_ptr cut(group_id group, raft::log_index applied) {
    cut_work res;
    static_cast<state_change&>(res) = drv.cut(group, applied);
    res.from = applier;
    return std::make_shared<const cut_work>(std::move(res));
  }

  cut_work_ptr fold(group_id group) {
    cut_work res;
    res.what = state_change::kind::fold;
    res.group = group;
    res.rep = static_cast<rep_t>(group + 1);
    res.puts.push_back({table::head, {chan_key(res.rep, 1), byte_vector(8)}});
    res.from = applier;
    return std::make_shared<const cut_work>(std::move(res));
  }

  std::uint64_t value(counter c) const {
    return counters->value(c);
  }

  test::temp_folder folder;
  test::store_driver drv{folder.path()};
  heard said;
  raft_host_actor host = sys.spawn(fake_host, &said);
  applier_actor applier = sys.spawn(fake_applier, &said);
  metrics_ptr counters = std::make_shared<metrics>();
  std::vector<fault> failures;
  std::chrono::milliseconds probe{0};
  std::uint64_t free = 1 << 30;
  bool throws = false;
  std::shared_ptr<store_health> health = std::make_shared<store_health>();
  std::shared_ptr<log_store> store;
  log_writer_actor aut;
};

} // namespace

TEST_F(log_writer_test, puts_all_orders_that_wait_into_one_commit) {
  self->send(aut, order({drv.append(1, {"a"})}));
  self->send(aut, order({drv.append(2, {"x", "y"})}));
  self->send(aut, order({drv.append(1, {"b"})}));
  settle();
  ASSERT_EQ(said.results.size(), 3U);
  EXPECT_EQ(said.results[1]->placed[0].group, 2U);
  EXPECT_EQ(said.results[2]->finished[0].job, 2U);
  EXPECT_EQ(value(counter::flushes), 1U);
  EXPECT_EQ(value(counter::entries_appended), 4U);
  EXPECT_GT(value(counter::flush_bytes), 4U * record::head_bytes);
}

TEST_F(log_writer_test, reports_an_erasure_only_after_emptying_the_wal) {
  auto report = [this](std::int64_t to_ms) {
    cut_work x;
    x.what = state_change::kind::swept;
    x.swept_to_ms = to_ms;
    self->send(aut, std::make_shared<const cut_work>(x));
    settle();
    return health->erased_to_ms.load();
  };
  auto reader = connection::open({.path = folder / "store.db"});
  ASSERT_TRUE(reader->run("BEGIN; SELECT count(*) FROM log"));
  EXPECT_EQ(report(1), 1);
  auto erasure = *fold(1);
  erasure.erases = true;
  self->send(aut, std::make_shared<const cut_work>(erasure));
  settle();
  EXPECT_EQ(report(2), 1);
  ASSERT_TRUE(reader->run("COMMIT"));
  EXPECT_EQ(report(3), 3);
  EXPECT_EQ(store->wal_pages(), 0U);
}

TEST_F(log_writer_test, splits_what_is_too_much_for_one_commit) {
  std::vector<std::string> many(limits::flush_entries_max - 1, "x");
  self->send(aut, order({drv.append(1, many)}));
  self->send(aut, order({drv.append(1, {"a", "b"})}));
  settle();
  EXPECT_EQ(said.results.size(), 2U);
  EXPECT_EQ(value(counter::flushes), 2U);
}

TEST_F(log_writer_test, takes_one_cut_and_one_fold_step_into_a_flush) {
  self->send(aut, order({drv.append(1, {"a"}), drv.append(2, {"b"})}));
  settle();
  auto first = cut(1, 2);
  auto second = cut(2, 2);
  auto step = fold(1);
  self->send(aut, first);
  self->send(aut, second);
  self->send(aut, step);
  settle();
  EXPECT_EQ(said.works, (std::vector<cut_work_ptr>{first, step, second}));
  EXPECT_EQ(value(counter::flushes), 3U);
  EXPECT_EQ(value(counter::cuts), 2U);
  EXPECT_EQ(value(counter::fold_steps), 1U);
  stop();
  drv.open();
  EXPECT_EQ(drv.start_of(1).cut.applied, 2U);
  EXPECT_EQ(drv.start_of(2).cut.applied, 2U);
}

TEST_F(log_writer_test, refuses_a_job_that_is_not_the_next_of_its_group) {
  auto lost = drv.append(1, {"a"});
  auto behind = order({drv.append(1, {"b"})});
  self->send(aut, behind); // job 2 without job 1
  settle();
  ASSERT_EQ(said.results.size(), 1U);
  EXPECT_EQ(said.results[0]->error, errc::unavailable);
  EXPECT_TRUE(said.results[0]->finished.empty());
  self->send(aut, order({lost}));
  self->send(aut, behind);
  settle();
  ASSERT_EQ(said.results.size(), 3U);
  EXPECT_EQ(said.results[1]->error, errc::none);
  EXPECT_EQ(said.results[2]->error, errc::none);
}

TEST_F(log_writer_test, answers_a_full_disk_and_takes_the_jobs_again) {
  stop();
  drv.options.bytes_max = 480 << 10;
  start();
  auto large = drv.append(1, {std::string(900'000, 'x')});
  auto behind = order({drv.append(1, {"b"})});
  self->send(aut, order({large}));
  self->send(aut, behind);
  settle();
  ASSERT_EQ(said.results.size(), 2U);
  EXPECT_EQ(said.results[0]->error, errc::unavailable);
  EXPECT_EQ(said.results[1]->error, errc::unavailable);
  EXPECT_TRUE(failures.empty());
  drv.maker(1).head().index = 1; // the host makes a smaller one of it
  auto small = drv.append(1, {"a"});
  small.job = 1;
  self->send(aut, order({small}));
  self->send(aut, behind);
  settle();
  ASSERT_EQ(said.results.size(), 4U);
  EXPECT_EQ(said.results[2]->error, errc::none);
  EXPECT_EQ(said.results[3]->error, errc::none);
}

// So the host cannot tell them apart: it keeps what is under way for its next
// attempt, and refuses what is new.
TEST_F(log_writer_test, answers_a_foreign_lock_as_it_answers_a_full_disk) {
  stop();
  drv.options.bytes_max = 480 << 10;
  start();
  auto large = order({drv.append(1, {std::string(900'000, 'x')})});
  auto other = connection::open({.path = folder / "store.db"});
  ASSERT_TRUE(other);
  for (auto full : {false, true}) {
    ASSERT_TRUE(other->run(full ? "ROLLBACK" : "BEGIN IMMEDIATE"));
    said.results.clear();
    self->send(aut, large);
    settle();
    EXPECT_EQ(health->no_space, full);
    EXPECT_TRUE(health->lacks.load());
    ASSERT_EQ(said.results.size(), 1U);
    EXPECT_EQ(said.results[0]->error, errc::unavailable);
    EXPECT_TRUE(said.results[0]->finished.empty());
    EXPECT_TRUE(said.results[0]->placed.empty());
  }
  EXPECT_TRUE(failures.empty());
}

TEST_F(log_writer_test, keeps_a_cut_for_which_there_is_no_space) {
  stop();
  drv.options.bytes_max = 480 << 10;
  start();
  self->send(aut, order({drv.append(1, {"a"})}));
  settle();
  cut_work work{*cut(1, 2)};
  work.puts.push_back(
    {table::head, {chan_key(work.rep, 1), byte_vector(900'000)}});
  self->send(aut, std::make_shared<const cut_work>(work));
  settle();
  EXPECT_TRUE(said.works.empty());
  // Entries go on; the cut is tried again and again.
  for (int i = 0; i < 5; ++i) {
    self->send(aut, order({drv.append(1, {"b"})}));
    settle();
    pass(std::chrono::milliseconds{600});
  }
  ASSERT_EQ(said.results.size(), 6U);
  for (auto& x : said.results)
    EXPECT_EQ(x->error, errc::none);
  EXPECT_TRUE(said.works.empty());
  EXPECT_TRUE(failures.empty());
  EXPECT_EQ(value(counter::cuts), 0U);
}

TEST_F(log_writer_test, keeps_events_that_failed_twice) {
  byte_vector body{std::byte{0}, std::byte{'x'}, std::byte{0xff}};
  auto row = std::make_shared<const quarantine_row>(
    quarantine_row{"jindou.user", event_type::on_send, "threw", body});
  self->send(aut, row);
  settle();
  stop();
  auto db = connection::open({.path = folder / "store.db"});
  ASSERT_TRUE(db);
  statement query{*db, "SELECT actor, event, reason, body FROM quarantine"};
  auto more = query.step();
  ASSERT_TRUE(more && *more);
  EXPECT_EQ(query.text(0), "jindou.user");
  EXPECT_EQ(query.integer(1), 10);
  EXPECT_EQ(query.text(2), "threw");
  EXPECT_EQ(as_text(query.blob(3)), as_text(body));
  more = query.step();
  EXPECT_TRUE(more && !*more) << "one row per event";
}

TEST_F(log_writer_test, lists_and_drops_what_was_set_aside) {
  for (auto* reason : {"first", "second"})
    self->send(aut, std::make_shared<const quarantine_row>(quarantine_row{
                      "user:u1", event_type::on_send, reason, byte_vector(3)}));
  settle();
  auto order = [this](quarantine_order::act what, std::int64_t no) {
    std::vector<std::string> reasons;
    quarantine_order x{
      what, no, make_reply<std::vector<quarantined_event>>([&](auto got) {
        for (auto& event : *got) {
          EXPECT_EQ(event.body_bytes, 3U);
          reasons.push_back(event.reason);
        }
      })};
    self->send(aut, std::make_shared<const quarantine_order>(std::move(x)));
    settle();
    return reasons;
  };
  using act = quarantine_order::act;
  using texts = std::vector<std::string>;
  EXPECT_EQ(order(act::list, 0), (texts{"second", "first"}));
  EXPECT_EQ(order(act::drop, 1), texts{"first"});
  EXPECT_EQ(order(act::drop, 1), texts{});
  EXPECT_EQ(order(act::list, 0), texts{"second"});
  EXPECT_EQ(order(act::drop, 0), texts{"second"});
  EXPECT_EQ(order(act::list, 0), texts{});
}

TEST_F(log_writer_test, writes_what_it_has_before_it_ends) {
  self->send(aut, order({drv.append(1, {"a"})}));
  stop(); // the order and the exit wait in one mailbox
  EXPECT_EQ(said.results.size(), 1U);
  drv.open();
  EXPECT_EQ(drv.tail(1), std::vector<std::string>{"a"});
}

TEST_F(log_writer_test, answers_nothing_when_the_disk_failed) {
  auto db = connection::open({.path = folder / "store.db"});
  ASSERT_TRUE(db);
  ASSERT_TRUE(db->run("DROP TABLE log_row")); // stands for any fault of a write
  self->send(aut, order({drv.append(1, {"a"})}));
  self->send(aut, order({drv.append(1, {"b"})}));
  settle();
  EXPECT_TRUE(said.results.empty());
  EXPECT_EQ(failures.size(), 1U);
}

TEST_F(log_writer_test,
       ended_the_process_when_another_program_wrote_the_store) {
  self->send(aut, order({drv.append(1, {"a"})}));
  settle();
  auto other = connection::open({.path = folder / "store.db"});
  ASSERT_TRUE(other);
  ASSERT_TRUE(other->run("BEGIN IMMEDIATE"));
  auto late = order({drv.append(1, {"b"})});
  self->send(aut, late);
  self->send(aut, cut(1, 2));
  self->send(aut, damage_of(2));
  settle();
  ASSERT_EQ(said.results.size(), 2U);
  EXPECT_EQ(said.results[1]->error, errc::unavailable);
  EXPECT_TRUE(failures.empty());
  EXPECT_FALSE(health->no_space) << "nothing is wrong with the disk";
  ASSERT_TRUE(health->lacks.load());
  ASSERT_TRUE(other->run("ROLLBACK"));
  pass(std::chrono::seconds{1}); // the cut is tried again
  self->send(aut, late);
  settle();
  ASSERT_EQ(said.results.size(), 3U);
  EXPECT_EQ(said.results[2]->error, errc::none);
  EXPECT_EQ(value(counter::cuts), 1U);
  EXPECT_FALSE(health->lacks.load());
}

TEST_F(log_writer_test, noticed_a_vanished_store_only_when_it_wrote) {
  using namespace std::chrono_literals;
  stop();
  probe = 500ms;
  start();
  std::filesystem::remove_all(folder.path());
  pass(probe);
  EXPECT_EQ(failures, std::vector<fault>{fault::gone});
}

TEST_F(log_writer_test, stayed_closed_when_nothing_was_left_to_be_written) {
  using namespace std::chrono_literals;
  stop();
  probe = 500ms;
  drv.options.bytes_max = 480 << 10;
  start();
  self->send(aut, order({drv.append(1, {std::string(900'000, 'x')})}));
  settle();
  EXPECT_TRUE(health->no_space);
  ASSERT_TRUE(health->lacks.load());
  pass(probe);
  EXPECT_FALSE(health->no_space);
  EXPECT_FALSE(health->lacks.load());
}

TEST_F(log_writer_test, refuses_new_work_while_little_of_the_disk_is_free) {
  using namespace std::chrono_literals;
  stop();
  probe = 500ms;
  start();
  EXPECT_FALSE(health->no_space);
  free = 99 << 20;
  pass(probe);
  EXPECT_TRUE(health->no_space);
  EXPECT_EQ(health->free_bytes, free);
  self->send(aut, order({drv.append(1, {"accepted before"})}));
  settle();
  ASSERT_EQ(said.results.size(), 1U);
  EXPECT_EQ(said.results[0]->error, errc::none);
  auto lacks = health->lacks.load();
  ASSERT_TRUE(lacks);
  EXPECT_NE(lacks->find("storage.free-bytes-min asks for 100 MiB"),
            std::string::npos);
  free = 100 << 20;
  pass(probe);
  EXPECT_FALSE(health->no_space);
}

TEST_F(log_writer_test, frees_the_reserve_when_a_write_finds_no_space) {
  using namespace std::chrono_literals;
  stop();
  probe = 500ms;
  drv.options.bytes_max = 480 << 10;
  test::edit(drv.options.config)->storage.reserve_bytes = 1 << 20;
  start();
  auto reserve = folder / "reserve";
  EXPECT_EQ(std::filesystem::file_size(reserve), 1U << 20);
  auto large = order({drv.append(1, {std::string(900'000, 'x')})});
  self->send(aut, large);
  settle();
  EXPECT_TRUE(health->no_space);
  EXPECT_EQ(std::filesystem::file_size(reserve), 1U << 19);
  drv.maker(1).head().index = 1; // the host makes a smaller one of it
  auto small = drv.append(1, {"a"});
  small.job = 1;
  self->send(aut, order({small}));
  settle();
  pass(probe);
  EXPECT_FALSE(health->no_space);
  EXPECT_EQ(std::filesystem::file_size(reserve), 1U << 20);
}

TEST_F(log_writer_test, notes_a_damaged_replica_for_later_starts) {
  self->send(aut, order({drv.append(1, {"a"}), drv.append(2, {"b"})}));
  auto work = damage_of(1);
  self->send(aut, work);
  settle();
  EXPECT_EQ(said.works, std::vector<cut_work_ptr>{work});
  EXPECT_TRUE(health->damaged(1));
  EXPECT_FALSE(health->damaged(2));
  self->send(aut, order({drv.append(1, {"on its way"})}));
  self->send(aut, cut(2, 2));
  settle();
  EXPECT_EQ(said.results.size(), 2U);
  stop();
  drv.open();
  EXPECT_FALSE(drv.start_of(1).healthy());
  EXPECT_EQ(drv.start_of(1).row.state, replica_state::quarantined);
  EXPECT_TRUE(drv.start_of(2).healthy());
  EXPECT_EQ(drv.report.clean_pos, 2U) << "what it holds back is nobody's";
}

TEST_F(log_writer_test, notes_damage_later_that_it_heard_of_on_a_full_disk) {
  stop();
  test::sim_disk disk{1};
  auto vfs = test::register_vfs(disk);
  drv.options.dir = folder / "small";
  drv.options.vfs = disk.vfs();
  start();
  self->send(aut, order({drv.append(1, {"a"}), drv.append(2, {"b"})}));
  settle();
  disk.quota(disk.used());
  std::vector<cut_work_ptr> works{damage_of(1), damage_of(2)};
  for (auto& x : works) {
    self->send(aut, x);
    settle();
  }
  EXPECT_EQ(said.works, works) << "one does not hold up the other";
  EXPECT_TRUE(failures.empty());
  disk.quota(std::nullopt);
  self->send(aut, order({drv.append(3, {"c"})}));
  settle();
  EXPECT_EQ(said.works, works) << "each is told once";
  stop();
  drv.open();
  EXPECT_EQ(drv.start_of(1).row.state, replica_state::quarantined);
  EXPECT_EQ(drv.start_of(2).row.state, replica_state::quarantined);
  drv.store.reset();
}

TEST_F(log_writer_test, blamed_the_disk_for_what_a_handler_threw) {
  stop();
  probe = std::chrono::seconds{1};
  start();
  throws = true;
  pass(probe);
  EXPECT_EQ(failures, std::vector<fault>{fault::threw});
}

TEST_F(log_writer_test, checkpoints_between_flushes) {
  stop();
  test::edit(drv.options.config)->storage.checkpoint_bytes = 128 << 10;
  start();
  self->send(aut, order({drv.append(1, {std::string(300'000, 'x')})}));
  settle();
  EXPECT_EQ(value(counter::checkpoints), 1U);
}

} // namespace jindou::storage
