#include "messages/system/time.hpp"

#include <gtest/gtest.h>

namespace jindou {

TEST(utc_text_test, writes_three_digits_of_milliseconds) {
  EXPECT_EQ(timestamp_text(86'400'007), "1970-01-02T00:00:00.007Z");
  EXPECT_EQ(timestamp_text(0), "1970-01-01T00:00:00.000Z");
}

TEST(utc_text_test, reads_only_what_it_writes) {
  const auto* format = "%Y-%m-%dT%H%M%SZ";
  EXPECT_EQ(utc_text(86'461, format), "1970-01-02T000101Z");
  EXPECT_EQ(utc_seconds_in("1970-01-02T000101Z", format), 86'461);
  for (const auto* x : {"", "1970-01-02T000101Z ", "1970-1-2T000101Z",
                        "1970-02-30T000101Z", "1970-01-02T000101Z.old"})
    EXPECT_FALSE(utc_seconds_in(x, format)) << x;
}

} // namespace jindou
