#include "messages/basics/channel_id.hpp"
#include "messages/catalog/command.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/pools/channel/channel_fixture.hpp"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <string_view>

// Tests when the actor of a one-to-one chat counts a new contact.

namespace jindou::test {

namespace {

struct first_contact_test : channel_fixture {

  errc write_to(std::string_view peer) {
    const channel_key chat{channel_type::person,
                           person_channel_id("ann", peer)};
    const auto res = settled(send("ann", chat, {message("hi")}, false,
                                  event_type::distribute, device));
    return res->error != errc::none ? res->error : res->items[0].verdict;
  }

  std::ptrdiff_t charges() const {
    return std::ranges::count_if(script->proposals, [](const auto& x) {
      const auto first = command::decode({x->block->data(), x->ends.front()});
      return first && std::holds_alternative<command::contacts_charge>(*first);
    });
  }

  session_ptr device = std::make_shared<recording_session>(1, io);
};

TEST_F(first_contact_test, applies_reloaded_limit_to_first_messages_only) {
  EXPECT_EQ(write_to("ben"), errc::none);
  EXPECT_EQ(charges(), 0);
  edit(shared->config)->rates.new_contacts_per_day = 5;
  for (const auto* peer : {"ben", "cem", "cem", "ann"})
    EXPECT_EQ(write_to(peer), errc::none);
  EXPECT_EQ(charges(), 1);
}

TEST_F(first_contact_test, applies_reloaded_exempt_uids) {
  edit(shared->config)->rates.new_contacts_per_day = 5;
  edit(shared->config)->rates.exempt_uids = "ann";
  EXPECT_EQ(write_to("ben"), errc::none);
  EXPECT_EQ(charges(), 0);
  edit(shared->config)->rates.exempt_uids = "cem";
  EXPECT_EQ(write_to("cem"), errc::none);
  EXPECT_EQ(charges(), 1);
}

TEST_F(first_contact_test, proposes_no_message_if_the_count_fails) {
  edit(shared->config)->rates.new_contacts_per_day = 5;
  script->refuse = errc::unknown;
  EXPECT_EQ(write_to("ben"), errc::unavailable);
  EXPECT_EQ(charges(), 1);
  EXPECT_EQ(script->proposals.size(), 1U);
}

} // namespace

} // namespace jindou::test
