#include "messages/chat/users/erasure_job.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "tests/contract/same_state.hpp"

namespace jindou::test {

namespace {

class store_cache_test : public testing::Test {
protected:
  void send(const char* channel, const char* uid) {
    command::append_message x;
    x.message_id = twin.make.head().index;
    x.channel_type = channel_type::group;
    x.channel_id = channel;
    x.from_uid = uid;
    twin.run(x);
  }

  void save() {
    twin.cut();
    twin.fold();
  }

  /// Describes the state, with one read of each kind that the cache serves.
  std::string facts() {
    auto& rows = twin.replica().rows();
    auto& channels = twin.replica().channels();
    const auto devices
      = rows.list(storage::rows_with<storage::device_row>("a"));
    auto* team = *channels.find(channel_type::group, "team");
    return std::to_string(devices->size())
           + (*rows.has<storage::device_row>("a", 1) ? " app" : "")
           + (*storage::has_running_erasure(rows, "a") ? " erased" : "") + " a"
           + std::to_string(channels.last_of(*team, "a")->seq) + " b"
           + std::to_string(channels.last_of(*team, "b")->seq)
           + (rows.revisions({.chan_no = team->row.chan_no})->empty()
                ? ""
                : " edited")
           + (*channels.find(channel_type::group, "new") ? " new" : "");
  }

  twin_driver twin;
};

} // namespace

TEST_F(store_cache_test, repeats_no_query) {
  twin.run(std::vector<byte_vector>{twin.make.newest_level()});
  send("team", "a");
  twin.run(command::device_put{"a", 1, {}, "token"});
  save();
  EXPECT_EQ(facts(), "1 app a1 b0");
  auto db = storage::connection::open({.path = twin.tables.path});
  ASSERT_TRUE(db->run("DROP TABLE device; DROP TABLE sender;"
                      "DROP TABLE channel; DROP TABLE control;"
                      "DROP TABLE revision"));
  EXPECT_EQ(facts(), "1 app a1 b0");
}

TEST_F(store_cache_test, follows_each_change_before_and_after_it_is_saved) {
  twin.run(std::vector<byte_vector>{twin.make.newest_level()});
  send("team", "a");
  save();
  EXPECT_EQ(facts(), "0 a1 b0");
  send("team", "b");
  send("new", "b");
  twin.run(command::messages_hide{{channel_type::group, "team"}, 1, {}});
  twin.run(command::messages_remove{1, 1, {}});
  twin.run(command::sender_drop{{channel_type::group, "team"}, "a"});
  twin.run(command::device_put{"a", 1, {}, "token"});
  twin.run(command::control_put{
    std::string{running_erasure_prefix} + erasure_key("a") + "/1", "job"});
  EXPECT_EQ(facts(), "1 app erased a0 b2 new");
  save();
  EXPECT_EQ(facts(), "1 app erased a0 b2 new");
  twin.run(command::user_drop{"a"});
  EXPECT_EQ(facts(), "0 erased a0 b2 new");
}

TEST_F(store_cache_test, finds_a_new_channel_after_it_has_left_the_memory) {
  twin.tables.clean_bytes_max = 4 << 10;
  twin.open();
  send("new", "a"); // looks the channel up before it creates it
  for (auto i = 0; i < 20; ++i)
    send(std::to_string(i).c_str(), "a");
  save();
  auto& channels = twin.replica().channels();
  EXPECT_NE(*channels.find(channel_type::group, "new"), nullptr);
  EXPECT_LT(channels.size(), 21U);
}

TEST_F(store_cache_test, knows_the_senders_of_new_messages_until_an_erasure) {
  for (const auto* uid : {"a", "b", "a"})
    send("team", uid);
  auto& channels = twin.replica().channels();
  auto& team = **channels.find(channel_type::group, "team");
  EXPECT_EQ(channels.recent_sender(team, 1), "a");
  EXPECT_EQ(channels.recent_sender(team, 2), "b");
  EXPECT_EQ(channels.recent_sender(team, 3), "a");
  EXPECT_EQ(channels.recent_sender(team, 2 + storage::newest_senders::places),
            "");
  channels.drop_sender(team, "a");
  EXPECT_EQ(channels.recent_sender(team, 3), "");
}

} // namespace jindou::test
