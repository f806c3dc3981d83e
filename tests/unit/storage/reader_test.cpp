#include "messages/metrics/counter.hpp"
#include "storage/log/readers/reader_actor.hpp"
#include "tests/support/actor_fixture.hpp"
#include "tests/support/fake_memory.hpp"
#include "tests/support/store_driver.hpp"
#include "tests/support/temp_folder.hpp"

namespace jindou::storage {

namespace {

constexpr std::size_t much = 1 << 20;

class reader_test : public test::actor_fixture {
protected:
  void SetUp() override {
    drv.open();
    ASSERT_TRUE(drv.flush({drv.append(1, {"a", "b", "c"})}));
    auto opened = reader::open(drv.options);
    ASSERT_TRUE(opened) << opened.error().context;
    store = std::make_shared<reader>(std::move(*opened));
  }

  /// Asks the actor for rows of the channel that the driver writes to.
  jindou::result<history> ask(std::vector<position> positions,
                              const channel_key& channel = {2, "g"}) {
    jindou::result<history> res = errc::lost;
    ask(std::move(positions), channel,
        make_reply<history>([&](jindou::result<history> x) { res = x; }));
    return res;
  }

  void ask(std::vector<position> positions, const channel_key& channel,
           reply_ptr<history> answer) {
    auto aut = sys.spawn(
      reading, reader_options{store, counters,
                              [this](auto& x) { failures.push_back(x.what); },
                              damage, memory.gate()});
    auto q = std::make_shared<read_rows>();
    for (std::size_t i = 0; i < positions.size(); ++i)
      q->seqs.push_back(i + 1);
    q->request = std::make_shared<history_request>();
    q->request->range.channel = channel;
    q->request->range.last = positions.size();
    q->positions = std::move(positions);
    q->last_seq = 9;
    q->request->answer = std::move(answer);
    self->send(aut, std::move(q));
    settle();
    self->send_exit(aut, caf::exit_reason::kill);
    settle();
  }

  void spoil(position pos) {
    auto db = connection::open({.path = folder / "store.db"});
    ASSERT_TRUE(db);
    ASSERT_TRUE(db->run("UPDATE log SET rec = substr(rec, 1, 60) WHERE pos = "
                        + std::to_string(pos)));
  }

  test::temp_folder folder;
  test::store_driver drv{folder.path()};
  std::shared_ptr<reader> store;
  metrics_ptr counters = std::make_shared<metrics>();
  std::vector<fault> failures;
  test::fake_memory memory;
  std::shared_ptr<damage_list> damage = std::make_shared<damage_list>();
};

std::string payload(const shared_bytes& rec) {
  auto msg = command::decode_append(rec.span());
  return msg ? std::string{msg->payload} : "not a message";
}

} // namespace

TEST_F(reader_test, rejects_history_reads_while_memory_is_low) {
  memory.use(test::fake_memory::high_mib);
  EXPECT_EQ(ask({1}).error(), errc::busy);
  memory.use(0);
  EXPECT_TRUE(ask({1}));
}

TEST_F(reader_test, returns_records_in_the_order_asked) {
  std::vector<position> wanted{3, 1};
  auto res = store->records(wanted, much);
  ASSERT_TRUE(res);
  ASSERT_EQ(res->size(), 2U);
  EXPECT_EQ(payload((*res)[0]), "c");
  EXPECT_EQ(payload((*res)[1]), "a");
}

TEST_F(reader_test, sees_what_was_flushed_after_it_was_opened) {
  ASSERT_TRUE(drv.flush({drv.append(2, {"later"})}));
  std::vector<position> wanted{4};
  auto res = store->records(wanted, much);
  ASSERT_TRUE(res);
  EXPECT_EQ(payload((*res)[0]), "later");
}

TEST_F(reader_test, leaves_a_row_empty_that_is_gone) {
  std::vector<position> wanted{1, 77};
  auto res = store->records(wanted, much);
  ASSERT_TRUE(res);
  EXPECT_EQ((*res)[0].size(), 96U);
  EXPECT_EQ((*res)[1].size(), 0U);
}

TEST_F(reader_test, reads_more_rows_than_one_transaction_holds) {
  std::vector<std::string> many(600, "m");
  ASSERT_TRUE(drv.flush({drv.append(3, many)}));
  std::vector<position> wanted;
  for (position pos = 4; pos < 604; ++pos)
    wanted.push_back(pos);
  auto res = store->records(wanted, much);
  ASSERT_TRUE(res);
  for (auto& rec : *res)
    ASSERT_EQ(payload(rec), "m");
}

TEST_F(reader_test, serves_a_small_page_before_the_rest_of_a_large_one) {
  const std::string large(100'000, 'm');
  ASSERT_TRUE(drv.flush({drv.append(3, std::vector(6, large))}));
  const auto aut = sys.spawn(reading, reader_options{store, counters, {}});
  std::vector<std::size_t> sizes;
  for (const auto& positions : {std::vector<position>{4, 5, 6, 7, 8, 9}, {1}}) {
    auto page = std::make_shared<read_rows>();
    page->positions = page->seqs = positions;
    page->request = std::make_shared<history_request>();
    page->request->range.channel = {2, "g"};
    page->request->answer = make_reply<history>(
      [&sizes](auto x) { sizes.push_back(x ? x->messages.size() : 0); });
    self->send(aut, std::move(page));
  }
  settle();
  EXPECT_EQ(sizes, (std::vector<std::size_t>{1, 6}));
  self->send_exit(aut, caf::exit_reason::kill);
  settle();
}

TEST_F(reader_test, refuses_an_answer_above_its_bound) {
  std::vector<position> wanted{1, 2, 3};
  auto res = store->records(wanted, 200);
  ASSERT_FALSE(res);
  EXPECT_EQ(res.error().what, fault::full);
  EXPECT_TRUE(store->records(wanted, 300)); // and goes on
}

TEST_F(reader_test, finds_the_last_message_of_a_sender) {
  std::vector<std::string> many(600, "m");
  ASSERT_TRUE(drv.flush({drv.append(3, many)}));
  std::vector<position> wanted;
  for (position pos = 1; pos < 604; ++pos)
    wanted.push_back(pos);
  EXPECT_EQ(*store->last_of(wanted, "u"), 603U);
  EXPECT_EQ(*store->last_of(wanted, "v"), 0U);
  wanted.push_back(700); // gone
  EXPECT_EQ(*store->last_of(wanted, "u"), 603U);
  spoil(2);
  EXPECT_EQ(*store->last_of(wanted, "u"), 603U) << "looks no further back";
  EXPECT_EQ(*store->last_of(wanted, "v"), 0U);
}

TEST_F(reader_test, leaves_a_damaged_row_empty) {
  spoil(2);
  std::vector<position> wanted{1, 2, 3};
  auto res = store->records(wanted, much);
  ASSERT_TRUE(res);
  EXPECT_EQ(payload((*res)[0]), "a");
  EXPECT_EQ((*res)[1].size(), 0U);
  EXPECT_EQ(payload((*res)[2]), "c");
}

TEST_F(reader_test, leaves_a_row_empty_whose_rep_is_another_group) {
  auto db = connection::open({.path = folder / "store.db"});
  ASSERT_TRUE(db);
  statement update{*db, "UPDATE log SET rec = ? WHERE pos = 1"};
  std::vector<position> wanted{1};
  auto good = store->records(wanted, much);
  ASSERT_TRUE(good);
  auto bytes = (*good)[0].span();
  byte_vector bad{bytes.begin(), bytes.end()};
  record::stamp_rep(bad, 7);
  ASSERT_TRUE(update.bind(byte_span{bad}).run());
  auto res = store->records(wanted, much);
  ASSERT_TRUE(res);
  EXPECT_EQ((*res)[0].size(), 0U);
}

// -- the actor ----------------------------------------------------------------

TEST_F(reader_test, answers_with_the_messages_of_a_channel) {
  auto res = ask({1, 77, 3});
  ASSERT_TRUE(res);
  EXPECT_EQ(res->last_seq, 9U);
  ASSERT_EQ(res->messages.size(), 2U);
  EXPECT_EQ(res->messages[0].body.payload, "a");
  EXPECT_EQ(res->messages[0].body.from_uid, "u");
  EXPECT_EQ(res->messages[0].time, 1'700'000'000'000U);
  EXPECT_EQ(res->messages[1].seq, 3U);
  EXPECT_EQ(res->messages[1].body.payload, "c");
  EXPECT_EQ(counters->value(counter::history_reads), 1U);
}

TEST_F(reader_test, takes_a_row_of_another_channel_for_none) {
  for (const auto& other : {channel_key{2, "other"}, channel_key{1, "g"}}) {
    auto res = ask({1}, other);
    ASSERT_TRUE(res);
    EXPECT_TRUE(res->messages.empty());
    EXPECT_EQ(res->missing, std::vector<message_seq>{1});
  }
}

TEST_F(reader_test, took_a_whole_group_out_for_one_damaged_message) {
  spoil(2);
  auto res = ask({1, 2, 0, 3});
  ASSERT_TRUE(res);
  ASSERT_EQ(res->messages.size(), 2U);
  EXPECT_EQ(res->messages[1].seq, 4U);
  EXPECT_EQ(res->missing, (std::vector<message_seq>{2, 3}));
  EXPECT_EQ(damage->size(), 1U) << "the applier has named the other one";
  EXPECT_EQ(damage->first(), "message 2 of channel 2/g");
  EXPECT_TRUE(failures.empty());
}

TEST_F(reader_test, calls_the_node_when_the_disk_failed) {
  auto db = connection::open({.path = folder / "store.db"});
  ASSERT_TRUE(db);
  ASSERT_TRUE(db->run("DROP TABLE log_row"));
  auto res = ask({1});
  ASSERT_FALSE(res);
  EXPECT_EQ(res.error(), errc::disk_failed);
  EXPECT_EQ(failures, std::vector<fault>{fault::io});
}

TEST_F(reader_test, blamed_the_disk_for_what_a_handler_threw) {
  auto answer = make_reply<history>([](auto&&) { throw std::bad_alloc{}; });
  ask({1}, {2, "g"}, answer);
  EXPECT_EQ(failures, std::vector<fault>{fault::threw});
}

} // namespace jindou::storage
