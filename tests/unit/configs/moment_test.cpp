#include "configs/src/command_line.hpp"
#include "messages/system/time.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <ctime>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace jindou::configs {

namespace {

// NOLINTBEGIN(concurrency-mt-unsafe): these tests have one thread.

/// Runs in the time zone of Berlin.
class moment_test : public testing::Test {
protected:
  void SetUp() override {
    if (const auto* zone = std::getenv("TZ"))
      before_ = zone;
    use_zone("CET-1CEST,M3.5.0,M10.5.0/3");
  }

  static void use_zone(const char* name) {
    ::setenv("TZ", name, 1);
    ::tzset();
  }

  void TearDown() override {
    before_ ? ::setenv("TZ", before_->c_str(), 1) : ::unsetenv("TZ");
    ::tzset();
  }

  /// Returns the moment as it is printed, or the error.
  static std::string read(std::string_view text) {
    using namespace std::chrono;
    const auto ms = parse_moment(text, sys_days{2027y / 3 / 5});
    return ms ? moment_text(*ms) : ms.error();
  }

  static std::string usage_error(const std::vector<std::string>& arguments) {
    const auto parsed = parse(arguments);
    const auto* end = std::get_if<ending>(&parsed);
    return end != nullptr && end->code == exit_usage ? end->text : "";
  }

  static maintenance_options asked(const std::vector<std::string>& arguments) {
    return std::get<options>(parse(arguments)).maintenance;
  }

private:
  std::optional<std::string> before_;
};

// NOLINTEND(concurrency-mt-unsafe)

} // namespace

TEST_F(moment_test, accepts_the_ordinary_forms) {
  EXPECT_EQ(*parse_moment("2027-03-01 14:02"), 1'803'906'120'000U);
  for (const auto* text :
       {"2027-03-01 14:02", "2027-03-01T14:02:00", "2027/3/1 14:02",
        "2027-03-01T13:02Z", "2027-03-01 13:02:00 UTC",
        "2027-03-01 14:02:00 +01:00", "2027-03-01T21:02:00+0800",
        "2027-03-01 8:02-05", "2027-03-01 18:32+05:30"})
    EXPECT_EQ(read(text), "2027-03-01 14:02:00 +01:00") << text;
  EXPECT_EQ(read("2027-07-01T12:02:03.45Z"), "2027-07-01 14:02:03.450 +02:00");
  EXPECT_EQ(read("2027-07-01 14:02:03.004999"),
            "2027-07-01 14:02:03.004 +02:00");
}

TEST_F(moment_test, rejects_other_texts) {
  for (const auto* text :
       {"", "yesterday", "14:02", "2027-03-01", "2027-03-01 14",
        "27-03-01 14:02", "2027-03-01 2:02 pm", "2027-03-01 14:02+25",
        "2027-03-01 14:02:3", "2027-03-01 14:02:00."})
    EXPECT_TRUE(read(text).starts_with("write a date")) << text;
  for (const auto* text : {"2027-02-29 14:02", "2027-03-01 24:00",
                           "2027-03-01 14:60", "1970-01-01 00:00"})
    EXPECT_TRUE(read(text).starts_with("write a date")) << text;
  for (const auto* text : {"2027-03-01 14:02 CST", "2027-03-01 14:02 CEST"})
    EXPECT_TRUE(read(text).starts_with("write an offset")) << text;
}

TEST_F(moment_test, accepts_what_the_product_systemd_and_date_print) {
  for (const auto* text :
       {"2027-03-01T13:02:00.000Z", "2027-03-01T130200Z",
        "Mon 2027-03-01 14:02:00 CET", "Mon 2027-03-01 21:02:00 +08",
        "Mar 01 14:02:00", "Mar 01 14:02:00.000000",
        "Mon Mar  1 14:02:00 CET 2027", "Mon Mar  1 13:02:00 UTC 2027",
        "Mon Mar  1 21:02:00 +08 2027", "Mon Mar  1 02:02:00 PM CET 2027",
        "Mon 01 Mar 2027 02:02:00 PM CET", "Mon  1 Mar 13:02:00 GMT 2027",
        "Mon, 01 Mar 2027 14:02:00 +0100",
        "2027-03-01T14:02:00,000000000+01:00",
        "2027年 03月 01日 星期一 14:02:00 CET", " 2027-03-01 14:02\r\n"})
    EXPECT_EQ(read(text), "2027-03-01 14:02:00 +01:00") << text;
  EXPECT_EQ(read("Dec 31 23:00:00"), "2026-12-31 23:00:00 +01:00");
  EXPECT_EQ(read("Sun 2027-10-31 02:30:00 CEST"), "2027-10-31 02:30:00 +02:00");
  EXPECT_EQ(read("Sun 2027-10-31 02:30:00 CET"), "2027-10-31 02:30:00 +01:00");
}

TEST_F(moment_test, rejects_a_local_time_in_an_unknown_zone) {
  for (const auto* zone : {"Asia/Shangai", ":Berlin", "Etc/GMT+80"}) {
    use_zone(zone);
    EXPECT_TRUE(read("2027-03-01 14:02").starts_with("the variable TZ"))
      << zone;
    EXPECT_TRUE(parse_moment("2027-03-01 14:02Z"));
  }
  use_zone("CST-8");
  EXPECT_EQ(read("2027-03-01 14:02"), "2027-03-01 14:02:00 +08:00");
  use_zone("UTC");
  EXPECT_EQ(read("2027-03-01 14:02"), "2027-03-01 14:02:00 +00:00");
}

TEST_F(moment_test, rejects_what_daylight_saving_time_skips_or_repeats) {
  EXPECT_TRUE(read("2027-03-28 02:30").ends_with("skips it"));
  EXPECT_EQ(read("2027-03-28 03:00"), "2027-03-28 03:00:00 +02:00");
  EXPECT_TRUE(read("2027-10-31 02:30")
                .ends_with("+02:00 for the first or +01:00 for the second"));
  EXPECT_EQ(*parse_moment("2027-10-31 02:30+01:00")
              - *parse_moment("2027-10-31 02:30+02:00"),
            3'600'000U);
  EXPECT_EQ(read("2027-10-31 03:00"), "2027-10-31 03:00:00 +01:00");
}

TEST_F(moment_test, belongs_to_a_restore_or_a_check) {
  const auto x = asked({"--restore-from", "d", "--restore-until",
                        "2027-03-01 14:02", "--history", "h"});
  EXPECT_EQ(x.restore_until_ms, 1'803'906'120'000U);
  EXPECT_EQ(x.history, "h");
  EXPECT_EQ(asked({"--check-backup", "--history=h"}).check_backup, "");
  EXPECT_EQ(asked({"--check-backup", "d"}).check_backup, "d");
  EXPECT_EQ(asked({"--list-backups=d"}).list_backups, "d");
  EXPECT_EQ(asked({"--list-backups"}).list_backups, "");
  for (const std::vector<std::string>& wrong :
       {std::vector<std::string>{"--restore-until=2027-03-01 14:02"},
        {"--list-backups", "--history=h"},
        {"--list-backups", "d", "e"},
        {"--list-backups", "--check-backup"},
        {"--restore-from=d", "--restore-until"},
        {"--restore-from=d", "--restore-until", "2027-03-01", "14:02"}})
    EXPECT_NE(usage_error(wrong), "") << wrong.back();
}

} // namespace jindou::configs
