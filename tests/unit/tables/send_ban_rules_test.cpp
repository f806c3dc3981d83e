#include "tests/unit/storage/revisions/revision_world.hpp"

#include <cstdint>

// Tests the send bans and their versions, which begin at feature level 11.

namespace jindou::test {

namespace {

struct send_ban_rules_test : testing::Test, revision_world {
  send_ban_rules_test() {
    begin_at_level(tenth_feature_level);
  }

  std::uint32_t flags_of(const channel_key& x) {
    return (*node.replica().channels().find(x.type, x.id))->row.flags;
  }

  std::uint64_t version_of(const channel_key& x) {
    const auto row = node.replica().rows().find<keyed::send_ban_row>(x);
    return row->value_or(keyed::send_ban_row{}).version;
  }

  const channel_key user{channel_type::person, "ann"};
};

} // namespace

TEST_F(send_ban_rules_test, wait_for_their_level) {
  namespace bits = command::channel_flags;
  EXPECT_EQ(run(command::send_ban_put{a, true}).error, errc::corrupt);
  run(command::flag_put{user, bits::send_ban, true});
  raise_level();
  EXPECT_EQ(version_of(user), 0U);
  EXPECT_EQ(run(command::send_ban_put{user, false, 0}).error, errc::none);
  EXPECT_EQ(flags_of(user), bits::exists);
  EXPECT_EQ(version_of(user), 1U);
}

TEST_F(send_ban_rules_test, of_a_chat_change_only_by_their_command) {
  namespace bits = command::channel_flags;
  raise_level();
  for (const auto& chat : {a, channel_key{channel_type::person, "ann@ben"}}) {
    run(command::channel_put{chat, bits::send_ban});
    EXPECT_EQ(version_of(chat), 0U);
    run(command::send_ban_put{chat, true});
    run(command::channel_put{chat, 0});
    EXPECT_EQ(run(command::flags_put{chat, bits::chat_send_ban, 0}).error,
              errc::invalid_argument);
    EXPECT_EQ(run(command::send_ban_put{chat, false, 0}).error,
              errc::version_conflict);
    EXPECT_EQ(run(command::send_ban_put{chat, true, 1}).changed, 0U);
    EXPECT_EQ(flags_of(chat), bits::exists | bits::chat_send_ban);
    EXPECT_EQ(version_of(chat), 1U);
  }
}

} // namespace jindou::test
