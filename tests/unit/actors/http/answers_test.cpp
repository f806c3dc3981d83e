#include "actors/http/api/answers.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::http {

TEST(answers_test, say_what_keeps_messages_out_of_the_store) {
  node_functions node;
  auto body = [&](errc e) { return explained(failure(e), node).body; };
  EXPECT_EQ(body(errc::unavailable), R"({"msg":"unavailable","status":400})");
  node.lacks = [] { return std::string{"5 MiB are missing"}; };
  EXPECT_EQ(body(errc::unavailable),
            R"({"msg":"unavailable: 5 MiB are missing","status":400})");
  EXPECT_EQ(body(errc::busy), R"({"msg":"busy","status":400})");
}

} // namespace jindou::actors::http
