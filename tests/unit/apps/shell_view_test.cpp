#include "apps/shell/value_text.hpp"
#include "apps/shell/view.hpp"

#include <gtest/gtest.h>

namespace jindou::shell {
namespace {

using actors::inspection::kind;
using actors::inspection::outcome;
using actors::inspection::table;

table sample() {
  table x;
  x.facts = {{"version", "0.1.0"}, {"up", "90000000000", kind::duration}};
  x.columns = {{"actor"}, {"queue", kind::number}, {"age", kind::duration}};
  x.rows = {{"user:a", "1204", "3400000"}, {"user:b,c", "7", ""}};
  x.total = 4'113;
  x.notes = {"all is well"};
  return x;
}

TEST(shell_view_test, writes_values_as_people_read_them) {
  EXPECT_EQ(for_people("1204113", kind::number), "1,204,113");
  EXPECT_EQ(for_people("113", kind::number), "113");
  EXPECT_EQ(for_people("0.123456", kind::number), "0.12");
  EXPECT_EQ(for_people("1536", kind::bytes), "1.5 KiB");
  EXPECT_EQ(for_people("800", kind::duration), "0.8 µs");
  EXPECT_EQ(for_people("3400000", kind::duration), "3.4 ms");
  EXPECT_EQ(for_people("14000000000", kind::duration), "14 s");
  EXPECT_EQ(for_people("3900000000000", kind::duration), "1 h 5 min");
  EXPECT_EQ(for_people("1769860800123", kind::time),
            "2026-01-31T12:00:00.123Z");
  EXPECT_EQ(for_people("12.50", kind::percent), "12.5 %");
  EXPECT_EQ(for_people("", kind::number), "");
  EXPECT_EQ(for_people("many", kind::number), "many");
}

TEST(shell_view_test, escapes_control_characters) {
  EXPECT_EQ(for_people("a\x1b[2Jb\n", kind::text), "a\\x1b[2Jb\\x0a");
  EXPECT_EQ(harmless("\xc2\x9b"), "\\x9b");
  EXPECT_EQ(harmless("用户 é"), "用户 é");
  EXPECT_EQ(harmless("a\u200b\u3164\U000e0041\xff "),
            R"(a\u{200b}\u{3164}\u{e0041}\xff\x20)");
}

TEST(shell_view_test, aligns_columns_and_says_how_many_rows_there_are) {
  EXPECT_EQ(written(sample(), {}), "version  0.1.0\n"
                                   "up       1 min 30 s\n"
                                   "\n"
                                   "ACTOR     QUEUE     AGE\n"
                                   "user:a    1,204  3.4 ms\n"
                                   "user:b,c      7\n"
                                   "showing 2 of 4,113\n"
                                   "all is well\n");
}

TEST(shell_view_test, writes_one_json_object_with_numbers_and_units) {
  EXPECT_EQ(written(sample(), {format::json}),
            "{\"version\":\"0.1.0\",\"up_ms\":90000,\"rows\":[{\"actor\":"
            "\"user:a\",\"queue\":1204,\"age_ms\":3.4},{\"actor\":\"user:b,c\","
            "\"queue\":7,\"age_ms\":null}],\"total\":4113,\"notes\":[\"all is "
            "well\"]}\n");
}

TEST(shell_view_test, writes_rows_or_else_facts_as_csv) {
  auto x = sample();
  EXPECT_EQ(written(x, {format::csv}), "actor,queue,age_ms\n"
                                       "user:a,1204,3.4\n"
                                       "\"user:b,c\",7,\n");
  x.columns.clear();
  x.rows.clear();
  EXPECT_EQ(written(x, {format::csv}),
            "name,value\nversion,0.1.0\nup_ms,90000\n");
}

TEST(shell_view_test, wrote_uids_as_spreadsheet_formulas) {
  auto x = sample();
  x.columns = {{"uid"}, {"lag", kind::number}};
  for (const std::string uid :
       {"=1+1", "+8613800138000", "-1", "@a", " =a", "＝a", "'a"}) {
    x.rows = {{uid, "-1"}};
    EXPECT_EQ(written(x, {format::csv}), "uid,lag\n'" + uid + ",-1\n");
  }
  x.rows = {{"=a,b", ""}, {"\t=a", ""}, {"a;=b", ""}, {"a=b", ""}};
  EXPECT_EQ(written(x, {format::csv}),
            "uid,lag\n\"'=a,b\",\n\"'\t=a\",\n\"a;=b\",\na=b,\n");
  x.columns.clear();
  x.facts = {{"user", "=1+1"}};
  EXPECT_EQ(written(x, {format::csv}), "name,value\nuser,'=1+1\n");
}

TEST(shell_view_test, continues_a_table_without_its_header) {
  auto x = sample();
  x.facts.clear();
  x.notes.clear();
  x.total = 2;
  look more{format::csv, false, true};
  EXPECT_EQ(written(x, more), "user:a,1204,3.4\n\"user:b,c\",7,\n");
  more.as = format::table;
  EXPECT_EQ(written(x, more).find("ACTOR"), std::string::npos);
}

TEST(shell_view_test, says_that_a_list_is_empty) {
  table x;
  x.columns = {{"actor"}};
  EXPECT_EQ(written(x, {}), "none\n");
}

TEST(shell_view_test, treats_rejection_but_not_unhealthy_as_error) {
  auto x = actors::inspection::ended(outcome::refused, "no\x1b");
  EXPECT_EQ(complaint(x), "no\\x1b");
  x.end = outcome::unhealthy;
  EXPECT_EQ(complaint(x), "");
}

} // namespace
} // namespace jindou::shell
