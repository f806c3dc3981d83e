#include "actors/http/api/client/element_script.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::actors::http {

namespace {

std::string entity_tag_of(const element_script& script) {
  const auto lines = script.respond("", "").header_lines;
  const auto at = lines.find("ETag: ") + 6;
  return lines.substr(at, lines.find('\r', at) - at);
}

} // namespace

TEST(element_script_test, compresses_only_for_a_client_that_accepts_gzip) {
  const element_script script{"plain", "packed"};
  for (const auto* x : {"gzip", "br, GZIP", "gzip;q=0.5", "gzip ; q=1, br"})
    EXPECT_EQ(script.respond(x, "").body, "packed") << x;
  for (const auto* x : {"", "br", "gzip;q=0", "gzip;q=0.00, br", "notgzip"})
    EXPECT_EQ(script.respond(x, "").body, "plain") << x;
}

TEST(element_script_test, serves_the_plain_script_without_a_compressed_copy) {
  const auto res = element_script{"plain", ""}.respond("gzip", "");
  EXPECT_EQ(res.body, "plain");
  EXPECT_EQ(res.header_lines.find("Content-Encoding"), std::string::npos);
}

TEST(element_script_test, confirms_only_a_copy_of_the_same_script) {
  const element_script script{"new", "packed"};
  const auto older = entity_tag_of({"old", "packed"});
  EXPECT_EQ(script.respond("gzip", older).status, 200U);
  const auto res = script.respond("gzip", older + ", " + entity_tag_of(script));
  EXPECT_EQ(res.status, 304U);
  EXPECT_EQ(res.body, "");
}

TEST(element_script_test, finds_no_script_in_a_missing_folder) {
  EXPECT_FALSE(element_script::read(""));
  EXPECT_FALSE(element_script::read("/no/such/folder"));
}

} // namespace jindou::actors::http
