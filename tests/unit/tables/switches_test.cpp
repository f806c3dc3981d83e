#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/chat/history/message_lookup.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <cstdint>

// Tests the channel flags that begin at feature level 10.

namespace jindou::test {

namespace {

struct switches_test : testing::Test, revision_world {
  static constexpr auto one = command::channel_flags::public_read;

  switches_test() {
    begin_at_level(ninth_feature_level);
  }

  std::uint32_t flags() {
    return (*node.replica().channels().find(a.type, a.id))->row.flags;
  }

  message_seq send_brief(std::uint16_t details) {
    command::append_message x;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.expire = 1;
    x.put_details({details});
    return run(x).seq;
  }

  bool is_readable_later(message_seq seq) {
    storage::message_lifetimes lifetimes;
    lifetimes.begin_step(UINT64_MAX, false);
    return *view_of(fetch_readable::message{a, seq}, node.replica(),
                    &lifetimes);
  }
};

} // namespace

TEST_F(switches_test, change_only_by_their_command_and_within_its_mask) {
  namespace bits = command::channel_flags;
  EXPECT_EQ(run(command::flags_put{a, one, one}).error, errc::corrupt);
  raise_level();
  EXPECT_EQ(run(command::flags_put{a, one, UINT32_MAX}).changed, 1U);
  EXPECT_EQ(flags(), bits::exists | one);
  run(command::channel_put{a, bits::ban});
  EXPECT_EQ(flags(), bits::exists | bits::ban | one);
  run(command::flags_put{a, one, 0});
  EXPECT_EQ(run(command::flags_put{a, one, 0}).changed, 0U);
  EXPECT_EQ(run(command::flags_put{a, bits::ban, 0}).error,
            errc::invalid_argument);
  EXPECT_EQ(flags(), bits::exists | bits::ban);
}

TEST_F(switches_test, only_a_marked_message_expires_also_after_an_edit) {
  send_brief(command::detail_flags::expires);
  EXPECT_EQ(flags(), 0U) << "release 0.10.0 ignores the mark";
  raise_level();
  const auto plain = send_brief(0);
  const auto marked = send_brief(command::detail_flags::expires);
  run(command::channel_put{a, 0});
  EXPECT_EQ(run(*edit_of(a, at(marked), {"new", 0, "r", {}, {}, true})).error,
            errc::none);
  EXPECT_TRUE(is_readable_later(plain));
  EXPECT_FALSE(is_readable_later(marked));
}

} // namespace jindou::test
