#include "actors/http/api/json/json_member.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::http {

TEST(json_member_test, keeps_names_order_and_digits) {
  EXPECT_EQ(compact_json(R"({ "Z": [1.50, {}, [], "{", null], "a:": false })"),
            R"({"Z":[1.50,{},[],"{",null],"a:":false})");
}

TEST(json_member_test, takes_the_last_member_of_the_outermost_object) {
  EXPECT_EQ(json_member(R"({"a":1,"A":{"a":[2]},"b":{"a":3}})", "a"),
            R"({"a":[2]})");
}

TEST(json_member_test, gives_nothing_for_what_is_absent_null_or_broken) {
  for (auto x : {"", "{}", R"({"a":null})", R"({"a":1)", R"([{"a":1}])"})
    EXPECT_EQ(json_member(x, "a"), "") << x;
}

} // namespace jindou::actors::http
