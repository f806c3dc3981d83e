#include "messages/system/crypto.hpp"
#include "messages/text/hex.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou {

/// RFC 5869 defines HKDF by HMAC. The keys of off-site copies have no salt.
TEST(derived_key_test, follows_its_definition_also_without_a_salt) {
  for (const auto salt : {std::string_view{}, std::string_view{"salt"}}) {
    const auto zeros = std::string(32, '\0');
    const auto extracted = hmac_sha256(salt.empty() ? zeros : salt, "secret");
    const auto key = hmac_sha256(extracted, "label\1");
    ASSERT_EQ(key.size(), 32U);
    EXPECT_EQ(derived_key("secret", salt, "label", 32), key);
    EXPECT_EQ(derived_key("secret", salt, "label", 12), key.substr(0, 12));
  }
  EXPECT_EQ(derived_key("", "salt", "label", 32), "");
}

TEST(random_hex_test, has_two_digits_for_each_byte_and_does_not_repeat) {
  EXPECT_EQ(parse_hex(random_hex(16)).value_or(byte_vector{}).size(), 16U);
  EXPECT_NE(random_hex(16), random_hex(16));
}

} // namespace jindou
