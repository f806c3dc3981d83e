#include "actors/basics/json/base64url.hpp"
#include "actors/chat/push/service/providers/web_encryption.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::device_push::providers {

namespace {

std::string decoded(std::string_view text) {
  return from_base64url(text).value();
}

/// The receiver and the salt are those of the example in RFC 8291.
device example_browser() {
  return {.p256dh = decoded("BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-"
                            "AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"),
          .auth = decoded("BTBZMqHH6r4Tts7J_aSIgg")};
}

std::string encrypt_example(std::string_view text, std::string_view key) {
  return encrypt_with(example_browser(), text, *signing_key::parse_p256(key),
                      decoded("DGv6ra1nlYgDCS1FRnbzlw"));
}

TEST(web_encryption_test, gives_the_example_of_rfc_8291) {
  EXPECT_EQ(
    to_base64url(
      encrypt_example("When I grow up, I want to be a watermelon",
                      "yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw")),
    "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDl"
    "l6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2K"
    "s3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN");
}

TEST(web_encryption_test, keeps_a_first_byte_of_zero) {
  // Each private key begins with zero. So does, in this order, its x, its y and
  // the shared secret. The records are from http_ece.
  const std::pair<const char*, const char*> examples[]{
    {"AF1jtS5UY-LfZjpu9SyjnDg3z-83hWKuqzDnURDf1PU",
     "Ka9JvCCjn2g7G7GT0yL5l3mMZ1iT"},
    {"ABX4_manOm9mPIXqh2n7pK7r8Yb-yffa0EL1ve3CxDs",
     "u_Sm5EEydiRBjMZ8DElNTcm4L21u"},
    {"AEjEc1zLB9Xaa_4UY0n9_1PyHPeKLOwXNMmI6I5gg0M",
     "d1aSsEG49CFnONU9HJpDfcz-6l3g"},
  };
  for (const auto& [key, record] : examples) {
    EXPECT_EQ(signing_key::parse_p256(key)->private_text(), key);
    EXPECT_EQ(to_base64url(encrypt_example("zero", key).substr(86)), record);
  }
}

TEST(web_encryption_test, uses_a_new_salt_and_key_each_time) {
  const auto x = encrypt_for(example_browser(), "same");
  const auto y = encrypt_for(example_browser(), "same");
  EXPECT_NE(x.substr(0, 16), y.substr(0, 16));
  EXPECT_NE(x.substr(21, 65), y.substr(21, 65));
}

TEST(web_encryption_test, rejects_a_long_text_and_invalid_keys) {
  auto to = example_browser();
  EXPECT_EQ(encrypt_for(to, std::string(3'993, 'x')).size(), 4'096U);
  EXPECT_EQ(encrypt_for(to, std::string(3'994, 'x')), "");
  to.auth.pop_back();
  EXPECT_EQ(encrypt_for(to, "x"), "");
  to = example_browser();
  to.p256dh.back() ^= 1;
  EXPECT_EQ(encrypt_for(to, "x"), "");
}

TEST(web_encryption_test, accepts_only_uncompressed_points_on_the_curve) {
  const auto good = example_browser().p256dh;
  EXPECT_TRUE(is_p256_point(good));
  auto off_curve = good;
  off_curve[40] ^= 1;
  for (const auto& x :
       {off_curve, good + 'x', '\2' + good.substr(1, 32), '\6' + good.substr(1),
        '\4' + std::string(64, '\0'), '\4' + std::string(64, '\xff'),
        std::string(1, '\0'), std::string{}})
    EXPECT_FALSE(is_p256_point(x)) << to_base64url(x);
}

} // namespace

} // namespace jindou::actors::device_push::providers
