#include "actors/chat/conversations/api/catch_up/cursor_keys.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>

namespace jindou::actors::http {

namespace {

sync_cursor cursor_at_position(std::uint64_t position) {
  return {1, 2, 3, {5, position}};
}

cursor_key key_with_id(std::uint8_t id) {
  return {id, {std::byte{id}}, {10, 700}};
}

std::string sealed_text_at(std::uint64_t position) {
  return cursor_text(cursor_at_position(position), {key_with_id(1)})
    .value_or("");
}

std::optional<sync_cursor> opened_with(const cursor_keys& keys,
                                       const std::string& text) {
  const auto given = given_cursor::parse(text);
  return given ? given->open(keys) : std::nullopt;
}

} // namespace

TEST(sealed_cursor_test, opens_with_its_key_among_others) {
  const auto text = sealed_text_at(9'000);
  EXPECT_EQ(opened_with({key_with_id(2), key_with_id(1)}, text),
            cursor_at_position(9'000));
  EXPECT_FALSE(opened_with({key_with_id(2)}, text));
  EXPECT_FALSE(opened_with({}, text));
  auto other_secret = key_with_id(2);
  other_secret.id = 1;
  EXPECT_FALSE(opened_with({other_secret}, text));
}

// Devices store cursors, so every later version must read this one.
TEST(sealed_cursor_test, keeps_its_format) {
  const std::string text
    = "BA+0lwMBAAAAAAAAAAIAAAAAAAAAAwAAAAAAAAABAAAAAAAAAGfY"
      "dwgk/hPRC/HLt3bzlQL8sf9zEwptluYcoSNJQNCSeUKQTRLqukO3"
      "zj++ThvsevkPtDdrp5a4dsS3DVYOM9SFFfCo2bzKq7STL7YU3+jD";
  EXPECT_EQ(opened_with({key_with_id(1)}, text), cursor_at_position(9'000));
}

TEST(sealed_cursor_test, shows_neither_the_positions_nor_their_change) {
  EXPECT_NE(sealed_text_at(1), sealed_text_at(1));
  EXPECT_EQ(sealed_text_at(1).size(), sealed_text_at(1ULL << 40).size());
  EXPECT_FALSE(sync_cursor::parse(sealed_text_at(1)));
}

TEST(sealed_cursor_test, rejects_every_changed_byte) {
  const auto sealed
    = sealed_cursor::parse(sealed_text_at(1)).value_or(sealed_cursor{});
  ASSERT_TRUE(sealed.open(key_with_id(1)));
  // The first bytes are the checksum, which anybody can compute.
  for (auto i = sizeof(std::uint32_t); i < sealed.bytes.size(); ++i) {
    auto changed = sealed;
    changed.bytes[i] ^= std::byte{1};
    EXPECT_FALSE(changed.open(key_with_id(1))) << i;
  }
}

TEST(sealed_cursor_test, accepts_plain_cursors_only_from_before_the_key) {
  const auto old = cursor_at_position(700);
  EXPECT_EQ(cursor_text(old, {}), old.text());
  EXPECT_EQ(opened_with({}, old.text()), old);
  EXPECT_EQ(opened_with({key_with_id(1)}, old.text()), old);
  EXPECT_FALSE(opened_with({key_with_id(1)}, cursor_at_position(701).text()));
}

TEST(sealed_cursor_test, reads_a_stored_key) {
  named_value stored;
  stored.value = key_with_id(1).put().value;
  EXPECT_EQ(cursor_key::stored_as(stored), key_with_id(1));
  stored.value.pop_back();
  EXPECT_FALSE(cursor_key::stored_as(stored));
}

} // namespace jindou::actors::http
