#include "storage/chat/groups/rules/watcher_chats.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>
#include <vector>

namespace jindou::test {

namespace {

struct watcher_chats_test : testing::Test, erasure_world {
  using chats = std::vector<channel_key>;

  watcher_chats_test() {
    constexpr auto open = command::channel_flags::public_read;
    node.run(node.make.level(tenth_feature_level));
    for (const auto& x : {live, closed})
      run(command::members_add{x, command::list::subscriber, false, {"ann"}});
    EXPECT_EQ(run(command::flags_put{live, open, open}).error, errc::none);
  }

  void write(const channel_key& to, const std::string& from) {
    command::append_message x;
    x.channel_type = to.type;
    x.channel_id = to.id;
    x.from_uid = from;
    EXPECT_EQ(run(x).error, errc::none);
  }

  chats chats_of(const std::string& uid) {
    return *storage::view_of(fetch_watcher_chats{1, uid}, node.replica());
  }

  const channel_key live{channel_type::group, "live"};
  const channel_key closed{channel_type::group, "closed"};
};

} // namespace

TEST_F(watcher_chats_test, notes_only_watchers_and_only_after_the_upgrade) {
  write(live, "early");
  raise_level();
  for (const auto* uid : {"ann", "guy", "guy"})
    for (const auto& x : {live, closed})
      write(x, uid);
  EXPECT_EQ(chats_of("guy"), chats{live});
  EXPECT_EQ(chats_of("ann"), chats{});
  EXPECT_EQ(chats_of("early"), chats{});
  EXPECT_EQ(chats_of("gu"), chats{});
}

} // namespace jindou::test
