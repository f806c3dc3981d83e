#include "messages/chat/pins/pin_tables.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <string>

// Tests that no user removes a pin of the back end from a one-to-one chat.

namespace jindou::test {

namespace {

/// The chat has the messages 1 to 21.
struct back_end_pins_test : testing::Test, erasure_world {
  back_end_pins_test() {
    node.run(node.make.level(sixth_feature_level));
    for (message_id id = 1; id <= 21; ++id) {
      command::append_message x;
      x.message_id = id;
      x.channel_type = chat.type;
      x.channel_id = chat.id;
      x.payload = "hello";
      node.run(node.make(x));
    }
  }

  errc pin(message_seq seq, const std::string& uid, message_seq hidden_to = 0) {
    return run(command::pin_put{chat, seq, seq, uid, true, hidden_to}).error;
  }

  errc unpin(message_seq seq, const std::string& uid) {
    return run(command::pin_put{chat, seq, seq, uid, false}).error;
  }

  std::string pinned_by(message_seq seq) {
    const auto x = *node.replica().rows().find<keyed::pin_row>(chat, seq);
    return !x ? "nobody" : x->uid.empty() ? "back end" : x->uid;
  }

  const channel_key chat{channel_type::person, "ann@ben"};
};

} // namespace

TEST_F(back_end_pins_test, level_6_applies_the_commands_as_its_release_did) {
  pin(1, "ann");
  pin(1, "");
  EXPECT_EQ(pinned_by(1), "ann");
  pin(2, "");
  EXPECT_EQ(unpin(2, "ann"), errc::none);
  EXPECT_EQ(pinned_by(2), "nobody");
}

TEST_F(back_end_pins_test, only_the_back_end_removes_its_pin) {
  raise_level();
  pin(1, "ann");
  pin(1, "");
  pin(1, "ann");
  EXPECT_EQ(unpin(1, "ann"), errc::vetoed);
  EXPECT_EQ(pinned_by(1), "back end");
  EXPECT_EQ(unpin(1, ""), errc::none);
  EXPECT_EQ(pinned_by(1), "nobody");
}

TEST_F(back_end_pins_test, a_pin_at_the_limit_replaces_only_that_of_a_user) {
  raise_level();
  pin(1, "");
  for (message_seq seq = 2; seq <= 20; ++seq)
    pin(seq, "ben");
  EXPECT_EQ(pin(21, "ann", 1), errc::too_large);
  EXPECT_EQ(pin(21, "ann", 20), errc::none);
  EXPECT_EQ(pinned_by(1) + ", " + pinned_by(2), "back end, nobody");
}

} // namespace jindou::test
