
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/steps.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace jindou::actors::http {

TEST(answers_test, say_what_keeps_messages_out_of_the_store) {
  node_functions node;
  auto body
    = [&](errc e) { return response_for_manager(error_of(e, node)).body; };
  EXPECT_EQ(body(errc::unavailable),
            R"({"msg":"unavailable","status":400,"outcome":"unknown"})");
  node.lacks = [] { return std::string{"5 MiB are missing"}; };
  EXPECT_EQ(body(errc::unavailable),
            R"({"msg":"unavailable: 5 MiB are missing","status":400,)"
            R"("outcome":"unknown"})");
  EXPECT_EQ(error_of(errc::disk_full, node).text,
            "unavailable: the disk is full");
  EXPECT_EQ(error_of(errc::disk_full, node).detail, "5 MiB are missing");
  EXPECT_EQ(body(errc::busy),
            R"({"msg":"busy","status":400,"outcome":"unknown"})");
}

TEST(answers_test, write_any_bytes_as_nlohmann_does) {
  auto expect_same = [](const std::string& x) {
    constexpr auto replace = nlohmann::json::error_handler_t::replace;
    EXPECT_EQ(json_text(x), nlohmann::json(x).dump(-1, ' ', false, replace));
  };
  for (int c = 0; c < 256; ++c)
    expect_same({static_cast<char>(c)});
  constexpr std::string_view edges
    = "\"\x80\x90\xa8\xc0\xc2\xe0\xe2\xed\xf0\xf4";
  for (auto a : edges)
    for (auto b : edges)
      for (auto c : edges)
        for (auto d : edges)
          expect_same({a, b, c, d});
}

} // namespace jindou::actors::http
