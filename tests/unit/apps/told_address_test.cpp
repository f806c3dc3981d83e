#include "apps/node/start/banner/told_address.hpp"
#include "apps/node/start/open_files.hpp"

#include <gtest/gtest.h>

namespace jindou {

TEST(told_address_test, tells_an_address_that_is_one_as_it_is) {
  EXPECT_EQ(app::told_address("10.1.2.3:5100", "", "192.0.2.7"),
            "10.1.2.3:5100");
  EXPECT_EQ(app::told_address("[fd00::1]:5100", "", "192.0.2.7"),
            "[fd00::1]:5100");
}

TEST(told_address_test, tells_the_machine_for_a_listener_on_all_addresses) {
  EXPECT_EQ(app::told_address("0.0.0.0:5100", "", "192.0.2.7"),
            "192.0.2.7:5100");
  EXPECT_EQ(app::told_address("[::]:5200", "", "192.0.2.7"), "192.0.2.7:5200");
  EXPECT_EQ(app::told_address("0.0.0.0:5100", "", ""), "0.0.0.0:5100");
}

TEST(told_address_test, tells_what_the_options_say_before_all) {
  EXPECT_EQ(app::told_address("0.0.0.0:5100", "203.0.113.9", "192.0.2.7"),
            "203.0.113.9:5100");
  EXPECT_EQ(app::told_address("127.0.0.1:5100", "203.0.113.9", ""),
            "203.0.113.9:5100");
  for (std::string ip : {"2001:db8::1", "[2001:db8::1]"})
    EXPECT_EQ(app::told_address("[::]:5100", ip, ""), "[2001:db8::1]:5100");
}

TEST(told_address_test, told_an_address_that_is_none_without_a_word) {
  EXPECT_TRUE(app::reaches_nobody("0.0.0.0:5100"));
  EXPECT_TRUE(app::reaches_nobody("[::]:5200"));
  EXPECT_FALSE(app::reaches_nobody("192.0.2.7:5100"));
  EXPECT_FALSE(app::reaches_nobody("im.example.org:5100"));
}

TEST(open_files_test, keeps_files_for_others_than_clients) {
  EXPECT_EQ(app::share_files(1'024, 64).clients, 512u);
  auto plenty = app::share_files(20'000, 64);
  EXPECT_EQ(plenty.clients, 18'208u);
  EXPECT_EQ(plenty.api, 1'024u);
  EXPECT_EQ(plenty.shells, 256u);
}

TEST(open_files_test, let_the_listeners_take_all_descriptors) {
  for (std::uint64_t files = 1'024; files < 5'000; ++files) {
    auto x = app::share_files(files, 64);
    ASSERT_LE(x.clients + x.api + x.monitor + x.shells + 256, files);
  }
}

TEST(open_files_test, keeps_files_for_a_large_webhook_pool) {
  auto x = app::share_files(20'000, 1'024);
  EXPECT_EQ(x.api, 1'024u);
  EXPECT_GT(20'000 - (x.clients + x.api + x.monitor + x.shells), 3 * 1'024u);
}

TEST(open_files_test, raises_the_bound_as_far_as_it_goes) {
  auto files = app::raise_open_files();
  EXPECT_GE(files, 256u);
  EXPECT_EQ(app::raise_open_files(), files);
}

} // namespace jindou
