#include "messages/text/hex.hpp"
#include "messages/text/secret_text.hpp"
#include "messages/wire/base64.hpp"
#include "messages/wire/sha256.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace jindou {

namespace {

std::string utf16_bytes(std::string_view ascii, bool big_endian) {
  std::string res;
  for (const auto c : ascii)
    res += big_endian ? std::string{'\0', c} : std::string{c, '\0'};
  return res;
}

void expect_secret_problem(secret_problem expected,
                           std::initializer_list<std::string> lines) {
  for (const auto& line : lines) {
    const auto all = secret_lines("first\n" + line);
    ASSERT_EQ(all.size(), 2U) << line;
    EXPECT_EQ(all[1].problem, expected) << line;
    EXPECT_EQ(all[1].problem_text().find("hush"), std::string::npos);
  }
}

} // namespace

TEST(secret_text_test, reads_files_as_editors_save_them) {
  for (const std::string& text :
       {std::string{"\xef\xbb\xbfone\r\n\r\n\xef\xbb\xbftwo \r\n"},
        std::string{"one\rtwo\r"},
        "\xff\xfe" + utf16_bytes("one\r\ntwo", false),
        "\xfe\xff" + utf16_bytes("\none\ntwo\n", true)}) {
    const auto all = secret_lines(text);
    ASSERT_EQ(all.size(), 2U);
    EXPECT_EQ(all[0].secret + '|' + all[1].secret, "one|two");
    std::istringstream file{text};
    EXPECT_EQ(first_secret_line(file)->secret, "one");
  }
  EXPECT_EQ(secret_lines("\x81\r\x82").front().secret, "\x81\r\x82");
}

TEST(secret_text_test, took_comments_for_secrets) {
  expect_secret_problem(secret_problem::comment,
                        {"#hush", " ; hush", "\t#", "//hush-hush", "；hush"});
}

TEST(secret_text_test, took_public_keys_on_one_line_for_secrets) {
  const std::string rsa = "MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAuZ";
  expect_secret_problem(
    secret_problem::public_key,
    {rsa, "literal:" + rsa, "MIIBCgKCAQEAuZ-_aaaaaaaaaaaaaaaaaaaaaaaa",
     "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE",
     "MCowBQYDK2VwAyEAaaaaaaaaaaaaaaaaaaaa",
     "MIICmzCCAYMCBgGaaaaaaaaaaaaaaaaaaaaa",
     "3059301306072A8648CE3D020106082A8648CE3D030107034200",
     "LS0tLS1CRUdJTiBQVUJMSUMgS0VZLS0tLS0K", "ecdsa-sha2-nistp256 AAAA",
     R"("-----BEGIN PUBLIC KEY-----\nMII")", R"("{\"kty\":\"RSA\"}")"});
}

TEST(secret_text_test, names_quotes_assignments_and_utf16) {
  expect_secret_problem(secret_problem::quoted, {"\"hush\"", "'hush'"});
  expect_secret_problem(secret_problem::assignment,
                        {"JWT_SECRET=hush", "NAME=hush==", "secret = hush",
                         "export x='hush'", "jwtSecret: hush"});
  expect_secret_problem(secret_problem::utf16, {utf16_bytes("hush", false),
                                                utf16_bytes("hush", true)});
  expect_secret_problem(secret_problem::none,
                        {"ABCDEFG=", "a9x=k#;'", "'x", "//8A", "a phrase"});
}

TEST(secret_text_test, keeps_any_secret_after_the_prefix) {
  for (const std::string secret :
       {"#a", ";a", "'a'", "KEY=a", "literal:a", "a"}) {
    const auto line = secret_lines(line_for_secret(secret)).front();
    EXPECT_EQ(line.secret, secret);
    EXPECT_EQ(line.problem, secret_problem::none);
  }
  EXPECT_EQ(line_for_secret("#a") + line_for_secret("b"), "literal:#ab");
}

TEST(secret_text_test, accepts_random_secrets_in_hex_and_base64) {
  for (int i = 0; i < 5'000; ++i) {
    const auto bytes = wire::sha256(as_bytes(std::to_string(i)));
    for (const auto& text : {hex_of(bytes), wire::base64_encode(bytes)})
      ASSERT_EQ(secret_lines(text).front().problem, secret_problem::none)
        << text;
  }
}

} // namespace jindou
