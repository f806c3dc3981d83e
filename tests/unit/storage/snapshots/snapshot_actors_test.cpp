#include "storage/log/log_writer.hpp"
#include "storage/snapshots/snapshot_actors.hpp"
#include "storage/state/applier/applier.hpp"
#include "tests/support/actor_fixture.hpp"
#include "tests/unit/storage/snapshots/snapshot_store.hpp"

#include <caf/send.hpp>

namespace jindou::storage {

namespace {

using namespace std::chrono_literals;

struct replacement_listener : applied_listener {
  void on_channel_change(channel_news, const read_fun&) override {
    // nop
  }

  void on_command(const command::any&, bool replayed) override {
    fresh += replayed ? 0 : 1;
  }

  void on_replaced(group_id group) override {
    replaced.push_back(group);
  }

  std::vector<group_id> replaced;
  int fresh = 0;
};

/// The port reads from `source`, and writes to the actors of `target`.
class snapshot_actors_test : public test::actor_fixture {
protected:
  void SetUp() override {
    source.found();
    source.add_messages(100);
    source.state_checkpoint();
    ASSERT_EQ(target.open(), "");
    target.add_messages(10);
    target.state_checkpoint();
  }

  void TearDown() override {
    for (const auto& x : {caf::actor_cast<caf::actor>(reader),
                          caf::actor_cast<caf::actor>(applying),
                          caf::actor_cast<caf::actor>(writer)}) {
      caf::anon_send_exit(x, caf::exit_reason::user_shutdown);
      settle();
    }
    while (sched.trigger_timeout())
      settle();
  }

  void start() {
    target.open();
    auto fatal = [](const error& x) { ADD_FAILURE() << x.context; };
    log_writer_options writing{
      std::make_shared<log_store>(*std::move(target.drv.store)),
      std::make_shared<metrics>(), fatal, target.drv.options.config};
    writing.health = health;
    writer = sys.spawn(log_writer, writing);
    group_map groups{};
    groups.fill(1);
    applying = sys.spawn(
      applier,
      applier_options{target.drv.options.config,
                      target.tables,
                      std::make_shared<start_report>(target.drv.report),
                      std::make_shared<group_map>(groups),
                      versions,
                      writing.counters,
                      writer,
                      {reader_actor{}},
                      listener,
                      fatal});
    reader = sys.spawn(snapshot_reader,
                       std::shared_ptr<snapshot_sender>{source.sender()});
    port = make_snapshot_port(reader, writer, {applying});
    settle();
  }

  template <class T, class F, class Request>
  jindou::result<T> call(const F& f, Request x) {
    auto res = std::make_shared<jindou::result<T>>(errc::lost);
    f(std::move(x),
      make_reply<T>([res](jindou::result<T> y) { *res = std::move(y); }));
    settle();
    return *res;
  }

  jindou::result<raft::restored> pull() {
    for (snapshot_read x{++transfer, 1, 0, 4'096};;) {
      auto chunk = call<snapshot_chunk>(port.read, x);
      if (!chunk)
        return chunk.error();
      EXPECT_TRUE(
        call<void>(port.write, snapshot_write{1, x.cursor == 0, chunk->bytes}));
      x.cursor = chunk->next;
      if (x.cursor == 0)
        break;
    }
    port.close(transfer);
    return call<raft::restored>(port.install, snapshot_install{1, 7, {5, 0}});
  }

  /// Appends and applies the source's next entry as job 1 of the group.
  void follow_source() {
    const shared_bytes rec{source.make(command::user_put{"u1", "p"})};
    auto head = record::peek(rec.span());
    auto order = std::make_shared<log_order>();
    order->batch.jobs.push_back(
      {1, 1, {}, {}, {{head.index, head.term, head.kind, rec}}});
    caf::anon_send(writer, log_order_ptr{order});
    settle();
    auto x = std::make_shared<apply_order>();
    x->group = 1;
    x->first = head.index;
    x->items.push_back(
      {rec, static_cast<position>(target.number("SELECT max(pos) FROM log"))});
    caf::anon_send(applying, apply_order_ptr{x});
    settle();
    wait();
    EXPECT_EQ(target.number("SELECT max(applied) FROM cut"),
              number(head.index));
    EXPECT_EQ(target.number("SELECT count(*) FROM log"),
              number(head.index - 1));
    source.run({rec.span().begin(), rec.span().end()});
    source.state_checkpoint();
  }

  void wait() {
    for (int i = 0; i < 20; ++i)
      pass(1s);
  }

  test::snapshot_store source{1};
  test::snapshot_store target{2};
  std::shared_ptr<store_health> health = std::make_shared<store_health>();
  std::shared_ptr<cache_validity> versions = std::make_shared<cache_validity>();
  std::shared_ptr<replacement_listener> listener
    = std::make_shared<replacement_listener>();
  snapshot_reader_actor reader;
  log_writer_actor writer;
  applier_actor applying;
  snapshot_port port;
  std::uint64_t transfer = 0;
};

} // namespace

TEST_F(snapshot_actors_test, switches_to_each_new_replica_and_deletes_the_old) {
  start();
  for (std::uint64_t round = 1; round <= 2; ++round) {
    auto before = versions->version_of(3);
    auto restored = pull();
    ASSERT_TRUE(restored);
    EXPECT_EQ(restored->self, 7U);
    EXPECT_EQ(restored->applied, 101 + round);
    EXPECT_EQ(restored->last, restored->applied);
    EXPECT_EQ(listener->replaced, std::vector<group_id>(round, 1));
    EXPECT_GT(versions->version_of(3), before);
    follow_source();
    EXPECT_EQ(target.stray_rows(), 0);
  }
  EXPECT_EQ(listener->fresh, 2);
}

TEST_F(snapshot_actors_test, adds_a_replica_that_was_left_out_at_the_start) {
  target.sql("UPDATE cut SET terms = x'00' WHERE rep = 2");
  health->set_damaged(1);
  start();
  ASSERT_TRUE(pull());
  EXPECT_FALSE(health->damaged(1));
  follow_source();
}

TEST_F(snapshot_actors_test, ignores_a_late_quarantine_of_the_old_replica) {
  start();
  ASSERT_TRUE(pull());
  auto work = std::make_shared<cut_work>();
  work->what = state_change::kind::aside;
  work->rep = 2;
  work->group = 1;
  work->from = applying;
  caf::anon_send(writer, cut_work_ptr{work});
  follow_source();
  EXPECT_FALSE(health->damaged(1));
}

TEST_F(snapshot_actors_test, continues_to_delete_after_a_restart) {
  ASSERT_TRUE(target.install(source.chunks()));
  start();
  EXPECT_GT(target.stray_rows(), 0);
  wait();
  EXPECT_EQ(target.stray_rows(), 0);
}

TEST_F(snapshot_actors_test, reports_errors_and_discards_the_chunks) {
  start();
  auto all = source.chunks();
  EXPECT_EQ(call<snapshot_chunk>(port.read, snapshot_read{9, 1, 5, 99}).error(),
            errc::not_found);
  ASSERT_TRUE(call<void>(port.write, snapshot_write{1, true, all[0]}));
  EXPECT_EQ(call<raft::restored>(port.install, snapshot_install{1, 7}).error(),
            errc::corrupt);
  ASSERT_TRUE(call<void>(port.write, snapshot_write{1, true, all[0]}));
  port.discard(1);
  wait();
  wait();
  EXPECT_EQ(target.stray_rows(), 0);
  EXPECT_EQ(call<void>(port.write, snapshot_write{1, false, all[1]}).error(),
            errc::corrupt);
  EXPECT_TRUE(listener->replaced.empty());
}

} // namespace jindou::storage
