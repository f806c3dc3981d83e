#include "messages/wire/update_events.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::wire::update_events {
namespace {

std::optional<bool> opt_in_with(std::string_view data) {
  return opt_in_of({{}, {}, enable, 0, data});
}

TEST(update_events_test, reads_the_opt_in) {
  EXPECT_EQ(opt_in_with(R"({"enabled":true})"), true);
  EXPECT_EQ(opt_in_with(R"( {"x":[{"enabled":true}], "enabled":false} )"),
            false);
}

TEST(update_events_test, ignores_other_types_and_invalid_data) {
  EXPECT_FALSE(opt_in_of({{}, {}, ready, 0, R"({"enabled":true})"}));
  for (const auto* data : {"", "true", "{}", R"({"enabled":1})",
                           R"({"enabled":[true]})", R"({"x":{"enabled":true}})",
                           R"({"enabled":true)", R"({"enabled":true}x)"})
    EXPECT_FALSE(opt_in_with(data)) << data;
  const std::string longest = R"({"enabled":true})" + std::string(112, ' ');
  EXPECT_TRUE(opt_in_with(longest));
  EXPECT_FALSE(opt_in_with(longest + ' '));
}

} // namespace
} // namespace jindou::wire::update_events
