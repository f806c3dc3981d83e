#include "messages/chat/users/privacy_tables.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

// Tests the limits of blocks, new contacts and invitations.

namespace jindou::test {

namespace {

struct privacy_rules_test : testing::Test, erasure_world {
  static constexpr std::uint64_t day_ms = 86'400'000;

  privacy_rules_test() {
    raise_level();
    node.make.head().time = 20'000 * day_ms;
  }

  command::applied block(const char* target, bool blocked = true) {
    return run(command::block_put{"ann", target, blocked, 2});
  }

  errc contact(const char* uid, std::vector<std::string> peers) {
    return run(command::contacts_charge{uid, std::move(peers), 3}).error;
  }

  errc invite(const char* uid, const char* group,
              std::vector<std::string> peers) {
    return run(
             command::invitations_charge{uid, {2, group}, std::move(peers), 2})
      .error;
  }
};

TEST_F(privacy_rules_test, rejects_only_a_new_block_beyond_the_limit) {
  EXPECT_EQ(block("ben").changed, 1U);
  EXPECT_EQ(block("cem").changed, 1U);
  node.state_checkpoint();
  EXPECT_EQ(block("dan").error, errc::too_large);
  const auto repeated = block("ben");
  EXPECT_EQ(repeated.error, errc::none);
  EXPECT_EQ(repeated.changed, 0U);
  EXPECT_EQ(block("dan", false).changed, 0U);
  EXPECT_EQ(block("ben", false).changed, 1U);
  EXPECT_EQ(block("dan").changed, 1U);
  EXPECT_EQ(block("").error, errc::invalid_argument);
}

TEST_F(privacy_rules_test, counts_each_contact_once_and_none_of_a_rejection) {
  EXPECT_EQ(contact("ann", {"a", "b", "a"}), errc::none);
  EXPECT_EQ(contact("ann", {"c", "d"}), errc::too_many_contacts);
  node.state_checkpoint();
  EXPECT_EQ(contact("ann", {"b", "e"}), errc::none);
  EXPECT_EQ(contact("ann", {"c"}), errc::too_many_contacts);
  EXPECT_EQ(contact("ann", {"a"}), errc::none);
  EXPECT_EQ(contact("ben", {"c"}), errc::none);
}

TEST_F(privacy_rules_test, counts_contacts_anew_on_another_day) {
  EXPECT_EQ(contact("ann", {"a", "b", "c"}), errc::none);
  node.make.head().time += day_ms - 1;
  EXPECT_EQ(contact("ann", {"d"}), errc::too_many_contacts);
  ++node.make.head().time;
  EXPECT_EQ(contact("ann", {"d", "e", "f"}), errc::none);
  EXPECT_EQ(contact("ann", {"a"}), errc::too_many_contacts);
}

TEST_F(privacy_rules_test, counts_each_group_once_for_each_invited_user) {
  EXPECT_EQ(invite("ann", "g1", {"a", "a"}), errc::none);
  EXPECT_EQ(invite("ann", "g1", {"a", "b"}), errc::none);
  node.state_checkpoint();
  EXPECT_EQ(invite("ann", "g2", {"a", "c"}), errc::none);
  EXPECT_EQ(invite("ann", "g3", {"a"}), errc::too_many_contacts);
  EXPECT_EQ(invite("ann", "g1", {"a"}), errc::none);
  EXPECT_EQ(invite("ann", "g3", {"b"}), errc::none);
  EXPECT_EQ(invite("ben", "g3", {"a"}), errc::none);
  EXPECT_EQ(invite("ann", "g3", {""}), errc::invalid_argument);
}

TEST_F(privacy_rules_test, counts_no_invitation_of_a_rejected_command) {
  EXPECT_EQ(invite("ann", "g1", {"a", "z"}), errc::none);
  EXPECT_EQ(invite("ann", "g2", {"z"}), errc::none);
  EXPECT_EQ(invite("ann", "g3", {"a", "z"}), errc::too_many_contacts);
  EXPECT_EQ(invite("ann", "g4", {"a"}), errc::none);
}

TEST_F(privacy_rules_test, counts_invitations_again_on_another_day) {
  for (const auto* group : {"g1", "g2"})
    EXPECT_EQ(invite("ann", group, {"a"}), errc::none);
  node.state_checkpoint();
  node.make.head().time += day_ms - 1;
  EXPECT_EQ(invite("ann", "g3", {"a"}), errc::too_many_contacts);
  ++node.make.head().time;
  for (const auto* group : {"g3", "g4"})
    EXPECT_EQ(invite("ann", group, {"a"}), errc::none);
  EXPECT_EQ(invite("ann", "g1", {"a"}), errc::too_many_contacts);
}

} // namespace

} // namespace jindou::test
