#include "actors/chat/push/push_registrations.hpp"
#include "tests/support/call_runner.hpp"
#include "tests/unit/node/two_step_port.hpp"

#include <cstdint>
#include <string>

// Tests to whom a push token belongs, also if a call stops between its writes.

namespace jindou::test {

namespace {

struct push_registrations_test : testing::Test {
  using registration = actors::push_registration;
  static constexpr auto hour_ms = keyed::push_changes_row::hour_ms;

  push_registrations_test() {
    node.reset();
  }

  registration device_of(const std::string& uid,
                         const std::string& token = "phone") const {
    registration res{{uid, actors::push_id_of(push_provider::fcm, token),
                      push_provider::fcm, token}};
    res.registered = now;
    return res;
  }

  result<bool> write(const registration& x) {
    auto call = loop.call();
    return loop.run(actors::write_registration(call, x));
  }

  result<bool> remove(const registration& x) {
    auto call = loop.call();
    return loop.run(actors::remove_registration(call, x));
  }

  /// Returns the uid and the page of each registration that may get a push.
  std::string receivers() {
    auto call = loop.call();
    const auto all
      = loop.run(actors::read_registrations(call, {"ann", "ben"}, now));
    std::string res;
    for (const auto& of_user : *all)
      for (const auto& x : of_user)
        res += x.uid + x.options.page;
    return res;
  }

  template <class Row>
  std::size_t stored() {
    return node.replica().rows().list(keyed::rows_with<Row>())->size();
  }

  two_step_port node;
  test::call_runner loop{node};
  std::uint64_t now = 480'000 * hour_ms;
};

TEST_F(push_registrations_test, never_has_two_receivers_for_one_token) {
  for (const int writes : {0, 1, 2, 3}) {
    node.reset();
    ASSERT_TRUE(write(device_of("ann")));
    node.stop_after(writes);
    EXPECT_EQ(static_cast<bool>(write(device_of("ben"))), writes >= 2);
    node.restart();
    EXPECT_EQ(receivers(), writes >= 2 ? "ben" : "ann");
    ASSERT_TRUE(write(device_of("ben")));
    EXPECT_EQ(receivers(), "ben");
    EXPECT_TRUE(*remove(device_of("ben")));
    EXPECT_EQ(receivers(), "") << "the token must not go back to ann";
  }
}

TEST_F(push_registrations_test, takes_a_token_back_with_an_equal_call) {
  ASSERT_TRUE(write(device_of("ann")));
  node.stop_after(2);
  ASSERT_TRUE(write(device_of("ben")));
  node.restart();
  EXPECT_TRUE(*write(device_of("ann")));
  EXPECT_EQ(receivers(), "ann");
  EXPECT_EQ(stored<keyed::push_registration_row>(), 1U);
}

TEST_F(push_registrations_test, writes_an_equal_call_only_after_an_hour) {
  EXPECT_TRUE(*write(device_of("ann")));
  now += hour_ms - 1;
  EXPECT_FALSE(*write(device_of("ann")));
  ++now;
  EXPECT_TRUE(*write(device_of("ann")));
  auto changed = device_of("ann");
  changed.fallback = "Neue Nachricht";
  EXPECT_TRUE(*write(changed));
  changed.options.updates = true;
  EXPECT_TRUE(*write(changed));
  EXPECT_FALSE(*write(changed));
}

TEST_F(push_registrations_test, gives_no_options_to_the_next_user_of_a_token) {
  auto first = device_of("ben");
  first.options.page = "https://ben.example/";
  ASSERT_TRUE(write(first));
  ASSERT_TRUE(write(device_of("ben", "tablet")));
  EXPECT_EQ(receivers().size(), first.options.page.size() + 6);
  ASSERT_TRUE(write(device_of("ann")));
  EXPECT_EQ(receivers(), "annben");
  EXPECT_EQ(stored<keyed::push_options_row>(), 0U);
}

TEST_F(push_registrations_test, ends_a_registration_after_270_days) {
  ASSERT_TRUE(write(device_of("ann")));
  now += hour_ms * 24 * 270 - 1;
  EXPECT_EQ(receivers(), "ann");
  ++now;
  EXPECT_EQ(receivers(), "");
}

TEST_F(push_registrations_test, keeps_a_registration_that_was_renewed_since) {
  const auto dead = device_of("ann");
  ASSERT_TRUE(write(dead));
  now += hour_ms;
  ASSERT_TRUE(write(device_of("ann")));
  EXPECT_FALSE(*remove(dead));
  EXPECT_EQ(receivers(), "ann");
}

TEST_F(push_registrations_test, releases_the_token_of_a_replaced_registration) {
  for (int i = 0; i < 12; ++i, ++now)
    ASSERT_TRUE(write(device_of("ann", std::to_string(i))));
  EXPECT_EQ(stored<keyed::push_owner_row>(), 10U);
}

} // namespace

} // namespace jindou::test
