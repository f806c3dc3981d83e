#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"

#include <gtest/gtest.h>

#include <array>
#include <regex>
#include <string>
#include <vector>

namespace jindou {

namespace {

std::string older_key(int n, const char* type = "image/png") {
  std::array<std::byte, file_key_part_bytes> random{};
  random[0] = static_cast<std::byte>(n);
  return new_file_key("ann", {2, "team"}, type, random);
}

std::string managed_key(int n, const char* type = "image/png") {
  return as_managed_key(older_key(n, type));
}

std::string with_slashes(const std::string& key, const char* slash) {
  return std::regex_replace(key, std::regex{"/"}, slash);
}

} // namespace

TEST(payload_keys_test, marks_a_managed_key_in_its_channel_part) {
  const auto key = managed_key(1);
  EXPECT_EQ(key, user_hash_of("ann") + "/0000000000000000"
                   + channel_hash_of({2, "team"}).substr(0, 16)
                   + "/01000000000000000000000000000000.png");
  EXPECT_TRUE(is_managed_key(key));
  EXPECT_FALSE(is_managed_key(older_key(1)));
  EXPECT_FALSE(is_managed_key(key + "x"));
  EXPECT_FALSE(shown_type_of(key, {2, "team"})) << "it needs a hold";
}

std::vector<std::string> payloads_with(const std::string& key) {
  return {key,
          R"({"url":")" + key + R"("})",
          "Look at " + key + ". Nice",
          "https://chat.example/files/" + key + "?a=b",
          "abc" + key + "def",
          with_slashes(key, "\\/"),
          with_slashes(key, R"(\\\/)"),
          with_slashes(key, "\\u002F"),
          with_slashes(key, "%2F"),
          std::regex_replace(key, std::regex{"0"}, "\\u0030"),
          key + ' ' + key};
}

TEST(payload_keys_test, finds_a_key_wherever_a_payload_has_it) {
  for (const auto& key : {managed_key(1), managed_key(2, "text/html")})
    for (const auto& payload : payloads_with(key))
      EXPECT_EQ(*managed_key_list_of(payload), key + ' ') << payload;
}

TEST(payload_keys_test, lists_only_whole_managed_keys) {
  const auto key = managed_key(1, "");
  for (const auto& payload :
       {older_key(1), key.substr(1), std::string(200, '0'),
        key.substr(0, key.size() - 1) + "\\u00"})
    EXPECT_EQ(*managed_key_list_of(payload), "") << payload;
  EXPECT_EQ(file_keys_in(older_key(1) + key + older_key(2), 2),
            (std::vector{older_key(1), key}));
}

TEST(payload_keys_test, rejects_more_than_100_managed_keys) {
  std::vector<std::string> keys;
  keys.reserve(100);
  for (int i = 0; i < 100; ++i)
    keys.push_back(managed_key(i));
  const auto list = key_list_of(keys);
  EXPECT_EQ(*managed_key_list_of(list + older_key(1)), list);
  EXPECT_EQ(managed_key_list_of(list + managed_key(100)).error(),
            errc::too_large);
  EXPECT_EQ(split_key_list("x " + list + managed_key(100)), keys);
}

} // namespace jindou
